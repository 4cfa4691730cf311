// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/repairplan.h"
#include "core/stack/stacks.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/machineroot.h"
#include "tests/unit/splitsample.h"

#include <QRegularExpression>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
const NodeName n1(u"n1"_s);
const NodeName n2(u"n2"_s);

QByteArray golden(const QString &file)
{
    QFile opened(Testing::source(QStringLiteral("tests/golden/") + file));
    return opened.open(QIODevice::ReadOnly) ? opened.readAll() : QByteArray();
}

// Returns the captured DRBD status of a node. The captures come from a single kernel, where n2
// needed its own resource name and minors, so these are mapped back.
QByteArray statusOf(const NodeName &node, const QString &state)
{
    if (node == n1)
        return golden(QStringLiteral("drbd-status/9.3/%1.in").arg(state));
    return golden(QStringLiteral("drbd-status/9.3/%1_n2.in").arg(state))
        .replace("r1-on-n2", "r1")
        .replace("\"minor\": 2", "\"minor\": 0")
        .replace("\"minor\": 3", "\"minor\": 1");
}

// A pair with Pacemaker and a third peer without a disk.
ClusterSnapshot pair(const QString &state, const QByteArray &log = {})
{
    ClusterSnapshot snap;
    QList<Patch> patches;
    for (const NodeName &name : {n1, n2}) {
        Machine machine;
        machine.name = name;
        machine.contact.state = ContactState::Connected;
        snap.machines.insert(name, machine);
        patches << Patch{name, Observer(name), {ProvidersFact{{u"corosync"_s, u"pacemaker"_s}}}};
        const auto inform = [&](const QString &probe, const QByteArray &text) {
            ProbeResult result = answer(probe, text);
            result.machine = name;
            patches << probeOf(probe)->read(result);
        };
        inform(u"crm-mon"_s, golden(u"crm-mon/2.1/healthy.in"_s));
        inform(u"drbd9"_s, statusOf(name, state));
        if (!log.isEmpty())
            inform(u"drbd-log"_s, log);
    }
    return withDetectedStack(applied(snap, patches));
}

// Both nodes were Primary. While disconnected, n1 wrote 3 MiB and n2 wrote 5 MiB.
ClusterSnapshot splitBrainPair()
{
    return pair(u"split_brain"_s,
                "now 1766304000 +0000 90.0\n"
                "[   81.767671] drbd r1/0 drbd0 n2: Split-Brain detected but unresolved, dropping "
                "connection!\n");
}

Verb makeDrbdVerb(VerbKind kind, const NodeName &node, const QString &resource = u"r1"_s)
{
    Verb verb;
    verb.kind = kind;
    verb.node = node;
    verb.resource = ResourceName(resource);
    return verb;
}
} // namespace

// Actions on DRBD 9, planned from the output of a pair with a third peer.
class TstDrbd9Plan : public QObject
{
    Q_OBJECT
private slots:
    void drbdCommandsSpecifyThePeer_data();
    void drbdCommandsSpecifyThePeer();
    void onlyInvalidateSpecifiesASinglePeer();
    void unsafeActionsAreBlocked_data();
    void unsafeActionsAreBlocked();
    void aSplitBrainOfOneVolumeIsNotConnected();
    void adjustingOneVolumeChecksTheWholeResource();
    void rolesManagedByPacemakerAreNotChanged();
    void verifyIsBlockedIfTheFirstPeerIsAThirdNode();
    void aSplitBrainCoversAllVolumes();
    void aRepairSavesTheSecondaryAndReconnectsItsDisklessPeer();
    void aThirdReplicaBlocksTheRepair();
};

void TstDrbd9Plan::drbdCommandsSpecifyThePeer_data()
{
    QTest::addColumn<QString>("state");
    QTest::addColumn<Verb>("verb");
    QTest::addColumn<QString>("command"); // the first command
    QTest::newRow("verify") << u"healthy"_s << makeDrbdVerb(VerbKind::Verify, n1)
                            << u"drbdadm verify r1:n2"_s;
    QTest::newRow("verify one volume")
        << u"healthy"_s << makeDrbdVerb(VerbKind::Verify, n1, u"r1/1"_s)
        << u"drbdadm verify r1:n2/1"_s;
    QTest::newRow("disconnect") << u"healthy"_s << makeDrbdVerb(VerbKind::Disconnect, n1)
                                << u"drbdadm disconnect r1:n2"_s;
    QTest::newRow("connect") << u"peer_disconnected"_s << makeDrbdVerb(VerbKind::Connect, n2)
                             << u"drbdadm connect r1:n1"_s;
    // The first volume is already paused, and DRBD would refuse to pause it again.
    QTest::newRow("pause the rest") << u"sync_paused"_s << makeDrbdVerb(VerbKind::PauseSync, n1)
                                    << u"drbdadm pause-sync r1:n2/1"_s;
    QTest::newRow("resume") << u"sync_paused"_s << makeDrbdVerb(VerbKind::ResumeSync, n1)
                            << u"drbdadm resume-sync r1:n2/0"_s;
    QTest::newRow("invalidate") << u"healthy"_s << makeDrbdVerb(VerbKind::Invalidate, n2)
                                << u"drbdadm invalidate r1:n1"_s;
    QTest::newRow("secondary") << u"healthy"_s << makeDrbdVerb(VerbKind::Secondary, n1)
                               << u"drbdadm secondary r1"_s; // applies to all peers
    QTest::newRow("detach") << u"healthy"_s << makeDrbdVerb(VerbKind::Detach, n2)
                            << u"drbdadm detach r1"_s;
}

void TstDrbd9Plan::drbdCommandsSpecifyThePeer()
{
    QFETCH(QString, state);
    QFETCH(Verb, verb);
    QFETCH(QString, command);
    const ActionPlan plan = planVerb(verb, pair(state));
    QVERIFY2(!plan.blocked(), Sample::dumpPlan(plan).constData());
    QCOMPARE(Sample::previews(plan).value(0), command);
}

void TstDrbd9Plan::onlyInvalidateSpecifiesASinglePeer()
{
    ClusterSnapshot now = pair(u"healthy"_s);
    for (const NodeName &node : {n1, n2}) {
        for (DrbdResource &volume : now.machines[node].drbd.value->resources)
            volume.peers.removeLast();
    }
    const auto command = [&now](VerbKind kind) {
        return Sample::previews(planVerb(makeDrbdVerb(kind, n2), now)).value(0);
    };
    QCOMPARE(command(VerbKind::Verify), u"drbdadm verify r1"_s);
    QCOMPARE(command(VerbKind::Invalidate), u"drbdadm invalidate r1:n1"_s);
}

void TstDrbd9Plan::unsafeActionsAreBlocked_data()
{
    QTest::addColumn<QString>("state");
    QTest::addColumn<Verb>("verb");
    QTest::addColumn<QByteArray>("finding");
    QTest::newRow("repair") << u"healthy"_s << makeDrbdVerb(VerbKind::Repair, n2)
                            << QByteArray("drbd.release");
    QTest::newRow("the connection of a volume")
        << u"peer_disconnected"_s << makeDrbdVerb(VerbKind::Connect, n2, u"r1/1"_s)
        << QByteArray("drbd.volume");
    QTest::newRow("invalidate while apart")
        << u"peer_disconnected"_s << makeDrbdVerb(VerbKind::Invalidate, n2)
        << QByteArray("drbd.connection");
    QTest::newRow("verify while apart")
        << u"peer_disconnected"_s << makeDrbdVerb(VerbKind::Verify, n1)
        << QByteArray("drbd.connection");
    QTest::newRow("Primary beside another")
        << u"peer_disconnected"_s << makeDrbdVerb(VerbKind::Primary, n2) << QByteArray("drbd.peer");
    QTest::newRow("connected already")
        << u"healthy"_s << makeDrbdVerb(VerbKind::Connect, n1) << QByteArray("drbd.nothing");
}

void TstDrbd9Plan::unsafeActionsAreBlocked()
{
    QFETCH(QString, state);
    QFETCH(Verb, verb);
    QFETCH(QByteArray, finding);
    const ActionPlan plan = planVerb(verb, pair(state));
    QVERIFY2(Sample::has(plan, Severity::Blocker, finding.constData()),
             Sample::dumpPlan(plan).constData());
}

// The second volume has no blocker, but connecting it would also connect the first.
void TstDrbd9Plan::aSplitBrainOfOneVolumeIsNotConnected()
{
    const ClusterSnapshot now = splitBrainPair();
    const ActionPlan plan = planVerb(makeDrbdVerb(VerbKind::Connect, n1), now);
    QVERIFY2(Sample::has(plan, Severity::Blocker, "drbd.splitbrain"),
             Sample::dumpPlan(plan).constData());
}

// Restoring the configured rate also adjusts the connection.
void TstDrbd9Plan::adjustingOneVolumeChecksTheWholeResource()
{
    ClusterSnapshot now = pair(u"healthy"_s);
    for (const NodeName &node : {n1, n2}) {
        for (DrbdResource &volume : now.machines[node].drbd.value->resources)
            volume.role = volume.peers.first().role = Role::Primary;
    }
    const ActionPlan plan = planVerb(makeDrbdVerb(VerbKind::SetRate, n1, u"r1/1"_s), now);
    QCOMPARE(Sample::previews(plan).mid(0, 2),
             QStringList({u"drbdadm --dry-run adjust r1"_s, u"drbdadm adjust r1"_s}));
}

void TstDrbd9Plan::rolesManagedByPacemakerAreNotChanged()
{
    ClusterSnapshot now = pair(u"healthy"_s);
    PacemakerResource agent;
    agent.id = u"drbd-r1"_s;
    agent.within = u"drbd-r1-clone"_s;
    agent.agent = u"ocf:linbit:drbd"_s;
    now.machines[n1].pacemaker.value->resources << agent;
    const Verb secondary = makeDrbdVerb(VerbKind::Secondary, n1);
    QVERIFY(Sample::has(planVerb(secondary, now), Severity::Blocker, "drbd.managed"));
    QVERIFY(!planVerb(makeDrbdVerb(VerbKind::Verify, n1), now).blocked());
    now.machines[n1].pacemaker.value->resources.last().managed = false;
    QVERIFY(!planVerb(secondary, now).blocked());
}

void TstDrbd9Plan::verifyIsBlockedIfTheFirstPeerIsAThirdNode()
{
    ClusterSnapshot now = pair(u"healthy"_s);
    for (DrbdResource &volume : now.machines[n1].drbd.value->resources)
        volume.peers.first().node = NodeName(u"n3"_s);
    QVERIFY(planVerb(makeDrbdVerb(VerbKind::Verify, n1), now).blocked());
    QVERIFY(planVerb(makeDrbdVerb(VerbKind::Verify, n2), now).blocked());
}

void TstDrbd9Plan::aSplitBrainCoversAllVolumes()
{
    ClusterSnapshot now = splitBrainPair();
    now.machines[n2].drbd.value->resources[1].counters.outOfSync = fromKiB(1024);
    const QList<SplitBrain> all = splitBrains(now);
    QCOMPARE(all.size(), 1);
    QCOMPARE(all.first().sides.first().lost, fromKiB(3072));
    QCOMPARE(all.first().sides.last().lost, fromKiB(5120 + 1024));
    QVERIFY(!all.first().proposed);
}

void TstDrbd9Plan::aRepairSavesTheSecondaryAndReconnectsItsDisklessPeer()
{
    const RepairRequest saving{Sample::r1, n2, u"/var/saved"_s};
    ClusterSnapshot now = splitBrainPair();
    QVERIFY(Sample::has(planRepair(saving, now), Severity::Blocker, "splitbrain.primary"));

    for (DrbdResource &volume : now.machines[n2].drbd.value->resources)
        volume.role = Role::Secondary;
    const ActionPlan plan = planRepair(saving, now);
    QVERIFY2(!plan.blocked(), Sample::dumpPlan(plan).constData());
    QCOMPARE(Sample::previews(plan).filter(u"of=/var/saved/r1-n2-drbd"_s).size(), 2);
    QCOMPARE(Sample::previews(plan).filter(QRegularExpression(u"^drbdadm (?!get-gi)"_s)),
             QStringList({u"drbdadm outdate r1"_s, u"drbdadm invalidate r1"_s,
                          u"drbdadm connect r1:n2"_s, u"drbdadm connect --discard-my-data r1:n1"_s,
                          u"drbdadm connect r1:witness"_s}));
    QVERIFY(Sample::previews(plan).contains(u"drbdsetup status r1"_s));
}

// A peer that neither side can see may hold a replica.
void TstDrbd9Plan::aThirdReplicaBlocksTheRepair()
{
    ClusterSnapshot now = splitBrainPair();
    for (DrbdResource &volume : now.machines[n1].drbd.value->resources)
        volume.peers.last().disk = DiskState::Unknown;
    QVERIFY(Sample::has(planRepair({Sample::r1, n2, u"/var/saved"_s}, now), Severity::Blocker,
                        "splitbrain.third"));
}

BINOME_TEST(TstDrbd9Plan)
#include "tst_drbd9plan.moc"
