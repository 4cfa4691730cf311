// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pveeffects.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/health/replicationjob.h"
#include "core/stack/pve/quorumnoderules.h"

namespace Core
{
namespace
{
void discardListedVolumes(int guest, ClusterSnapshot &snapshot)
{
    for (Machine &machine : snapshot.machines) {
        if (machine.zfsVolumes.value)
            machine.zfsVolumes.value->plannedGuests << guest;
    }
}

// A replication job follows its guest, and then copies to the other node.
void reverseReplication(const GuestView &guest, ClusterSnapshot &snapshot)
{
    discardListedVolumes(guest.id, snapshot);
    const NodeName host = guest.hosts.value(0);
    const NodeName peer = peerOf(snapshot, host);
    const auto reverse = [&](auto &jobs) {
        for (auto &job : jobs) {
            if (job.guest == guest.id && job.target == host)
                job.target = peer;
        }
    };
    for (Machine &machine : snapshot.machines) {
        if (machine.guestStorage.value)
            reverse(machine.guestStorage.value->copies);
        if (machine.pveReplicationRuns.value)
            reverse(*machine.pveReplicationRuns.value);
    }
}

void addFreshReplica(const GuestView &guest, ClusterSnapshot &snapshot)
{
    const NodeName target = peerOf(snapshot, guest.home);
    const LocalDisks disks = localDisksOf(guest.id, target, snapshot);
    if (disks.replicated.isEmpty() && disks.unreplicated.isEmpty())
        return;
    discardListedVolumes(guest.id, snapshot);
    PveReplicationRun run;
    run.guest = guest.id;
    run.target = target;
    run.readAt = QDateTime::fromSecsSinceEpoch(1'800'000'000); // only the age counts
    run.last = run.readAt;
    for (Machine &machine : snapshot.machines) {
        std::optional<GuestStorage> &files = machine.guestStorage.value;
        if (files && !replicationJobTo(guest.id, target, *files))
            files->copies << GuestReplication{.guest = guest.id, .target = target};
        if (std::optional<PveReplicationRuns> &runs = machine.pveReplicationRuns.value) {
            runs->removeIf(
                [&guest](const PveReplicationRun &old) { return old.guest == guest.id; });
            *runs << run;
        }
    }
}

void addPairRule(const ServiceName &service, ClusterSnapshot &snapshot)
{
    for (Machine &machine : snapshot.machines) {
        std::optional<PveHaStatus> &status = machine.pveHa.value;
        if (status && mayUseQuorumNode(service, *status, snapshot))
            status->rules << pairRuleFor({service}, snapshot);
    }
}

void armHaDaemons(ClusterSnapshot &snapshot)
{
    for (Machine &machine : snapshot.machines) {
        if (!machine.pveHa.value)
            continue;
        machine.pveHa.value->disarmed = false;
        machine.pveHa.value->disarming = false;
        for (PveLrm &lrm : machine.pveHa.value->lrms) {
            if (lrm.mode == u"disarm")
                lrm.mode = QStringLiteral("active");
        }
    }
}
} // namespace

void applyPveEffects(const Verb &verb, const QList<GuestView> &guests, ClusterSnapshot &snapshot)
{
    if (verb.kind == VerbKind::ArmHa)
        armHaDaemons(snapshot);
    const bool replicates = verb.kind == VerbKind::ProtectGuest || verb.kind == VerbKind::Replicate;
    const bool manages = verb.kind == VerbKind::ProtectGuest || verb.kind == VerbKind::ManageGuest;
    for (const GuestView &guest : guests) {
        if (manages && guest.service && verb.guests().contains(guest.id))
            addPairRule(guest.service->name, snapshot);
        if (guest.hosts.size() == 1 && guest.hosts.first() != guest.home)
            reverseReplication(guest, snapshot);
        if (replicates && verb.guests().contains(guest.id))
            addFreshReplica(guest, snapshot);
    }
}
} // namespace Core
