// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actionfindings.h"
#include "gui/actions/actionsteps.h"
#include "gui/actions/actiontext.h"
#include "tests/gui/fakeaction.h"
#include "tests/gui/openaction.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QLabel>
#include <QLayout>
#include <QLineEdit>
#include <QTest>
#include <QToolButton>
#include <QTranslator>

using namespace Core;
using namespace SheetTests;
using namespace Gui;
using namespace Qt::StringLiterals;

class TstActionSheet : public QObject
{
    Q_OBJECT
private slots:
    void theSameLinesAreQuotedOnce();
    void structuredOutputIsNotQuoted();
    void aQuotedLineWithoutSpacesFits();
    void thePlanShowsItsStepsAndTheirExactCommands();
    void findingsAreListedWorstFirstWithEvidence();
    void thePointOfNoReturnIsMarkedBeforeItsStep();
    void thePlanIsCopiedAsText();
    void aSafePlanIsConfirmedByOneClick();
    void enterRunsAHarmlessPlan();
    void aRequiredReasonGetsTheFocus();
    void missingInputIsHighlighted();
    void enterKeepsIncompleteInput();
    void aBlockedPlanCannotBeConfirmed();
    void theNameMustBeTypedExactly_data();
    void theNameMustBeTypedExactly();
    void theNameAndEnterConfirm();
    void anOverrideRequiresAReason();
    void aHeldEnterConfirmsNothing();
    void detailsAreFoldedAndProblemsAreNot();
    void onlyADestructiveButtonIsRed();
    void aClosedSheetCannotBeConfirmed();
    void theReasonIsShownWhenActionsAreDisabled();
    void anOutdatedPlanMustBeReviewedFirst();
    void aRunIsConfirmedOnlyOnce();
    void aLanguageChangeTranslatesTheOpenSheet();
    void machineOutputIsNeverMarkup();
};

void TstActionSheet::thePlanShowsItsStepsAndTheirExactCommands()
{
    Open open(FakeAction::destructive());
    const QString text = open.allText();
    for (const Step &step : open.sheet.plan().steps)
        QVERIFY2(text.contains(step.info.preview), qPrintable(step.info.preview));
    QCOMPARE(open.button("confirm")->accessibleDescription(), u"Discard r1 on node2"_s);
    QVERIFY(open.visibleText().contains(u"Cluster pve-ha"_s));
}

void TstActionSheet::findingsAreListedWorstFirstWithEvidence()
{
    SampleCluster::Source source(SampleCluster::healthy());
    ActionPlan plan = FakeAction::blocked();
    plan.findings.last().evidence = {{NodeName(u"node2"_s), ProbeId(u"drbd"_s), 4, 4}};
    Open open(plan, &source);
    const QString text = open.allText();
    const auto blocker = text.indexOf(u"Both sides of r1 are Primary"_s);
    const auto warning = text.indexOf(u"Writes of node2 are lost"_s);
    const auto note = text.indexOf(u"r1 is 2 GiB large"_s);
    QVERIFY(blocker >= 0 && blocker < warning && warning < note);
    QVERIFY(text.contains(u" 1: cs:SyncTarget ro:Primary/Primary"_s));
    QVERIFY(text.contains(u"/proc/drbd on node2, "_s));
}

void TstActionSheet::thePointOfNoReturnIsMarkedBeforeItsStep()
{
    Open open(FakeAction::destructive());
    const auto *steps = open.sheet.findChild<ActionSteps *>();
    const auto *line = steps->findChild<NoReturnLine *>();
    QVERIFY(line);
    QCOMPARE(steps->layout()->indexOf(steps->rows()[1]),
             steps->layout()->indexOf(const_cast<NoReturnLine *>(line)) + 1);
    Open harmless(FakeAction::safe());
    QVERIFY(!harmless.sheet.findChild<NoReturnLine *>());
}

void TstActionSheet::thePlanIsCopiedAsText()
{
    Open open(FakeAction::destructive());
    open.child<QToolButton>("copy")->click();
    const QString text = QGuiApplication::clipboard()->text();
    QVERIFY2(text.startsWith(u"Discard r1 on node2\nMachines: node1, node2"_s), qPrintable(text));
    QVERIFY(text.contains(u"* [warning] Writes of node2 are lost"_s));
    QVERIFY(text.indexOf(u"--- Point of no return"_s) < text.indexOf(u"2. Discard"_s));
    QVERIFY(text.contains(u"     node2# drbdadm -- --discard-my-data connect r1"_s));
}

void TstActionSheet::aSafePlanIsConfirmedByOneClick()
{
    Open open(FakeAction::safe());
    QVERIFY(!open.child<QLineEdit>("typedName")->isVisible());
    open.button("confirm")->click();
    QCOMPARE(open.confirmed.size(), 1);
}

void TstActionSheet::enterRunsAHarmlessPlan()
{
    Open open(FakeAction::safe());
    QCOMPARE(open.focus(), open.button("confirm"));
    QTest::keyClick(open.focus(), Qt::Key_Return);
    QCOMPARE(open.confirmed.size(), 1);
    Open blocked(FakeAction::blocked());
    QTest::keyClick(blocked.focus(), Qt::Key_Return);
    QVERIFY(!blocked.sheet.isVisible());
}

void TstActionSheet::aRequiredReasonGetsTheFocus()
{
    ActionPlan plan = FakeAction::safe();
    plan.confirmation.reason = true;
    plan.needs = UserRole::Administrator;
    Open open(plan);
    auto *reason = open.child<QLineEdit>("reason");
    QCOMPARE(open.focus(), reason);
    QTest::keyClicks(reason, u"a longer delay for node2"_s);
    QTest::keyClick(reason, Qt::Key_Return);
    QVERIFY(open.sheet.isVisible());
    QCOMPARE(open.confirmed.size(), 1);
}

void TstActionSheet::missingInputIsHighlighted()
{
    Open open(FakeAction::overriding());
    QTest::keyClicks(open.child<QLineEdit>("typedName"), u"node2"_s);
    open.button("confirm")->click();
    auto *reason = open.child<QLineEdit>("reason");
    QCOMPARE(open.confirmed.size(), 0);
    QCOMPARE(open.focus(), reason);
    QVERIFY(reason->property("wanted").toBool());
    QVERIFY(open.child<QLabel>("whyNot")->property("wanted").toBool());
    QTest::keyClicks(reason, u"x"_s);
    QVERIFY(!reason->property("wanted").toBool());
}

void TstActionSheet::enterKeepsIncompleteInput()
{
    Open open(FakeAction::destructive());
    auto *typed = open.child<QLineEdit>("typedName");
    QTest::keyClicks(typed, u"node"_s);
    QTest::keyClick(&open.sheet, Qt::Key_Return);
    QTest::keyClick(typed, Qt::Key_Return);
    QVERIFY(open.sheet.isVisible());
    QCOMPARE(typed->text(), u"node"_s);
    QCOMPARE(open.confirmed.size(), 0);
}

void TstActionSheet::aBlockedPlanCannotBeConfirmed()
{
    Open open(FakeAction::blocked());
    open.child<QLineEdit>("typedName")->setText(u"node2"_s);
    open.child<QLineEdit>("reason")->setText(u"because"_s);
    QVERIFY(!open.button("confirm")->isEnabled());
    QCOMPARE(open.button("confirm")->toolTip(), u"Blocked: Both sides of r1 are Primary"_s);
    open.button("confirm")->click();
    QTest::mouseClick(open.button("confirm"), Qt::LeftButton);
    QTest::keyClick(&open.sheet, Qt::Key_Return);
    QTest::keyClick(open.child<QLineEdit>("reason"), Qt::Key_Return);
    open.sheet.confirm();
    QCOMPARE(open.confirmed.size(), 0);
}

void TstActionSheet::theNameMustBeTypedExactly_data()
{
    QTest::addColumn<QString>("typed");
    QTest::addColumn<QString>("reason");
    QTest::addColumn<bool>("may");
    QTest::newRow("nothing") << u""_s << u"a reason"_s << false;
    QTest::newRow("another name") << u"node1"_s << u"a reason"_s << false;
    QTest::newRow("other case") << u"Node2"_s << u"a reason"_s << false;
    QTest::newRow("a part") << u"node"_s << u"a reason"_s << false;
    QTest::newRow("with a blank") << u"node2 "_s << u"a reason"_s << false;
    QTest::newRow("no reason") << u"node2"_s << u""_s << false;
    QTest::newRow("a blank reason") << u"node2"_s << u"   "_s << false;
    QTest::newRow("right") << u"node2"_s << u"a reason"_s << true;
}

void TstActionSheet::theNameMustBeTypedExactly()
{
    QFETCH(const QString, typed);
    QFETCH(const QString, reason);
    QFETCH(const bool, may);
    Open open(FakeAction::overriding());
    open.child<QLineEdit>("typedName")->setText(typed);
    open.child<QLineEdit>("reason")->setText(reason);
    QCOMPARE(open.why().isEmpty(), may);
    open.button("confirm")->click();
    QCOMPARE(open.confirmed.size(), may ? 1 : 0);
}

void TstActionSheet::theNameAndEnterConfirm()
{
    Open open(FakeAction::destructive());
    QTest::keyClicks(open.focus(), u"node2"_s);
    QTest::keyClick(open.focus(), Qt::Key_Return);
    QCOMPARE(open.confirmed.size(), 1);
    QCOMPARE(open.confirmed.first().at(1).value<Approval>().reason, QString());
}

void TstActionSheet::anOverrideRequiresAReason()
{
    Open open(FakeAction::overriding());
    QTest::keyClicks(open.focus(), u"node2"_s);
    QTest::keyClick(open.focus(), Qt::Key_Return);
    QCOMPARE(open.focus(), open.child<QLineEdit>("reason"));
    QTest::keyClick(open.focus(), Qt::Key_Return);
    QCOMPARE(open.confirmed.size(), 0);
    QTest::keyClicks(open.focus(), u"its guest never ran"_s);
    QTest::keyClick(open.focus(), Qt::Key_Return);
    QCOMPARE(open.confirmed.size(), 1);
    const auto approval = open.confirmed.first().at(1).value<Approval>();
    QCOMPARE(approval.typed, u"node2"_s);
    QCOMPARE(approval.reason, u"its guest never ran"_s);
}

void TstActionSheet::aHeldEnterConfirmsNothing()
{
    Open open(FakeAction::destructive());
    QTest::keyClicks(open.focus(), u"node2"_s);
    QKeyEvent held(QEvent::KeyPress, Qt::Key_Return, Qt::NoModifier, {}, true);
    QCoreApplication::sendEvent(open.focus(), &held);
    QCOMPARE(open.confirmed.size(), 0);
}

void TstActionSheet::detailsAreFoldedAndProblemsAreNot()
{
    Open open(FakeAction::destructive());
    QVERIFY(open.visibleText().contains(u"Writes of node2 are lost"_s));
    QVERIFY(!open.visibleText().contains(u"Pre-checks passed"_s));
    QVERIFY(!open.visibleText().contains(u"r1 is 2 GiB large"_s));
    QVERIFY(!open.visibleText().contains(u"drbdadm"_s));
    open.child<QToolButton>("detailsFold")->click();
    open.child<QToolButton>("stepsFold")->click();
    QVERIFY(open.visibleText().contains(u"r1 is 2 GiB large"_s));
    QVERIFY(open.visibleText().contains(u"node2# drbdadm disconnect r1"_s));
    QVERIFY(Open(FakeAction::safe()).visibleText().contains(u"Pre-checks passed"_s));
}

void TstActionSheet::onlyADestructiveButtonIsRed()
{
    const auto role = [](const ActionPlan &plan) {
        return Open(plan).button("confirm")->property("role").toString();
    };
    QCOMPARE(role(FakeAction::safe()), u"primary"_s);
    QCOMPARE(role(FakeAction::destructive()), u"danger"_s);
}

void TstActionSheet::aClosedSheetCannotBeConfirmed()
{
    Open open(FakeAction::safe());
    QTest::keyClick(open.focus(), Qt::Key_Escape);
    QCOMPARE(open.sheet.state(), ActionSheet::State::Closed);
    open.sheet.complete(FakeAction::safe()); // a simulation that returns late
    open.sheet.confirm();
    QCOMPARE(open.confirmed.size(), 0);
}

void TstActionSheet::theReasonIsShownWhenActionsAreDisabled()
{
    Open open(FakeAction::safe());
    open.sheet.setUnavailabilityReason(u"This is a recording."_s);
    open.button("confirm")->click();
    open.sheet.confirm();
    QCOMPARE(open.confirmed.size(), 0);
    QCOMPARE(open.why(), u"This is a recording."_s);
}

void TstActionSheet::anOutdatedPlanMustBeReviewedFirst()
{
    Open open(FakeAction::safe());
    ActionPlan now = FakeAction::safe();
    now.steps.push_back(FakeAction::step("Look at both", "node1# cat /proc/drbd"));
    open.sheet.offer(now);
    open.sheet.confirm();
    QCOMPARE(open.confirmed.size(), 0);
    QCOMPARE(open.sheet.state(), ActionSheet::State::Outdated);
    QVERIFY(open.notice()->isVisible());
    QCOMPARE(open.focus(), &open.sheet); // no button gets the focus
    open.sheet.offer(FakeAction::safe()); // offers the original plan
    QVERIFY(open.button("confirm")->isEnabled());
    open.sheet.offer(now);
    open.button("again")->click();
    QVERIFY(open.visibleText().contains(u"new or changed"_s));
    open.sheet.confirm();
    QCOMPARE(open.confirmed.size(), 1);
    QCOMPARE(open.confirmed.first().first().value<ActionPlan>().steps.size(), size_t(3));
}

void TstActionSheet::aRunIsConfirmedOnlyOnce()
{
    Open open(FakeAction::safe());
    open.run();
    open.sheet.confirm();
    QCOMPARE(open.confirmed.size(), 0);
    open.record.reset(); // its cluster was closed
    open.sheet.confirm();
    QCOMPARE(open.confirmed.size(), 0);
}

void TstActionSheet::aLanguageChangeTranslatesTheOpenSheet()
{
    QTranslator french;
    QVERIFY(french.load(u":/i18n/fr.qm"_s));
    Open open(FakeAction::destructive());
    open.child<QLineEdit>("typedName")->setText(u"node2"_s);
    qApp->installTranslator(&french);
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LanguageChange);
    QVERIFY(open.allText().contains(u"Annuler"_s));
    QVERIFY(!open.allText().contains(u"cannot be undone"_s));
    QCOMPARE(open.child<QLineEdit>("typedName")->text(), u"node2"_s); // the plan is the same
    qApp->removeTranslator(&french);
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LanguageChange);
    QVERIFY(open.allText().contains(u"cannot be undone"_s));
}

void TstActionSheet::machineOutputIsNeverMarkup()
{
    ActionPlan plan = FakeAction::destructive();
    plan.title = message("Discard %1", {u"<b>r1</b>"_s});
    Open open(plan);
    for (const QLabel *label : open.sheet.findChildren<QLabel *>()) {
        if (!label->text().isEmpty())
            QVERIFY2(label->textFormat() == Qt::PlainText, qPrintable(label->text()));
    }
}

void TstActionSheet::theSameLinesAreQuotedOnce()
{
    const Gui::Theme theme;
    SampleCluster::Source source(SampleCluster::healthy());
    Finding finding;
    finding.evidence = {{SampleCluster::node(1), ProbeId(u"drbd-log"_s), 0, 0}};
    ActionPlan plan;
    plan.findings = {finding, finding};
    ActionFindings findings(theme);
    findings.showDetails(plan, &source);
    QCOMPARE(findings.findChildren<QLabel *>(u"evidence"_s).size(), 1);
    finding.evidence << finding.evidence;
    plan.findings = {finding};
    findings.showDetails(plan, &source);
    QCOMPARE(findings.findChildren<QLabel *>().size(), 4); // icon, message, lines, source
}

namespace
{
struct FixedEvidenceSource : SampleCluster::Source {
    using Source::Source;
    ProbeResult evidence(const EvidenceRef &) const override { return answer; }
    ProbeResult answer;
};
} // namespace

void TstActionSheet::structuredOutputIsNotQuoted()
{
    const Gui::Theme theme;
    FixedEvidenceSource source(SampleCluster::healthy());
    ActionPlan plan;
    plan.findings = {Finding()};
    plan.findings[0].evidence = {{SampleCluster::node(1), ProbeId(u"drbd"_s), 0, 0}};
    ActionFindings findings(theme);
    const auto quotes = [&](const QByteArray &output) {
        source.answer.output = output;
        findings.showDetails(plan, &source);
        return findings.findChild<QLabel *>(u"evidence"_s) != nullptr;
    };
    QVERIFY(!quotes("<?xml version=\"1.0\"?>\n<cluster>\n"));
    QVERIFY(!quotes("[\n{\n  \"name\": \"r1\",\n"));
    QVERIFY(quotes("[ 2035.037364] drbd r1: Split-Brain detected\n"));
}

void TstActionSheet::aQuotedLineWithoutSpacesFits()
{
    FixedEvidenceSource source(SampleCluster::healthy());
    source.answer.output = QByteArray("8C0FA1D2E3B49577:").repeated(4) + "1:1:1:1:0:0:0\n";
    ActionPlan plan = FakeAction::safe();
    plan.findings = {FakeAction::finding("a", Severity::Note, "r1 has diverged")};
    plan.findings[0].evidence = {{SampleCluster::node(1), ProbeId(u"drbd-generations"_s), 0, 0}};
    const Gui::Theme theme;
    ActionFindings findings(theme);
    findings.showDetails(plan, &source);
    QVERIFY2(findings.minimumSizeHint().width() < 380, // the width available in the sheet
             qPrintable(QString::number(findings.minimumSizeHint().width())));
}

BINOME_TEST(TstActionSheet)
#include "tst_actionsheet.moc"
