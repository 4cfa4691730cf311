// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/verbs/planlead.h"
#include "core/ctl/actioncall.h"
#include "core/setup/stagefailover.h"
#include "tests/testmain.h"
#include "tests/unit/drbdsample.h"
#include "tests/unit/pacemakerpair.h"
#include "tests/unit/provensample.h"
#include "tests/unit/pveguests.h"
#include "tests/unit/zfspair.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using Testing::pve1;
using Testing::pve2;
using Testing::ZfsPair;

namespace
{
ClusterSnapshot readyCmanPair()
{
    ClusterSnapshot s = Sample::proven();
    Sample::addRgmanager(s);
    s.machines[Sample::node(2)].configuration = s.machines[Sample::node(1)].configuration;
    return s;
}

// VM 102 runs on pve1, outside HA, from a ZFS disk without a replica.
ClusterSnapshot pairWithUnprotectedGuest()
{
    ZfsPair pair;
    pair.pve.running[0] += "102\n";
    pair.pve.storage += "nodes/pve1/qemu-server/102.conf:scsi0: tank:vm-102-disk-0,size=8G\n";
    return Testing::withGuest(pair.snapshot(), {102, pve1});
}

VerdictEndState failoverAround(const Verb &verb, const ClusterSnapshot &snapshot)
{
    return predictEndState(planVerb(verb, snapshot), snapshot).failover;
}

Verdict failoverFollowing(const Verb &verb, const ClusterSnapshot &snapshot)
{
    return failoverAround(verb, snapshot).after.value_or(Verdict());
}

Verb resourceVerb(VerbKind kind, const QString &name)
{
    return {.kind = kind, .vmid = idFromGuestName(name)};
}

// Returns a minimal request that specifies only the verb's target.
Verb sampleRequest(const VerbEntry &entry, int guest, const ClusterSnapshot &snapshot)
{
    using enum VerbPlace;
    Verb verb{.kind = entry.kind};
    if (entry.place == AnyGuest || entry.place == PlainGuest || entry.place == HaGuest)
        verb.vmid = guest;
    else
        verb.node = nodesOf(snapshot).last();
    if (entry.place == DrbdSide && !replicationOf(snapshot).isEmpty())
        verb.resource = replicationOf(snapshot).first().name;
    return verb;
}
} // namespace

class TstPlanFailover : public QObject
{
    Q_OBJECT
private slots:
    // A blocked plan is included, because many verbs apply only to a cluster with a fault.
    void everyVerbPredictsFailover()
    {
        const QList<std::pair<ClusterSnapshot, int>> clusters{
            {readyCmanPair(), 102},
            {pairWithUnprotectedGuest(), 101},
            {pairWithUnprotectedGuest(), 102},
            {PacemakerPair::Outputs().snapshot(), idFromGuestName(u"app"_s)}};
        for (const VerbEntry &entry : allVerbs()) {
            for (const auto &[snapshot, guest] : clusters) {
                if (!hasVerb(entry.kind, snapshot))
                    continue;
                const ActionPlan plan = planVerb(sampleRequest(entry, guest, snapshot), snapshot);
                const Verdict after
                    = predictEndState(plan, snapshot).failover.after.value_or(Verdict());
                const QString text = logText(after.headline);
                QVERIFY2(after.state != VerdictState::Unknown || text.startsWith(u"Possible "),
                         qPrintable(logText(plan.title) + u": "_s + text));
            }
        }
    }

    void everyVerbDescribesItsEffect()
    {
        using enum VerbKind;
        // These verbs need no summary, because their plans list the nodes or guests that change.
        const QList<VerbKind> describedByImpact{
            Migrate,       EmptyNode,      Maintenance,    EndMaintenance, StopHa,    StartHa,
            LeaveCluster,  JoinCluster,    RebootNode,     ShutDownNode,   PowerSoft, StopBoth,
            ColdStart,     UpdateNodes,    StartGuest,     ShutdownGuest,  Relocate,  TakeOverGuest,
            EnableService, DisableService, RestartService, RestoreNode};
        const ClusterSnapshot snapshot = readyCmanPair();
        for (const VerbEntry &entry : allVerbs()) {
            ActionPlan plan;
            plan.verb = Verb{entry.kind};
            QVERIFY2(planSummaryOf(plan, snapshot).isEmpty()
                         == describedByImpact.contains(entry.kind),
                     entry.word);
        }
    }

    void protectingAGuestPredictsThatFailoverIsReady()
    {
        const ClusterSnapshot now = pairWithUnprotectedGuest();
        const Verb protect{.kind = VerbKind::ProtectGuest, .vmid = 102};
        QVERIFY(logText(failoverAround(protect, now).before.headline).contains(u"not under HA"));
        QCOMPARE(failoverFollowing(protect, now).state, VerdictState::Ok);
        QVERIFY(!logText(failoverFollowing(protect, now).headline).contains(u"not under HA"));
        QVERIFY(
            logText(planSummaryOf(planVerb(protect, now), now)).endsWith(u"take control of 102."));
        QCOMPARE(failoverFollowing({.kind = VerbKind::ManageGuest, .vmid = 102}, now).state,
                 VerdictState::Warning);
    }

    void unprotectNamesTheGuestsOutsideHa()
    {
        const ClusterSnapshot now = ZfsPair().snapshot();
        Verb undo{.kind = VerbKind::UnprotectGuest, .vmid = 101};
        QVERIFY(logText(failoverFollowing(undo, now).headline).endsWith(u"(not under HA: 101)"));
        undo.moreGuests << 100;
        QCOMPARE(logText(failoverFollowing(undo, now).headline), u"No guest is under HA"_s);
    }

    void aReplicationRunClearsTheOverdueVerdict()
    {
        ZfsPair pair;
        pair.pve.copies = ZfsPair::stateFile(86'400);
        const VerdictEndState failover
            = failoverAround({.kind = VerbKind::Replicate, .vmid = 101}, pair.snapshot());
        QCOMPARE(failover.before.state, VerdictState::Bad);
        QCOMPARE(failover.after.value().state, VerdictState::Ok);
    }

    void armingHaRestoresFailover()
    {
        ZfsPair pair;
        pair.pve.disarmed = true;
        pair.pve.serviceStates = {"freeze", "freeze"};
        const VerdictEndState failover = failoverAround({VerbKind::ArmHa, pve2}, pair.snapshot());
        QCOMPARE(failover.before.state, VerdictState::Warning);
        QCOMPARE(failover.after.value().state, VerdictState::Ok);
    }

    void aDaemonRestartClearsTheRiskOfAnOutdatedSetting()
    {
        ClusterSnapshot s = readyCmanPair();
        s.configuration->quorumDisk->label = u"quorum"_s;
        const ClusterConfig loaded = s.configuration.value();
        s.configuration->quorumDisk->voteTimeout = 30s;
        const QString fixed = logText(healthOnFreshFacts(s).nextFailure.headline);
        s.machines[Sample::node(2)].startupSettings.value
            = QList<StartupSettings>{{.config = loaded}};
        ActionPlan plan;
        plan.verb = Verb{VerbKind::RestartDaemons, Sample::node(2)};
        plan.changes.nodes.insert(Sample::node(2), NodeChange::Joins);
        const VerdictEndState failover = predictEndState(plan, s).failover;
        QVERIFY(logText(failover.before.headline) != fixed);
        QVERIFY(logText(failover.after.value().headline).startsWith(fixed));
    }

    void aDownLinkIsStillReportedAfterAnUnrelatedAction()
    {
        ZfsPair pair;
        pair.pve.secondLink = true;
        ClusterSnapshot s = pair.snapshot();
        s.machines[pve1].corosyncLinks.value->peers.first().links.last().connected = false;
        QCOMPARE(logText(failoverFollowing({.kind = VerbKind::Replicate, .vmid = 101}, s).headline),
                 u"Cluster link 1 is down"_s);
    }

    void pacemakerIsCheckedWithoutItsSimulation()
    {
        using enum VerbKind;
        const ClusterSnapshot healthy = PacemakerPair::Outputs().snapshot();
        QCOMPARE(failoverFollowing(resourceVerb(DisableService, u"fence-n1"_s), healthy).state,
                 VerdictState::Warning);
        QCOMPARE(failoverFollowing(resourceVerb(FreezeService, u"nfs"_s), healthy).state,
                 VerdictState::Warning);
        // Cleaning up app does not remove the ban on nfs.
        const QString cleaned
            = logText(failoverFollowing(resourceVerb(RecoverService, u"app"_s),
                                        PacemakerPair::Outputs(u"restricted"_s).snapshot())
                          .headline);
        QVERIFY2(cleaned.contains(u"nfs-fs") && !cleaned.contains(u"app"), qPrintable(cleaned));
    }

    void undoingTheFencingStagePredictsAFailoverWarning()
    {
        const auto after = [](StageDirection direction) {
            return failoverAfterStage(*stageNamed(u"fencing"_s), direction, {}, readyCmanPair());
        };
        QCOMPARE(after(StageDirection::Apply).state, VerdictState::Ok);
        QCOMPARE(after(StageDirection::Undo).state, VerdictState::Warning);
    }

    void binomectlTestsTheFencePathsOnlyIfThePredictionNeedsThem()
    {
        ClusterSnapshot s = readyCmanPair();
        const auto wait = [&s](const Verb &verb) {
            ActionPlan plan = planVerb(verb, s);
            plan.findings.clear();
            return Ctl::fencePathWait(plan, {}, s);
        };
        const Verb move{.kind = VerbKind::Migrate, .target = Sample::node(1), .vmid = 102};
        const Verb fence{VerbKind::Fence, Sample::node(2)};
        QCOMPARE(wait(move), 0s);
        for (Machine &machine : s.machines)
            machine.bmc.clear();
        QCOMPARE(wait(move), 5s);
        QCOMPARE(wait(fence), 1s);
        QCOMPARE(wait({VerbKind::Maintenance, Sample::node(2)}), 0s);
        s.machines[Sample::node(2)].contact.state = ContactState::Lost;
        QCOMPARE(wait(fence), 0s);
    }
};

BINOME_TEST(TstPlanFailover)
#include "tst_planfailover.moc"
