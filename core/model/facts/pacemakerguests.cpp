// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/pacemakerguests.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"

namespace Core
{
namespace
{
// After a quick reboot, a node is a member again while it still waits to be fenced. A node that is
// fenced for a failed resource runs the others until then.
bool mayHaveRebooted(const NodeName &node, const Machine &reporter)
{
    const PacemakerStatus *status = freshFact(reporter, reporter.pacemaker);
    const PacemakerNode *listed
        = status ? firstWith(status->nodes, &PacemakerNode::name, node) : nullptr;
    return listed && listed->unclean
        && !firstOf(status->resources, [&node](const PacemakerResource &resource) {
               return resource.failed && resource.nodes.contains(node);
           });
}
} // namespace

bool isReportedByPacemaker(const Machine &node)
{
    return freshFact(node, node.pacemaker) != nullptr;
}

// Every node reports Pacemaker's resources on all nodes, but at different times. Combining two
// reports could miss a moving guest or count it twice, so only one is used. Pacemaker lists the
// resources of a lost node as running until it is fenced, even if it is up again.
std::optional<bool> runsAccordingToPacemaker(const Machine &node, int id,
                                             const ClusterSnapshot &snapshot)
{
    EvidenceRef evidence;
    const HaService *service = serviceOf(id, snapshot, &evidence);
    if (!service || (service->owner && !snapshot.machines.contains(*service->owner)))
        return std::nullopt; // Pacemaker may use a different name for the node
    if (service->owner != node.name || service->state == ServiceState::Starting)
        return false;
    if (mayHaveRebooted(node.name, machineOf(snapshot, evidence.machine)))
        return std::nullopt;
    const Members *members = freshFact(snapshot, evidence.machine, &Machine::members);
    const Member *member = members ? firstWith(*members, &Member::name, node.name) : nullptr;
    return member && member->state != MemberState::Member ? std::nullopt : std::optional(true);
}

// With fencing, Pacemaker lists a node as cleanly offline only once it runs nothing.
bool isProvenIdleByPacemaker(const Machine &machine, const ClusterSnapshot &snapshot)
{
    const PacemakerStatus *status
        = freshFact(snapshot, peerOf(snapshot, machine.name), &Machine::pacemaker);
    const PacemakerNode *node
        = status ? firstWith(status->nodes, &PacemakerNode::name, machine.name) : nullptr;
    return node && status->quorate.value_or(false) && status->options.fencing.value_or(false)
        && !status->options.maintenance.value_or(false) && !node->online && !node->unclean
        && !node->pending && !isMachineReachable(machine);
}

// Each node reports the resource on itself. The reports differ in age, so this also happens for a
// moment during any move.
void classifyPacemakerResource(GuestView &guest, const ClusterSnapshot &snapshot)
{
    if (!snapshot.doubled.contains(guest.id) || !guest.movingTo.isEmpty() || guest.mayRunTwice)
        return;
    QList<NodeName> reporters;
    bool partitioned = true;
    bool activeOnBoth = true;
    bool isLeftUnmanaged = true;
    for (const NodeFact<PacemakerStatus> &node : reportsOfFact(snapshot, &Machine::pacemaker)) {
        const PacemakerResource *resource
            = firstWith(node.reported.resources, &PacemakerResource::id, guest.name.text());
        const PacemakerNode *peer = firstWith(node.reported.nodes, &PacemakerNode::name,
                                              peerOf(snapshot, node.machine.name));
        if (!resource || !peer) // the Data verdict covers a promoted role
            return;
        reporters << node.machine.name;
        partitioned = partitioned && !peer->online;
        activeOnBoth = activeOnBoth && resource->nodes.size() > 1;
        isLeftUnmanaged
            = isLeftUnmanaged && (!resource->managed || resource->blocked) && !resource->failed;
    }
    if (reporters.size() < 2 || (!partitioned && !activeOnBoth))
        return;
    // A managed resource is also active on both nodes between migrate_to and migrate_from.
    if ((partitioned || isLeftUnmanaged) && snapshot.doubled.value(guest.id).awaited.isEmpty())
        guest.hosts = reporters;
    else
        guest.mayRunTwice = true;
}
} // namespace Core
