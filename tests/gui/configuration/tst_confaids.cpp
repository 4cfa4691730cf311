// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/confchanges.h"
#include "gui/configuration/confeditor.h"
#include "gui/configuration/conffindbar.h"
#include "gui/configuration/confpanel.h"
#include "gui/configuration/confrecipes.h"
#include "gui/configuration/conftimingline.h"
#include "gui/window/mainwindow.h"
#include "tests/gui/confsource.h"
#include "tests/testmain.h"

#include <QLineEdit>
#include <QSpinBox>
#include <QTest>

using namespace Core;
using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
struct Desk {
    explicit Desk(const QByteArray &file = ConfSample::fenced(12)) : source(file), window(theme)
    {
        window.addCluster(u"pve-ha"_s, source);
        window.show();
        window.showPanel(u"configuration"_s);
        window.configuration()->showPage(ConfPage::Text);
    }
    ConfPanel &panel() { return *window.configuration(); }
    bool waitForValidation()
    {
        return QTest::qWaitFor([this] { return panel().isOpen() && panel().isValidated(); },
                               10'000);
    }

    Gui::Theme theme;
    ConfSample::Source source;
    MainWindow window;
};

QuorumTiming timing(int tokenSeconds, int tko)
{
    QuorumTiming made;
    made.token = std::chrono::seconds(tokenSeconds);
    made.tko = tko;
    made.masterWait = tko / 2 + 1;
    made.upgradeWait = 2;
    return made;
}
} // namespace

// Tests the recipes, the timing line, the search and the completion.
class TstConfAids : public QObject
{
    Q_OBJECT
private slots:
    void theTimingLineExplainsTheTimeouts_data();
    void theTimingLineExplainsTheTimeouts();
    void aRecipeShowsItsChangesAndIsUndone();
    void anInapplicableRecipeShowsTheReason();
    void manyRecipeFieldsKeepTheirHeight();
    void aComparisonShowsNoPassword();
    void findsAndReplacesText();
    void aCompletionPutsTheCaretBetweenTheQuotes();
};

void TstConfAids::theTimingLineExplainsTheTimeouts_data()
{
    QTest::addColumn<int>("token");
    QTest::addColumn<QString>("expected");
    QTest::newRow("outlasts") << 54 << u"The timeout is sufficient"_s;
    QTest::newRow("tight") << 20 << u"The margin is small"_s;
    QTest::newRow("short") << 12 << u"Too short"_s;
}

void TstConfAids::theTimingLineExplainsTheTimeouts()
{
    QFETCH(int, token);
    QFETCH(QString, expected);
    const Gui::Theme theme;
    ConfTimingLine line(theme);
    line.show(timing(token, 10));
    QVERIFY2(line.accessibleDescription().contains(expected), qPrintable(line.sentence()));
    line.resize(line.sizeHint());
    QVERIFY(!line.grab().isNull());
    line.show(std::nullopt);
    QVERIFY(line.isHidden());
}

void TstConfAids::aRecipeShowsItsChangesAndIsUndone()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    auto *dialog
        = qobject_cast<ConfRecipeDialog *>(desk.panel().openRecipe(ConfRecipeId::GuestUnderHa));
    QVERIFY(dialog);
    dialog->findChild<QSpinBox *>()->setValue(107);
    QVERIFY2(dialog->recipe().has_value(), qPrintable(dialog->refusal()));
    QVERIFY(dialog->changes().lines().contains(u"vmid=\"107\""_s));
    QCOMPARE(desk.panel().text(), ConfSample::fenced(12)); // only a preview
    dialog->accept();
    QVERIFY(desk.panel().text().contains("vmid=\"107\""));
    QVERIFY(desk.panel().text().contains("config_version=\"13\""));
    desk.panel().editor().undo();
    QCOMPARE(desk.panel().text(), ConfSample::fenced(12));
}

void TstConfAids::anInapplicableRecipeShowsTheReason()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    for (const ConfRecipeId recipe : {ConfRecipeId::FenceByBmc, ConfRecipeId::QuorumDisk}) {
        auto *dialog = qobject_cast<ConfRecipeDialog *>(desk.panel().openRecipe(recipe));
        QVERIFY(dialog);
        QVERIFY(!dialog->recipe()); // methods already exist; the disk has no label yet
        QVERIFY(!dialog->refusal().isEmpty());
        dialog->reject();
    }
    QCOMPARE(desk.panel().text(), ConfSample::fenced(12));
}

void TstConfAids::manyRecipeFieldsKeepTheirHeight()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    QDialog *dialog = desk.panel().openRecipe(ConfRecipeId::SecondMethod);
    QVERIFY(dialog && QTest::qWaitForWindowExposed(dialog));
    QVERIFY(dialog->height() <= 768);
    for (const QLineEdit *field : dialog->findChildren<QLineEdit *>())
        QVERIFY(field->height() >= field->sizeHint().height());
    dialog->reject();
}

void TstConfAids::aComparisonShowsNoPassword()
{
    const Gui::Theme theme;
    ConfChanges changes(theme);
    QByteArray other = ConfSample::fenced(13);
    other.replace("s3cret", "0ther");
    changes.show(ConfSample::fenced(12), other);
    const QString all = changes.lines() + changes.sentences().join(u' ');
    QVERIFY(changes.lines().contains(u"passwd=\"***\""_s));
    QVERIFY(!all.contains(u"s3cret"_s) && !all.contains(u"0ther"_s));
}

void TstConfAids::findsAndReplacesText()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    ConfEditor &editor = desk.panel().editor();
    auto *bar = desk.panel().findChild<ConfFindBar *>();
    bar->findChild<QLineEdit *>(u"findWords"_s)->setText(u"FENCE_ipmilan"_s);
    QVERIFY(bar->find(true));
    QCOMPARE(editor.selectedText(), u"fence_ipmilan"_s);
    bar->findChild<QLineEdit *>(u"replaceWords"_s)->setText(u"fence_ilo4"_s);
    QCOMPARE(bar->replaceAll(), 2);
    QVERIFY(!editor.text().contains(u"fence_ipmilan"_s));
    QVERIFY(!bar->find(true));
    QVERIFY(desk.waitForValidation());
    while (editor.isUndoAvailable())
        editor.undo();
    QCOMPARE(desk.panel().text(), ConfSample::fenced(12));
    editor.setSelection(5, 0, 5, 200); // contains a password, so it is not copied to the search bar
    bar->open();
    QVERIFY(!bar->findChild<QLineEdit *>(u"findWords"_s)->text().contains(u"s3cret"_s));
}

void TstConfAids::aCompletionPutsTheCaretBetweenTheQuotes()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    ConfEditor &editor = desk.panel().editor();
    const qsizetype at = editor.text().indexOf(u"<!-- kept"_s);
    editor.apply({{at, 0, u"<totem />\n"_s}});
    const int line = int(editor.text().left(at).count(u'\n'));
    const int column = int(editor.text(line).indexOf(u"/>"_s));
    editor.setCursorPosition(line, column);
    editor.complete();
    QVERIFY(editor.isListActive());
    emit editor.userListActivated(1, u"token  —  how long"_s);
    QVERIFY2(editor.text(line).contains(u"<totem token=\"\"/>"_s), qPrintable(editor.text(line)));
    int caretLine = 0;
    int caretColumn = 0;
    editor.getCursorPosition(&caretLine, &caretColumn);
    QCOMPARE(caretLine, line);
    QCOMPARE(editor.text(line).mid(caretColumn - 1, 2), u"\"\""_s);
}

BINOME_TEST(TstConfAids)
#include "tst_confaids.moc"
