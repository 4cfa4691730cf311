// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actionoffers.h"
#include "gui/actions/actionsheet.h"
#include "gui/configuration/confchanges.h"
#include "gui/configuration/confeditor.h"
#include "gui/configuration/conffindings.h"
#include "gui/configuration/confnotice.h"
#include "gui/configuration/confpanel.h"
#include "gui/configuration/confrecipedialog.h"
#include "gui/inspector/inspector.h"
#include "gui/window/mainwindow.h"
#include "gui/window/menuentries.h"
#include "tests/gui/confsource.h"
#include "tests/gui/fakeaction.h"
#include "tests/testmain.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QMenu>
#include <QMimeData>
#include <QPushButton>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTest>

using namespace Core;
using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
// The panel in its window, with the file loaded and validated.
struct Desk {
    explicit Desk(const QByteArray &file = ConfSample::fenced(12)) : source(file), window(theme)
    {
        window.addCluster(u"pve-ha"_s, source, &actions);
        window.resize(1280, 800);
        window.show();
        window.showPanel(u"configuration"_s);
        window.configuration()->showPage(ConfPage::Text);
    }
    ConfPanel &panel() { return *window.configuration(); }
    ConfEditor &editor() { return panel().editor(); }
    bool waitForValidation()
    {
        return QTest::qWaitFor([this] { return panel().isOpen() && panel().isValidated(); },
                               10'000);
    }
    // Selects text and types over it, as a user would.
    void type(const QString &from, const QString &to)
    {
        const qsizetype at = editor().text().indexOf(from);
        QVERIFY(at >= 0);
        editor().apply({{at, from.size(), to}});
    }
    bool hasFindingWithId(const QString &id)
    {
        for (const Finding &finding : panel().findings().findings()) {
            if (finding.id == id)
                return true;
        }
        return false;
    }
    int lineOf(const QString &words)
    {
        return int(editor().text().left(editor().text().indexOf(words)).count(u'\n')) + 1;
    }

    Gui::Theme theme;
    ConfSample::Source source;
    FakeAction::Source actions;
    MainWindow window;
};

// Counts how often a widget is shown.
class ShowEventCounter : public QObject
{
public:
    explicit ShowEventCounter(QWidget &widget) { widget.installEventFilter(this); }
    int count = 0;
    bool eventFilter(QObject *, QEvent *event) override
    {
        count += event->type() == QEvent::Show ? 1 : 0;
        return false;
    }
};
} // namespace

class TstConfPanel : public QObject
{
    Q_OBJECT
private slots:
    void theFileIsReadWhenThePanelIsShown();
    void findingsAppearWhileTyping();
    void theTextDoesNotShiftWhileTyping();
    void aFindingJumpsToItsLineAndCanBeFixed();
    void theVersionIsRaisedAboveAllKnownOnes();
    void thePendingVersionIsTakenIntoAccount();
    void aFileWithinThePmxcfsLimitIsValidatedWithoutDelay();
    void undoingTheVersionRaiseIsRespected();
    void theVersionIsSetByHand();
    void passwordsAreMaskedUntilRevealed();
    void noMaskedPasswordIsCopied();
    void activatingOpensThePlanForTheText();
    void closingTheSheetClosesTheReview();
    void theReasonOfAFindingIsNeverTruncated();
    void aConcurrentChangeBlocksActivation();
    void ownActivationIsNotAConcurrentChange();
    void anUneditedTextFollowsTheNewerFile();
    void aBrokenFileIsOpenedAndKeptByteForByte();
    void aFileWithAZeroByteIsReadOnlyUntilFixed();
    void aRecordingIsReadOnly();
    void severalRecipesRaiseTheVersionOnce();
    void aNewSnapshotUpdatesTheFindings();
    void withoutQuorumTheRescueIsOffered();
    void aGuestsMenuOpensItsRecipe();
};

void TstConfPanel::theFileIsReadWhenThePanelIsShown()
{
    Gui::Theme theme;
    ConfSample::Source source;
    MainWindow window(theme);
    window.addCluster(u"pve-ha"_s, source);
    window.show();
    QCOMPARE(source.reads, 0);
    window.showPanel(u"configuration"_s);
    QTRY_VERIFY(window.configuration()->isOpen());
    QCOMPARE(source.reads, 1);
    QCOMPARE(window.configuration()->text(), ConfSample::fenced(12));
    QVERIFY(!window.configuration()->isChanged());
}

void TstConfPanel::findingsAppearWhileTyping()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    QVERIFY(!desk.hasFindingWithId(u"C04"_s));
    desk.type(u"<device name=\"ipmi2\"/>"_s, u"<device name=\"ipmi3\"/>"_s);
    QVERIFY(desk.waitForValidation());
    QVERIFY(desk.hasFindingWithId(u"C04"_s));
    QVERIFY(desk.editor().marksOn(desk.lineOf(u"ipmi3"_s)) != 0);
    desk.editor().undo();
    while (desk.panel().isChanged() && desk.editor().isUndoAvailable())
        desk.editor().undo();
    QVERIFY(desk.waitForValidation());
    QVERIFY(!desk.hasFindingWithId(u"C04"_s));
    QCOMPARE(desk.panel().text(), ConfSample::fenced(12));
}

void TstConfPanel::theTextDoesNotShiftWhileTyping()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    auto *notice = desk.panel().findChild<ConfNotice *>();
    QVERIFY(notice && !notice->isVisible());
    const ShowEventCounter shows(*notice);
    desk.type(u"10.9.0.2"_s, u"10.9.0.7"_s);
    QVERIFY(desk.waitForValidation());
    QCOMPARE(shows.count, 0);
}

void TstConfPanel::aFindingJumpsToItsLineAndCanBeFixed()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    desk.type(u"two_node=\"1\" expected_votes=\"1\""_s, u"two_node=\"1\" expected_votes=\"2\""_s);
    QVERIFY(desk.waitForValidation());
    ConfFindings &findings = desk.panel().findings();
    int row = -1;
    for (int i = 0; i < findings.findings().size(); ++i) {
        if (findings.findings()[i].fix && findings.findings()[i].id == u"C08"_s)
            row = i;
    }
    QVERIFY2(row >= 0, qPrintable(findings.summary()));
    findings.list().setCurrentRow(row);
    emit findings.list().itemActivated(findings.list().item(row));
    int line = 0;
    int column = 0;
    desk.editor().getCursorPosition(&line, &column);
    QCOMPARE(line + 1, findings.findings()[row].span->line);
    auto *fix = findings.findChild<QPushButton *>();
    QVERIFY(fix->isEnabled());
    const int changedLine = line;
    desk.editor().setCursorPosition(0, 0);
    fix->click();
    QVERIFY(desk.waitForValidation());
    QVERIFY(!desk.hasFindingWithId(u"C08"_s));
    desk.editor().getCursorPosition(&line, &column);
    QCOMPARE(line, changedLine);
    QVERIFY(!findings.findings().isEmpty());
    QCOMPARE(findings.list().currentRow(), -1);
    QVERIFY(fix->isHidden());
}

void TstConfPanel::theVersionIsRaisedAboveAllKnownOnes()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    QVERIFY(desk.editor().text().contains(u"config_version=\"12\""_s));
    desk.type(u"10.9.0.2"_s, u"10.9.0.7"_s);
    QTRY_VERIFY(desk.editor().text().contains(u"config_version=\"13\""_s));
    QVERIFY(desk.waitForValidation());
    QCOMPARE(desk.panel().findChild<QSpinBox *>()->value(), 13);
    QVERIFY(desk.editor().text().contains(u"<!-- kept as it is -->"_s));
}

void TstConfPanel::thePendingVersionIsTakenIntoAccount()
{
    Gui::Theme theme;
    ConfSample::Source source;
    source.pending = ConfSample::fenced(20).replace("s3cret", "s3c\nret"); // cman accepts this
    MainWindow window(theme);
    window.addCluster(u"pve-ha"_s, source);
    window.show();
    window.showPanel(u"configuration"_s);
    ConfPanel &panel = *window.configuration();
    QTRY_VERIFY(panel.isOpen());
    panel.editor().apply(
        {{0, 0, u""_s}, {panel.editor().text().indexOf(u"10.9.0.2"_s), 8, u"10.9.0.8"_s}});
    QTRY_VERIFY(panel.editor().text().contains(u"config_version=\"21\""_s));
}

void TstConfPanel::aFileWithinThePmxcfsLimitIsValidatedWithoutDelay()
{
    Desk desk(ConfSample::fenced(12) + QByteArray("<!-- a line -->\n").repeated(6 * 1024));
    QVERIFY(desk.waitForValidation());
    bool asked = false; // set when validation starts
    desk.source.reader().differingCopy = [&asked](const NodeName &) {
        asked = true;
        return std::optional<QByteArray>();
    };
    int keys = 0;
    do // each key would restart the delay
        desk.editor().append(u" "_s);
    while (!QTest::qWaitFor([&asked] { return asked; }, 150) && ++keys < 5);
    QVERIFY(asked);
}

void TstConfPanel::undoingTheVersionRaiseIsRespected()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    desk.type(u"10.9.0.2"_s, u"10.9.0.7"_s);
    QTRY_VERIFY(desk.editor().text().contains(u"config_version=\"13\""_s));
    desk.editor().undo();
    QVERIFY(desk.waitForValidation());
    QVERIFY(desk.editor().text().contains(u"config_version=\"12\""_s));
    QVERIFY(desk.hasFindingWithId(u"C02"_s)); // the problem is reported
}

void TstConfPanel::theVersionIsSetByHand()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    desk.panel().findChild<QSpinBox *>()->setValue(40);
    QVERIFY(desk.waitForValidation());
    QVERIFY(desk.editor().text().contains(u"config_version=\"40\""_s));
    QCOMPARE(desk.panel().verdict().version, std::optional<quint32>(40));
}

void TstConfPanel::passwordsAreMaskedUntilRevealed()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    const qsizetype at = desk.editor().text().indexOf(u"s3cret"_s);
    QVERIFY(desk.editor().isMasked(at));
    QVERIFY(desk.editor().isMasked(at + 5));
    QVERIFY(!desk.editor().isMasked(at - 1));
    QVERIFY(!desk.editor().isMasked(at + 6));
    desk.editor().setSecretsShown(true);
    QVERIFY(!desk.editor().isMasked(at));
    desk.type(u"lanplus=\"1\""_s, u"lanplus=\"1\" community=\"public9\""_s);
    desk.editor().setSecretsShown(false);
    QVERIFY(desk.waitForValidation());
    QVERIFY(desk.editor().isMasked(desk.editor().text().indexOf(u"public9"_s)));
}

void TstConfPanel::noMaskedPasswordIsCopied()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    const QString before = desk.editor().text();
    desk.editor().selectAll();
    desk.editor().copy();
    const QString copied = QGuiApplication::clipboard()->text();
    QVERIFY(copied.contains(u"passwd=\"***\""_s));
    QVERIFY(!copied.contains(u"s3cret"_s));
    desk.editor().paste(); // restores the original line
    QCOMPARE(desk.editor().text(), before);
    const int line = desk.lineOf(u"s3cret"_s) - 1;
    const int column = int(desk.editor().text(line).indexOf(u"s3cret"_s));
    desk.editor().setSelection(line, column + 1, line, column + 4);
    desk.editor().copy();
    QCOMPARE(QGuiApplication::clipboard()->text(), u"***"_s);
}

void TstConfPanel::activatingOpensThePlanForTheText()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    QVERIFY(!desk.panel().activationDisabledReason().isEmpty()); // nothing was changed
    desk.type(u"10.9.0.2"_s, u"10.9.0.7"_s);
    QTRY_VERIFY(desk.editor().text().contains(u"config_version=\"13\""_s));
    QVERIFY(desk.waitForValidation());
    desk.panel().activate();
    const ConfChanges *review = desk.panel().review();
    QVERIFY(review);
    QTRY_VERIFY(review->isVisible());
    QVERIFY(review->lines().contains(u"+ "_s));
    QVERIFY(review->lines().contains(u"10.9.0.7"_s));
    QVERIFY(!review->lines().contains(u"s3cret"_s));
    QVERIFY(review->sentences().join(u' ').contains(u"ipmi2"_s));
    auto *dialog = desk.window.findChild<ActionSheet *>();
    QVERIFY(dialog);
    QVERIFY2(!dialog->plan().blocked(), qPrintable(dialog->disabledReason()));
    QCOMPARE(rendered(dialog->plan().title), u"Activate version 13 of cluster.conf"_s);
    dialog->findChild<QLineEdit *>(u"reason"_s)->setText(u"the board has another address"_s);
    dialog->confirm();
    QCOMPARE(desk.actions.plans.size(), 1);
    for (const Step &step : desk.actions.plans.first().steps)
        QVERIFY(!step.info.preview.contains(u"s3cret"_s));
}

void TstConfPanel::closingTheSheetClosesTheReview()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    auto *recipe
        = static_cast<ConfRecipeDialog *>(desk.panel().openRecipe(ConfRecipeId::GuestUnderHa, 104));
    QVERIFY(recipe);
    QVERIFY2(recipe->recipe().has_value(), qPrintable(recipe->refusal()));
    recipe->accept();
    QVERIFY(desk.waitForValidation());
    desk.panel().activate();
    QVERIFY(desk.panel().review());
    auto *dialog = desk.window.findChild<ActionSheet *>();
    QVERIFY(dialog);
    QCOMPARE(dialog->focusWidget()->objectName(), u"confirm"_s);
    dialog->close();
    QVERIFY(!desk.panel().review() && desk.editor().isVisible());
    desk.type(u"10.9.0.2"_s, u"10.9.0.7"_s);
    QVERIFY(desk.waitForValidation());
    desk.panel().activate();
    desk.panel().activate(); // replaces the sheet
    QVERIFY(desk.panel().review() && desk.panel().review()->lines().contains(u"10.9.0.7"_s));
}

void TstConfPanel::theReasonOfAFindingIsNeverTruncated()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    for (QListWidget *list : desk.panel().findings().findChildren<QListWidget *>()) {
        for (int row = 0; row < list->count(); ++row) {
            list->setCurrentRow(row);
            QCoreApplication::processEvents();
            for (const QLabel *label : desk.panel().findings().findChildren<QLabel *>())
                QVERIFY2(!label->isVisible()
                             || label->height() >= label->heightForWidth(label->width()),
                         qPrintable(label->text()));
        }
    }
}

void TstConfPanel::aConcurrentChangeBlocksActivation()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    desk.type(u"10.9.0.2"_s, u"10.9.0.7"_s);
    QVERIFY(desk.waitForValidation());
    const QByteArray mine = desk.panel().text();
    desk.source.hold(ConfSample::fenced(13).replace("admin", "root"), 13);
    QTRY_VERIFY(!desk.panel().activationDisabledReason().isEmpty());
    QVERIFY(desk.panel().activationDisabledReason().contains(
        u"changed on the cluster after it was opened"_s));
    QCOMPARE(desk.panel().text(), mine); // the user's edits are kept
    QVERIFY(desk.panel().planner()(*desk.source.snapshot()).blocked());
    desk.panel().loadConcurrentVersion();
    QVERIFY(desk.waitForValidation());
    QCOMPARE(desk.panel().text(), desk.source.committed);
    QVERIFY(!desk.panel().isChanged());
    desk.editor().undo();
    QCOMPARE(desk.panel().text(), mine);
    QTRY_VERIFY(desk.editor().text().contains(u"config_version=\"14\""_s));
}

void TstConfPanel::ownActivationIsNotAConcurrentChange()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    desk.type(u"10.9.0.2"_s, u"10.9.0.7"_s);
    QTRY_VERIFY(desk.editor().text().contains(u"config_version=\"13\""_s));
    QVERIFY(desk.waitForValidation());
    ClusterSnapshot running = *desk.source.snapshot(); // active before the file is reread
    running.machines[SampleCluster::node(1)].quorum.value->configVersion = 13;
    desk.source.publish(running);
    QTRY_VERIFY(desk.hasFindingWithId(u"C02"_s));
    QCOMPARE(desk.panel().verdict().version, std::optional<quint32>(13));
    desk.source.hold(desk.panel().text(), 13);
    QTRY_VERIFY(!desk.panel().isChanged());
    QVERIFY(desk.panel().activationDisabledReason().contains(u"There are no changes"_s));
    QVERIFY(desk.editor().isUndoAvailable());
}

void TstConfPanel::anUneditedTextFollowsTheNewerFile()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    desk.source.hold(ConfSample::fenced(13), 13);
    QTRY_COMPARE(desk.panel().text(), ConfSample::fenced(13));
}

void TstConfPanel::aBrokenFileIsOpenedAndKeptByteForByte()
{
    const QByteArray broken = QByteArray("\xEF\xBB\xBF<cluster name=\"x\">\r\n <cman \r\n caf\xE9");
    Desk desk(broken);
    QVERIFY(desk.waitForValidation());
    QCOMPARE(desk.panel().text(), broken);
    QVERIFY(desk.hasFindingWithId(u"C01"_s));
}

void TstConfPanel::aFileWithAZeroByteIsReadOnlyUntilFixed()
{
    Desk desk(ConfSample::fenced(12) + QByteArray("\0x", 2));
    QVERIFY(desk.waitForValidation());
    QVERIFY(desk.editor().isReadOnly());
    QVERIFY(!desk.panel().isChanged()); // although the editor shows only part of it
    desk.source.hold(ConfSample::fenced(13), 13);
    QTRY_COMPARE(desk.panel().text(), ConfSample::fenced(13));
    QVERIFY(!desk.editor().isReadOnly());
}

void TstConfPanel::aRecordingIsReadOnly()
{
    Gui::Theme theme;
    SampleCluster::Source source(SampleCluster::healthy());
    MainWindow window(theme);
    window.addCluster(u"pve-ha"_s, source);
    window.show();
    window.showPanel(u"configuration"_s);
    QVERIFY(!window.configuration()->activationDisabledReason().isEmpty());
}

void TstConfPanel::severalRecipesRaiseTheVersionOnce()
{
    Desk desk;
    for (const int guest : {107, 108}) {
        QVERIFY(desk.waitForValidation());
        QDialog *dialog = desk.panel().openRecipe(ConfRecipeId::GuestUnderHa, guest);
        QVERIFY(dialog);
        dialog->accept();
    }
    QVERIFY(desk.waitForValidation());
    QVERIFY(desk.panel().text().contains("vmid=\"107\""));
    QVERIFY(desk.panel().text().contains("vmid=\"108\""));
    QCOMPARE(desk.panel().verdict().version, std::optional<quint32>(13));
}

void TstConfPanel::aNewSnapshotUpdatesTheFindings()
{
    Desk desk;
    std::optional<QByteArray> other;
    desk.source.reader().differingCopy = [&other](const NodeName &) { return other; };
    QVERIFY(desk.waitForValidation());
    QVERIFY(!desk.hasFindingWithId(u"C15"_s));
    const auto move = [&desk] { // an unrelated snapshot change
        ClusterSnapshot now = *desk.source.snapshot();
        ++now.machines[SampleCluster::node(1)].quorum.value->totalVotes;
        desk.source.publish(now);
    };
    other = ConfSample::fenced(11);
    move();
    QTRY_VERIFY(desk.hasFindingWithId(u"C15"_s));
    QCOMPARE(desk.panel().text(), ConfSample::fenced(12)); // unchanged
    other.reset();
    move();
    QTRY_VERIFY(!desk.hasFindingWithId(u"C15"_s));
}

void TstConfPanel::withoutQuorumTheRescueIsOffered()
{
    Desk desk;
    QVERIFY(desk.waitForValidation());
    desk.type(u"10.9.0.2"_s, u"10.9.0.7"_s);
    QTRY_VERIFY(desk.editor().text().contains(u"config_version=\"13\""_s));
    QVERIFY(desk.waitForValidation());
    QVERIFY(!desk.panel().rescueDisabledReason().isEmpty());
    desk.source.loseQuorum();
    QVERIFY(desk.panel().activationDisabledReason().contains(u"quorum"_s));
    desk.panel().activate();
    QVERIFY(!desk.window.findChild<ActionSheet *>());
    QPushButton *rescue = nullptr;
    for (QPushButton *button : desk.panel().findChildren<QPushButton *>()) {
        if (button->text() == u"Rescue…"_s)
            rescue = button;
    }
    QVERIFY(rescue && rescue->isVisible() && rescue->isEnabled());
    rescue->click();
    QVERIFY(desk.panel().review());
    auto *dialog = desk.window.findChild<ActionSheet *>();
    QVERIFY(dialog);
    QCOMPARE(rendered(dialog->plan().title), u"Rescue: version 13 of cluster.conf on node1 only"_s);
}

void TstConfPanel::aGuestsMenuOpensItsRecipe()
{
    Desk desk;
    desk.window.showPanel(u"guests"_s);
    const ClusterView view = viewOf(desk.source.snapshot());
    const GuestView guest = view.guests.first();
    desk.window.selection().select(guestSubject(guest.id));
    QMenu menu;
    emit desk.window.inspector().contextMenuRequested(menu);
    const VerbKind kind = guest.highlyAvailable ? VerbKind::ReleaseGuest : VerbKind::ManageGuest;
    QAction *menuEntry = nullptr;
    for (QAction *action : menu.findChildren<QAction *>()) {
        if (action->text() == MenuEntries::name({.kind = kind}, view))
            menuEntry = action;
    }
    QVERIFY(menuEntry && menuEntry->isEnabled());
    menuEntry->trigger();
    QCOMPARE(desk.window.currentPanel(), u"configuration"_s);
    QTRY_VERIFY(desk.panel().findChild<ConfRecipeDialog *>());
    auto *dialog = desk.panel().findChild<ConfRecipeDialog *>();
    QVERIFY2(dialog->recipe().has_value(), qPrintable(dialog->refusal()));
    QVERIFY(dialog->changes().lines().contains(u"vmid=\"%1\""_s.arg(guest.id)));
}

BINOME_TEST(TstConfPanel)
#include "tst_confpanel.moc"
