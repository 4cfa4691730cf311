// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/writeorigin.h"

#include "core/action/steps/guestplan.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/savedcopies.h"

#include <algorithm>

namespace Core
{
namespace
{
// One node's evidence about the guest.
struct Presence {
    bool observed = false; // the node reports its processes and tasks
    bool running = false;
    bool home = false;
    bool active = false; // there is positive evidence that it ran here during the split
    qint64 lastStartBefore = 0; // the last start before the split
    std::optional<GuestTask> firstTask; // the first task since the split
    bool startedSince = false;
};

bool wasStoppedByRepairOn(int guest, const NodeName &node, const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(repairRecordsOf(snapshot), [&](const RepairRecord &record) {
        return record.discarded == node && firstWith(record.stopped, &StoppedGuest::id, guest);
    });
}

bool wasStoppedByHaOn(const GuestView &guest, const NodeName &node, const QDateTime &since)
{
    return guest.service && !guest.service->owner && guest.service->lastOwner == node
        && guest.service->since && since.isValid() && *guest.service->since >= since;
}

Presence guestActivityOn(const NodeName &node, const GuestView &guest, const QDateTime &since,
                         const ClusterSnapshot &snapshot)
{
    const Machine &machine = machineOf(snapshot, node);
    const qint64 splitAt = since.isValid() ? since.toSecsSinceEpoch() : 0;
    Presence presence;
    presence.observed = freshFact(machine, machine.running) && !machine.guestTasks.error;
    presence.running = guest.hosts.contains(node);
    presence.home = guest.home.isEmpty() || guest.home == node;
    for (const GuestTask &task : machine.guestTasks.value.value_or(GuestTasks())) {
        if (task.guest != guest.id)
            continue;
        if (task.endedAt < splitAt) {
            if (task.isStart)
                presence.lastStartBefore = std::max(presence.lastStartBefore, task.endedAt);
            continue;
        }
        presence.startedSince = presence.startedSince || task.isStart;
        if (!presence.firstTask || task.endedAt < presence.firstTask->endedAt)
            presence.firstTask = task;
    }
    presence.active = presence.running || presence.firstTask || wasStoppedByHaOn(guest, node, since)
        || wasStoppedByRepairOn(guest.id, node, snapshot);
    return presence;
}

bool mayHaveRun(const Presence &here, const Presence &there)
{
    if (!here.observed || here.active)
        return true;
    if (there.running && !there.startedSince)
        return false; // the process started before the split
    if (there.firstTask && !there.firstTask->isStart)
        return false; // the guest was running there when the split began
    if (here.lastStartBefore != there.lastStartBefore)
        return here.lastStartBefore > there.lastStartBefore || (here.home && !there.active);
    return here.home || there.startedSince;
}
} // namespace

WriteOrigin writeOriginOf(int guest, const SplitFacts &split, const ClusterSnapshot &snapshot)
{
    const std::optional<GuestView> view = guestWithId(guest, snapshot);
    if (!view)
        return WriteOrigin::Unknown;
    const Presence discarded = guestActivityOn(split.discarded, *view, split.since, snapshot);
    const Presence kept = guestActivityOn(split.kept, *view, split.since, snapshot);
    if (split.keptWroteNothing && !kept.running) {
        const bool ranThere = discarded.active || (discarded.home && !kept.active);
        return ranThere ? WriteOrigin::DiscardedSide : WriteOrigin::Unknown;
    }
    if (!mayHaveRun(discarded, kept))
        return WriteOrigin::KeptSide;
    if (discarded.active && !mayHaveRun(kept, discarded))
        return WriteOrigin::DiscardedSide;
    return WriteOrigin::Unknown;
}

bool ranOnKeptSide(int guest, const SplitFacts &split, const ClusterSnapshot &snapshot)
{
    const std::optional<GuestView> view = guestWithId(guest, snapshot);
    return view && guestActivityOn(split.kept, *view, split.since, snapshot).active;
}
} // namespace Core
