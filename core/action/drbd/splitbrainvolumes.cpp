// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/drbd/splitbrainvolumes.h"

#include "core/action/steps/nodetask.h"
#include "core/action/steps/serviceorder.h"
#include "core/parse/lvm.h"

#include <algorithm>

// The steps around a repair: guests and volumes.
namespace Core
{
using namespace std::chrono_literals;

Command repairCommand(const char *program, const QStringList &arguments)
{
    return {QString::fromLatin1(program), arguments};
}

namespace
{
constexpr auto guestTakes = 5min; // an orderly stop, or a start that waits for a boot
constexpr auto lvmTakes = 60s;

Command report(const char *program, const char *fields, const QStringList &groups)
{
    return repairCommand(program,
                         QStringList{QStringLiteral("--noheadings"), QStringLiteral("--nosuffix"),
                                     QStringLiteral("--units"), QStringLiteral("b"),
                                     QStringLiteral("--separator"), QStringLiteral("|"),
                                     QStringLiteral("-o"), QString::fromLatin1(fields)}
                             + groups);
}

Expected<LogicalVolumes> listed(Shell &shell, const NodeName &on, const QStringList &groups)
{
    return ran(shell, on, report("lvs", "lv_name,vg_name,lv_size,lv_attr,vg_seqno", groups))
        .and_then([](const CommandOutput &output) { return parseLvs(output.out); });
}

Expected<VolumeGroups> groupsOn(Shell &shell, const NodeName &on, const QStringList &groups)
{
    return ran(shell, on, report("vgs", "vg_name,vg_size,vg_free,vg_attr,vg_seqno", groups))
        .and_then([](const CommandOutput &output) { return parseVgs(output.out); });
}

QString pathOf(const LogicalVolume &volume)
{
    return volume.group + u'/' + volume.name;
}

// Of an HA guest also that its manager does not start it again.
Expected<void> guestIs(const ClusterSnapshot &now, const SplitGuest &guest, const NodeName &on,
                       bool runs)
{
    const RunningGuests *running = freshFact(now, on, &Machine::running);
    if (!running)
        return untold(Message::tr("not known: which guests run on %1", {on.text()}));
    bool so = running->ids.contains(guest.id) == runs;
    const HaStatus *ha = guest.highlyAvailable && !runs ? haView(now) : nullptr;
    for (const HaService &service : ha ? ha->services : QList<HaService>())
        so = so && (service.guest != guest.id || service.state == ServiceState::Disabled);
    if (so)
        return {};
    return unseen(runs ? Message::tr("Guest %1 does not run on %2 yet",
                                     {QString::number(guest.id), on.text()})
                       : Message::tr("Guest %1 is not stopped yet on %2",
                                     {QString::number(guest.id), on.text()}));
}

// Else what is ended here would be the only one, and nobody would start it again.
Condition seesItBeside(const SplitGuest &guest, const NodeName &on)
{
    return [=](const ClusterSnapshot &now) -> Expected<void> {
        for (const NodeName &node : nodesOf(now)) {
            const Expected<void> runs = guestIs(now, guest, node, true);
            if (node != on && (runs || runs.error().kind == ErrorKind::Unreachable))
                return runs;
        }
        return unseen(Message::tr("Guest %1 runs on %2 alone now: plan it again",
                                  {QString::number(guest.id), on.text()}));
    };
}

Step guestStep(Message title, const SplitGuest &guest, const NodeName &on, Command made, bool runs)
{
    made.timeout = guestTakes;
    // No witness: the other node may be cut off itself.
    return taskStep({.title = std::move(title), .timeout = guestTakes}, {on, guest.id, made, {}},
                    [=](const ClusterSnapshot &now) { return guestIs(now, guest, on, runs); });
}

Step serviceStep(Message title, const SplitGuest &guest, const NodeName &on, const HaTool &tool,
                 ServiceOrder order)
{
    const bool runs = order == ServiceOrder::Enable;
    return orderStep(std::move(title), on, tool,
                     tool.command(order, guest.id, runs ? on : NodeName(), guestTakes),
                     [=](const ClusterSnapshot &now) { return guestIs(now, guest, on, runs); });
}

Expected<void> noneActive(Shell &shell, const NodeName &on, const QString &group)
{
    const Expected<LogicalVolumes> volumes = listed(shell, on, {group});
    if (!volumes)
        return tl::unexpected(volumes.error());
    for (const LogicalVolume &volume : *volumes) {
        if (isActive(volume))
            return unseen(Message::tr("%1 is still active on %2", {pathOf(volume), on.text()}));
    }
    return {};
}

// By its process id, as Debian's init scripts do; the name is looked at because the id may have
// become another's.
Step endProcessStep(SplitGuest guest, const NodeName &on)
{
    const QString id = QString::number(guest.id);
    guest.highlyAvailable = false; // its manager has no part in it
    return guestStep(Message::tr("End the process of guest %1", {id}), guest, on,
                     repairCommand("start-stop-daemon",
                                   {QStringLiteral("--stop"), QStringLiteral("--retry"),
                                    QStringLiteral("TERM/60/KILL/5"), QStringLiteral("--pidfile"),
                                    QStringLiteral("/var/run/qemu-server/%1.pid").arg(id),
                                    QStringLiteral("--name"), QStringLiteral("kvm")}),
                     false);
}

Step stopStep(const SplitGuest &guest, const NodeName &on, const HaTool &tool)
{
    const QString id = QString::number(guest.id);
    if (guest.managedElsewhere)
        return endProcessStep(guest, on);
    if (guest.highlyAvailable)
        return serviceStep(Message::tr("Disable guest %1 (HA)", {id}), guest, on, tool,
                           ServiceOrder::Disable);
    return guestStep(
        Message::tr("Shut guest %1 down", {id}), guest, on,
        repairCommand("qm",
                      {QStringLiteral("shutdown"), id, QStringLiteral("-timeout"),
                       QStringLiteral("120"), QStringLiteral("-forceStop"), QStringLiteral("1")}),
        false);
}
} // namespace

Step stopGuestStep(const SplitGuest &guest, const NodeName &on, const HaTool &tool)
{
    Step step = stopStep(guest, on, tool);
    return guest.twice ? onlyIf(seesItBeside(guest, on), std::move(step)) : step;
}

Step startGuestStep(const StoppedGuest &guest, const HaTool &tool)
{
    const QString id = QString::number(guest.id);
    const SplitGuest meant{guest.id, {}, guest.highlyAvailable};
    if (guest.highlyAvailable)
        return serviceStep(Message::tr("Enable guest %1 again (HA)", {id}), meant, guest.on, tool,
                           ServiceOrder::Enable);
    return guestStep(Message::tr("Start guest %1 again", {id}), meant, guest.on,
                     repairCommand("qm", {QStringLiteral("start"), id}), true);
}

namespace
{
// What may be on the victim when its copy is overwritten: everything that is saved, as large as it
// was, or given up; and where it wrote nothing, what the kept side has too.
struct VolumeAccount {
    NodeName victim, kept;
    QStringList groups;
    QMap<QString, Bytes> saved;
    QStringList givenUp;
    bool wroteNothing = false;
};

Expected<void> accountsFor(const VolumeAccount &account, const LogicalVolumes &here,
                           const LogicalVolumes &there)
{
    for (const LogicalVolume &volume : here) {
        const QString path = pathOf(volume);
        const auto saved = account.saved.constFind(path);
        if (saved != account.saved.cend() && *saved != volume.size)
            return unseen(
                Message::tr("%1 on %2 has another size than when this was planned: plan it again",
                            {path, account.victim.text()}));
        if (saved == account.saved.cend() && !account.givenUp.contains(path)
            && std::ranges::find(there, path, pathOf) == there.cend())
            return unseen(Message::tr("The volume %1 is on %2 only and would be gone: save it",
                                      {path, account.victim.text()}));
    }
    return {};
}
} // namespace

Step compareVolumesStep(const SplitBrainRepair &repair)
{
    VolumeAccount account{
        repair.victim.node,      repair.kept.node,
        repair.brain.use.groups, {},
        repair.wish.giveUp,      repair.victim.lost && repair.victim.lost->value == 0};
    for (const SplitVolume &volume : repair.saved)
        account.saved.insert(volume.path(), volume.size);
    const StepInfo info{
        Message::tr("Compare the volumes of both sides"),
        previewOf(report("lvs", "lv_name,vg_name,lv_size,lv_attr,vg_seqno", account.groups)),
        lvmTakes};
    return lookStep(info, [account](Shell &shell) -> Expected<void> {
        const Expected<LogicalVolumes> here = listed(shell, account.victim, account.groups);
        Expected<LogicalVolumes> there;
        if (here && account.wroteNothing)
            there = listed(shell, account.kept, account.groups);
        if (!here || !there)
            return tl::unexpected(here ? there.error() : here.error());
        return accountsFor(account, *here, *there);
    });
}

Step deactivateStep(const NodeName &on, const QString &group)
{
    Command off = repairCommand("vgchange", {QStringLiteral("-an"), group});
    off.timeout = lvmTakes;
    Step step = commandStep(
        {.title = Message::tr("Deactivate the volumes of %1 on %2", {group, on.text()}),
         .timeout = lvmTakes},
        on, off);
    step.verify = [on, group](Shell &shell) { return noneActive(shell, on, group); };
    return step;
}

Step scanStep(const NodeName &on)
{
    Command scan = repairCommand("vgscan", {});
    scan.timeout = lvmTakes;
    // Seen by the comparison that follows.
    return commandStep(
        {.title = Message::tr("Let LVM of %1 look at its devices again", {on.text()}),
         .timeout = lvmTakes},
        on, scan);
}

Step sameGroupsStep(const SplitBrainRepair &repair)
{
    const QStringList groups = repair.brain.use.groups;
    return watchStep(
        {Message::tr("See the same volume groups on both sides"),
         previewOf(report("vgs", "vg_name,vg_size,vg_free,vg_attr,vg_seqno", groups)), lvmTakes},
        [groups, a = repair.victim.node, b = repair.kept.node](Shell &shell) -> Expected<void> {
            const Expected<VolumeGroups> here = groupsOn(shell, a, groups);
            const Expected<VolumeGroups> there = here ? groupsOn(shell, b, groups) : here;
            if (!there)
                return tl::unexpected(there.error());
            if (*here == *there)
                return {};
            return unseen(Message::tr("The volume groups on %1 and %2 are not the same",
                                      {a.text(), b.text()}));
        });
}
} // namespace Core
