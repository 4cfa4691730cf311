// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/newerwriteschecks.h"

#include "core/action/steps/guestplan.h"
#include "core/action/steps/steps.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/newerwrites.h"
#include "core/model/health/replicationjob.h"
#include "core/stack/pve/harules.h"
#include "core/stack/pve/haservices.h"

namespace Core
{
namespace
{
// A migration runs the replication job even if the job is disabled.
void warnOfErasingFailback(ActionPlan &plan, const FailedOverGuest &writes,
                           const ClusterSnapshot &snapshot)
{
    const PveHaStatus *status = currentHaStatus(snapshot);
    const HaService *service = serviceOf(writes.job.guest, snapshot);
    if (!status || !service)
        return;
    if (const PveHaRule *rule
        = findFailbackRule(service->name, writes.oldNode, writes.owner, *status))
        warn(plan, "data.failback",
             Message::tr("HA will migrate %1 back to %2 (%3), which erases the newer writes even "
                         "while replication is paused. To keep them, disable failback first",
                         {writes.guestName, writes.oldNode.text(), rule->name}),
             "rule 13");
}

// The texts contain no figures, because a plan that changes must be confirmed again.
void warnOfDivergedVolumes(ActionPlan &plan, int guest, const ClusterSnapshot &snapshot)
{
    for (const GuestReplication &job : replicationJobsOf(snapshot)) {
        if (job.guest != guest)
            continue;
        for (const VolumeReplica &volume : volumeReplicasOf(job, snapshot)) {
            if (volume.state != VolumeState::Diverged)
                continue;
            const QList<Argument> fault{MessageList{volume.detail}};
            warn(plan, "replica.diverged",
                 volume.writtenOnTarget
                     ? Message::tr("%1. This action erases them", fault)
                     : Message::tr(
                         "%1. Replication overwrites that volume, or fails until it is removed",
                         fault),
                 "rule 13", {machineOf(snapshot, volume.target).zfsVolumes.evidence});
        }
    }
}
} // namespace

void expectNewerWrites(ActionPlan &plan, int guest)
{
    plan.job.effects << ExpectedEffect{.codes = {QStringLiteral("data.newerWrites")},
                                       .guests = {guest},
                                       .end = EffectEnd::Lasting};
}

void warnOfReplicaRestarts(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot)
{
    const NodeName peer = peerOf(snapshot, node);
    QStringList names;
    for (const GuestView &guest : guestsOn(node, snapshot)) {
        if (!guest.highlyAvailable || localDisksOf(guest.id, peer, snapshot).replicated.isEmpty())
            continue;
        names << longGuestName(guest.id, guest.name);
        expectNewerWrites(plan, guest.id);
    }
    if (!names.isEmpty())
        warn(plan, "services.replica",
             Message::tr("On %1, these guests would start from their replicas, and lose the "
                         "changes since the last replication: %2",
                         {peer.text(), names.join(u", ")}),
             "rule 13");
}

void warnOfErasedWrites(ActionPlan &plan, int guest, const ClusterSnapshot &snapshot)
{
    if (!mayHaveNewerWrites(guest, snapshot))
        return warnOfDivergedVolumes(plan, guest, snapshot);
    for (const FailedOverGuest &writes : newerWritesOf(snapshot)) {
        if (writes.job.guest != guest)
            continue;
        warn(plan, "data.newerWrites",
             Message::tr("%1 may hold newer writes of %2 from before the failover, and this action "
                         "erases them. %3",
                         {writes.oldNode.text(), writes.guestName,
                          MessageList{newerWritesAdvice({writes})}}),
             "rule 13", writes.evidence);
        if (plan.confirmation.kind != ConfirmationKind::TypeName) {
            plan.confirmation.kind = ConfirmationKind::TypeName;
            plan.confirmation.expected = writes.oldNode.text();
        }
    }
}

void warnOfFailback(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot)
{
    for (const FailedOverGuest &writes : newerWritesOf(snapshot)) {
        if (writes.oldNode == node)
            warnOfErasingFailback(plan, writes, snapshot);
    }
    if (plan.changes.nodes.contains(node)
        && firstWith(plan.findings, &Finding::id, QStringLiteral("data.failback")))
        plan.confirmation = {ConfirmationKind::TypeName, node.text(), true};
}
} // namespace Core
