// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/overrideplan.h"
#include "core/action/safety/safeguards.h"
#include "core/ctl/commands/powerstatus.h"
#include "core/stack/pve3/ackplan.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/drbdsample.h"

#include <QTest>

using namespace Core;
using namespace Sample;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
const Observer byWorkstation{Workstation()};

void printPowerStatus(ClusterSnapshot &s, PowerState power, const Observer &by = byWorkstation)
{
    s.machines[node(2)].bmc.insert(by, {BmcState{power}, std::nullopt, {}});
}

// node2 and its BMC are unreachable, and node1 is trying to fence it.
ClusterSnapshot clusterFencingNode2()
{
    ClusterSnapshot s = drbdCluster();
    silence(s, 2);
    (*s.machines[node(1)].members.value)[1].state = MemberState::Dead;
    s.machines[node(1)].fenceDomain.value
        = FenceDomain{1, 1, 2, 1, FenceWait::Fencing, QList<int>{1}};
    disconnectDrbd(s, 1, DrbdConnection::WFConnection, DrbdConnection::Unknown);
    disconnectDrbd(s, 2, DrbdConnection::WFConnection, DrbdConnection::Unknown);
    return s;
}

// node2 is off, the quorum disk is gone: node1 is alone without quorum.
ClusterSnapshot aloneWithoutQuorum()
{
    ClusterSnapshot s = clusterFencingNode2();
    s.machines[node(1)].quorum.value->quorate = false;
    s.machines[node(1)].quorum.value->totalVotes = 1;
    printPowerStatus(s, PowerState::Off);
    return s;
}

ActionPlan fenceAckPlan(const ClusterSnapshot &s)
{
    return planAckFence(verb(VerbKind::Fence, 2), s);
}

ActionPlan lowerVotesPlan(const ClusterSnapshot &s)
{
    return planLowerVotes(verb(VerbKind::JoinCluster, 1), s);
}

// The workstation reads "off", and the peer gets `peerReading`.
struct TwoPathShell : FakeShell {
    using FakeShell::FakeShell;
    Expected<PowerState> power(const BmcRoute &way) override
    {
        return way.through.isEmpty() ? PowerState::Off : peerReading;
    }
    Expected<PowerState> peerReading = PowerState::On;
};
} // namespace

class TstOverridePlan : public QObject
{
    Q_OBJECT
private slots:
    void aDeadBmcNeedsAdministratorConfirmation();
    void thePlanNamesTheGuestsThatWillStart();
    void aBmcThatReportsOffIsReadTwiceFirst();
    void unsafeAcknowledgementsAreBlocked_data();
    void unsafeAcknowledgementsAreBlocked();
    void aStaleReadingOfADeadNodeProvesNothing();
    void anOldPowerReadingFromThePeerIsRechecked();
    void theSecondPowerReadingIsUsed();
    void staleReplicasAreReported();
    void anUnresponsiveFencedIsAFailure();
    void aNodeFoundPoweredOnAbortsTheOverride();
    void acknowledgementIsVerifiedInTheFenceDomain();
    void loweringVotesGivesOneNodeQuorum();
    void unsafeVoteLoweringIsBlocked_data();
    void unsafeVoteLoweringIsBlocked();
};

void TstOverridePlan::aDeadBmcNeedsAdministratorConfirmation()
{
    const ActionPlan plan = fenceAckPlan(clusterFencingNode2());
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
    QVERIFY(has(plan, Severity::Error, "dead.attested"));
    QVERIFY(plan.impact().harm == Harm::None);
    QCOMPARE(plan.needs, UserRole::Administrator);
    QCOMPARE(plan.confirmation,
             (Confirmation{ConfirmationKind::TypeName, u"absolutely node2"_s, true}));
    QCOMPARE(previews(plan),
             QStringList{u"echo absolutely | timeout 120 fence_ack_manual node2"_s});
    QVERIFY(plan.steps.front().info.pointOfNoReturn);
    QCOMPARE(plan.touches, QList<NodeName>{node(1)});
}

void TstOverridePlan::thePlanNamesTheGuestsThatWillStart()
{
    ClusterSnapshot s = clusterFencingNode2();
    QList<HaService> &services = s.machines[node(1)].ha.value->services;
    for (HaService &service : services)
        service.owner = node(1);
    QVERIFY(fenceAckPlan(s).tables.isEmpty());
    services.first().owner = node(2);
    const PlanTable table = fenceAckPlan(s).tables.value(0);
    QCOMPARE(logText(table.title), u"HA will then try to start these on node1"_s);
    QCOMPARE(table.rows.size(), 1);
    QVERIFY(logText(table.rows.first().first()).startsWith(u"100"));
}

void TstOverridePlan::aBmcThatReportsOffIsReadTwiceFirst()
{
    ClusterSnapshot s = clusterFencingNode2();
    printPowerStatus(s, PowerState::Off);
    const ActionPlan plan = fenceAckPlan(s);
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
    QVERIFY(has(plan, Severity::Note, "dead.off"));
    QCOMPARE(plan.needs, UserRole::Administrator);
    QCOMPARE(plan.confirmation.expected, u"node2"_s);
    QCOMPARE(previews(plan).constFirst(), u"ipmi chassis power status"_s);
    QVERIFY(!plan.steps.front().info.pointOfNoReturn);
}

void TstOverridePlan::unsafeAcknowledgementsAreBlocked_data()
{
    QTest::addColumn<Change>("change");
    QTest::addColumn<QString>("finding");
    const auto row = [](const char *name, const char *finding, const Change &change) {
        QTest::newRow(name) << change << QString::fromLatin1(finding);
    };
    row("no fence in progress", "ack.victim",
        [](ClusterSnapshot &s) { s.machines[node(1)].fenceDomain.value->victimNow = 0; });
    row("another one is fenced", "ack.victim",
        [](ClusterSnapshot &s) { s.machines[node(1)].fenceDomain.value->victimNow = 1; });
    row("fence domain unknown", "ack.victim",
        [](ClusterSnapshot &s) { s.machines[node(1)].fenceDomain = {}; });
    row("fenced waits for quorum", "ack.quorum", [](ClusterSnapshot &s) {
        s.machines[node(1)].fenceDomain.value->wait = FenceWait::Quorum;
    });
    row("its BMC reports on", "dead.on",
        [](ClusterSnapshot &s) { printPowerStatus(s, PowerState::On); });
    row("conflicting power states", "dead.on", [](ClusterSnapshot &s) {
        printPowerStatus(s, PowerState::On);
        printPowerStatus(s, PowerState::Off, node(1));
    });
    row("it answers", "dead.answers",
        [](ClusterSnapshot &s) { s.machines[node(2)].contact.state = ContactState::Connected; });
}

void TstOverridePlan::unsafeAcknowledgementsAreBlocked()
{
    QFETCH(std::function<void(ClusterSnapshot &)>, change);
    QFETCH(QString, finding);
    ClusterSnapshot s = clusterFencingNode2();
    change(s);
    const ActionPlan plan = fenceAckPlan(s);
    QVERIFY2(has(plan, Severity::Blocker, finding.toLatin1().constData()),
             dumpPlan(plan).constData());
    QVERIFY(plan.steps.empty());
    QCOMPARE(plan.needs, UserRole::Administrator);
}

void TstOverridePlan::aStaleReadingOfADeadNodeProvesNothing()
{
    ClusterSnapshot s = clusterFencingNode2();
    printPowerStatus(s, PowerState::Off, node(2));
    QVERIFY(has(fenceAckPlan(s), Severity::Error, "dead.attested"));
    s.machines[node(2)].bmc[byWorkstation]
        = {BmcState{PowerState::Off}, Error{ErrorKind::Timeout, message("late"), {}}, {}};
    QVERIFY(has(fenceAckPlan(s), Severity::Error, "dead.attested"));
}

void TstOverridePlan::anOldPowerReadingFromThePeerIsRechecked()
{
    ClusterSnapshot s = aloneWithoutQuorum();
    printPowerStatus(s, PowerState::On, node(1));
    for (const ActionPlan &plan : {fenceAckPlan(s), lowerVotesPlan(s)}) {
        QVERIFY2(has(plan, Severity::Warning, "dead.recheck"), dumpPlan(plan).constData());
        QCOMPARE(previews(plan).mid(0, 2),
                 QStringList(
                     {u"node1# ipmitool chassis power status"_s, u"ipmi chassis power status"_s}));
        TwoPathShell stillOn(s);
        QCOMPARE(runPlan(plan, stillOn).step, 0);
        QVERIFY(stillOn.sent.isEmpty());
    }
}

void TstOverridePlan::theSecondPowerReadingIsUsed()
{
    ClusterSnapshot s = clusterFencingNode2();
    printPowerStatus(s, PowerState::On, node(1));
    const ActionPlan plan = fenceAckPlan(s);
    QCOMPARE(plan.confirmation.expected, u"absolutely node2"_s);
    const auto passes = [&](const Expected<PowerState> &reading, const QList<NodeName> &cut = {}) {
        TwoPathShell shell(s);
        shell.peerReading = reading;
        shell.cut = cut;
        shell.answers[u"true"_s].exitCode = 0;
        return runPlan(plan, shell).step > 0;
    };
    const auto error = [](ErrorKind kind) { return failure(kind, message("no reading")); };
    QVERIFY(passes(PowerState::Off));
    QVERIFY(passes(error(ErrorKind::Unreachable)));
    QVERIFY(passes(error(ErrorKind::Timeout)));
    QVERIFY(passes(error(ErrorKind::AuthRefused)));
    QVERIFY(!passes(PowerState::On));
    QVERIFY(!passes(PowerState::Cycling));
    QVERIFY(!passes(error(ErrorKind::Refused))); // busy, or out of sessions
    QVERIFY(!passes(error(ErrorKind::Cancelled)));
    QVERIFY(!passes(error(ErrorKind::Unreachable), {node(1)}));
}

void TstOverridePlan::staleReplicasAreReported()
{
    QVERIFY(has(fenceAckPlan(clusterFencingNode2()), Severity::Warning, "copy.apart"));
    ClusterSnapshot s = clusterFencingNode2();
    drbd(s, 1, 1).disk = DiskState::Outdated;
    QVERIFY(has(fenceAckPlan(s), Severity::Error, "copy.only"));
}

void TstOverridePlan::anUnresponsiveFencedIsAFailure()
{
    FakeShell shell(clusterFencingNode2());
    CommandOutput late;
    late.exitCode = 124;
    shell.answers[u"timeout 120 fence_ack_manual node2"_s] = late;
    const FakeRun run = runPlan(withSafeguards(fenceAckPlan(shell.snap), shell.snap), shell);
    QVERIFY(!run.done());
    QVERIFY2(logText(run.error->what).contains(u"did not accept the confirmation"_s),
             qPrintable(logText(run.error->what)));
}

void TstOverridePlan::aNodeFoundPoweredOnAbortsTheOverride()
{
    ClusterSnapshot s = clusterFencingNode2();
    printPowerStatus(s, PowerState::Off);
    FakeShell shell(s);
    shell.powers[node(2)] = PowerState::On;
    const FakeRun run = runPlan(withSafeguards(fenceAckPlan(s), s), shell);
    QCOMPARE(run.step, 0);
    QVERIFY(shell.sent.isEmpty());
}

void TstOverridePlan::acknowledgementIsVerifiedInTheFenceDomain()
{
    ClusterSnapshot s = clusterFencingNode2();
    printPowerStatus(s, PowerState::Off);
    FakeShell shell(s);
    shell.powers[node(2)] = PowerState::Off;
    shell.answers[u"timeout 120 fence_ack_manual node2"_s] = CommandOutput{0, "Done\n", {}, {}};
    QVERIFY2(!runPlan(withSafeguards(fenceAckPlan(s), s), shell).done(), "it is still a victim");
    shell.beforeEachPoll
        = [](FakeShell &to) { to.snap.machines[node(1)].fenceDomain.value->victimNow = 0; };
    shell.patience *= 2; // allows for the second run
    QVERIFY(runPlan(withSafeguards(fenceAckPlan(s), s), shell).done());
    QVERIFY(shell.sent.contains(u"node1# timeout 120 fence_ack_manual node2"_s));
}

void TstOverridePlan::loweringVotesGivesOneNodeQuorum()
{
    const ActionPlan plan = lowerVotesPlan(aloneWithoutQuorum());
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
    QCOMPARE(plan.needs, UserRole::Administrator);
    QCOMPARE(previews(plan), QStringList({u"ipmi chassis power status"_s, u"pvecm expected 1"_s}));
    FakeShell shell(aloneWithoutQuorum());
    shell.powers[node(2)] = PowerState::Off;
    shell.answers[u"pvecm expected 1"_s] = CommandOutput{0, {}, {}, {}};
    shell.beforeCommand = [](FakeShell &to, const QString &) {
        to.snap.machines[node(1)].quorum.value->quorate = true;
    };
    QVERIFY(runPlan(withSafeguards(plan, aloneWithoutQuorum()), shell).done());
    ClusterSnapshot silentBmc = aloneWithoutQuorum();
    silentBmc.machines[node(2)].bmc.clear();
    QCOMPARE(lowerVotesPlan(silentBmc).confirmation.expected, u"absolutely node2"_s);
    QCOMPARE(previews(lowerVotesPlan(silentBmc)), QStringList{u"pvecm expected 1"_s});
}

void TstOverridePlan::unsafeVoteLoweringIsBlocked_data()
{
    QTest::addColumn<Change>("change");
    QTest::addColumn<QString>("finding");
    const auto row = [](const char *name, const char *finding, const Change &change) {
        QTest::newRow(name) << change << QString::fromLatin1(finding);
    };
    row("it has quorum", "votes.quorate",
        [](ClusterSnapshot &s) { s.machines[node(1)].quorum.value->quorate = true; });
    row("cman is not running", "votes.cman",
        [](ClusterSnapshot &s) { s.machines[node(1)].quorum = {}; });
    row("it is silent itself", "votes.cman", [](ClusterSnapshot &s) { silence(s, 1); });
    row("the other is on", "dead.on",
        [](ClusterSnapshot &s) { printPowerStatus(s, PowerState::On); });
    row("the peer polls the BMC and reads on", "dead.on", [](ClusterSnapshot &s) {
        s.machines[node(1)].fenceDomain.value = FenceDomain();
        printPowerStatus(s, PowerState::On, node(1));
    });
    row("the other answers", "dead.answers",
        [](ClusterSnapshot &s) { s.machines[node(2)].contact.state = ContactState::Connected; });
}

void TstOverridePlan::unsafeVoteLoweringIsBlocked()
{
    QFETCH(std::function<void(ClusterSnapshot &)>, change);
    QFETCH(QString, finding);
    ClusterSnapshot s = aloneWithoutQuorum();
    change(s);
    const ActionPlan plan = lowerVotesPlan(s);
    QVERIFY2(has(plan, Severity::Blocker, finding.toLatin1().constData()),
             dumpPlan(plan).constData());
    QVERIFY(plan.steps.empty());
}

BINOME_TEST(TstOverridePlan)
#include "tst_overrideplan.moc"
