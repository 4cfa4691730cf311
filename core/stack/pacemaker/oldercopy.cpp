// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/oldercopy.h"

#include "core/action/steps/expectations.h"
#include "core/action/steps/guestplan.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/drbdfencing.h"
#include "core/stack/corosync/hamanager.h"
#include "core/stack/pacemaker/pacemakerstack.h"
#include "core/stack/pacemaker/pacemakersteps.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// Pacemaker promotes only an UpToDate disk, and only a forced promotion makes it so.
constexpr auto forceUpToDateScript = R"(drbdadm primary --force "$1" && drbdadm secondary "$1")";

DiskState reportedDisk(const AwaitedCopy &awaited, const ClusterSnapshot &snapshot)
{
    const QList<ReplicationView> views = replicationOf(snapshot);
    const ReplicationView *view
        = firstWith(views, &ReplicationView::name, ResourceName(awaited.volume.volume));
    const NodeName node = awaited.older().node;
    return view && freshFact(snapshot, node, &Machine::drbd) ? view->sides.value(node).disk
                                                             : DiskState::Unknown;
}

Condition newerCopyIsStillAway(const AwaitedCopy &awaited)
{
    const auto isAway = [awaited](const ClusterSnapshot &now) {
        const QList<VolumeCopies> copies = copiesOf(now);
        const VolumeCopies *volume
            = firstWith(copies, &VolumeCopies::volume, awaited.volume.volume);
        return volume && !volume->on(awaited.holder).isReadable;
    };
    return conditionFrom(isAway,
                         Message::tr("The copy of %1 on %2 is back, so no write needs to be lost",
                                     {awaited.volume.volume, awaited.holder.text()}));
}

StepInfo givingUpInfo(Message title, const AwaitedCopy &awaited)
{
    return {.title = std::move(title),
            .copies = CopyEffects::erases(awaited.holder,
                                          {.volumes = {awaited.volume.volume.section(u'/', 0, 0)}}),
            .timeout = 3min,
            .pointOfNoReturn = true};
}

Step forceUpToDateStep(const AwaitedCopy &awaited)
{
    const QString resource = awaited.volume.volume.section(u'/', 0, 0);
    const NodeName node = awaited.older().node;
    Command force = shellCommand(forceUpToDateScript, {resource});
    force.timeout = 3min;
    const Condition isUpToDate = conditionFrom(
        [awaited](const ClusterSnapshot &now) {
            return reportedDisk(awaited, now) == DiskState::UpToDate;
        },
        Message::tr("%1 does not report the change yet", {u"DRBD"_s}));
    return commandStep(
        givingUpInfo(Message::tr("Mark %1 as UpToDate on %2", {resource, node.text()}), awaited),
        node, force, isUpToDate);
}

Step removeHandlerConstraintStep(const QString &id, const AwaitedCopy &awaited, const NodeName &by)
{
    const Command remove{.program = u"cibadmin"_s,
                         .arguments = {u"--delete"_s, u"--xml-text"_s,
                                       u"<rsc_location id=\"%1\"/>"_s.arg(id.toHtmlEscaped())}};
    const Condition isAllowed = conditionFrom(
        [awaited, by](const ClusterSnapshot &now) {
            return pacemakerStatusOn(by, now)
                && !isBannedByFenceHandler(ResourceName(awaited.volume.volume),
                                           awaited.older().node, now);
        },
        Message::tr("%1 does not report the change yet", {u"Pacemaker"_s}));
    return commandStep(givingUpInfo(Message::tr("Remove the constraint %1", {id}), awaited), by,
                       remove, isAllowed);
}

void checkOlderCopy(PlanDraft &draft, const AwaitedCopy &awaited)
{
    const QList<Argument> names{awaited.volume.volume, awaited.older().node.text(),
                                awaited.holder.text()};
    const std::optional<PacemakerNode> holder = pacemakerEntryOf(awaited.holder, draft.snapshot);
    if (reportedDisk(awaited, draft.snapshot) < DiskState::Outdated)
        draft.block("older.none", Message::tr("%2 has no usable copy of %1. Bring %3 back", names));
    else if (!holder || holder->unclean)
        draft.block(
            "fencing.now",
            Message::tr("%1 is waiting for a node to be fenced", {awaited.older().node.text()}),
            "rule 7");
    else if (holder->online && !isMachineReachable(machineOf(draft.snapshot, awaited.holder)))
        draft.block("node.silent",
                    Message::tr("%1 is a cluster member, but this computer cannot reach it. "
                                "Restore that connection first",
                                names.last(1)));
    else if (!awaited.newer().isMissing)
        draft.warn("older.return",
                   Message::tr("If %3 returns with its disk, %1 has a split brain, and only one of "
                               "the two copies can be kept",
                               names));
}

void allowOlderCopies(PlanDraft &draft, const QList<AwaitedCopy> &awaited, const NodeName &by)
{
    QStringList prepared; // the volumes of a resource share its role and its constraint
    for (const AwaitedCopy &copy : awaited) {
        checkOlderCopy(draft, copy);
        const QString resource = copy.volume.volume.section(u'/', 0, 0);
        if (prepared.contains(resource))
            continue;
        prepared << resource;
        if (reportedDisk(copy, draft.snapshot) != DiskState::UpToDate)
            draft.add(onlyIf(newerCopyIsStillAway(copy), forceUpToDateStep(copy)));
        QStringList ids
            = fenceHandlerConstraintsOn(ResourceName(resource), copy.older().node, draft.snapshot);
        ids.removeDuplicates();
        for (const QString &id : std::as_const(ids))
            draft.add(
                onlyIf(newerCopyIsStillAway(copy), removeHandlerConstraintStep(id, copy, by)));
    }
}
} // namespace

// The simulation cannot predict this change, because the promotion depends on DRBD's agent.
void planStartOnOlderCopies(PlanDraft &draft, const GuestView &guest,
                            const QList<AwaitedCopy> &awaited, const NodeName &by,
                            const PacemakerCommand &start)
{
    const NodeName node = awaited.first().older().node;
    const QString name = guestName(guest);
    draft.plan.title = Message::tr("Start %1 from the older copy on %2", {name, node.text()});
    draft.plan.touches = {node};
    draft.plan.needs = UserRole::Administrator;
    draft.plan.changes.dataUnpredicted = true;
    draft.plan.changes.othersUnpredicted = true;
    draft.plan.changes.failoverUnpredicted = true;
    draft.requireTypedName(name, true);
    expectStart(draft.plan, {guest}, {});
    allowOlderCopies(draft, awaited, by);
    // Its attempts to start without a disk may have banned it.
    const Command cleanUp{.program = u"crm_resource"_s,
                          .arguments = {u"--cleanup"_s, u"--resource"_s, guest.name.text()},
                          .timeout = 2min};
    const CopyEffects starts = CopyEffects::starts({guest.id}, {});
    draft.add(commandStep({.title = Message::tr("Clean up the failures of %1", {name}),
                           .copies = starts,
                           .timeout = 2min,
                           .pointOfNoReturn = true},
                          by, cleanUp));
    const Condition runs = conditionFrom(
        [id = guest.id](const ClusterSnapshot &now) {
            const std::optional<GuestView> started = guestWithId(id, now);
            return started && started->hosts.size() == 1 && started->service
                && started->service->state == ServiceState::Started;
        },
        Message::tr("%1 is not running yet", {name}));
    draft.add(managerStep(by, start.title, starts, start.command, runs, pacemakerTimeout));
}
} // namespace Core
