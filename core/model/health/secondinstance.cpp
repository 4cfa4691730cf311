// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/secondinstance.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/powerproof.h"
#include "core/model/health/resourceterms.h"

#include <algorithm>

namespace Core
{
namespace
{
// A migration that was killed leaves its lock in the guest's configuration.
bool hasLockWithoutTask(const GuestView &guest, const ClusterSnapshot &snapshot)
{
    if (guest.service || !isMigrationReported(guest.id, snapshot))
        return false;
    const GuestTask migration{.guest = guest.id, .endedAt = taskStillRunning};
    return std::ranges::all_of(guest.hosts, [&](const NodeName &host) {
        const GuestTasks *tasks = freshFact(snapshot, host, &Machine::guestTasks);
        return tasks && !tasks->contains(migration);
    });
}

// An HA manager may name the target as the owner from the start. Pacemaker names the source.
NodeName migrationTargetOf(const GuestView &guest, const ClusterSnapshot &snapshot)
{
    NodeName owner = guest.service ? guest.service->owner.value_or(NodeName()) : NodeName();
    const NodeName &host = guest.hosts.first();
    if (!owner.isEmpty() && (owner != host || guest.hosts.size() > 1))
        return owner;
    if (guest.hosts.size() == 1)
        return usesResourceTerms(snapshot) ? peerOf(snapshot, host) : NodeName();
    const NodeName first = snapshot.doubled.value(guest.id).first;
    return host == (first.isEmpty() ? guest.home : first) ? guest.hosts.last() : host;
}

bool doBothNodesListGuests(const ClusterSnapshot &snapshot)
{
    return reportsOfFact(snapshot, &Machine::running).size() > 1;
}

} // namespace

void classifySecondInstance(GuestView &guest, const ClusterSnapshot &snapshot)
{
    if (guest.hosts.isEmpty())
        return;
    const bool hasTwoProcesses = guest.hosts.size() > 1;
    const bool isMigrating = guest.service
        ? guest.service->state == ServiceState::Migrating
        : hasTwoProcesses && isMigrationReported(guest.id, snapshot);
    if (isMigrating) {
        guest.mayRunTwice = hasLockWithoutTask(guest, snapshot);
        if (!guest.mayRunTwice)
            guest.movingTo = migrationTargetOf(guest, snapshot);
        return;
    }
    const auto doubled = snapshot.doubled.constFind(guest.id);
    if (doubled == snapshot.doubled.cend())
        return;
    if (hasTwoProcesses)
        guest.mayRunTwice = !doubled->awaited.isEmpty();
    else if (!doBothNodesListGuests(snapshot))
        guest.mayRunTwice = true;
}

QList<int> duplicateGuestIds(const QList<GuestView> &guests)
{
    QList<int> ids;
    for (const GuestView &guest : guests) {
        if (runsTwice(guest) || guest.mayRunTwice)
            ids << guest.id;
    }
    return ids;
}

Message mayRunTwiceReason(const GuestView &guest, const ClusterSnapshot &snapshot)
{
    if (hasLockWithoutTask(guest, snapshot))
        return Message::tr("it is active on both nodes and locked for a migration, but no "
                           "migration task is running");
    if (!doBothNodesListGuests(snapshot))
        return Message::tr("it was active on both nodes when one of them stopped reporting");
    return Message::tr("it is active on both nodes, and no migration is confirmed yet");
}

const Machine *nodeWithoutGuestList(const ClusterSnapshot &snapshot)
{
    for (const Machine &node : snapshot.machines) {
        if (node.kind == MachineKind::Node && !freshFact(node, node.running)
            && !freshFact(node, node.vms) && !isConfirmedOff(node, snapshot))
            return &node;
    }
    return nullptr;
}
} // namespace Core
