// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/repairplan.h"
#include "core/action/splitbrain/restoreplan.h"
#include "core/stack/jobplans.h"
#include "tests/testmain.h"
#include "tests/unit/blockerrows.h"
#include "tests/unit/migratesample.h"
#include "tests/unit/repairshell.h"

#include <QTest>

using namespace Core;
using namespace Sample;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// A repair has saved the disk of guest 101 from node2, and both resources are in sync again.
ClusterSnapshot afterRepair()
{
    ClusterSnapshot s = bothWrote();
    addRgmanager(s);
    disconnectDrbd(s, 2, DrbdConnection::Connected, DrbdConnection::Connected);
    setRoles(s, 2, Role::Primary, Role::Primary);
    setDisks(s, 2, DiskState::UpToDate, DiskState::UpToDate);
    wrote(s, 2, 0, 0);
    RepairShell shell(s);
    shell.repair();
    return shell.snap;
}

void changeRecords(ClusterSnapshot &s, const std::function<void(RepairRecords &)> &change)
{
    for (const int id : {1, 2})
        change(s.machines[node(id)].repairRecords.value.value());
}

void onBothNodes(ClusterSnapshot &s, const std::function<void(Machine &)> &change)
{
    for (const int id : {1, 2})
        change(s.machines[node(id)]);
}

// node2 is back, and r1 has not reconnected yet. Only node1 has written.
ClusterSnapshot withNode2Behind()
{
    ClusterSnapshot s = haCluster();
    disconnectDrbd(s, 1, alone, waits);
    drbd(s, 2, 1).role = Role::Secondary;
    wrote(s, 1, 40 * mib, 0);
    return s;
}
} // namespace

// The blockers that protect the copies of DRBD.
class TstDrbdBlockers : public QObject
{
    Q_OBJECT
private slots:
    void restorationOfANode_data()
    {
        addBlockerColumns();
        const Verb restore{VerbKind::RestoreNode, node(2)};
        const BlockerRows rows(withNode2Behind(), restore);
        rows.add("restore.diverged", "both nodes have written", [](ClusterSnapshot &s) {
            wrote(s, 1, 40 * mib, 3 * mib);
            logSplitBrain(s, 1);
        });
        rows.add("restore.survivor", "the other node is the lost one",
                 [](ClusterSnapshot &s) { silence(s, 1); });
        rows.add("restore.lostDisk", "its disk is detached",
                 [](ClusterSnapshot &s) { drbd(s, 2, 1).disk = DiskState::Diskless; });
        rows.add("restore.byHand", "its host key has changed", [](ClusterSnapshot &s) {
            s.machines[node(2)].contact
                = {ContactState::Refused, {}, Error{ErrorKind::HostKeyChanged, message("key"), {}}};
        });
        rows.add("restore.nothing", "it is in sync", [](ClusterSnapshot &s) { s = haCluster(); });
        const BlockerRows moving(withNode2Behind(),
                                 {.kind = restore.kind, .node = node(2), .moreGuests = {101}});
        moving.add("restore.guest", "the guest to move back is outside HA", [](ClusterSnapshot &s) {
            onBothNodes(s, [](Machine &machine) { machine.ha.value->services.removeAt(1); });
            s.machines[node(1)].configuration.value->haGuests.removeAt(1);
            s = applied(s, QList<Patch>());
        });
    }
    void restorationOfANode() { verifyBlockerRow(); }

    void restoreOfASavedCopy_data()
    {
        addBlockerColumns();
        const BlockerRows rows(afterRepair(),
                               std::bind_front(planRestore, CopyRequest{.owner = {.guest = 101}}));
        rows.add("restore.disk", "the holder is still resyncing", [](ClusterSnapshot &s) {
            setDisks(s, 1, DiskState::UpToDate, DiskState::Inconsistent);
            peerIn(s, 1, 1).connection = DrbdConnection::SyncSource;
            peerIn(s, 2, 1).connection = DrbdConnection::SyncTarget;
        });
        rows.add("restore.role", "the only Primary is the other node", [](ClusterSnapshot &s) {
            setRoles(s, 1, Role::Primary, Role::Secondary);
            onBothNodes(s, [](Machine &machine) {
                machine.drbdConfig.value->resources.first().settings.remove(
                    u"net/allow-two-primaries"_s);
            });
        });
        rows.add("restore.which", "a second repair saved the other side", [](ClusterSnapshot &s) {
            changeRecords(s, [](RepairRecords &records) {
                RepairRecord second = records.first();
                ++second.number;
                std::swap(second.discarded, second.kept);
                records << second;
            });
        });
        rows.add("restore.unknown", "the state of DRBD is unread",
                 [](ClusterSnapshot &s) { failProbe(s.machines[node(2)].drbd); });
    }
    void restoreOfASavedCopy() { verifyBlockerRow(); }

    void restoreOfAVolumeWithoutGuest_data()
    {
        addBlockerColumns();
        const CopyOwner volume{.name = u"r1vg/vm-101-disk-1"_s};
        ClusterSnapshot base = afterRepair();
        changeRecords(base, [&](RepairRecords &records) { records[0].copies[0].owner = volume; });
        BlockerRows(base, std::bind_front(planRestore, CopyRequest{volume, {}, /*force=*/true}))
            .add("restore.open", "it is mounted", [](ClusterSnapshot &s) {
                s.machines[node(1)].logicalVolumes.value.value()[1].attributes = u"-wi-ao--"_s;
            });
    }
    void restoreOfAVolumeWithoutGuest() { verifyBlockerRow(); }

    void repairOfASplitBrain_data()
    {
        addBlockerColumns();
        ClusterSnapshot base = split();
        onBothNodes(base, [](Machine &machine) {
            *machine.logicalVolumes.value << logicalVolume("files", "r1vg", /*active=*/false);
        });
        BlockerRows(base, std::bind_front(planRepair, saving(2)))
            .add("splitbrain.open", "a volume is mounted on the victim", [](ClusterSnapshot &s) {
                s.machines[node(2)].logicalVolumes.value->last().attributes = u"-wi-ao--"_s;
            });
        addBlockerRow("splitbrain.choice", "no node is chosen", planRepair(saving(2), split()),
                      planRepair({.resource = r1}, split()));
        ClusterSnapshot unfinished = afterRepair();
        changeRecords(unfinished,
                      [](RepairRecords &records) { records[0].stage = RepairStage::Verified; });
        BlockerRows(unfinished, std::bind_front(planJobAbandonment, u"repair-r1"_s))
            .add("splitbrain.records", "one node's record is damaged", [](ClusterSnapshot &s) {
                failProbe(s.machines[node(2)].repairRecords, ErrorKind::ParseFailed);
            });
    }
    void repairOfASplitBrain() { verifyBlockerRow(); }

    void actionsOnResourcesAndGuests_data()
    {
        addBlockerColumns();
        const auto setRate = [](double bytesPerSecond) {
            Verb request = verb(VerbKind::SetRate);
            request.rate = Rate{bytesPerSecond};
            return request;
        };
        const BlockerRows rate(drbdCluster(), setRate(4096));
        rate.add("drbd.rate", "too low", setRate(4095));
        rate.add("drbd.rate", "too high", setRate(5e9));

        BlockerRows(withNode2Behind(), verb(VerbKind::Connect))
            .add("drbd.apart", "the shared secrets differ", [](ClusterSnapshot &s) {
                logSplitBrain(s, 1);
                s.machines[node(1)].drbdLog.value->entries.last().kind
                    = DrbdLogKind::SecretMismatch;
            });

        // node2 still vouches for the copy of node1.
        ClusterSnapshot unread = partlyHaCluster();
        stopGuests(unread, 2);
        failProbe(unread.machines[node(1)].drbd);
        BlockerRows(unread, {VerbKind::ShutDownNode, node(2)})
            .add("copy.unknown", "the other copy is unread and away", [](ClusterSnapshot &s) {
                peerIn(s, 2, 2) = {node(1), waits, Role::Unknown, DiskState::DUnknown, {}};
            });

        ClusterSnapshot stopped = partlyHaCluster();
        stopGuests(stopped, 2);
        BlockerRows(stopped, {.kind = VerbKind::StartGuest, .vmid = 102})
            .add("copy.secondary", "its node is Secondary",
                 [](ClusterSnapshot &s) { setRoles(s, 2, Role::Primary, Role::Secondary); });

        const BlockerRows move(withMigrationFacts(), migrateVerb(102));
        move.add("migrate.volumes", "a volume group is missing there", [](ClusterSnapshot &s) {
            onBothNodes(s, [](Machine &machine) {
                machine.guestStorage.value->storages
                    << Storage{u"san"_s, u"lvm"_s, u"sanvg"_s, true};
                machine.guestStorage.value->disks
                    << GuestDisk{102, u"virtio1"_s, u"san"_s, u"vm-102-disk-2"_s};
            });
        });
        move.add("migrate.drbd", "the target's DRBD is unread",
                 [](ClusterSnapshot &s) { failProbe(s.machines[node(1)].drbd); });
    }
    void actionsOnResourcesAndGuests() { verifyBlockerRow(); }
};

BINOME_TEST(TstDrbdBlockers)
#include "tst_drbdblockers.moc"
