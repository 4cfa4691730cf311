// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/firstof.h"
#include "core/model/prediction/failuremodel.h"
#include "tests/testmain.h"
#include "tests/unit/probedpair.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace Testing;

namespace
{
const ResourceName volume(u"vm-100-disk-0"_s);

// Guest 100 runs on pve1, and a third machine is the tiebreaker.
ClusterSnapshot linstorPair(const QByteArray &vote = "yes")
{
    ClusterSnapshot snapshot = ZfsPair().snapshot();
    QByteArray file
        = "#binome-file /etc/drbd.conf\ninclude \"/var/lib/linstor.d/a.res\";\n#binome-file "
          "/var/lib/linstor.d/a.res\nresource vm-100-disk-0 { options { quorum majority; } net { "
          "allow-two-primaries yes; }\n";
    for (const QByteArray &host : QByteArrayList{"pve1", "pve2", "third"})
        file += "on " + host + " { address 10.0.0.1:7000; volume 0 { disk /dev/a; tiebreaker "
            + vote + "; meta-disk internal; device minor 1000; } }\n";
    for (const auto &[name, peer] : {std::pair(pve1, pve2), {pve2, pve1}}) {
        snapshot = ZfsPair::withOutput(snapshot, name, "drbd-config", file + "}\n");
        Machine &node = snapshot.machines[name];
        const auto roleOn
            = [](const NodeName &host) { return host == pve1 ? Role::Primary : Role::Secondary; };
        const DrbdResource side{
            .name = volume,
            .minor = 1000,
            .role = roleOn(name),
            .disk = DiskState::UpToDate,
            .peers = {{peer, DrbdConnection::Connected, roleOn(peer), DiskState::UpToDate},
                      {NodeName(u"third"_s), DrbdConnection::Connected, Role::Secondary,
                       DiskState::Diskless}}};
        node.drbd.value = DrbdStatus{.version = u"9"_s, .resources = {side}};
        GuestStorage &files = *node.guestStorage.value;
        files.storages << Storage{.id = u"lin"_s, .type = u"drbd"_s, .controllers = {u"third"_s}};
        files.disks.removeIf([](const GuestDisk &disk) { return disk.guest == 100; });
        files.disks << GuestDisk{100, u"scsi0"_s, u"lin"_s, volume.text()};
    }
    return snapshot;
}

Fate fateAfter(const Failure &failure, const ClusterSnapshot &snapshot)
{
    const Prediction prediction
        = FailureModel(snapshot, replicationOf(snapshot)).predict({failure});
    return firstWith(prediction.guests, &GuestFate::id, 100)->fate;
}
} // namespace

class TstLinstor : public QObject
{
    Q_OBJECT
private slots:
    void aHealthyResourceGetsNoAdvice()
    {
        QCOMPARE(fateAfter({FailureKind::Hang, pve1}, linstorPair()), Fate::Restarts);
        QCOMPARE(fateAfter({FailureKind::Hang, pve2}, linstorPair()), Fate::GoesOn);
        QCOMPARE(ProbedPair{.snapshot = linstorPair()}.problems("C2"), QString());
    }

    void withoutTheTiebreakerAnyLossStopsTheGuest()
    {
        ClusterSnapshot away = linstorPair();
        for (const NodeName &node : {pve1, pve2})
            away.machines[node].drbd.value->resources[0].peers[1].connection
                = DrbdConnection::WFConnection;
        for (const ClusterSnapshot &snapshot : {away, linstorPair("no")}) {
            QCOMPARE(ProbedPair{.snapshot = snapshot}.problems("drbd."),
                     u"drbd.tiebreaker:vm-100-disk-0"_s);
            for (const Failure &failure : {Failure{FailureKind::Hang, pve1},
                                           {FailureKind::Hang, pve2},
                                           {FailureKind::ReplicationLink, {}}})
                QCOMPARE(fateAfter(failure, snapshot), Fate::StaysDown);
        }
    }

    void aPrimaryWithoutQuorumIsAnOutage()
    {
        ClusterSnapshot snapshot = linstorPair();
        snapshot.machines[pve1].drbd.value->resources[0].lacksQuorum = true;
        QCOMPARE(healthOf(snapshot).service.state, VerdictState::Bad);
    }

    void aDisklessGuestNeedsTheOtherNode()
    {
        ProbedPair pair{.snapshot = linstorPair()};
        DrbdStatus &diskless = *pair.snapshot.machines[pve1].drbd.value;
        std::swap(diskless.resources, diskless.clients);
        pair.snapshot.machines[pve2].drbd.value->resources[0].peers[0].disk = DiskState::Diskless;
        QCOMPARE(fateAfter({FailureKind::Hang, pve2}, pair.snapshot), Fate::StaysDown);
        QCOMPARE(pair.problems("replication."), u"replication.singleCopy:vm-100-disk-0"_s);
    }

    void anOlderPluginNeedsAControllerThatSurvives()
    {
        for (const auto &[version, fate] : {std::pair(u""_s, Fate::Unknown),
                                            {u"8.2.1-1"_s, Fate::StaysDown},
                                            {u"8.3.0-1"_s, Fate::Restarts}}) {
            ClusterSnapshot snapshot = linstorPair();
            snapshot.machines[pve1].guestStorage.value->storages.last().controllers
                = {u"pve1.example.org"_s};
            snapshot.machines[pve2].nodeStorage.value = NodeStorage{.linstorPlugin = version};
            QCOMPARE(fateAfter({FailureKind::Hang, pve1}, snapshot), fate);
        }
    }
};

BINOME_TEST(TstLinstor)
#include "tst_linstor.moc"
