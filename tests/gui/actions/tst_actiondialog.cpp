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
#include <QLabel>
#include <QLayout>
#include <QLineEdit>
#include <QTest>
#include <QTranslator>

using namespace Core;
using namespace DialogTests;
using namespace Gui;
using namespace Qt::StringLiterals;

class TstActionDialog : public QObject
{
    Q_OBJECT
private slots:
    void theSameLinesAreQuotedOnce();
    void theHeadOfADocumentIsNotQuoted();
    void aQuotedLineWithoutBlanksFitsIn();
    void thePlanShowsItsStepsAndTheirExactCommands();
    void findingsStandWorstFirstWithTheirEvidence();
    void theLineOfNoReturnStandsBeforeItsStep();
    void thePlanIsCopiedAsText();
    void aSafePlanIsConfirmedByOneClick();
    void enterRunsWhatIsHarmless();
    void aReasonAloneIsAskedForFirst();
    void whatIsMissingIsPointedOut();
    void enterBesideAFieldThrowsNothingAway();
    void aBlockedPlanIsNotConfirmedByAnyWay();
    void theNameMustBeTypedAsItIs_data();
    void theNameMustBeTypedAsItIs();
    void enterConfirmsWhatWasTyped();
    void whereNothingMayRunTheReasonIsSaid();
    void aPlanOvertakenByThePictureIsLookedAtFirst();
    void aRunIsConfirmedOnlyOnce();
    void anotherLanguageTranslatesWhatIsOpen();
    void machineWordsAreNeverMarkup();
};

void TstActionDialog::thePlanShowsItsStepsAndTheirExactCommands()
{
    Open open(FakeAction::destructive());
    const QString text = open.allText();
    for (const Step &step : open.dialog.plan().steps)
        QVERIFY2(text.contains(step.info.preview), qPrintable(step.info.preview));
    QCOMPARE(open.button("confirm")->text(), u"Discard r1 on node2"_s);
    QVERIFY(text.contains(u"Touches node1, node2, in 3"_s));
}

void TstActionDialog::findingsStandWorstFirstWithTheirEvidence()
{
    SampleCluster::Source source(SampleCluster::healthy());
    ActionPlan plan = FakeAction::blocked();
    plan.findings.last().evidence = {{NodeName(u"node2"_s), ProbeId(u"drbd"_s), 4, 4}};
    Open open(plan, &source);
    const QString text = open.allText();
    const auto blocker = text.indexOf(u"blocker: Both sides of r1 are Primary"_s);
    const auto warning = text.indexOf(u"warning: Writes of node2 are lost"_s);
    const auto note = text.indexOf(u"note: r1 is 2 GiB large"_s);
    QVERIFY(blocker >= 0 && blocker < warning && warning < note);
    QVERIFY(text.contains(u" 1: cs:SyncTarget ro:Primary/Primary"_s));
    QVERIFY(text.contains(u"/proc/drbd on node2, "_s));
}

void TstActionDialog::theLineOfNoReturnStandsBeforeItsStep()
{
    Open open(FakeAction::destructive());
    const auto *steps = open.dialog.findChild<ActionSteps *>();
    const auto *line = steps->findChild<NoReturnLine *>();
    QVERIFY(line);
    QCOMPARE(steps->layout()->indexOf(steps->rows()[1]),
             steps->layout()->indexOf(const_cast<NoReturnLine *>(line)) + 1);
    Open harmless(FakeAction::safe());
    QVERIFY(!harmless.dialog.findChild<NoReturnLine *>());
}

void TstActionDialog::thePlanIsCopiedAsText()
{
    Open open(FakeAction::destructive());
    open.button("copy")->click();
    const QString text = QGuiApplication::clipboard()->text();
    QVERIFY2(text.startsWith(u"Discard r1 on node2\nTouches node1, node2"_s), qPrintable(text));
    QVERIFY(text.contains(u"* [warning] Writes of node2 are lost"_s));
    QVERIFY(text.indexOf(u"--- Point of no return"_s) < text.indexOf(u"2. Discard"_s));
    QVERIFY(text.contains(u"     node2# drbdadm -- --discard-my-data connect r1"_s));
}

void TstActionDialog::aSafePlanIsConfirmedByOneClick()
{
    Open open(FakeAction::safe());
    QVERIFY(!open.child<QLineEdit>("typedName")->isVisible());
    open.button("confirm")->click();
    QCOMPARE(open.confirmed.size(), 1);
}

void TstActionDialog::enterRunsWhatIsHarmless()
{
    Open open(FakeAction::safe());
    QCOMPARE(open.focus(), open.button("confirm"));
    QTest::keyClick(open.focus(), Qt::Key_Return);
    QCOMPARE(open.confirmed.size(), 1);
    Open blocked(FakeAction::blocked());
    QTest::keyClick(blocked.focus(), Qt::Key_Return);
    QVERIFY(!blocked.dialog.isVisible());
}

void TstActionDialog::aReasonAloneIsAskedForFirst()
{
    ActionPlan plan = FakeAction::safe();
    plan.confirmation.reason = true;
    Open open(plan);
    auto *reason = open.child<QLineEdit>("reason");
    QCOMPARE(open.focus(), reason);
    QTest::keyClicks(reason, u"a longer delay for node2"_s);
    QTest::keyClick(reason, Qt::Key_Return);
    QVERIFY(open.dialog.isVisible());
    QCOMPARE(open.confirmed.size(), 1);
}

void TstActionDialog::whatIsMissingIsPointedOut()
{
    Open open(FakeAction::destructive());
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

void TstActionDialog::enterBesideAFieldThrowsNothingAway()
{
    Open open(FakeAction::destructive());
    auto *typed = open.child<QLineEdit>("typedName");
    QTest::keyClicks(typed, u"node"_s);
    QTest::keyClick(&open.dialog, Qt::Key_Return);
    QTest::keyClick(typed, Qt::Key_Return);
    QVERIFY(open.dialog.isVisible());
    QCOMPARE(typed->text(), u"node"_s);
    QCOMPARE(open.confirmed.size(), 0);
}

void TstActionDialog::aBlockedPlanIsNotConfirmedByAnyWay()
{
    Open open(FakeAction::blocked());
    open.child<QLineEdit>("typedName")->setText(u"node2"_s);
    open.child<QLineEdit>("reason")->setText(u"because"_s);
    QVERIFY(!open.button("confirm")->isEnabled());
    QCOMPARE(open.button("confirm")->toolTip(), u"Blocked: Both sides of r1 are Primary"_s);
    open.button("confirm")->click();
    QTest::mouseClick(open.button("confirm"), Qt::LeftButton);
    QTest::keyClick(&open.dialog, Qt::Key_Return);
    QTest::keyClick(open.child<QLineEdit>("reason"), Qt::Key_Return);
    open.dialog.confirm();
    QCOMPARE(open.confirmed.size(), 0);
}

void TstActionDialog::theNameMustBeTypedAsItIs_data()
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

void TstActionDialog::theNameMustBeTypedAsItIs()
{
    QFETCH(const QString, typed);
    QFETCH(const QString, reason);
    QFETCH(const bool, may);
    Open open(FakeAction::destructive());
    open.child<QLineEdit>("typedName")->setText(typed);
    open.child<QLineEdit>("reason")->setText(reason);
    QCOMPARE(open.why().isEmpty(), may);
    open.button("confirm")->click();
    QCOMPARE(open.confirmed.size(), may ? 1 : 0);
}

void TstActionDialog::enterConfirmsWhatWasTyped()
{
    Open open(FakeAction::destructive());
    QTest::keyClicks(open.child<QLineEdit>("typedName"), u"node2"_s);
    QTest::keyClick(open.child<QLineEdit>("typedName"), Qt::Key_Return);
    QCOMPARE(open.focus(), open.child<QLineEdit>("reason"));
    QTest::keyClicks(open.focus(), u"its guest never ran"_s);
    QTest::keyClick(open.focus(), Qt::Key_Return);
    QCOMPARE(open.confirmed.size(), 0); // the dangerous is not run by the key that ends a field
    QCOMPARE(open.focus(), open.button("confirm"));
    QTest::keyClick(open.focus(), Qt::Key_Return);
    QCOMPARE(open.confirmed.size(), 1);
    const auto approval = open.confirmed.first().at(1).value<Approval>();
    QCOMPARE(approval.typed, u"node2"_s);
    QCOMPARE(approval.reason, u"its guest never ran"_s);
}

void TstActionDialog::whereNothingMayRunTheReasonIsSaid()
{
    Open open(FakeAction::safe());
    open.dialog.setWhyNever(u"This is a recording."_s);
    open.button("confirm")->click();
    open.dialog.confirm();
    QCOMPARE(open.confirmed.size(), 0);
    QCOMPARE(open.why(), u"This is a recording."_s);
}

void TstActionDialog::aPlanOvertakenByThePictureIsLookedAtFirst()
{
    Open open(FakeAction::safe());
    ActionPlan now = FakeAction::safe();
    now.steps.push_back(FakeAction::step("Look at both", "node1# cat /proc/drbd"));
    open.dialog.offer(now);
    open.dialog.confirm();
    QCOMPARE(open.confirmed.size(), 0);
    QVERIFY(open.notice()->isVisible());
    open.dialog.offer(FakeAction::safe()); // as it was
    QVERIFY(open.button("confirm")->isEnabled());
    open.dialog.offer(now);
    open.button("again")->click();
    QVERIFY(open.allText().contains(u"new or changed"_s));
    open.dialog.confirm();
    QCOMPARE(open.confirmed.size(), 1);
    QCOMPARE(open.confirmed.first().first().value<ActionPlan>().steps.size(), size_t(3));
}

void TstActionDialog::aRunIsConfirmedOnlyOnce()
{
    Open open(FakeAction::safe());
    open.run();
    open.dialog.confirm();
    QCOMPARE(open.confirmed.size(), 0);
    open.record.reset(); // its cluster was closed
    open.dialog.confirm();
    QCOMPARE(open.confirmed.size(), 0);
}

void TstActionDialog::anotherLanguageTranslatesWhatIsOpen()
{
    QTranslator french;
    QVERIFY(french.load(u":/i18n/fr.qm"_s));
    Open open(FakeAction::destructive());
    open.child<QLineEdit>("typedName")->setText(u"node2"_s);
    qApp->installTranslator(&french);
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LanguageChange);
    QVERIFY(open.allText().contains(u"Fermer"_s));
    QVERIFY(!open.allText().contains(u"warning:"_s));
    QCOMPARE(open.child<QLineEdit>("typedName")->text(), u"node2"_s); // the plan is the same
    qApp->removeTranslator(&french);
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LanguageChange);
    QVERIFY(open.allText().contains(u"warning:"_s));
}

void TstActionDialog::machineWordsAreNeverMarkup()
{
    ActionPlan plan = FakeAction::destructive();
    plan.title = message("Discard %1", {u"<b>r1</b>"_s});
    Open open(plan);
    for (const QLabel *label : open.dialog.findChildren<QLabel *>()) {
        if (!label->text().isEmpty())
            QVERIFY2(label->textFormat() == Qt::PlainText, qPrintable(label->text()));
    }
}

void TstActionDialog::theSameLinesAreQuotedOnce()
{
    const Gui::Theme theme;
    SampleCluster::Source source(SampleCluster::healthy());
    Finding finding;
    finding.evidence = {{SampleCluster::node(1), ProbeId(u"drbd-log"_s), 0, 0}};
    ActionPlan plan;
    plan.findings = {finding, finding};
    ActionFindings findings(theme);
    findings.show(plan, {}, &source);
    QCOMPARE(findings.findChildren<QLabel *>(u"evidence"_s).size(), 1);
    finding.evidence << finding.evidence;
    plan.findings = {finding};
    findings.show(plan, {}, &source);
    QCOMPARE(findings.findChildren<QLabel *>().size(), 4); // sign, sentence, lines, source
}

namespace
{
struct Answering : SampleCluster::Source {
    using Source::Source;
    ProbeResult evidence(const EvidenceRef &) const override { return answer; }
    ProbeResult answer;
};
} // namespace

void TstActionDialog::theHeadOfADocumentIsNotQuoted()
{
    const Gui::Theme theme;
    Answering source(SampleCluster::healthy());
    ActionPlan plan;
    plan.findings = {Finding()};
    plan.findings[0].evidence = {{SampleCluster::node(1), ProbeId(u"drbd"_s), 0, 0}};
    ActionFindings findings(theme);
    const auto quotes = [&](const QByteArray &output) {
        source.answer.output = output;
        findings.show(plan, {}, &source);
        return findings.findChild<QLabel *>(u"evidence"_s) != nullptr;
    };
    QVERIFY(!quotes("<?xml version=\"1.0\"?>\n<cluster>\n"));
    QVERIFY(!quotes("[\n{\n  \"name\": \"r1\",\n"));
    QVERIFY(quotes("[ 2035.037364] drbd r1: Split-Brain detected\n"));
}

void TstActionDialog::aQuotedLineWithoutBlanksFitsIn()
{
    Answering source(SampleCluster::healthy());
    source.answer.output = QByteArray("8C0FA1D2E3B49577:").repeated(4) + "1:1:1:1:0:0:0\n";
    ActionPlan plan = FakeAction::safe();
    plan.findings = {FakeAction::finding("a", Severity::Note, "r1 has diverged")};
    plan.findings[0].evidence = {{SampleCluster::node(1), ProbeId(u"drbd-generations"_s), 0, 0}};
    const Gui::Theme theme;
    ActionFindings findings(theme);
    findings.show(plan, {}, &source);
    QVERIFY2(findings.minimumSizeHint().width() < 400, // of a dialog at its smallest
             qPrintable(QString::number(findings.minimumSizeHint().width())));
}

BINOME_TEST(TstActionDialog)
#include "tst_actiondialog.moc"
