// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/health.h"
#include "core/model/health/statusfindings.h"
#include "core/model/prediction/failuremodel.h"
#include "core/model/prediction/votes.h"
#include "core/stack/stacks.h"
#include "tests/testmain.h"
#include "tests/unit/pvepair.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

#define EXPLAINED(holds, words) QVERIFY2(holds, QByteArray(words).constData())

// Two Proxmox VE 9 nodes with a QDevice, from the output of their files and tools to snapshots,
// verdicts and plans.
class TstProxmoxVe : public QObject
{
    Q_OBJECT
private slots:
    void everyVerbIsPlannedOrRefused();
    void aHealthyPairIsGreen();
    void anUnreachableQdeviceIsDetectedEarly();
    void theQuorumServerReportsWhyTheVoteIsMissing();
    void aNodeWithoutQdeviceWouldLoseQuorumIfItsPeerFails();
    void withoutQuorumTheManagerStatusIsStale();
    void aDeadNodeIsAwaitedUntilItSelfFences();
    void guestsOnLocalDisksRestartFromTheirReplica();
    void aPinnedGuestStaysDown_data();
    void aPinnedGuestStaysDown();
    void withASecondLinkACutCableMovesNothing();
    void maintenanceModeAndDisarmedHaAreReported();
    void onlySupportedActionsArePlanned();
    void aGuestIsMovedByTheHaManager();
    void maintenanceNamesTheNodeThatMustStayUp();
    void aGuestIsPutUnderHaAndTakenOut();
    void haIsDisarmedForWorkOnTheNetwork();
};

void TstProxmoxVe::aHealthyPairIsGreen()
{
    const ClusterSnapshot now = PvePair().snapshot();
    const Health health = healthOf(now, [](const EvidenceRef &) { return 1s; });
    QCOMPARE(now.clusterName, u"duo"_s);
    EXPLAINED(health.service.state == VerdictState::Ok, logText(health.service.reason).toUtf8());
    for (const NodeName &node : {pve1, pve2})
        QCOMPARE(stateOf(now.machines[node], now), VerdictState::Ok);
    QCOMPARE(stateOf(now.machines[witness], now), VerdictState::Ok);
    for (const Link &link : now.links)
        QCOMPARE(stateOf(link, now), VerdictState::Ok);
    QCOMPARE(guestWithId(100, now)->hosts, QList<NodeName>{pve1});
    QVERIFY(guestWithId(100, now)->highlyAvailable);
    QVERIFY(!urgentProblem(now, PvePair::at()));
}

// `ha-manager status` and `pvecm status` report no problem in this state.
void TstProxmoxVe::anUnreachableQdeviceIsDetectedEarly()
{
    PvePair pair;
    pair.thirdVote = "A,NV,NMW";
    const ClusterSnapshot now = pair.snapshot();
    const Health health = healthOf(now, [](const EvidenceRef &) { return 1s; });
    QCOMPARE(health.service.state, VerdictState::Ok);
    QCOMPARE(health.nextFailure.state, VerdictState::Warning);
    QCOMPARE(stateOf(now.machines[witness], now), VerdictState::Warning);
    QVERIFY(PvePair::found(health, u"corosync.thirdvote"_s));
}

void TstProxmoxVe::theQuorumServerReportsWhyTheVoteIsMissing()
{
    const auto why = [](const PvePair &pair) {
        for (const Finding &one : statusFindingsOf(pair.snapshot())) {
            if (one.id == u"corosync.qnetd")
                return logText(one.text);
        }
        return QString();
    };
    PvePair pair;
    QCOMPARE(why(pair), QString());
    pair.thirdVote = "A,NV,NMW";
    QCOMPARE(why(pair), QString()); // may be a network fault
    pair.qnetd = "Cluster \"an old name\":\n";
    QCOMPARE(why(pair), u"No node of cluster duo is connected to corosync-qnetd on quorum"_s);
    pair.qnetd.clear();
    pair.qnetdExit = 3;
    QCOMPARE(why(pair), u"corosync-qnetd is not responding on quorum"_s);
}

void TstProxmoxVe::aNodeWithoutQdeviceWouldLoseQuorumIfItsPeerFails()
{
    PvePair pair;
    pair.registered[1] = false; // corosync-qdevice is stopped on pve2
    const ClusterSnapshot now = pair.snapshot();
    const auto withoutPve1 = votesLeft(pve2, {pve1, false}, now);
    const auto withoutPve2 = votesLeft(pve1, {pve2, false}, now);
    QVERIFY(withoutPve1 && withoutPve1->left < withoutPve1->needed);
    QVERIFY(withoutPve2 && withoutPve2->left >= withoutPve2->needed);
    const Health health = healthOf(now, [](const EvidenceRef &) { return 1s; });
    EXPLAINED(logText(health.nextFailure.headline).startsWith(u"No failover if pve1 fails"_s),
              logText(health.nextFailure.headline).toUtf8());
}

// After a reset pve1 runs nothing, and ha-manager prints "service vm:100 (pve1, started)".
void TstProxmoxVe::withoutQuorumTheManagerStatusIsStale()
{
    PvePair pair;
    pair.dead = pve2;
    pair.thirdVote = "A,NV,NMW";
    pair.haIsOld = true;
    pair.running[0].clear();
    const ClusterSnapshot now = pair.snapshot();
    const std::optional<GuestView> guest = guestWithId(100, now);
    QVERIFY(guest && !guest->service && guest->hosts.isEmpty());
    const std::optional<Problem> incident = urgentProblem(now, PvePair::at());
    QVERIFY(incident && incident->kind == ProblemKind::QuorumLost);
    EXPLAINED(logText(incident->summary).contains(u"self-fence"_s),
              logText(incident->summary).toUtf8());
    // The manager's last status is one second old, and its watchdog waits for a minute.
    EXPLAINED(logText(incident->nextStep).contains(u"will self-fence at about"_s),
              logText(incident->nextStep).toUtf8());
    const auto later = urgentProblem(now, PvePair::at().addSecs(120));
    QVERIFY(later && !logText(later->nextStep).contains(u"self-fence"_s));
}

void TstProxmoxVe::aDeadNodeIsAwaitedUntilItSelfFences()
{
    PvePair pair;
    pair.dead = pve2;
    pair.serviceStates = {"started", "fence"};
    const ClusterSnapshot now = pair.snapshot();
    const std::optional<Problem> incident = urgentProblem(now, PvePair::at());
    QVERIFY(incident);
    EXPLAINED(logText(incident->summary).contains(u"101"_s), logText(incident->summary).toUtf8());
    EXPLAINED(!logText(incident->summary).contains(u"was fenced"_s),
              logText(incident->summary).toUtf8());
    QVERIFY(!incident->nextStep.isEmpty());
}

void TstProxmoxVe::guestsOnLocalDisksRestartFromTheirReplica()
{
    PvePair pair;
    pair.storage = "storage.cfg:zfspool: local-zfs\n"
                   "replication.cfg:local: 101-0\nreplication.cfg:\ttarget pve1\n"
                   "nodes/pve1/qemu-server/100.conf:scsi0: local-zfs:vm-100-disk-0,size=8G\n"
                   "nodes/pve2/qemu-server/101.conf:scsi0: local-zfs:vm-101-disk-0,size=8G\n";
    const auto fateOf = [&pair](const NodeName &lost, qsizetype guest) {
        const ClusterSnapshot now = pair.snapshot();
        const FailureModel model(now, {});
        return model.predict({{FailureKind::Hang, lost}}).guests[guest].fate;
    };
    QCOMPARE(fateOf(pve1, 0), Fate::StaysDown); // 100 exists only on pve1
    QCOMPARE(fateOf(pve2, 1), Fate::Unknown);
    pair.copies = R"({"101":{"local/pve1":{"last_sync":1797809000,"fail_count":0}}})";
    QCOMPARE(fateOf(pve2, 1), Fate::Restarts);
    QCOMPARE(healthOf(pair.snapshot()).data.state, VerdictState::Ok);
    pair.copies = R"({"101":{"local/pve1":{"last_sync":1797800000,"fail_count":3,"error":"x"}}})";
    QCOMPARE(fateOf(pve2, 1), Fate::RestartsOnOldData);
    QCOMPARE(healthOf(pair.snapshot()).data.state, VerdictState::Warning);
}

// Such a guest stays in the state "recovery" until its node is back.
void TstProxmoxVe::aPinnedGuestStaysDown_data()
{
    QTest::addColumn<QByteArray>("rules");
    QTest::addColumn<bool>("down");
    const auto row = [](const char *name, const QByteArray &rules, bool down) {
        QTest::newRow(name) << rules << down;
    };
    row("nothing", "vm: 100\n\tstate started\n\n", false);
    row("a restricted group",
        "vm: 100\n\tgroup here\n\tstate started\n\ngroup: here\n\tnodes pve1:2\n\trestricted 1\n",
        true);
    row("a group that only prefers",
        "vm: 100\n\tgroup here\n\ngroup: here\n\tnodes pve1\n\trestricted 0\n", false);
    row("a strict rule", "node-affinity: here\n\tnodes pve1\n\tresources vm:100,vm:7\n\tstrict 1\n",
        true);
    row("a strict rule for both nodes",
        "node-affinity: here\n\tnodes pve1:1,pve2\n\tresources vm:100\n\tstrict 1\n", false);
    row("a rule that is switched off",
        "node-affinity: here\n\tdisable 1\n\tnodes pve1\n\tresources vm:100\n\tstrict 1\n", false);
    row("never beside the other one",
        "resource-affinity: apart\n\taffinity negative\n\tresources vm:100,vm:101\n", true);
    row("always beside the other one",
        "resource-affinity: together\n\taffinity positive\n\tresources vm:100,vm:101\n", false);
    // The manager drops the rules of a conflict, and those that cannot be met.
    const QByteArray here = "node-affinity: here\n\tresources vm:100\n\tstrict 1\n\tnodes ";
    const QByteArray apart = "resource-affinity: apart\n\taffinity negative\n\tresources vm:100,";
    const QByteArray with7 = "resource-affinity: with\n\taffinity positive\n\tresources vm:7,";
    const QByteArray of7 = "node-affinity: other\n\tnodes pve1\n\tresources vm:7\n";
    row("disable with any value", here + "pve1\n\tdisable 0\n", false);
    row("avoids the peer", here + "pve2\n\taffinity negative\n", true);
    row("avoids all nodes", here + "pve1,pve2\n\taffinity negative\n", false);
    row("avoids with a priority", here + "pve2:1\n\taffinity negative\n", false);
    row("two node rules", here + "pve1\nnode-affinity: b\n\tnodes pve1\n\tresources vm:100\n",
        false);
    row("companions with a rule each", here + "pve1\n" + with7 + "vm:100\n" + of7, false);
    row("apart on a single node", here + "pve1\n" + apart + "vm:7\n" + of7, false);
    row("more guests than nodes", apart + "vm:101,vm:7\n", false);
    row("apart from a companion", apart + "vm:7\n" + with7 + "vm:101\n", true);
    row("apart and together", apart + "vm:101\n" + with7 + "vm:100,vm:101\n", false);
    row("apart with priorities",
        apart + "vm:101\nnode-affinity: b\n\tnodes pve1:2,pve2\n\tresources vm:100\n", false);
}

void TstProxmoxVe::aPinnedGuestStaysDown()
{
    QFETCH(QByteArray, rules);
    QFETCH(bool, down);
    PvePair pair;
    pair.haRules = rules;
    const ClusterSnapshot now = pair.snapshot();
    const Prediction reported = FailureModel(now, {}).predict({{FailureKind::PowerLoss, pve1}});
    QCOMPARE(reported.guests[0].fate, down ? Fate::StaysDown : Fate::Restarts);
    QCOMPARE(healthOf(now).nextFailure.state == VerdictState::Warning, down);
}

void TstProxmoxVe::withASecondLinkACutCableMovesNothing()
{
    PvePair pair;
    for (const bool second : {false, true}) {
        pair.secondLink = second;
        const ClusterSnapshot now = pair.snapshot();
        const FailureModel model(now, {});
        const Prediction cut = model.predict({{FailureKind::Network, pve1}});
        QCOMPARE(cut.guests[0].fate, second ? Fate::GoesOn : Fate::Restarts);
        QCOMPARE(cut.state, second ? VerdictState::Warning : VerdictState::Ok);
        QCOMPARE(cut.designRisk, second); // the guest runs, but is unreachable
        // The same switch may also carry the second link.
        const Prediction both
            = model.predict({{FailureKind::Network, pve1}, {FailureKind::Network, pve2}});
        QCOMPARE(both.state, second ? VerdictState::Unknown : VerdictState::Warning);
        QCOMPARE(both.guests[0].fate, second ? Fate::Unknown : Fate::StaysDown);
        // A node that is cut off from the quorum server cannot survive losing its peer.
        const Prediction alone
            = model.predict({{FailureKind::Network, pve1}, {FailureKind::Hang, pve2}});
        QCOMPARE(alone.state, VerdictState::Warning);
    }
}

void TstProxmoxVe::maintenanceModeAndDisarmedHaAreReported()
{
    PvePair pair;
    pair.nodeStates = {"online", "maintenance"};
    QVERIFY(PvePair::found(healthOf(pair.snapshot()), u"pve.maintenance"_s));
    pair.nodeStates = {"online", "online"};
    pair.disarmed = true;
    QVERIFY(PvePair::found(healthOf(pair.snapshot()), u"pve.disarmed"_s));
}

void TstProxmoxVe::onlySupportedActionsArePlanned()
{
    const ClusterSnapshot now = PvePair().snapshot();
    for (const VerbKind kind :
         {VerbKind::AckFence, VerbKind::FreezeService, VerbKind::JoinCluster}) {
        QVERIFY(!hasVerb(kind, now));
        Verb verb;
        verb.kind = kind;
        verb.node = pve1;
        QVERIFY(planVerb(verb, now).blocked());
    }
}

void TstProxmoxVe::aGuestIsMovedByTheHaManager()
{
    Verb verb;
    verb.kind = VerbKind::Migrate;
    verb.vmid = 100;
    PvePair pair;
    const ActionPlan plan = planVerb(verb, pair.snapshot());
    EXPLAINED(!plan.blocked(), pair.planSummaryText(plan));
    QCOMPARE(plan.steps.size(), 2U); // the first is the preflight check
    QCOMPARE(plan.steps[1].info.preview, u"ha-manager migrate vm:100 pve2"_s);
    pair.haRules = "resource-affinity: apart\n\taffinity negative\n\tresources vm:100,vm:101\n";
    QCOMPARE(planVerb(verb, pair.snapshot()).findings.front().id, u"service.rule"_s);
    pair.haRules.clear();
    pair.thirdVote = "A,NV,NMW";
    pair.dead = pve2;
    QVERIFY(planVerb(verb, pair.snapshot()).blocked());
}

void TstProxmoxVe::maintenanceNamesTheNodeThatMustStayUp()
{
    Verb verb;
    verb.kind = VerbKind::Maintenance;
    verb.node = pve2;
    PvePair pair;
    const ActionPlan plan = planVerb(verb, pair.snapshot());
    EXPLAINED(!plan.blocked(), pair.planSummaryText(plan));
    QCOMPARE(plan.steps[0].info.preview, u"ha-manager crm-command node-maintenance enable pve2"_s);
    QVERIFY(pair.planSummaryText(plan).contains("if pve1 fails, no resources will start on"));
    pair.nodeStates = {"online", "maintenance"};
    QVERIFY(planVerb(verb, pair.snapshot()).blocked());
    verb.kind = VerbKind::EndMaintenance;
    QVERIFY(!planVerb(verb, pair.snapshot()).blocked());
}

void TstProxmoxVe::aGuestIsPutUnderHaAndTakenOut()
{
    Verb verb;
    verb.vmid = 102;
    verb.kind = VerbKind::ManageGuest;
    PvePair pair;
    pair.running[0] = "100\n102\n"; // outside of HA
    pair.storage = "storage.cfg:dir: local\n"
                   "nodes/pve1/qemu-server/102.conf:scsi0: local:102/vm-102-disk-0.raw,size=8G\n";
    const ActionPlan plan = planVerb(verb, pair.snapshot());
    EXPLAINED(!plan.blocked(), pair.planSummaryText(plan));
    QCOMPARE(plan.steps[0].info.preview, u"ha-manager add vm:102 --state started"_s);
    EXPLAINED(pair.planSummaryText(plan).contains("service.disks"),
              pair.planSummaryText(plan)); // its disk exists only on pve1
    verb.vmid = 100;
    QVERIFY(planVerb(verb, pair.snapshot()).blocked()); // already under HA
    verb.kind = VerbKind::ReleaseGuest;
    QCOMPARE(planVerb(verb, pair.snapshot()).steps[0].info.preview, u"ha-manager remove vm:100"_s);
}

void TstProxmoxVe::haIsDisarmedForWorkOnTheNetwork()
{
    Verb verb;
    verb.node = pve1;
    verb.kind = VerbKind::DisarmHa;
    PvePair pair;
    QCOMPARE(planVerb(verb, pair.snapshot()).steps[0].info.preview,
             u"ha-manager crm-command disarm-ha freeze"_s);
    pair.disarmed = true;
    QVERIFY(planVerb(verb, pair.snapshot()).blocked());
    verb.kind = VerbKind::ArmHa;
    QCOMPARE(planVerb(verb, pair.snapshot()).steps[0].info.preview,
             u"ha-manager crm-command arm-ha"_s);
}

void TstProxmoxVe::everyVerbIsPlannedOrRefused()
{
    const ClusterSnapshot now = PvePair().snapshot();
    for (int kind = 0; kind <= int(lastVerb); ++kind) {
        Verb verb;
        verb.kind = VerbKind(kind);
        QVERIFY2(!planVerb(verb, now).title.isEmpty(), qPrintable(QString::number(kind)));
        verb.node = pve1;
        verb.vmid = 100;
        QVERIFY2(!planVerb(verb, now).title.isEmpty(), qPrintable(QString::number(kind)));
    }
}

BINOME_TEST(TstProxmoxVe)
#include "tst_proxmoxve.moc"
