// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/newerwriteschecks.h"

#include "core/action/steps/guestplan.h"
#include "core/action/steps/steps.h"
#include "core/model/health/newerwrites.h"
#include "core/model/health/replicationjob.h"
#include "core/stack/pve/harules.h"
#include "core/stack/pve/haservices.h"

namespace Core
{
namespace
{
bool bringsNodeBack(const Step &step, const NodeName &node)
{
    return step.info.copies.all().contains(CopyEffect{CopyEffectKind::Returns, node});
}

// Empty unless HA may migrate the guest to `node` by itself, and that node has the newer writes.
Message automaticMoveWarning(const FailedOverGuest &writes, const NodeName &node,
                             const ClusterSnapshot &snapshot)
{
    const PveHaStatus *status = currentHaStatus(snapshot);
    const HaService *service = serviceOf(writes.job.guest, snapshot);
    if (!status || !service || writes.oldNode != node)
        return {};
    if (const PveHaRule *rule = findFailbackRule(service->name, node, writes.owner, *status))
        return Message::tr("HA will migrate %1 back to %2 (%3), which erases the newer writes even "
                           "while its job is paused. To keep them, use Pause replication first",
                           {writes.guestName, node.text(), rule->name});
    if (!mayBeRebalanced(service->name, *status)
        || findRuleAgainstEvacuation(service->name, node, *status))
        return {};
    return Message::tr(
        "HA's load balancer may migrate %1 to %2, which erases the newer writes even "
        "while its job is paused. To keep them, use Pause replication first",
        {writes.guestName, node.text()});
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

void adviseSavingWrites(ActionPlan &plan, int guest, const ClusterSnapshot &snapshot)
{
    if (!mayHaveNewerWrites(guest, snapshot))
        return;
    for (const FailedOverGuest &writes : newerWritesOf(snapshot)) {
        if (writes.job.guest == guest)
            addFindingsOnce(plan,
                            {{.id = QStringLiteral("data.newerWrites"),
                              .severity = Severity::Warning,
                              .text = Message::tr("To keep the newer writes on %1, use Restore "
                                                  "redundancy first",
                                                  {writes.oldNode.text()})}});
    }
}

CopyEffects copyEffectsOfMoves(const QList<int> &guests, const NodeName &target,
                               const ClusterSnapshot &snapshot)
{
    QList<int> replicated;
    for (const GuestReplication &job : replicationJobsOf(snapshot)) {
        if (guests.contains(job.guest))
            replicated << job.guest;
    }
    return CopyEffects::starts(guests, target) + CopyEffects::replicates(replicated);
}

void declareMovesOfShutdown(ActionPlan &plan, const Verb &verb, const ClusterSnapshot &snapshot)
{
    const PveHaStatus *status = currentHaStatus(snapshot);
    const bool isClean = verb.kind == VerbKind::RebootNode || verb.kind == VerbKind::ShutDownNode;
    if (plan.steps.empty() || !isClean || !status || status->disarmed
        || status->shutdownPolicy != PveShutdownPolicy::Migrate)
        return;
    QList<int> guests;
    for (const GuestView &guest : guestsOn(verb.node, snapshot)) {
        if (guest.service)
            guests << guest.id;
    }
    CopyEffects &copies = plan.steps.front().info.copies;
    copies = copies + copyEffectsOfMoves(guests, peerOf(snapshot, verb.node), snapshot);
}

QList<int> guestsThatHaMayMoveTo(const NodeName &node, const ClusterSnapshot &snapshot)
{
    QList<int> guests;
    for (const FailedOverGuest &writes : newerWritesOf(snapshot)) {
        if (!automaticMoveWarning(writes, node, snapshot).isEmpty())
            guests << writes.job.guest;
    }
    return guests;
}

CopyEffects copyEffectsOfFailback(ActionPlan &plan, const NodeName &node,
                                  const ClusterSnapshot &snapshot)
{
    for (const FailedOverGuest &writes : newerWritesOf(snapshot)) {
        if (const Message move = automaticMoveWarning(writes, node, snapshot); !move.isEmpty())
            warn(plan, "data.failback", move, "rule 13");
    }
    return CopyEffects::replicates(guestsThatHaMayMoveTo(node, snapshot));
}

void declareFailback(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot)
{
    const CopyEffects failback = copyEffectsOfFailback(plan, node, snapshot);
    for (Step &step : plan.steps) {
        if (bringsNodeBack(step, node))
            step.info.copies = step.info.copies + failback;
    }
}
} // namespace Core
