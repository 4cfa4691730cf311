// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/corosyncstart.h"

#include "core/action/node/nodedraft.h"
#include "core/action/safety/startguard.h"
#include "core/action/steps/limitedshell.h"
#include "core/base/nodescript.h"
#include "core/model/facts/membership.h"
#include "core/model/health/forcedquorum.h"
#include "core/model/health/resourceterms.h"

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto corosyncStartTimeout = 10min;
constexpr auto qdeviceVoteTimeout = 90s;
constexpr auto unaidedJoinWait = 10s;
constexpr int shuttingDownStatus = 75; // see corosync-start.sh

QString qdeviceStartPreview()
{
    return u"grep -q 'device {' /etc/corosync/corosync.conf && systemctl start corosync-qdevice"_s;
}

Command corosyncStartScript(const QString &call, const QStringList &units, const QStringList &shown)
{
    Command command = scriptCommand(nodeScript(u"corosync-start.sh"_s) + call, units);
    command.shownAs = shown.join(u"; "_s);
    command.timeout = corosyncStartTimeout;
    return command;
}

Condition qdeviceVoteCondition(const NodeName &node)
{
    return [node](const ClusterSnapshot &now) -> Expected<void> {
        if (now.configuration && !now.configuration->quorumServer)
            return {};
        const Machine &machine = machineOf(now, node);
        const QList<Argument> name{node.text()};
        if (!freshFact(machine, machine.corosync) || !freshFact(machine, machine.configuration))
            return undeterminedError(Message::tr("%1 does not report its votes", name));
        if (isQdeviceStopped(machine))
            return conditionNotMetError(Message::tr(
                "corosync-qdevice is not running on %1, so the node has no QDevice vote", name));
        if (countsQuorumDisk(machine, now) != true
            && countNodesByServerVote(now, /*counted=*/true) > 0)
            return conditionNotMetError(Message::tr("%1 has no QDevice vote", name));
        return {};
    };
}

// Proxmox VE always enables its HA daemons, unless the administrator wants them off.
Command startAfterBootCommand(const ClusterSnapshot &snapshot)
{
    return startCorosyncCommand(usesResourceTerms(snapshot) ? QStringList{u"pacemaker"_s}
                                                            : QStringList());
}

// The node may still be reachable from before its reboot, so the start can come too early.
Expected<void> startUnlessJoined(Shell &shell, const NodeName &node, const Condition &isComplete)
{
    const Condition hasBooted = conditionFrom(
        [&node](const ClusterSnapshot &now) { return isMachineReachable(machineOf(now, node)); },
        Message::tr("%1 has not booted yet", {node.text()}));
    for (;;) {
        Expected<void> joined = awaitCondition(shell, hasBooted).and_then([&] {
            return awaitWithin(shell, unaidedJoinWait, isComplete);
        });
        if (joined || !shell.sleepFor(1s))
            return joined;
        if (Expected<void> safe = checkGuestStarts(
                shell, {.copies = CopyEffects::none(), .starts = {.haGuests = true, .on = node}});
            !safe)
            return safe;
        const Command start = startAfterBootCommand(*shell.latestSnapshot());
        const Expected<CommandOutput> output = shell.run(node, start);
        const bool wasTooEarly = output ? output->exitCode == shuttingDownStatus
                                        : output.error().kind == ErrorKind::Unreachable;
        if (!wasTooEarly)
            return checkExitStatus(node, start, output).map([](const CommandOutput &) {});
    }
}
} // namespace

Command startCorosyncCommand(const QStringList &units)
{
    QStringList shown{u"systemctl start corosync"_s, qdeviceStartPreview()};
    if (!units.isEmpty())
        shown << u"systemctl start "_s + units.join(u' ');
    return corosyncStartScript(u"start_corosync \"$@\""_s, units, shown);
}

Command restartCorosyncCommand()
{
    return corosyncStartScript(u"systemctl restart corosync && start_corosync"_s, {},
                               {u"systemctl restart corosync"_s, qdeviceStartPreview()});
}

Expected<void> awaitQdeviceVote(Shell &shell, const NodeName &node)
{
    return awaitWithin(shell, qdeviceVoteTimeout, qdeviceVoteCondition(node));
}

Step withQdeviceVoteCheck(const NodeName &node, Step step)
{
    step.verify = [node, verify = step.verify](Shell &shell) {
        return verify(shell).and_then([&] { return awaitQdeviceVote(shell, node); });
    };
    return step;
}

Expected<void> rejoinAfterBoot(Shell &shell, const NodeName &node, const Condition &hasJoined)
{
    Expected<void> started
        = startUnlessJoined(shell, node, both(hasJoined, qdeviceVoteCondition(node)));
    // A slow boot may yet start the services by itself.
    if (!started && !awaitWithin(shell, 2min, hasJoined))
        return started;
    return awaitCondition(shell, hasJoined).and_then([&] { return awaitQdeviceVote(shell, node); });
}

Step rejoinAfterBootStep(const NodeName &node, const Condition &hasJoined,
                         const ClusterSnapshot &snapshot)
{
    return watchStep(
        {.title = Message::tr("Wait for %1 to boot, then rejoin it to the cluster", {node.text()}),
         .copies = CopyEffects::returns(node) + CopyEffects::startsWaiting(node),
         .preview = previewOf(startAfterBootCommand(snapshot)),
         .timeout = bootTimeout,
         .mayStopWatching = true},
        [node, hasJoined](Shell &shell) { return rejoinAfterBoot(shell, node, hasJoined); });
}
} // namespace Core
