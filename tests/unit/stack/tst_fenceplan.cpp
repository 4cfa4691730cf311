// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/steps/preflight.h"
#include "core/stack/pve3/fenceplan.h"
#include "core/stack/pve3/powerplan.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/fencesample.h"

#include <QTest>

using namespace Core;
using namespace FenceSample;
using namespace Testing;
using namespace Qt::StringLiterals;

class TstFencePlan : public QObject
{
    Q_OBJECT
private slots:
    void fencesFromTheSurvivingNode();
    void powerOffFencingIsPredictedAndVerified();
    void usesTheActionThatIsPassedToTheAgent_data();
    void usesTheActionThatIsPassedToTheAgent();
    void fenceThatLosesQuorumIsBlocked();
    void theDiskVoteFollowsTheMaster();
    void voteOfTheQuorumDiskCounts();
    void blockedWhileAnotherNodeIsFenced();
    void victimOfAFailingFenceCanBePoweredOff();
    void unknownVotesBlockTheFence();
    void onlyReplicaIsFencedOnlyIfItHangs();
    void disconnectedReplicasCauseAWarning();
    void noDeviceIsBlocked();
    void unknownNodeIsBlocked();
};

void TstFencePlan::fencesFromTheSurvivingNode()
{
    const ActionPlan plan = planFence(verb(VerbKind::Fence), healthy());
    QVERIFY(!plan.blocked());
    QCOMPARE(plan.touches, QList<NodeName>({node2, node1}));
    QCOMPARE(plan.confirmation, (Confirmation{ConfirmationKind::TypeName, u"node2"_s, true}));
    QCOMPARE(plan.steps.front().info.preview, u"fence_node node2"_s);
    QVERIFY(plan.steps.front().info.pointOfNoReturn);
    QVERIFY(has(plan, u"fence.reboots"_s, Severity::Note));
}

void TstFencePlan::powerOffFencingIsPredictedAndVerified()
{
    ClusterSnapshot snapshot = healthy();
    snapshot.machines[node1].configuration.value = configuration(u"off"_s);
    const ActionPlan plan = planFence(verb(VerbKind::Fence), snapshot);
    QVERIFY(has(plan, u"fence.staysoff"_s, Severity::Note));
    QCOMPARE(plan.steps.back().info.preview, u"ipmi chassis power status"_s);
    QCOMPARE(plan.needs, UserRole::Operator);
}

void TstFencePlan::usesTheActionThatIsPassedToTheAgent_data()
{
    QTest::addColumn<QString>("onDevice"); // <fencedevice>
    QTest::addColumn<QStringList>("uses"); // one entry per <device>
    QTest::addColumn<AfterFence>("after");
    const auto row = [](const char *device, const QStringList &uses, AfterFence after) {
        QTest::addRow("%s, %s", device, qPrintable(uses.join(u' ')))
            << QString::fromLatin1(device) << uses << after;
    };
    row("", {QString()}, AfterFence::Reboots);
    row("", {u"off"_s}, AfterFence::StaysOff);
    row("reboot", {u"off"_s}, AfterFence::Reboots);
    row("off", {u"reboot"_s}, AfterFence::StaysOff);
    row("", {u"off"_s, u"off"_s, u"on"_s, u"on"_s}, AfterFence::Reboots); // two power supplies
    row("", {u"off"_s, u"off"_s}, AfterFence::StaysOff);
}

void TstFencePlan::usesTheActionThatIsPassedToTheAgent()
{
    QFETCH(const QString, onDevice);
    QFETCH(const QStringList, uses);
    QFETCH(const AfterFence, after);
    ClusterSnapshot snapshot = healthy();
    ClusterConfig &conf = *snapshot.machines[node1].configuration.value;
    conf = configuration(onDevice);
    QList<FenceDeviceUse> &devices = conf.nodes[1].methods[0].devices;
    const QString name = devices[0].name;
    devices.clear();
    for (const QString &action : uses)
        devices << FenceDeviceUse{name, action};
    QCOMPARE(stateAfterFence(node2, snapshot), after);
}

void TstFencePlan::fenceThatLosesQuorumIsBlocked()
{
    ClusterSnapshot snapshot = healthy();
    snapshot.machines[node1].quorum.value->totalVotes = 2; // the quorum disk is gone
    const ActionPlan plan = planFence(verb(VerbKind::Fence), snapshot);
    QVERIFY(has(plan, u"votes.lost"_s));
    QVERIFY(plan.steps.empty());
}

void TstFencePlan::voteOfTheQuorumDiskCounts()
{
    QCOMPARE(votesWithout(node2, healthy()), std::optional(VotesLeft{2, 2}));
    ClusterSnapshot snapshot = healthy(); // already left: its vote is not subtracted twice
    (*snapshot.machines[node1].members.value)[1].state = MemberState::Dead;
    snapshot.machines[node1].quorum.value->totalVotes = 2;
    QCOMPARE(votesWithout(node2, snapshot), std::optional(VotesLeft{2, 2}));
}

// With master_wins, the other node reports 0 disk votes while the master is alive.
void TstFencePlan::theDiskVoteFollowsTheMaster()
{
    ClusterSnapshot snapshot = healthy();
    Machine &stays = snapshot.machines[node1];
    stays.quorum.value->totalVotes = 2;
    stays.quorum.value->quorumDeviceVotes = 0;
    stays.configuration.value->quorumDisk = QuorumDisk();
    QCOMPARE(votesWithout(node2, snapshot), std::optional(VotesLeft{2, 2}));
    QVERIFY(!planFence(verb(VerbKind::Fence), snapshot).blocked());
    stays.quorum.value->quorumDeviceVotes.reset(); // its qdiskd cannot reach the disk
    QVERIFY(has(planFence(verb(VerbKind::Fence), snapshot), u"votes.lost"_s));
}

void TstFencePlan::blockedWhileAnotherNodeIsFenced()
{
    ClusterSnapshot snapshot = healthy();
    snapshot.machines[node1].fenceDomain.value->victimNow = 2;
    QVERIFY(has(planFence(verb(VerbKind::Fence), snapshot), u"fencing.now"_s));
    snapshot.machines[node1].fenceDomain = {};
    QVERIFY(
        has(planFence(verb(VerbKind::Fence), snapshot), u"fencing.unknown"_s, Severity::Warning));
}

void TstFencePlan::victimOfAFailingFenceCanBePoweredOff()
{
    ClusterSnapshot snapshot = healthy();
    snapshot.machines[node2].contact.state = ContactState::Lost;
    (*snapshot.machines[node1].members.value)[1].state = MemberState::Dead;
    snapshot.machines[node1].quorum.value->totalVotes = 2;
    snapshot.machines[node1].fenceDomain.value->victimNow = 2;
    snapshot.machines[node1].fenceDomain.value->victimCount = 1;
    for (const VerbKind kind : {VerbKind::PowerReset, VerbKind::PowerOff}) { // try a reset first
        const ActionPlan plan = planPower(verb(kind), snapshot);
        QVERIFY(!plan.blocked());
        QVERIFY(has(plan, u"fencing.victim"_s, Severity::Error));
        QCOMPARE(plan.needs, UserRole::Administrator);
        QVERIFY(plan.confirmation.reason);
    }
    // Cluster fencing stays blocked meanwhile. Every method is blocked while another node is being
    // fenced.
    QVERIFY(planFence(verb(VerbKind::Fence), snapshot).blocked());
    snapshot.machines[node1].fenceDomain.value->victimNow = 3;
    QVERIFY(has(planPower(verb(VerbKind::PowerOff), snapshot), u"fencing.now"_s));
}

void TstFencePlan::unknownVotesBlockTheFence()
{
    ClusterSnapshot snapshot = healthy();
    snapshot.machines[node1].quorum = {};
    QVERIFY(has(planFence(verb(VerbKind::Fence), snapshot), u"votes.unknown"_s));
    snapshot = healthy();
    snapshot.machines[node1].members.error = Error{ErrorKind::Timeout, message("late"), {}};
    QVERIFY(has(planFence(verb(VerbKind::Fence), snapshot), u"votes.unknown"_s));
}

void TstFencePlan::onlyReplicaIsFencedOnlyIfItHangs()
{
    ClusterSnapshot snapshot = healthy();
    part(snapshot, DiskState::Inconsistent, DiskState::UpToDate, DrbdConnection::SyncTarget);
    QVERIFY(has(planFence(verb(VerbKind::Fence), snapshot), u"copy.only"_s));
    snapshot.machines[node2].contact.state = ContactState::Silent;
    const ActionPlan hanging = planFence(verb(VerbKind::Fence), snapshot);
    QVERIFY(!hanging.blocked());
    QVERIFY(has(hanging, u"copy.only"_s, Severity::Error));
    QCOMPARE(hanging.needs, UserRole::Administrator);
    snapshot.machines[node1].configuration.value = configuration(u"off"_s);
    QVERIFY(has(planFence(verb(VerbKind::Fence), snapshot), u"copy.only"_s));
}

void TstFencePlan::disconnectedReplicasCauseAWarning()
{
    ClusterSnapshot snapshot = healthy();
    part(snapshot, DiskState::UpToDate, DiskState::UpToDate, DrbdConnection::StandAlone);
    const ActionPlan plan = planFence(verb(VerbKind::Fence), snapshot);
    QVERIFY(!plan.blocked());
    QVERIFY(has(plan, u"copy.apart"_s, Severity::Warning));
}

void TstFencePlan::noDeviceIsBlocked()
{
    ClusterSnapshot snapshot = healthy();
    snapshot.machines[node1].configuration.value->nodes[1].methods.clear();
    QVERIFY(has(planFence(verb(VerbKind::Fence), snapshot), u"fence.device"_s));
}

void TstFencePlan::unknownNodeIsBlocked()
{
    Verb unknown = verb(VerbKind::Fence);
    unknown.node = NodeName(u"node3; reboot"_s);
    QVERIFY(has(planFence(unknown, healthy()), u"node.unknown"_s));
    unknown.kind = VerbKind::PowerOff;
    QVERIFY(has(planPower(unknown, healthy()), u"node.unknown"_s));
}

BINOME_TEST(TstFencePlan)
#include "tst_fenceplan.moc"
