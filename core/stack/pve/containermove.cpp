// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/containermove.h"

#include "core/action/guest/guestdraft.h"
#include "core/action/guest/migratesteps.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/nodetask.h"
#include "core/stack/pve/preflightstep.h"
#include "core/stack/pve/pvesteps.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto moveTakes = 12h; // of its disks, over a slow line

// Each storage of its disks, once; of a path that the container shares with its node none is named.
QList<Storage> storagesOf(const GuestDraft &draft)
{
    const GuestStorage *files = freshFact(draft.snapshot, draft.node(), &Machine::guestStorage);
    QList<Storage> used;
    for (const Storage &storage : files ? files->storages : QList<Storage>()) {
        if (std::ranges::any_of(files->disks, [&](const GuestDisk &disk) {
                return disk.guest == draft.guest.id && disk.storage == storage.id;
            }))
            used << storage;
    }
    return used;
}

void checkDisks(GuestDraft &draft, const NodeName &target)
{
    QStringList copied;
    for (const Storage &storage : storagesOf(draft)) {
        if (!isOn(storage, target))
            draft.block("migrate.storage",
                        Message::tr("storage %2 is not enabled for node %1 in storage.cfg",
                                    {target.text(), storage.id}),
                        "P29");
        else if (!isShared(storage))
            copied << storage.id;
    }
    if (!copied.isEmpty() && !noteReplicatedDisks(draft.plan, draft.guest, target, draft.snapshot))
        draft.warn("migrate.copied",
                   Message::tr("%1 stays down while its local disks are copied from %3 to %2: %4",
                               {draft.name(), target.text(), draft.node().text(),
                                copied.join(QStringLiteral(", "))}),
                   "P29");
}

Step moveStep(const GuestDraft &draft, const NodeName &target)
{
    const Command command{.program = QStringLiteral("pct"),
                          .arguments = {QStringLiteral("migrate"), QString::number(draft.guest.id),
                                        target.text(), QStringLiteral("--restart")},
                          .timeout = moveTakes};
    return taskStep({.title = Message::tr("Shut %1 down, move it to %2 and start it there",
                                          {draft.name(), target.text()}),
                     .timeout = moveTakes,
                     .pointOfNoReturn = true,
                     .mayStopWatching = true,
                     .goesOnAlone = true},
                    {draft.node(), draft.guest.id, command, target, QStringLiteral("vzmigrate")},
                    seesGuestOn(draft.guest.id, {target}));
}
} // namespace

ActionPlan planContainerMove(const Verb &verb, const ClusterSnapshot &snapshot)
{
    GuestDraft draft = guestDraft(verb, snapshot,
                                  QT_TRANSLATE_NOOP("Core", "Relocate %1 to %2, with an outage"));
    if (draft.plan.blocked())
        return draft.plan;
    const NodeName source = draft.node();
    const NodeName target = verb.target.isEmpty() ? peerOf(snapshot, source) : verb.target;
    draft.plan.title.args = {draft.name(), target.text()};
    draft.plan.touches = {source, target};
    draft.askNumber();
    expectRestart(draft.plan, {draft.guest}, target);
    checkNode(draft.plan, source, snapshot);
    checkNode(draft.plan, target, snapshot);
    checkProcesses(draft.plan, draft.guest, 1, snapshot);
    if (source == target)
        draft.block("guest.runs",
                    Message::tr("%1 is already running on %2", {draft.name(), target.text()}));
    checkDisks(draft, target);
    draft.add(preflightStep({draft.guest.id, draft.name(), source, target}, true));
    draft.add(moveStep(draft, target));
    return draft.made();
}
} // namespace Core
