// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/verbs/endstatecheck.h"

#include "core/action/verbs/endstatetext.h"
#include "core/action/verbs/planlead.h"
#include "core/model/facts/firstof.h"
#include "tests/testmain.h"
#include "tests/unit/actionrig.h"
#include "tests/unit/drbdsample.h"
#include "tests/unit/provensample.h"
#include "tests/unit/zfspair.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using Sample::node;

namespace
{
constexpr qint64 gibibyte = 1LL << 30;
const Verb moveOf102{.kind = VerbKind::Migrate, .target = node(1), .vmid = 102};

// 100 and 101 run on node1, 102 on node2; each has 1 GiB.
ClusterSnapshot protectedPair()
{
    ClusterSnapshot s = Sample::proven();
    Sample::addRgmanager(s);
    s.machines[node(2)].configuration = s.machines[node(1)].configuration;
    return s;
}

// A `host` of 0 means that the guest runs nowhere.
void place(ClusterSnapshot &s, int guest, int host, ServiceState state = ServiceState::Started)
{
    for (const int id : {1, 2}) {
        Machine &machine = s.machines[node(id)];
        QList<int> &running = machine.running.value->ids;
        running.removeAll(guest);
        if (id == host)
            running << guest;
        HaService &service = machine.ha.value->services[guest - 100];
        service.state = state;
        if (host != 0)
            service.owner = node(host);
    }
}

ClusterSnapshot afterMoveOf102()
{
    ClusterSnapshot s = protectedPair();
    place(s, 102, 1);
    return s;
}

EndState predictedEndState(const Verb &verb, const ClusterSnapshot &s = protectedPair())
{
    return predictEndState(planVerb(verb, s), s);
}

QString endStateTextOf(const EndState &end, const QString &subject)
{
    for (const EndStateRow &row : endStateRows(end)) {
        if (logText(row.subject) == subject)
            return logText(row.after);
    }
    return {};
}

QString differenceAfter(const Verb &verb, const ClusterSnapshot &actual)
{
    return logText(differenceFrom(predictedEndState(verb), actual).text);
}

// Returns the given states one after the other, and then stays in the last.
class ChangingCluster : public Shell
{
public:
    explicit ChangingCluster(QList<ClusterSnapshot> states) : m_states(std::move(states)) { }

    Expected<CommandOutput> run(const NodeName &, const Command &) override
    {
        return CommandOutput();
    }
    Expected<PowerState> power(const BmcRoute &) override { return PowerState::Unknown; }
    Expected<void> setPower(const BmcRoute &, PowerState) override { return {}; }
    Expected<void> order(const BmcRoute &, BmcOperation) override { return {}; }
    SnapshotPtr freshSnapshot() override
    {
        return std::make_shared<const ClusterSnapshot>(m_states.size() > 1 ? m_states.takeFirst()
                                                                           : m_states.first());
    }
    bool sleepFor(std::chrono::milliseconds time) override
    {
        return (waited += time) < endStateTimeout;
    }
    void reportProgress(const StepProgress &) override { }

    std::chrono::milliseconds waited{0};

private:
    QList<ClusterSnapshot> m_states;
};
} // namespace

class TstEndState : public QObject
{
    Q_OBJECT
private slots:
    void aMigrationMovesOneGuestAndLeavesTheRest()
    {
        const EndState end = predictedEndState(moveOf102);
        QCOMPARE(endStateTextOf(end, u"102"_s), u"on node1"_s);
        QCOMPARE(logText(endStateRows(end).at(1).after), u"neither stopped nor started"_s);
        QCOMPARE(endStateTextOf(end, u"Members"_s), u"node1, node2"_s);
        QCOMPARE(endStateTextOf(end, u"Votes"_s), u"3 (quorum needs 2)"_s);
        QCOMPARE(endStateTextOf(end, u"Failover"_s), u"Ready, 4 design risks"_s);
        QCOMPARE(differenceAfter(moveOf102, afterMoveOf102()), QString());
    }

    void theOtherGuestsShareOneRow()
    {
        EndState end;
        end.guests = {{.runs = Presence::Present},
                      {.runs = Presence::Absent},
                      {.runs = Presence::Unpredicted}};
        QCOMPARE(endStateTextOf(end, u"3 other guests"_s),
                 u"no change for 2, not predicted for 1"_s);
        QCOMPARE(logText(endStateRows(end).at(1).subject), u"Members"_s);
    }

    // 100 and 101 share r1, so afterwards both nodes write to it.
    void aMigrationWarnsIfItWeakensFailover()
    {
        const EndState end
            = predictedEndState({.kind = VerbKind::Migrate, .target = node(2), .vmid = 100});
        QCOMPARE(end.failover.before.state, VerdictState::Ok);
        QCOMPARE(end.failover.after.value_or(Verdict()).state, VerdictState::Warning);
        QVERIFY(endStateTextOf(end, u"Failover"_s).contains(u"At risk if replication fails"));
        QVERIFY(logText(end.failover.after->reason).contains(u"guests on both nodes write to r1"));
    }

    void failoverIsPredictedAfterAFence()
    {
        const EndState end = predictedEndState({VerbKind::Fence, node(2)});
        QCOMPARE(endStateTextOf(end, u"Failover"_s),
                 u"Ready, 4 design risks, once the cluster has settled"_s);
    }

    void failoverIsPredictedAfterARepair()
    {
        ClusterSnapshot split = protectedPair();
        for (const int id : {1, 2})
            Sample::drbd(split, id, 1).peers
                = {{.connection = DrbdConnection::StandAlone, .disk = DiskState::DUnknown}};
        ActionPlan plan;
        plan.verb = Verb{
            .kind = VerbKind::Repair, .node = node(2), .resource = Sample::drbd(split, 1, 1).name};
        const VerdictEndState failover = predictEndState(plan, split).failover;
        QVERIFY(failover.before.state != VerdictState::Ok);
        QCOMPARE(failover.after.value().state, VerdictState::Ok);
    }

    void failoverIsPredictedAfterAnActivation()
    {
        const ClusterSnapshot pair = protectedPair();
        ActionPlan plan;
        plan.verb = Verb{VerbKind::ActivateConfig};
        plan.changes.configuration = pair.configuration;
        QCOMPARE(predictEndState(plan, pair).failover.after.value().state, VerdictState::Ok);
        plan.changes.configuration->nodes.first().methods.clear();
        QCOMPARE(predictEndState(plan, pair).failover.after.value().state, VerdictState::Warning);
    }

    void failoverIsPredictedAfterAThaw()
    {
        ClusterSnapshot s = protectedPair();
        for (const int id : {1, 2})
            s.machines[node(id)].ha.value->services.first().frozen = true;
        const VerdictEndState failover
            = predictedEndState({.kind = VerbKind::ThawService, .vmid = 100}, s).failover;
        QCOMPARE(failover.before.state, VerdictState::Warning);
        QCOMPARE(failover.after.value().state, VerdictState::Ok);
    }

    void failoverIsPredictedAfterTheStartOfAReplicatedGuest()
    {
        ActionPlan plan;
        plan.verb = Verb{.kind = VerbKind::EnableService, .vmid = 101};
        plan.changes.guests.insert(101, {.kind = GuestChangeKind::Starts});
        const ClusterSnapshot s = Testing::ZfsPair().snapshot();
        QVERIFY(endStateTextOf(predictEndState(plan, s), u"Failover"_s).endsWith(u"runs on pve2"));
        plan.changes.guests[101].to = Testing::pve1; // the replication would change its direction
        QVERIFY(endStateTextOf(predictEndState(plan, s), u"Failover"_s).endsWith(u"runs on pve1"));
    }

    void aRestoreListsOverwrittenDataFirst()
    {
        ActionPlan plan;
        plan.verb = Verb{VerbKind::RestoreCopy, node(2)};
        QCOMPARE(logText(planSummaryOf(plan, protectedPair())),
                 u"The copy saved from node2 will replace the current data."_s);
    }

    void memoryMovesWithTheGuest()
    {
        ClusterSnapshot s = protectedPair();
        s.machines[node(2)].capacity.value->freeMemory = Bytes{2 * gibibyte};
        QCOMPARE(endStateTextOf(predictedEndState(moveOf102, s), u"Failover"_s),
                 u"Ready, 4 design risks"_s);
    }

    void maintenanceRemovesAMemberAndItsVote()
    {
        ActionPlan plan;
        plan.verb = Verb{VerbKind::Maintenance, node(1)};
        plan.changes.nodes.insert(node(1), NodeChange::Leaves);
        const EndState end = predictEndState(plan, protectedPair());
        QCOMPARE(endStateTextOf(end, u"Members"_s), u"node2"_s);
        QCOMPARE(endStateTextOf(end, u"Votes"_s), u"2 (quorum needs 2)"_s);
        QCOMPARE(endStateTextOf(end, u"Failover"_s), u"node1 is not in the cluster"_s);
        QCOMPARE(logText(differenceFrom(end, protectedPair()).text), u"node1 is still a member"_s);
    }

    void aGuestThatWillWaitForItsSavedCopyIsPredictedAsAnOutage()
    {
        ActionPlan plan;
        plan.changes.guests.insert(102,
                                   {.kind = GuestChangeKind::Stops,
                                    .name = u"102"_s,
                                    .until = StoppedUntil::CopyDecision,
                                    .disabled = true});
        const EndState end = predictEndState(plan, protectedPair());
        QCOMPARE(end.service.after.value_or(Verdict()).state, VerdictState::Bad);
    }

    void unknownMembersAreNotPredictedAsAbsent()
    {
        ClusterSnapshot s = protectedPair();
        for (const int id : {1, 2})
            s.machines[node(id)].members = {};
        QCOMPARE(endStateTextOf(predictedEndState({VerbKind::Identify, node(1)}, s), u"Members"_s),
                 u"not predicted"_s);
    }

    void theImpactListsEveryKindOfHarm()
    {
        ClusterSnapshot s = protectedPair();
        s.machines[node(1)].running.value->ids << 103;
        const Impact impact = planVerb({VerbKind::Fence, node(1)}, s).impact();
        QCOMPARE(impact.harm, Harm::Down);
        QVERIFY2(
            logText(impact.text)
                .startsWith(u"Will stop without failover: 103. Will restart on node2: 100, 101 "
                            u"(down for about "),
            qPrintable(logText(impact.text)));
    }

    void aRequestedStopKeepsTheServiceVerdictGood()
    {
        const EndState end = predictedEndState({.kind = VerbKind::DisableService, .vmid = 101});
        QCOMPARE(endStateTextOf(end, u"101"_s), u"stopped"_s);
        QCOMPARE(end.service.after.value_or(Verdict()).state, VerdictState::Ok);
    }

    void endStateCheckReportsAnUnexpectedGuestStop()
    {
        ClusterSnapshot s = afterMoveOf102();
        place(s, 100, 0, ServiceState::Stopped);
        QCOMPARE(differenceAfter(moveOf102, s), u"100 is stopped instead of on node1"_s);
    }

    void aMovedResourceThatFailedOnItsTargetHasNotArrived()
    {
        ClusterSnapshot s = afterMoveOf102();
        for (Machine &machine : s.machines) {
            if (!machine.ha.value)
                continue;
            for (HaService &service : machine.ha.value->services) {
                if (service.name.text().endsWith(u"102"))
                    service.nativeState = u"FAILED"_s;
            }
        }
        QCOMPARE(differenceAfter(moveOf102, s), u"102 is failed instead of on node1"_s);
    }

    void endStateCheckReportsALostVote()
    {
        ClusterSnapshot s = afterMoveOf102();
        Sample::loseThirdVote(s);
        QCOMPARE(differenceAfter(moveOf102, s), u"the vote count on node1 is 2 instead of 3"_s);
    }

    void endStateCheckReportsAVerdictThatBecameBad()
    {
        ClusterSnapshot s = afterMoveOf102();
        Sample::drbd(s, 1, 2).disk = DiskState::Diskless;
        QVERIFY(differenceAfter(moveOf102, s).startsWith(u"Data: r2"));
    }

    void endStateCheckReportsAVerdictThatBecameUnknown()
    {
        ClusterSnapshot s = afterMoveOf102();
        s.machines[node(2)].running = {};
        s.machines[node(2)].vms = {};
        QVERIFY(differenceAfter(moveOf102, s).startsWith(u"Service: "));
    }

    void endStateCheckReportsADuplicateGuestEvenWithoutAPrediction()
    {
        ActionPlan plan;
        plan.changes.othersUnpredicted = true;
        const EndState end = predictEndState(plan, protectedPair());
        ClusterSnapshot twice = protectedPair();
        twice.machines[node(1)].running.value->ids << 102;
        QCOMPARE(logText(differenceFrom(end, twice).text),
                 u"102 is running on several nodes: node1, node2"_s);
        QVERIFY(differenceFrom(predictEndState(plan, twice), twice).text.isEmpty());

        ClusterSnapshot starting = protectedPair();
        place(starting, 102, 2, ServiceState::Starting);
        starting.machines[node(1)].ha.value->services[2].owner = node(1);
        ClusterSnapshot doubt = twice;
        doubt.doubled = findDuplicateGuests(twice, {});
        ChangingCluster worsening({starting, doubt, twice});
        QVERIFY(!awaitSingleInstances(worsening, protectedPair()));
        ChangingCluster settling(QList<ClusterSnapshot>(20, doubt) << afterMoveOf102());
        QVERIFY(awaitEndState(settling, end));
        QCOMPARE(settling.waited, std::chrono::seconds(20));
    }

    void aFenceWaitsForTheRestarts()
    {
        ClusterSnapshot recovering = protectedPair();
        place(recovering, 100, 0, ServiceState::Starting);
        QList<ClusterSnapshot> states(60, recovering);
        ChangingCluster cluster(states << protectedPair());
        QVERIFY(awaitEndState(cluster, predictedEndState({VerbKind::Fence, node(1)})));
        QCOMPARE(cluster.waited, std::chrono::minutes(1));
    }

    void aFailedRestartEndsTheWaitWithinTenSeconds()
    {
        ClusterSnapshot failed = protectedPair();
        place(failed, 100, 0, ServiceState::Failed);
        ChangingCluster cluster({failed});
        const Expected<void> reached
            = awaitEndState(cluster, predictedEndState({VerbKind::Fence, node(1)}));
        QVERIFY(!reached);
        QVERIFY(logText(reached.error().what)
                    .endsWith(u"100 is failed instead of running on either node"));
        QVERIFY(cluster.waited < std::chrono::seconds(10));
    }

    void anActionWhoseStepsSucceedIsNotDoneWhileAGuestIsMissing()
    {
        ActionTests::Rig rig;
        std::atomic_bool sent = false;
        rig.reach.snap = [&sent] {
            ClusterSnapshot s = protectedPair();
            if (sent)
                place(s, 102, 0, ServiceState::Stopped);
            return s;
        };
        rig.plan.verb = Verb{VerbKind::Identify, node(1)};
        rig.plan.steps = {ActionTests::step({}, [&sent](Shell &) {
            sent = true;
            return Expected<void>();
        })};
        const ActionRunPtr run = rig.start();
        QVERIFY(ActionTests::Rig::waitForRunEnd(run));
        const Outcome outcome = run->outcome().value_or(Outcome());
        QCOMPARE(outcome.kind, OutcomeKind::NotConfirmed);
        QVERIFY(logText(outcome.error.value_or(Error()).what)
                    .endsWith(u"102 is stopped instead of on node2"));
    }
};

BINOME_TEST(TstEndState)
#include "tst_endstate.moc"
