// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/sbdfencing.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/health/problem.h"
#include "core/model/prediction/clusterkind.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// In these texts, %1 is the surviving node, and %2 the lost one.

// Without a disk, sbd feeds the watchdog only while it trusts the quorum (sbd-cluster.c).
const char *survivorResetText(const SbdStatus &sbd, const ClusterConfig &config)
{
    if (!sbd.isRunning || !sbd.devices.isEmpty())
        return nullptr;
    if (config.twoNode)
        return QT_TRANSLATE_NOOP("Core",
                                 "SBD has no disk and two_node is set, so %1 resets itself when %2 "
                                 "is lost. Add an SBD disk or a quorum server");
    if (config.quorumServer && sbd.qdeviceSyncTimeout > sbd.watchdogTimeout)
        return QT_TRANSLATE_NOOP(
            "Core",
            "SBD on %1 does not trust the quorum server. Make SBD_WATCHDOG_TIMEOUT longer than the "
            "sync_timeout of the QDevice");
    return nullptr;
}

const char *sbdDiskObstacleText(const SbdFence &fence, const SbdStatus &sbd)
{
    qsizetype usable = 0;
    for (const SbdDevice &device : sbd.devices) {
        if (!device.isReadable()
            || !device.nodes.contains(fence.victim.text(), Qt::CaseInsensitive))
            continue;
        ++usable;
        if (device.messageWait <= device.watchdogTimeout)
            return QT_TRANSLATE_NOOP("Core",
                                     "%1 would take over before %2 has reset. Make msgwait twice "
                                     "the watchdog timeout of the SBD disk");
        if (device.messageWait >= fence.timeout)
            return QT_TRANSLATE_NOOP("Core",
                                     "%1 would give up fencing %2. Make stonith-timeout longer "
                                     "than the msgwait of the SBD disk");
    }
    return 2 * usable > sbd.devices.size()
        ? nullptr
        : QT_TRANSLATE_NOOP("Core",
                            "%1 cannot reach the slot of %2 on a majority of the SBD disks");
}

const char *sbdFenceObstacleText(const SbdFence &fence, const SbdStatus &by,
                                 const SbdStatus &victim)
{
    if (!victim.isRunning || !by.isRunning)
        return QT_TRANSLATE_NOOP("Core", "sbd is not running on both %1 and %2");
    if (fence.usesDisk)
        return sbdDiskObstacleText(fence, by);
    const int watchdog = victim.devices.isEmpty() ? victim.watchdogTimeout
                                                  : victim.devices.first().watchdogTimeout;
    if (fence.watchdogWait > 0 && fence.watchdogWait < watchdog)
        return QT_TRANSLATE_NOOP("Core",
                                 "%1 would take over before %2 has reset. Make "
                                 "stonith-watchdog-timeout twice the SBD watchdog timeout");
    return nullptr;
}
} // namespace

bool isSbdAgent(const StonithDevice &device)
{
    return device.agent == u"fence_sbd" || device.agent == u"external/sbd";
}

std::optional<Consequence> sbdObstacle(const SbdFence &fence, const ClusterSnapshot &snapshot)
{
    const Machine &survivor = machineOf(snapshot, fence.by);
    const auto result = [&](VerdictState state, const char *text) {
        return fencingResult(state, text, {fence.by.text(), fence.victim.text()},
                             survivor.sbd.value ? survivor.sbd.evidence
                                                : survivor.pacemakerFencer.evidence);
    };
    const SbdStatus *by = freshFact(survivor, survivor.sbd);
    if (const char *text
        = by && snapshot.configuration ? survivorResetText(*by, *snapshot.configuration) : nullptr)
        return result(VerdictState::Warning, text);
    if (!fence.usesDisk && !fence.watchdogWait)
        return std::nullopt;
    const std::optional<SbdStatus> &victim = machineOf(snapshot, fence.victim).sbd.value;
    if (!by || !victim || !by->mayReadDevices)
        return result(VerdictState::Unknown,
                      QT_TRANSLATE_NOOP("Core",
                                        "fencing of %2 by %1 is not verified (the SBD settings or "
                                        "disks could not be read)"));
    if (const char *text = sbdFenceObstacleText(fence, *by, *victim))
        return result(VerdictState::Warning, text);
    return std::nullopt;
}

int sbdMessageWait(const Machine &by)
{
    const SbdStatus sbd = by.sbd.value.value_or(SbdStatus());
    int longest = 0;
    for (const SbdDevice &device : sbd.devices)
        longest = std::max(longest, device.messageWait);
    return longest;
}

Problems sbdDeviceProblems(const ClusterSnapshot &snapshot)
{
    Problems problems;
    for (const NodeFact<SbdStatus> &node : reportsOfFact(snapshot, &Machine::sbd)) {
        for (const SbdDevice &device : node.reported.devices) {
            if (node.reported.mayReadDevices && !device.isReadable())
                problems << makeProblem(
                    ProblemKind::SbdDeviceUnreadable, device.path + u'@' + node.machine.name.text(),
                    Message::tr("fencing requires a majority of the SBD disks"), node.evidence);
        }
    }
    return problems;
}
} // namespace Core
