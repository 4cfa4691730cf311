// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/takeover.h"
#include "core/stack/stacks.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/drbdsample.h"
#include "tests/unit/pvepair.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// One resource that is Primary only on the first node.
void addDrbd(ClusterSnapshot &now, const QString &release, const QString &name)
{
    const QList<NodeName> nodes = nodesOf(now);
    for (const NodeName &node : nodes) {
        DrbdResource side = Sample::resource("r1", 1);
        side.name = ResourceName(name);
        side.role = node == nodes.first() ? Role::Primary : Role::Secondary;
        side.peers.first().role = node == nodes.first() ? Role::Secondary : Role::Primary;
        now.machines[node].drbd
            = Sample::observedFact(node, "drbd9", DrbdStatus{release, false, {side}});
        now.machines[node].drbdConfig = Sample::observedFact(
            node, "drbd-config", DrbdConfig{.resources = {{.name = side.name}}});
    }
}

// Guest 100 of pve1 has its disk on LINSTOR.
ClusterSnapshot withLinstor(const QByteArray &volume, const QString &resource)
{
    PvePair pair;
    pair.storage = "storage.cfg:drbd: linstor\nnodes/pve1/qemu-server/100.conf:scsi0: linstor:"
        + volume + ",size=8G\n";
    ClusterSnapshot now = pair.snapshot();
    addDrbd(now, u"9"_s, resource);
    return now;
}

// vm-100 runs on n1; Pacemaker's agent decides where DRBD 8.4 is Primary.
ClusterSnapshot underPacemaker()
{
    ClusterSnapshot snap;
    QList<Patch> patches;
    for (const NodeName &name : {NodeName(u"n1"_s), NodeName(u"n2"_s)}) {
        snap.machines[name].name = name;
        snap.machines[name].contact = {ContactState::Connected};
        patches << Patch{name, Observer(name), {ProvidersFact{{u"corosync"_s, u"pacemaker"_s}}}};
        for (const auto &[probe, file] : {std::pair(u"corosync-quorum"_s, u"/3.1/healthy.in"_s),
                                          std::pair(u"crm-mon"_s, u"/2.1/healthy.in"_s)}) {
            QFile golden(source(u"tests/golden/"_s + probe + file));
            ProbeResult result
                = answer(probe, golden.open(QIODevice::ReadOnly) ? golden.readAll() : QByteArray());
            result.machine = name;
            patches << probeOf(probe)->read(result);
        }
    }
    ClusterSnapshot now = withDetectedStack(applied(snap, patches));
    for (Machine &member : now.machines) {
        member.pacemaker.value->resources
            << PacemakerResource{.id = u"data"_s, .agent = u"ocf:linbit:drbd"_s};
    }
    addDrbd(now, u"8.4.11"_s, u"r1"_s);
    return now;
}

void disconnectReplicas(ClusterSnapshot &now)
{
    for (const NodeName &node : nodesOf(now))
        now.machines[node].drbd.value->resources.first().peers
            = {{{}, DrbdConnection::WFConnection}};
}

Fate fateOf(int guest, const ClusterSnapshot &now)
{
    const Takeover takeover(now, replicationOf(now));
    const GuestView view = guestWithId(guest, now).value_or(GuestView());
    return kindOf(now).storage({view, nodesOf(now).last(), false, takeover, now}).fate;
}
} // namespace

// Single-primary DRBD, as Proxmox VE 4-9 and Pacemaker use it: the peer is promoted when needed.
class TstSinglePrimaryDrbd : public QObject
{
    Q_OBJECT
private slots:
    void aSecondaryThatPacemakerPromotesDoesNotBlock()
    {
        ClusterSnapshot now = underPacemaker();
        const int guest = idFromGuestName(u"vm-100"_s);
        QCOMPARE(fateOf(guest, now), Fate::Restarts);
        for (Machine &member : now.machines)
            member.pacemaker.value->resources.last().managed = false;
        QCOMPARE(fateOf(guest, now), Fate::StaysDown);
    }

    void aLinstorDiskMapsToItsResource_data()
    {
        QTest::addColumn<QByteArray>("volume");
        QTest::addColumn<QString>("resource");
        QTest::newRow("until release 7") << QByteArray("vm-100-disk-1") << u"vm-100-disk-1"_s;
        QTest::newRow("since") << QByteArray("pm-12cf742a_100") << u"pm-12cf742a"_s;
    }
    void aLinstorDiskMapsToItsResource()
    {
        QFETCH(QByteArray, volume);
        QFETCH(QString, resource);
        ClusterSnapshot now = withLinstor(volume, resource);
        QCOMPARE(fateOf(100, now), Fate::Restarts);
        now.machines[pve2].drbd.value->resources.first().disk = DiskState::Inconsistent;
        QCOMPARE(fateOf(100, now), Fate::StaysDown);
        QCOMPARE(fateOf(100, withLinstor(volume, u"another"_s)), Fate::Unknown);
    }

    void failoverRequiresDrbdQuorum()
    {
        const auto fateWith = [](const QString &quorum, int tiebreakers) {
            ClusterSnapshot now = withLinstor("pm-12cf742a_100", u"pm-12cf742a"_s);
            Machine &survivor = now.machines[pve2];
            survivor.drbdConfig.value->resources.first().settings[u"options/quorum"_s].value
                = quorum;
            survivor.drbd.value->resources.first().peers
                << QList<DrbdPeer>(tiebreakers, {witness, DrbdConnection::Connected});
            return fateOf(100, now);
        };
        QCOMPARE(fateWith(u"off"_s, 0), Fate::Restarts);
        QCOMPARE(fateWith(u"majority"_s, 0), Fate::StaysDown);
        QCOMPARE(fateWith(u"majority"_s, 1), Fate::Restarts);
        QCOMPARE(fateWith(u"all"_s, 1), Fate::StaysDown);
    }

    void movingOffTheNewerReplicaRequiresAnAdministrator_data()
    {
        QTest::addColumn<Verb>("verb");
        const NodeName n1(u"n1"_s);
        QTest::newRow("moved") << Verb{.kind = VerbKind::Migrate,
                                       .vmid = idFromGuestName(u"vm-100"_s)};
        QTest::newRow("standby") << Verb{VerbKind::Maintenance, n1};
        QTest::newRow("Pacemaker stops") << Verb{VerbKind::LeaveCluster, n1};
    }
    void movingOffTheNewerReplicaRequiresAnAdministrator()
    {
        QFETCH(Verb, verb);
        ClusterSnapshot now = underPacemaker();
        const ActionPlan calm = planVerb(verb, now);
        QCOMPARE(calm.needs, UserRole::Operator);
        // There is no evidence that the guest can migrate live.
        QCOMPARE(calm.impact().harm, Harm::Outage);
        disconnectReplicas(now);
        const ActionPlan plan = planVerb(verb, now);
        QVERIFY2(Sample::has(plan, Severity::Error, "copy.loss"),
                 Sample::dumpPlan(plan).constData());
        QCOMPARE(plan.needs, UserRole::Administrator);
        QVERIFY(plan.confirmation.kind == ConfirmationKind::TypeName && plan.confirmation.reason);
    }

    void proxmoxVeMovesNoGuestOntoAStaleReplica()
    {
        ClusterSnapshot now = withLinstor("pm-12cf742a_100", u"pm-12cf742a"_s);
        const Verb verbs[]
            = {{.kind = VerbKind::Relocate, .vmid = 100}, {VerbKind::Maintenance, pve1}};
        for (const Verb &verb : verbs)
            QVERIFY(!planVerb(verb, now).blocked());
        disconnectReplicas(now);
        for (const Verb &verb : verbs)
            QVERIFY(Sample::has(planVerb(verb, now), Severity::Blocker, "copy.loss"));
    }
};

BINOME_TEST(TstSinglePrimaryDrbd)
#include "tst_singleprimarydrbd.moc"
