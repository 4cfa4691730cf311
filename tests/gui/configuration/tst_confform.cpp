// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/configuration/confchanges.h"
#include "gui/configuration/confeditor.h"
#include "gui/configuration/conffindbar.h"
#include "gui/configuration/confform.h"
#include "gui/configuration/confpanel.h"
#include "gui/configuration/confrecipes.h"
#include "gui/configuration/conftimingline.h"
#include "gui/window/mainwindow.h"
#include "tests/bench/conftexts.h"
#include "tests/gui/confsource.h"
#include "tests/testmain.h"

#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QSpinBox>
#include <QTest>
#include <QToolButton>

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
    }
    ConfPanel &panel() { return *window.configuration(); }
    ConfForm &form() // also shows the form
    {
        panel().showPage(1);
        return panel().form();
    }
    bool waitForValidation()
    {
        return QTest::qWaitFor([this] { return panel().isOpen() && panel().isValidated(); },
                               10'000);
    }
    // Fills in a field and leaves it, as a user would.
    void fill(const QString &element, const QString &naming, const QString &attribute,
              const QString &value)
    {
        QLineEdit *field = form().field(element, naming, attribute);
        QVERIFY2(field, qPrintable(element + u' ' + naming + u' ' + attribute));
        field->setText(value);
        emit field->editingFinished();
    }
    QToolButton *button(const QString &text)
    {
        for (QToolButton *one : form().findChildren<QToolButton *>()) {
            if (one->text() == text)
                return one;
        }
        return nullptr;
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

class TstConfForm : public QObject
{
    Q_OBJECT
private slots:
    void aFieldChangesOnlyItsAttribute();
    void clearingAFieldRemovesItsAttribute();
    void textEditsAppearInTheForm();
    void theFormIsBuiltWhenFirstShown();
    void theFormIsRefreshedWhenShownAgain();
    void aThemeChangeKeepsTheFields();
    void elementsAreAddedAndRemoved();
    void aMalformedTextHasNoForm();
    void fieldsHaveWordsAndUnits();
    void tooManyElementsShowANoticeInstead();
    void passwordsAreHiddenInTheForm();
    void theTimingLineExplainsTheTimeouts_data();
    void theTimingLineExplainsTheTimeouts();
    void aRecipeShowsItsChangesAndIsUndone();
    void anInapplicableRecipeShowsTheReason();
    void manyRecipeFieldsKeepTheirHeight();
    void aComparisonShowsNoPassword();
    void findsAndReplacesText();
    void aCompletionPutsTheCaretBetweenTheQuotes();
};

void TstConfForm::aFieldChangesOnlyItsAttribute()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    desk.fill(u"fencedevice"_s, u"ipmi2"_s, u"ipaddr"_s, u"10.9.0.9"_s);
    QVERIFY(desk.waitForValidation());
    QTRY_VERIFY(desk.panel().text().contains("config_version=\"13\""));
    QByteArray wanted = ConfSample::fenced(13);
    wanted.replace("10.9.0.2", "10.9.0.9");
    QCOMPARE(desk.panel().text(), wanted);
}

void TstConfForm::clearingAFieldRemovesItsAttribute()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    desk.fill(u"fencedevice"_s, u"ipmi1"_s, u"lanplus"_s, QString());
    QTRY_VERIFY(desk.panel().text().contains("config_version=\"13\""));
    QByteArray wanted = ConfSample::fenced(13);
    const qsizetype at = wanted.indexOf(" lanplus=\"1\"");
    QCOMPARE(desk.panel().text(), wanted.remove(at, 12));
}

void TstConfForm::textEditsAppearInTheForm()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    QByteArray other = ConfSample::fenced(30);
    desk.panel().setText(other.replace("10.9.0.1", "10.9.0.77"));
    QVERIFY(desk.waitForValidation());
    QCOMPARE(desk.form().field(u"fencedevice"_s, u"ipmi1"_s, u"ipaddr"_s)->text(), u"10.9.0.77"_s);
}

void TstConfForm::theFormIsBuiltWhenFirstShown()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    QVERIFY(desk.panel().form().findChildren<QLineEdit *>().isEmpty());
    QVERIFY(desk.form().field(u"fencedevice"_s, u"ipmi1"_s, u"ipaddr"_s));
}

void TstConfForm::aThemeChangeKeepsTheFields()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    const QPointer<QLineEdit> field = desk.form().field(u"fencedevice"_s, u"ipmi1"_s, u"ipaddr"_s);
    QVERIFY(field);
    desk.theme.choose(desk.theme.dark() ? ThemeChoice::Light : ThemeChoice::Dark);
    QVERIFY(field);
}

void TstConfForm::theFormIsRefreshedWhenShownAgain()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    desk.panel().showPage(1);
    desk.window.showPanel(u"guests"_s);
    desk.panel().setText(ConfSample::fenced(30).replace("10.9.0.1", "10.9.0.77"));
    QVERIFY(desk.waitForValidation());
    desk.window.showPanel(u"configuration"_s);
    QTRY_VERIFY(desk.panel().isVisible());
    QCOMPARE(desk.panel().form().field(u"fencedevice"_s, u"ipmi1"_s, u"ipaddr"_s)->text(),
             u"10.9.0.77"_s);
}

void TstConfForm::elementsAreAddedAndRemoved()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    QVERIFY(desk.button(u"Add a guest"_s));
    desk.button(u"Add a guest"_s)->click();
    QVERIFY(desk.waitForValidation());
    desk.fill(u"pvevm"_s, QString(), u"vmid"_s, u"101"_s);
    QVERIFY(desk.waitForValidation());
    QCOMPARE(desk.panel()
                 .verdict()
                 .document->children(desk.panel().verdict().document->indexOf({u"rm"}), u"pvevm")
                 .size(),
             2);
    for (QToolButton *one : desk.form().findChildren<QToolButton *>()) {
        if (one->accessibleName() == u"Remove pvevm 100"_s) {
            one->click();
            break;
        }
    }
    QVERIFY(desk.waitForValidation());
    QVERIFY(!desk.panel().text().contains("vmid=\"100\""));
    QVERIFY(desk.panel().text().contains("vmid=\"101\""));
}

void TstConfForm::fieldsHaveWordsAndUnits()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    QStringList labels;
    for (const QLabel *label : desk.form().findChildren<QLabel *>())
        labels << label->text();
    QVERIFY(labels.contains(u"Delay (s)"_s));
    QCOMPARE(labels.filter(QRegularExpression(u"^\\s*[<a-z]"_s)), QStringList());
}

void TstConfForm::aMalformedTextHasNoForm()
{
    Desk desk("<cluster name=\"x\"><cman></cluster>");
    QVERIFY(desk.waitForValidation());
    QVERIFY(desk.form().findChildren<QLineEdit *>().isEmpty());
    QVERIFY(!desk.panel().openRecipe(ConfRecipeId::GuestUnderHa));
}

void TstConfForm::tooManyElementsShowANoticeInstead()
{
    Desk desk(BenchText::conf(2, 600));
    QVERIFY(desk.waitForValidation());
    QVERIFY(desk.form().findChildren<QLineEdit *>().isEmpty());
    const auto *noticeLabel = desk.form().findChild<QLabel *>();
    QVERIFY(noticeLabel && noticeLabel->text().contains(u"500"_s));
    desk.panel().setText(BenchText::conf(2, 200));
    QVERIFY(desk.waitForValidation());
    QVERIFY(desk.form().field(u"pvevm"_s, u"299"_s, u"autostart"_s));
}

void TstConfForm::passwordsAreHiddenInTheForm()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    const auto *field = desk.form().field(u"fencedevice"_s, u"ipmi1"_s, u"passwd"_s);
    QVERIFY(field);
    QCOMPARE(field->echoMode(), QLineEdit::Password);
    desk.form().setSecretsShown(true);
    QCOMPARE(field->echoMode(), QLineEdit::Normal);
}

void TstConfForm::theTimingLineExplainsTheTimeouts_data()
{
    QTest::addColumn<int>("token");
    QTest::addColumn<QString>("expected");
    QTest::newRow("outlasts") << 54 << u"The timeout is sufficient"_s;
    QTest::newRow("tight") << 20 << u"The margin is small"_s;
    QTest::newRow("short") << 12 << u"Too short"_s;
}

void TstConfForm::theTimingLineExplainsTheTimeouts()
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

void TstConfForm::aRecipeShowsItsChangesAndIsUndone()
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

void TstConfForm::anInapplicableRecipeShowsTheReason()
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

void TstConfForm::manyRecipeFieldsKeepTheirHeight()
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

void TstConfForm::aComparisonShowsNoPassword()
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

void TstConfForm::findsAndReplacesText()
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

void TstConfForm::aCompletionPutsTheCaretBetweenTheQuotes()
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

BINOME_TEST(TstConfForm)
#include "tst_confform.moc"
