// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/updaterecord.h"
#include "core/stack/pve/strandedplan.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/blockerrows.h"
#include "tests/unit/pendingupdate.h"
#include "tests/unit/pveguests.h"
#include "tests/unit/pvetrio.h"
#include "tests/unit/zfslisting.h"
#include "tests/unit/zfspair.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// VM 102 runs on pve1, outside HA, with a disk on ZFS.
ClusterSnapshot withPlainGuest(ZfsPair pair = {})
{
    pair.pve.running[0] += "102\n";
    pair.pve.storage += "nodes/pve1/qemu-server/102.conf:scsi0: tank:vm-102-disk-0,size=8G\n";
    return withGuest(pair.snapshot(), {102, pve1});
}

// pve2 is dead and HA has recovered its guest 101. Its guest 102 is outside HA.
ClusterSnapshot withGuestOnDeadNode()
{
    PvePair pair;
    pair.dead = pve2;
    pair.nodeStates = {"online", "unknown"};
    pair.services = PvePair::service("vm:100", "pve1", "started") + ','
        + PvePair::service("vm:101", "pve1", "started");
    pair.running[0] = "100\n101\n";
    pair.lrm[1] = PvePair::lrmStatus("active", "active", 300);
    pair.storage += "nodes/pve2/qemu-server/102.conf:scsi0: shared:vm-102-disk-0,size=8G\n";
    return withGuest(withGuest(pair.snapshot(), {101, pve1}), {102, pve2});
}

// HA has given up starting guest 101 on pve2. pve1 has its volume.
ClusterSnapshot withStrandedGuest(const ZfsListing &onPve2)
{
    ZfsPair pair;
    pair.pve.running[1].clear();
    pair.pve.serviceStates[1] = "error";
    if (onPve2.role == "unsynced")
        pair.pve.copies = "{}";
    return withListings(pair, onPve2, {.written = 1 << 30});
}

void dropPve2FromProfile(ClusterSnapshot &s)
{
    s.machines.remove(pve2);
}

void listSavedCopy(ClusterSnapshot &s, const NodeName &node)
{
    s.machines[node].zfsVolumes.value->savedCopies
        << ZfsSavedCopy{u"tank/guests/binome-saved/1767225600-vm-101-disk-0"_s,
                        u"tank/guests/vm-101-disk-0"_s, 101, PvePair::at(), Bytes{1 << 20}};
}
} // namespace

class TstPveActionBlockers : public QObject
{
    Q_OBJECT
private slots:
    void takeover_data()
    {
        addBlockerColumns();
        const BlockerRows dead(withGuestOnDeadNode(),
                               {.kind = VerbKind::TakeOverGuest, .vmid = 102});
        dead.add("takeover.disks", "the guest's storage is unread",
                 [](ClusterSnapshot &s) { failProbe(s.machines[pve1].guestStorage); });
        dead.add("dead.member", "only this computer has lost the node", [](ClusterSnapshot &s) {
            const Machine healthy = PvePair().snapshot().machines[pve1];
            s.machines[pve1].members = healthy.members;
            s.machines[pve1].quorum = healthy.quorum;
        });
        BlockerRows(withStrandedGuest({.snapshot = {}, .role = "owner"}),
                    {.kind = VerbKind::TakeOverGuest, .vmid = 101})
            .add("takeover.disks", "the other node's volumes are unread",
                 [](ClusterSnapshot &s) { failProbe(s.machines[pve1].zfsVolumes); });
    }
    void takeover() { verifyBlockerRow(); }

    void aRestorationTakesOverOnlyAGuestThatLostNoWrite()
    {
        const auto errorWith = [](const ClusterSnapshot &now) {
            FakeShell shell(now);
            const Expected<void> done
                = returnToDisksStep(guestWithId(101, now).value(), pve1).execute(shell);
            return done ? QString() : logText(done.error().what);
        };
        const QString lost = errorWith(withStrandedGuest({.snapshot = {}, .role = "owner"}));
        QCOMPARE(lost, u"Take over 101 on pve1: the disks of 101 have changed"_s);
        const QString neverRan = errorWith(withStrandedGuest({.role = "unsynced"}));
        QVERIFY2(!neverRan.contains(u"have changed"), qPrintable(neverRan));
    }

    void replication_data()
    {
        addBlockerColumns();
        const BlockerRows now(ZfsPair().snapshot(), {.kind = VerbKind::Replicate, .vmid = 101});
        now.add("replicate.unknown", "the job's state is unread",
                [](ClusterSnapshot &s) { failProbe(s.machines[pve2].pveReplicationRuns); });
        now.add("replicate.job", "no job", Verb{.kind = VerbKind::Replicate, .vmid = 100});
        now.add("replicate.moved", "the job is not reversed yet", [](ClusterSnapshot &s) {
            s = withGuest(s, {101, pve1});
        });

        addBlockerRow(
            "replica.only-copy", "the source has lost the volume",
            guestPlanOf(VerbKind::Replicate, 101, withListings({}, {.role = "owner"}, {})),
            guestPlanOf(VerbKind::Replicate, 101,
                        withStrandedGuest({.snapshot = {}, .role = "owner"})));
        const BlockerRows move(ZfsPair(), {.kind = VerbKind::Migrate, .vmid = 101});
        move.add("migrate.job", "its job is being removed",
                 [](ZfsPair &pair) { pair.pve.storage += "replication.cfg:\tremove_job full\n"; });
        move.add("migrate.pool", "the target's pool is full",
                 [](ZfsPair &pair) { pair.pools[0] = ZfsPair::pool("ONLINE", 0); });

        ZfsPair failedOver;
        failedOver.pve.copies = "{}";
        const BlockerRows pause(failedOver, {VerbKind::PauseReplication, pve1});
        pause.add("replicate.nothing", "the job has run since the failover",
                  [](ZfsPair &pair) { pair.pve.copies = ZfsPair::stateFile(300); });

        ClusterSnapshot saved = withListings({}, {}, {});
        listSavedCopy(saved, pve1);
        const BlockerRows discard(saved, {.kind = VerbKind::DiscardWrites, .vmid = 101});
        discard.add("discard.copy", "both nodes have one",
                    [](ClusterSnapshot &s) { listSavedCopy(s, pve2); });
        discard.add("discard.copy", "none", Verb{.kind = VerbKind::DiscardWrites, .vmid = 100});
        discard.add("node.unreachable", "its node is lost", [](ClusterSnapshot &s) {
            s.machines[pve1].contact.state = ContactState::Lost;
        });
    }
    void replication() { verifyBlockerRow(); }

    void unreadJobsAreNotDeclaredHarmless()
    {
        ClusterSnapshot now = ZfsPair().snapshot();
        now.machines[pve2].pveReplicationRuns = {};
        for (Machine &node : now.machines)
            node.guestStorage = {};
        QCOMPARE(blockersOf(nodePlanOf(VerbKind::PauseReplication, pve1, now)),
                 u"replicate.unknown"_s);
    }

    void highAvailability_data()
    {
        addBlockerColumns();
        const BlockerRows protect(withPlainGuest(), {.kind = VerbKind::ProtectGuest, .vmid = 102});
        protect.add("protect.pair", "one node", dropPve2FromProfile);
        ZfsPair behind;
        behind.pve.copies = ZfsPair::stateFile(86'400);
        BlockerRows(behind, {.kind = VerbKind::ProtectGuest, .vmid = 101})
            .add("replicate.disabled", "its job is paused",
                 [](ZfsPair &pair) { pair.pve.storage += "replication.cfg:\tdisable 1\n"; });
        const Verb manage{.kind = VerbKind::ManageGuest, .vmid = 102};
        const BlockerRows add(withPlainGuest(), manage);
        add.add("service.managed", "already", Verb{.kind = VerbKind::ManageGuest, .vmid = 100});
        BlockerRows(withPlainGuest(), {.kind = VerbKind::ReleaseGuest, .vmid = 100})
            .add("service.managed", "not yet", Verb{.kind = VerbKind::ReleaseGuest, .vmid = 102});

        const auto manageInTrio = [&manage](const QByteArray &strict) {
            ZfsPair pair;
            pair.pve.haRules = "vm: 101\nvm: 100\nnode-affinity: binome-pair\n\tnodes pve1,pve2\n"
                               "\tresources vm:100,vm:101\n\tstrict "
                + strict + '\n';
            return planVerb(manage, QuorumNode().joinedTo(withPlainGuest(pair)));
        };
        addBlockerRow("service.pairRule", "no longer strict", manageInTrio("1"), manageInTrio("0"));

        const BlockerRows drain(PvePair().snapshot(), {VerbKind::Maintenance, pve2});
        drain.add("node.untold", "the manager does not list the node", [](ClusterSnapshot &s) {
            for (const NodeName &node : {pve1, pve2})
                s.machines[node].pveHa.value->nodes.removeLast();
        });
        drain.add("node.maintenance", "not in it", Verb{VerbKind::EndMaintenance, pve2});
        BlockerRows(PvePair(), {VerbKind::DisarmHa, pve1})
            .add("service.armed", "disarmed", [](PvePair &pair) { pair.disarmed = true; });
    }
    void highAvailability() { verifyBlockerRow(); }

    void drillsAndRestarts_data()
    {
        addBlockerColumns();
        BlockerRows(PvePair(), {VerbKind::DrillPowerLoss, pve2})
            .add("drill.idle", "no HA guest runs there", [](PvePair &pair) {
                pair.running[1].clear();
                pair.serviceStates[1] = "stopped";
            });
        const auto restartOn = [](const PvePair &pair) {
            ClusterSnapshot now = pair.snapshot();
            now.machines[pve1].startupSettings.value = QList<StartupSettings>{
                {.daemon = u"corosync"_s, .changes = {message("totem.token")}}};
            return nodePlanOf(VerbKind::RestartDaemons, pve1, now);
        };
        PvePair withoutVote;
        withoutVote.thirdVote = "A,NV,NMW";
        addBlockerRow("restart.notReady", "the quorum server does not vote", restartOn({}),
                      restartOn(withoutVote));
    }
    void drillsAndRestarts() { verifyBlockerRow(); }

    void activation_data()
    {
        addBlockerColumns();
        const ClusterSnapshot now = PvePair().snapshot();
        const QByteArray running
            = QByteArray("totem {;version: 2;cluster_name: duo;config_version: 3;};nodelist {;"
                         "node {;name: pve1;nodeid: 1;ring0_addr: 10.77.0.11;};"
                         "node {;name: pve2;nodeid: 2;ring0_addr: 10.77.0.12;};};"
                         "quorum {;provider: corosync_votequorum;device {;model: net;votes: 1;"
                         "net {;host: qs;};};};")
                  .replace(';', '\n');
        const ActivationRequest request{.text
                                        = QByteArray(running).replace("version: 3", "version: 4"),
                                        .openedSha256 = now.machines[pve1].configFile.value->sha256,
                                        .running = running};
        ActivationRequest unread = request;
        unread.running.clear();
        addBlockerRow("conf.running", "the running file is unread", planActivation(request, now),
                      planActivation(unread, now));
        BlockerRows(now, std::bind_front(planActivation, request))
            .add("conf.changed", "someone else has saved it", [](ClusterSnapshot &s) {
                for (const NodeName &node : {pve1, pve2})
                    s.machines[node].configFile.value->sha256 = "ab12";
            });
    }
    void activation() { verifyBlockerRow(); }

    void updates_data()
    {
        addBlockerColumns();
        const PendingUpdate pending;
        PendingUpdate resumed;
        resumed.nodes[pve1].facts += "record " + updateRecordText({pve1, pve1}) + '\n';
        PvePair peerInMaintenance;
        peerInMaintenance.maintenanceOf = "pve2";
        peerInMaintenance.nodeStates[1] = "maintenance";
        peerInMaintenance.lrm[1] = PvePair::lrmStatus("maintenance", "maintenance");
        addBlockerRow("update.peer", "the other node is out of service", resumed.plan(),
                      resumed.plan(peerInMaintenance.snapshot()));
        addBlockerRow("update.notReady", "a node is out of service", pending.plan(),
                      pending.plan(peerInMaintenance.snapshot()));
        addBlockerRow("update.none", "nothing to abandon", resumed.plan(VerbKind::AbandonUpdate),
                      pending.plan(VerbKind::AbandonUpdate));
        BlockerRows(PvePair().snapshot(), {VerbKind::RefreshPackages, pve1})
            .add("update.pair", "one node", dropPve2FromProfile);
    }
    void updates() { verifyBlockerRow(); }
};

BINOME_TEST(TstPveActionBlockers)
#include "tst_pveactionblockers.moc"
