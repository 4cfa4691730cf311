// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/gueststeps.h"

#include "core/action/steps/nodetask.h"
#include "core/action/steps/serviceorder.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto repairGuestTimeout = 5min; // an orderly stop, or a start that waits for a boot

// For an HA guest, also checks that its manager will not restart it.
Expected<void> checkGuestRunState(const ClusterSnapshot &now, const SplitGuest &guest,
                                  const NodeName &on, bool runs)
{
    const RunningGuests *running = freshFact(now, on, &Machine::running);
    if (!running)
        return undeterminedError(Message::tr("the guests running on %1 are unknown", {on.text()}));
    bool matches = running->ids.contains(guest.id) == runs;
    const HaStatus *ha = guest.highlyAvailable && !runs ? mostReliableHaStatus(now) : nullptr;
    for (const HaService &service : ha ? ha->services : QList<HaService>())
        matches = matches && (service.guest != guest.id || service.state == ServiceState::Disabled);
    if (matches)
        return {};
    return conditionNotMetError(runs ? Message::tr("Guest %1 is not running on %2 yet",
                                                   {QString::number(guest.id), on.text()})
                                     : Message::tr("Guest %1 has not stopped on %2 yet",
                                                   {QString::number(guest.id), on.text()}));
}

// The guest must also run elsewhere, or its only process would be ended and never restarted.
Condition otherInstanceCondition(const SplitGuest &guest, const NodeName &on)
{
    return [=](const ClusterSnapshot &now) -> Expected<void> {
        for (const NodeName &node : nodesOf(now)) {
            const Expected<void> runs = checkGuestRunState(now, guest, node, true);
            if (node != on && (runs || runs.error().kind == ErrorKind::Unreachable))
                return runs;
        }
        return conditionNotMetError(
            Message::tr("Guest %1 is now running on %2 only. Plan the repair again.",
                        {QString::number(guest.id), on.text()}));
    };
}

Step guestStep(Message title, const SplitGuest &guest, const NodeName &on, Command command,
               bool runs)
{
    command.timeout = repairGuestTimeout;
    // NodeTask::witness is left empty, because the other node may itself be disconnected.
    return taskStep({.title = std::move(title),
                     .copies = runs ? CopyEffects::starts({guest.id}, on) : CopyEffects::none(),
                     .timeout = repairGuestTimeout},
                    {on, guest.id, command, {}}, [=](const ClusterSnapshot &now) {
                        return checkGuestRunState(now, guest, on, runs);
                    });
}

Step serviceStep(Message title, const SplitGuest &guest, const NodeName &on, const HaTool &tool,
                 ServiceCommand order)
{
    const bool runs = order == ServiceCommand::Enable;
    return haToolStep(
        std::move(title), runs ? CopyEffects::starts({guest.id}, on) : CopyEffects::none(), on,
        tool, tool.command(order, guest.id, runs ? on : NodeName(), repairGuestTimeout),
        [=](const ClusterSnapshot &now) { return checkGuestRunState(now, guest, on, runs); });
}

// Ends the process by its PID, as Debian's init scripts do. The name is checked too, because the
// PID may have been reused.
Step endProcessStep(SplitGuest guest, const NodeName &on)
{
    const QString id = QString::number(guest.id);
    guest.highlyAvailable = false; // the HA manager is not involved
    return guestStep(Message::tr("Kill the process of guest %1", {id}), guest, on,
                     Command{u"start-stop-daemon"_s,
                             {u"--stop"_s, u"--retry"_s, u"TERM/60/KILL/5"_s, u"--pidfile"_s,
                              u"/var/run/qemu-server/%1.pid"_s.arg(id), u"--name"_s, u"kvm"_s}},
                     false);
}

Step stopStep(const SplitGuest &guest, const NodeName &on, const HaTool &tool)
{
    const QString id = QString::number(guest.id);
    if (guest.managedElsewhere)
        return endProcessStep(guest, on);
    if (guest.highlyAvailable)
        return serviceStep(Message::tr("Disable guest %1 (HA)", {id}), guest, on, tool,
                           ServiceCommand::Disable);
    return guestStep(
        Message::tr("Shut down guest %1", {id}), guest, on,
        Command{u"qm"_s, {u"shutdown"_s, id, u"-timeout"_s, u"120"_s, u"-forceStop"_s, u"1"_s}},
        false);
}

Step startStep(const StoppedGuest &guest, const HaTool &tool)
{
    const QString id = QString::number(guest.id);
    const SplitGuest target{guest.id, {}, guest.highlyAvailable};
    if (guest.highlyAvailable)
        return serviceStep(Message::tr("Enable guest %1 again (HA)", {id}), target, guest.on, tool,
                           ServiceCommand::Enable);
    return guestStep(Message::tr("Start guest %1 again", {id}), target, guest.on,
                     Command{u"qm"_s, {u"start"_s, id}}, true);
}
} // namespace

Step stopGuestStep(const SplitGuest &guest, const NodeName &on, const HaTool &tool)
{
    Step step = withEffect({EffectKind::StopGuest, on, guest.id}, stopStep(guest, on, tool));
    return guest.twice ? onlyIf(otherInstanceCondition(guest, on), std::move(step)) : step;
}

Step startGuestStep(const StoppedGuest &guest, const HaTool &tool)
{
    return withEffect({EffectKind::StartGuest, guest.on, guest.id}, startStep(guest, tool));
}
} // namespace Core
