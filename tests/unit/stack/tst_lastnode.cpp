// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/overrideplan.h"
#include "core/action/safety/safeguards.h"
#include "core/ctl/commands/powerstatus.h"
#include "core/stack/pve3/bothnodesplan.h"
#include "core/stack/pve3/fenceplan.h"
#include "core/stack/pve3/nodeplan.h"
#include "core/stack/pve3/powerplan.h"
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
void printPowerStatus(ClusterSnapshot &s, int id, PowerState power)
{
    s.machines[node(id)].bmc.insert(Workstation(), {BmcState{power}, std::nullopt, {}});
}

void loseNodeWithPower(ClusterSnapshot &s, int id, PowerState power)
{
    silence(s, id);
    printPowerStatus(s, id, power);
    for (const int minor : {1, 2})
        disconnectDrbd(s, minor, DrbdConnection::WFConnection, DrbdConnection::WFConnection);
}

// Neither copy has written without the other.
void stopBothCleanly(ClusterSnapshot &s)
{
    for (const int id : {1, 2})
        loseNodeWithPower(s, id, PowerState::Off);
    for (const int id : {1, 2}) {
        for (const int minor : {1, 2}) {
            drbd(s, id, minor).role = Role::Secondary;
            drbd(s, id, minor).counters.outOfSync = Bytes();
        }
    }
}

ClusterSnapshot healthyHaCluster()
{
    ClusterSnapshot s = drbdCluster();
    for (const int id : {1, 2}) {
        ClustatNode one;
        one.name = node(id);
        one.online = one.haManager = true;
        for (const int by : {1, 2})
            s.machines[node(by)].ha.value->nodes << one;
        s.machines[node(id)].uptime
            = observedFact(node(id), "uptime", Uptime{std::chrono::hours(9)});
        printPowerStatus(s, id, PowerState::On);
    }
    return s;
}

// The quorum server is lost, then node2 hangs. node1 is reachable but has no quorum.
ClusterSnapshot withHungPeer()
{
    ClusterSnapshot s = healthyHaCluster();
    loseNodeWithPower(s, 2, PowerState::On);
    s.machines[node(1)].quorum.value->quorate = false;
    s.machines[node(1)].quorum.value->totalVotes = 1;
    (*s.machines[node(1)].members.value)[1].state = MemberState::Dead;
    s.machines[node(1)].fenceDomain.value = FenceDomain{1, 1, 0, 1, FenceWait::Quorum, {1}};
    return s;
}

// node2 is off and was fenced; node1 has quorum with the quorum disk.
ClusterSnapshot withPeerFenced(PowerState power = PowerState::Off)
{
    ClusterSnapshot s = healthyHaCluster();
    loseNodeWithPower(s, 2, power);
    s.machines[node(1)].quorum.value->totalVotes = 2;
    (*s.machines[node(1)].members.value)[1].state = MemberState::Dead;
    s.machines[node(1)].fenceDomain.value = FenceDomain{1, 0, 0, 1, FenceWait::None, {1}};
    return s;
}

// node1 died while node2 was in maintenance: cman runs nowhere.
ClusterSnapshot inMaintenance()
{
    ClusterSnapshot s = healthyHaCluster();
    FakeShell shell(s);
    static_cast<void>(runPlan(planNode(verb(VerbKind::Maintenance, 2), s), shell));
    s = shell.snap;
    loseNodeWithPower(s, 1, PowerState::Off);
    return s;
}

ActionPlan power(VerbKind kind, const ClusterSnapshot &s, int id = 2)
{
    return planPower(verb(kind, id), s);
}

bool requiresAdminConfirmation(const ActionPlan &plan, const QString &typed)
{
    return !plan.blocked() && plan.needs == UserRole::Administrator
        && plan.confirmation == Confirmation{ConfirmationKind::TypeName, typed, true};
}
} // namespace

// The actions that remain possible when the other node is dead.
class TstLastNode : public QObject
{
    Q_OBJECT
private slots:
    void withoutQuorumAHungNodeCanBePoweredOff_data();
    void withoutQuorumAHungNodeCanBePoweredOff();
    void quorumCanBeForcedAfterThePowerOff();
    void aHungLastNodeIsResetButNotPoweredOff();
    void bothNodesAreNeverPoweredOff_data();
    void bothNodesAreNeverPoweredOff();
    void theLastNodeIsShutDown();
    void theLastNodeIsRebooted();
    void withoutABmcReadingTheUserMustConfirm();
    void unsafeShutdownOfTheLastNodeIsBlocked_data();
    void unsafeShutdownOfTheLastNodeIsBlocked();
    void maintenanceEndsWithoutTheOtherNode();
    void withoutQuorumMaintenanceCannotEnd();
    void stoppingBothContinuesWithTheLastNode();
    void stoppingBothNamesTheGuestsThatRestart();
    void aColdStartIsPlannedWithoutHaServices();
    void bothNodesJoinTheFenceDomainExplicitly();
    void startingOneOfTwoDownNodesSuggestsBoth();
    void fencingANonMemberCausesAWarning();
};

void TstLastNode::withoutQuorumAHungNodeCanBePoweredOff_data()
{
    QTest::addColumn<VerbKind>("kind");
    QTest::newRow("reset") << VerbKind::PowerReset;
    QTest::newRow("off") << VerbKind::PowerOff;
    QTest::newRow("cycle") << VerbKind::PowerCycle;
    QTest::newRow("button") << VerbKind::PowerSoft;
}

void TstLastNode::withoutQuorumAHungNodeCanBePoweredOff()
{
    QFETCH(const VerbKind, kind);
    const ActionPlan plan = power(kind, withHungPeer());
    QVERIFY2(requiresAdminConfirmation(plan, u"node2"_s), dumpPlan(plan).constData());
    QVERIFY(has(plan, Severity::Error, "power.unfenced"));
    FakeShell shell(withHungPeer());
    const FakeRun run = runPlan(withSafeguards(plan, withHungPeer()), shell);
    QVERIFY2(run.done(), run.error ? qPrintable(logText(run.error->what)) : "");
    // A peer in maintenance does not run cman, so it cannot fence either.
    ClusterSnapshot s = withHungPeer();
    s.machines[node(1)].quorum.error = Error{ErrorKind::CommandFailed, message("no cman"), {}};
    QVERIFY(requiresAdminConfirmation(power(kind, s), u"node2"_s));
}

void TstLastNode::quorumCanBeForcedAfterThePowerOff()
{
    ClusterSnapshot s = withHungPeer();
    const Verb userRequest = verb(VerbKind::LowerVotes, 1);
    QVERIFY(has(planLowerVotes(userRequest, s), Severity::Blocker, "dead.on"));
    QVERIFY(has(planFence(verb(VerbKind::Fence, 2), s), Severity::Note, "fence.byhand"));
    FakeShell shell(s);
    QVERIFY(runPlan(withSafeguards(power(VerbKind::PowerOff, s), s), shell).done());
    printPowerStatus(s, 2, shell.powers.value(node(2)));
    const ActionPlan plan = planLowerVotes(userRequest, s);
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
}

void TstLastNode::aHungLastNodeIsResetButNotPoweredOff()
{
    ClusterSnapshot s = healthyHaCluster();
    loseNodeWithPower(s, 1, PowerState::Off);
    loseNodeWithPower(s, 2, PowerState::On);
    drbd(s, 1, 1).disk = DiskState::Outdated; // node1 left the cluster first
    ActionPlan plan = power(VerbKind::PowerReset, s);
    QVERIFY2(requiresAdminConfirmation(plan, u"node2"_s), dumpPlan(plan).constData());
    QVERIFY(has(plan, Severity::Error, "copy.only"));
    plan = withSafeguards(plan, s); // the copies were apart
    QVERIFY(has(power(VerbKind::PowerOff, s), Severity::Blocker, "copy.only"));
    FakeShell shell(s);
    QVERIFY(runPlan(plan, shell).done());
    FakeShell deaf(s); // accepts the command, but never boots
    deaf.commandsTakeEffect = false;
    QVERIFY(runPlan(plan, deaf).error);
}

void TstLastNode::bothNodesAreNeverPoweredOff_data()
{
    QTest::addColumn<Change>("change");
    QTest::newRow("the other hangs, too") << Change([](ClusterSnapshot &s) { silence(s, 1); });
    QTest::newRow("its power is not known") << Change([](ClusterSnapshot &s) {
        silence(s, 1);
        s.machines[node(1)].bmc.clear();
    });
    QTest::newRow("the peer's quorum probe fails") << Change([](ClusterSnapshot &s) {
        s.machines[node(1)].quorum.error = Error{ErrorKind::Timeout, message("late"), {}};
    });
    QTest::newRow("it answers") << Change(
        [](ClusterSnapshot &s) { s.machines[node(2)].contact.state = ContactState::Connected; });
}

void TstLastNode::bothNodesAreNeverPoweredOff()
{
    QFETCH(const std::function<void(ClusterSnapshot &)>, change);
    ClusterSnapshot s = withHungPeer();
    change(s);
    for (const VerbKind kind : {VerbKind::PowerReset, VerbKind::PowerOff, VerbKind::PowerCycle}) {
        const ActionPlan plan = power(kind, s);
        QVERIFY2(has(plan, Severity::Blocker, "votes.unknown"), dumpPlan(plan).constData());
        QVERIFY(plan.steps.empty());
    }
}

void TstLastNode::theLastNodeIsShutDown()
{
    const ActionPlan plan = planNode(verb(VerbKind::ShutDownNode, 1), withPeerFenced());
    QVERIFY2(requiresAdminConfirmation(plan, u"node1"_s), dumpPlan(plan).constData());
    QVERIFY(has(plan, Severity::Warning, "services.stop"));
    QVERIFY(has(plan, Severity::Warning, "last.down"));
    QCOMPARE(previews(plan),
             QStringList({u"service rgmanager stop"_s,
                          u"fence_tool leave -w 30\nservice cman stop"_s, u"shutdown -h now"_s}));
    FakeShell shell(withPeerFenced());
    const FakeRun run = runPlan(plan, shell);
    QVERIFY2(run.done(), run.error ? qPrintable(logText(run.error->what)) : "");
}

void TstLastNode::theLastNodeIsRebooted()
{
    const ActionPlan plan = planNode(verb(VerbKind::RebootNode, 1), withPeerFenced());
    QVERIFY2(requiresAdminConfirmation(plan, u"node1"_s), dumpPlan(plan).constData());
    QVERIFY(has(plan, Severity::Warning, "rescue.recovers"));
    FakeShell shell(withPeerFenced());
    QVERIFY(runPlan(plan, shell).done());
}

void TstLastNode::withoutABmcReadingTheUserMustConfirm()
{
    ClusterSnapshot s = withPeerFenced(); // its BMC lost power too
    s.machines[node(2)].bmc.clear();
    const ActionPlan plan = planNode(verb(VerbKind::ShutDownNode, 1), s);
    QVERIFY2(requiresAdminConfirmation(plan, u"absolutely node2"_s), dumpPlan(plan).constData());
    QVERIFY(has(plan, Severity::Error, "dead.attested"));
    (*s.machines[node(1)].members.value)[1].state = MemberState::Member; // still a member
    QVERIFY(has(planNode(verb(VerbKind::ShutDownNode, 1), s), Severity::Blocker, "node.alone"));
}

void TstLastNode::unsafeShutdownOfTheLastNodeIsBlocked_data()
{
    QTest::addColumn<Change>("change");
    QTest::addColumn<QString>("finding");
    const auto row = [](const char *name, const char *finding, const Change &change) {
        QTest::newRow(name) << change << QString::fromLatin1(finding);
    };
    row("the other is on", "node.alone",
        [](ClusterSnapshot &s) { printPowerStatus(s, 2, PowerState::On); });
    row("the other answers", "node.alone", [](ClusterSnapshot &s) {
        s.machines[node(2)].contact.state = ContactState::Connected;
        s.machines[node(2)].quorum.error = Error{ErrorKind::CommandFailed, message("no cman"), {}};
    });
    row("the other is being fenced", "fencing.now",
        [](ClusterSnapshot &s) { s.machines[node(1)].fenceDomain.value->victimNow = 2; });
}

void TstLastNode::unsafeShutdownOfTheLastNodeIsBlocked()
{
    QFETCH(const std::function<void(ClusterSnapshot &)>, change);
    QFETCH(const QString, finding);
    ClusterSnapshot s = withPeerFenced();
    change(s);
    for (const VerbKind kind : {VerbKind::ShutDownNode, VerbKind::RebootNode}) {
        const ActionPlan plan = planNode(verb(kind, 1), s);
        QVERIFY2(has(plan, Severity::Blocker, finding.toLatin1().constData()),
                 dumpPlan(plan).constData());
        QVERIFY(plan.steps.empty());
    }
}

void TstLastNode::maintenanceEndsWithoutTheOtherNode()
{
    const ClusterSnapshot s = inMaintenance();
    const ActionPlan plan = planNode(verb(VerbKind::EndMaintenance, 2), s);
    QVERIFY2(requiresAdminConfirmation(plan, u"node2"_s), dumpPlan(plan).constData());
    QVERIFY2(has(withSafeguards(plan, s), Severity::Error, "copy.loss"),
             dumpPlan(plan).constData());
    QVERIFY(has(plan, Severity::Warning, "rescue.recovers"));
    QCOMPARE(previews(plan),
             QStringList({u"service cman start"_s, u"fence_tool join -w 60"_s,
                          u"service rgmanager start"_s}));
    FakeShell shell(s);
    const FakeRun run = runPlan(withSafeguards(plan, s), shell);
    QVERIFY2(run.done(), run.error ? qPrintable(logText(run.error->what)) : "");
    QVERIFY(has(planNode(verb(VerbKind::EndMaintenance, 2), shell.snap), Severity::Blocker,
                "node.member"));
    QCOMPARE(previews(planNode(verb(VerbKind::JoinCluster, 2), s)),
             QStringList({u"service cman start"_s, u"fence_tool join -w 60"_s}));
}

void TstLastNode::withoutQuorumMaintenanceCannotEnd()
{
    ClusterSnapshot s = withHungPeer(); // cman runs, but needs quorum first
    printPowerStatus(s, 2, PowerState::Off);
    const ActionPlan plan = planNode(verb(VerbKind::EndMaintenance, 1), s);
    QVERIFY2(has(plan, Severity::Blocker, "votes.alone"), dumpPlan(plan).constData());
    QVERIFY(!planNode(verb(VerbKind::ShutDownNode, 1), s).blocked());
}

void TstLastNode::stoppingBothContinuesWithTheLastNode()
{
    for (const int id : {1, 2}) {
        const ActionPlan plan = planBothNodes(verb(VerbKind::StopBoth, id), withPeerFenced());
        QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
        QCOMPARE(logText(plan.steps.back().info.title),
                 u"Shut down node1 and wait for power-off"_s);
        for (const Step &step : plan.steps)
            QVERIFY(step.info.effect.node != node(2));
    }
}

void TstLastNode::stoppingBothNamesTheGuestsThatRestart()
{
    const Verb userRequest = verb(VerbKind::StopBoth, 2);
    ClusterSnapshot s = healthyHaCluster();
    ActionPlan plan = planBothNodes(userRequest, s);
    QVERIFY2(has(plan, Severity::Note, "services.forgotten"), dumpPlan(plan).constData());
    QVERIFY(has(plan, Severity::Note, "service.killed"));
    QVERIFY(logText(plan.impact().text)
                .startsWith(u"Will be down until the cluster is started again"_s));
    for (const int id : {1, 2})
        s.machines[node(id)].ha.value->services[2].state = ServiceState::Disabled;
    stopGuests(s, 2);
    plan = planBothNodes(userRequest, s);
    QVERIFY2(has(plan, Severity::Warning, "services.forgotten"), dumpPlan(plan).constData());
    s.configuration->haGuests[2].autostart = false; // stays stopped
    QVERIFY(has(planBothNodes(userRequest, s), Severity::Note, "services.forgotten"));
}

void TstLastNode::aColdStartIsPlannedWithoutHaServices()
{
    ClusterSnapshot s = healthyHaCluster();
    for (const int id : {1, 2})
        s.machines[node(id)].ha.value->services.clear();
    stopBothCleanly(s);
    s.machines[node(1)].configuration.value->haGuests.clear();
    s = applied(s, QList<Patch>());
    const ActionPlan plan = planBothNodes(verb(VerbKind::ColdStart, 1), s);
    QVERIFY2(has(plan, Severity::Note, "services.forgotten"), dumpPlan(plan).constData());
    FakeShell shell(s);
    const FakeRun run = runPlan(plan, shell);
    QCOMPARE(run.step, int(plan.steps.size()) - 1); // the fake DRBD stays disconnected
    QCOMPARE(shell.sent, QStringList()); // FENCE_JOIN is "yes"
}

void TstLastNode::bothNodesJoinTheFenceDomainExplicitly()
{
    ClusterSnapshot s = healthyHaCluster();
    for (const int id : {1, 2}) {
        s.machines[node(id)].fenceDomain.value->members.clear();
        s.machines[node(id)].fenceDomain.error
            = Error{ErrorKind::CommandFailed, message("no domain"), {}};
    }
    stopBothCleanly(s);
    FakeShell shell(s);
    static_cast<void>(
        runPlan(withSafeguards(planBothNodes(verb(VerbKind::ColdStart, 1), s), s), shell));
    QCOMPARE(shell.sent,
             QStringList({u"node1# fence_tool join -w 60"_s, u"node2# fence_tool join -w 60"_s}));
}

void TstLastNode::startingOneOfTwoDownNodesSuggestsBoth()
{
    ClusterSnapshot s = withPeerFenced();
    const ActionPlan second = power(VerbKind::PowerOn, s);
    QVERIFY2(!has(second, Severity::Warning, "power.alone"), dumpPlan(second).constData());
    loseNodeWithPower(s, 1, PowerState::Off);
    const ActionPlan first = power(VerbKind::PowerOn, s);
    QVERIFY2(has(first, Severity::Warning, "power.alone"), dumpPlan(first).constData());
    QVERIFY(!first.blocked());
    // The plan does not wait for the boot, because the peer must be powered on next.
    QCOMPARE(int(first.steps.size()), 1);
    printPowerStatus(s, 1, PowerState::On); // node1 is booting
    QVERIFY(!has(power(VerbKind::PowerOn, s), Severity::Warning, "power.alone"));
}

void TstLastNode::fencingANonMemberCausesAWarning()
{
    ClusterSnapshot s = healthyHaCluster();
    ConfiguredNode victim;
    victim.name = node(2);
    victim.methods = {{u"ipmi"_s, {{u"ipmi2"_s, {}}}}};
    s.machines[node(1)].configuration.value->nodes << victim;
    const ActionPlan member = planFence(verb(VerbKind::Fence, 2), s);
    QVERIFY2(!member.blocked() && !has(member, Severity::Warning, "fence.left"),
             dumpPlan(member).constData());
    (*s.machines[node(1)].members.value)[1].state = MemberState::Dead;
    s.machines[node(1)].quorum.value->totalVotes = 2;
    QVERIFY(has(planFence(verb(VerbKind::Fence, 2), s), Severity::Warning, "fence.left"));
    loseNodeWithPower(s, 2, PowerState::Off);
    const ActionPlan off = planFence(verb(VerbKind::Fence, 2), s);
    QVERIFY2(has(off, Severity::Warning, "fence.off"), dumpPlan(off).constData());
    QVERIFY(!off.blocked());
}

BINOME_TEST(TstLastNode)
#include "tst_lastnode.moc"
