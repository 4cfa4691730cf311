// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerfencing.h"

#include "core/clusterconf/fenceagents.h"
#include "core/model/facts/firstof.h"
#include "core/stack/pacemaker/pacemakerstack.h"
#include "core/stack/pacemaker/sbdfencing.h"
#include "core/stack/pacemaker/stonithdevice.h"

#include <QRegularExpression>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// The devices with which one node would fence the other.
class FencingPath
{
public:
    FencingPath(NodeName victim, const Machine &by, const PacemakerStatus &status,
                const PacemakerFencer &fencer, const ClusterSnapshot &snapshot)
        : m_victim(std::move(victim)), m_by(by), m_status(status), m_fencer(fencer),
          m_snapshot(snapshot)
    {
    }

    // Returns nullopt if the fencer did not answer, and the configuration alone is not conclusive.
    std::optional<QList<StonithDevice>> eligible() const
    {
        const auto listed = m_fencer.eligible.constFind(m_victim);
        QList<StonithDevice> devices;
        for (const StonithDevice &device : m_fencer.devices) {
            std::optional<bool> isListed = listsHost(device, m_victim);
            if (listed != m_fencer.eligible.cend())
                isListed = listed->contains(device.id);
            else if (isBannedHere(device))
                isListed = false;
            if (!isListed)
                return std::nullopt;
            if (*isListed)
                devices << device;
        }
        return devices;
    }

    // The first level whose devices all work, or without levels the first device that works.
    QList<StonithDevice> workingDevices(QList<StonithDevice> devices, bool isBmcAlsoLost) const
    {
        devices.removeIf([&](const StonithDevice &device) {
            return (isBmcAlsoLost && usesBmc(device)) || !isHealthy(device)
                || failsWithVictim(device);
        });
        for (const QStringList &level : effectiveLevels(devices)) {
            QList<StonithDevice> used = devices;
            used.removeIf(
                [&level](const StonithDevice &device) { return !level.contains(device.id); });
            const bool complete = std::ranges::all_of(level, [&used](const QString &id) {
                return firstWith(used, &StonithDevice::id, id);
            });
            if (complete && !std::ranges::all_of(used, isAuxiliary))
                return used;
        }
        return {};
    }

    bool failsWithVictim(const StonithDevice &device) const
    {
        return failsWithNode(device, m_victim, m_snapshot);
    }

    bool pointsAtOwnBmc(const StonithDevice &device) const
    {
        constexpr int ipmiDefaultPort = 623;
        const QString address = addressOf(device);
        if (!usesBmc(device) || address.isEmpty())
            return false;
        const int port
            = device.parameters.value(u"ipport"_s, QString::number(ipmiDefaultPort)).toInt();
        const BmcEndpoint &localBmc = m_by.bmcEndpoint;
        return address == m_fencer.ownBmcAddress
            || (address == localBmc.host && port == localBmc.port.value_or(ipmiDefaultPort));
    }

private:
    bool isBannedHere(const StonithDevice &device) const
    {
        return std::ranges::any_of(resourcesNamed(device.id, m_status),
                                   [this](const PacemakerResource &resource) {
                                       return firstOf(m_status.bans, [&](const PacemakerBan &ban) {
                                           return isBanned(resource, m_by.name, ban);
                                       });
                                   });
    }

    // A device need not be started: a node in standby fences too.
    bool isHealthy(const StonithDevice &device) const
    {
        return std::ranges::any_of(
            resourcesNamed(device.id, m_status), [this](const PacemakerResource &resource) {
                return !isBroken(resource, m_status) && resource.target != PacemakerRole::Stopped;
            });
    }

    QList<QStringList> effectiveLevels(const QList<StonithDevice> &devices) const
    {
        QList<QStringList> levels;
        for (const FencingLevel &level : m_fencer.levels) {
            const bool matches = !level.targetPattern.isEmpty()
                && QRegularExpression(level.targetPattern).match(m_victim.text()).hasMatch();
            if (matches || level.target == m_victim.text())
                levels << level.devices;
        }
        if (!levels.isEmpty())
            return levels;
        for (const StonithDevice &device : devices)
            levels << QStringList{device.id};
        return levels;
    }

    const NodeName m_victim;
    const Machine &m_by;
    const PacemakerStatus &m_status;
    const PacemakerFencer &m_fencer;
    const ClusterSnapshot &m_snapshot;
};

struct FencingAnswer {
    VerdictState state = VerdictState::Unknown;
    const char *text
        = QT_TRANSLATE_NOOP("Core", "fencing of %2 by %1 is not verified"); // %3: the devices
    QString devices = {};
};

FencingAnswer cannotFenceResult()
{
    return {VerdictState::Warning,
            QT_TRANSLATE_NOOP(
                "Core", "%1 cannot fence %2 and waits for manual confirmation that %2 is off")};
}

FencingAnswer evaluateFenceDevices(const FencingPath &path, const PacemakerFencer &fencer,
                                   bool isBmcAlsoLost)
{
    const std::optional<QList<StonithDevice>> eligible = path.eligible();
    if (!eligible)
        return {};
    const QList<StonithDevice> used = path.workingDevices(*eligible, isBmcAlsoLost);
    for (const StonithDevice &device : used) {
        if (path.pointsAtOwnBmc(device))
            return {VerdictState::Warning,
                    QT_TRANSLATE_NOOP("Core",
                                      "%1 would power itself off: the fence device for %2 (%3) "
                                      "points to the BMC of %1"),
                    device.id};
    }
    if (std::ranges::any_of(fencer.levels, [](const FencingLevel &level) {
            return !level.targetAttribute.isEmpty();
        }))
        return {VerdictState::Unknown,
                QT_TRANSLATE_NOOP("Core",
                                  "fencing of %2 by %1 is not verified (fencing levels by node "
                                  "attribute are not checked)")};
    QStringList ids;
    for (const StonithDevice &device : used)
        ids << device.id;
    if (!ids.isEmpty())
        return {VerdictState::Ok, QT_TRANSLATE_NOOP("Core", "%1 fences %2 with %3"),
                ids.join(u", "_s)};
    if (fencer.watchdogFencing)
        return {VerdictState::Ok,
                QT_TRANSLATE_NOOP("Core", "%1 waits until the SBD watchdog has reset %2")};
    if (eligible->isEmpty())
        return {VerdictState::Warning, QT_TRANSLATE_NOOP("Core", "%1 has no fence device for %2")};
    if (const StonithDevice *lost = firstOf(*eligible, [&path](const StonithDevice &device) {
            return path.failsWithVictim(device);
        }))
        return {VerdictState::Warning,
                QT_TRANSLATE_NOOP("Core",
                                  "%1 cannot fence %2 once it has failed, because the fence device "
                                  "%3 needs %2 to be running"),
                lost->id};
    return cannotFenceResult();
}

// Without the fencer's reply no device can be verified, but a broken one is still detected.
FencingAnswer evaluateWithoutFencer(const NodeName &by, const PacemakerStatus &status)
{
    QList<PacemakerResource> devices = status.resources;
    devices.removeIf([&](const PacemakerResource &resource) {
        return !isFenceDevice(resource) || firstOf(status.bans, [&](const PacemakerBan &ban) {
            return isBanned(resource, by, ban);
        });
    });
    const auto broken
        = [&status](const PacemakerResource &resource) { return isBroken(resource, status); };
    return !devices.isEmpty() && std::ranges::all_of(devices, broken) ? cannotFenceResult()
                                                                      : FencingAnswer();
}

FencingAnswer evaluatePacemakerFencing(const NodeName &victim, bool isBmcAlsoLost,
                                       const Machine &by, const PacemakerStatus &status,
                                       const ClusterSnapshot &snapshot)
{
    if (!status.options.fencing)
        return {};
    if (!*status.options.fencing)
        return {
            VerdictState::Warning,
            QT_TRANSLATE_NOOP("Core", "fencing is disabled: both nodes may run the same resource")};
    if (status.options.maintenance.value_or(false))
        return {VerdictState::Warning,
                QT_TRANSLATE_NOOP("Core", "Maintenance mode: resources will not fail over")};
    if (lastFailedFencing(victim, status))
        return {VerdictState::Warning,
                QT_TRANSLATE_NOOP("Core", "the last attempt to fence %2 failed")};
    const PacemakerFencer *fencer = freshFact(by, by.pacemakerFencer);
    if (!fencer)
        return evaluateWithoutFencer(by.name, status);
    return evaluateFenceDevices(FencingPath(victim, by, status, *fencer, snapshot), *fencer,
                                isBmcAlsoLost);
}

SbdFence sbdFenceOf(const NodeName &victim, bool isBmcAlsoLost, const Machine &by,
                    const PacemakerStatus &status, const PacemakerFencer &fencer,
                    const ClusterSnapshot &snapshot)
{
    constexpr double defaultTimeout = 60;
    const FencingPath path(victim, by, status, fencer, snapshot);
    const QList<StonithDevice> used
        = path.workingDevices(path.eligible().value_or(QList<StonithDevice>()), isBmcAlsoLost);
    SbdFence fence{.victim = victim, .by = by.name};
    if (used.isEmpty() || used.first().agent == u"fence_watchdog")
        fence.watchdogWait = secondsOf(fencer.watchdogTimeout, victim);
    if (const StonithDevice *disk = firstOf(used, isSbdAgent)) {
        const double timeout = secondsOf(
            disk->parameters.value(u"pcmk_reboot_timeout"_s, fencer.fenceTimeout), victim);
        fence.usesDisk = true;
        fence.timeout = timeout > 0 ? timeout : defaultTimeout;
    }
    return fence;
}

struct DelayRange {
    double least = 0;
    double most = 0;
    // An agent waits after each power command, so this time does not decide a fence race.
    double minPowerWait = 0;
    double maxPowerWait = 0;
};

// A reboot is two power commands, or one if the node is already off. The estimated run time of an
// agent already includes the usual wait.
void addPowerWait(DelayRange &range, const StonithDevice &device, const NodeName &victim)
{
    constexpr double usualWait = 2;
    const double extra
        = std::max(secondsOf(device.parameters.value(u"power_wait"_s), victim) - usualWait, 0.0);
    const bool reboots = device.parameters.value(u"pcmk_reboot_action"_s) != u"off";
    range.minPowerWait += reboots ? extra : 0;
    range.maxPowerWait += reboots ? 2 * extra : extra;
}

std::optional<DelayRange> fencingDelayOf(const NodeName &victim, const ClusterSnapshot &snapshot)
{
    const Machine &by = machineOf(snapshot, peerOf(snapshot, victim));
    const PacemakerStatus *status = pacemakerStatusOn(by.name, snapshot);
    const PacemakerFencer *fencer = freshFact(by, by.pacemakerFencer);
    if (!status || !fencer)
        return std::nullopt;
    const FencingPath path(victim, by, *status, *fencer, snapshot);
    // The priority delay depends on the resources that each node runs by then.
    DelayRange range{.most = secondsOf(fencer->priorityDelay, victim)};
    for (const StonithDevice &device :
         path.workingDevices(path.eligible().value_or(QList<StonithDevice>()), false)) {
        const auto seconds
            = [&](const QString &name) { return secondsOf(device.parameters.value(name), victim); };
        const double base = seconds(u"pcmk_delay_base"_s);
        const double limit = seconds(u"pcmk_delay_max"_s); // includes the base delay, and caps it
        range.least += seconds(u"delay"_s) + (limit > 0 ? std::min(base, limit) : base);
        range.most += seconds(u"delay"_s) + (limit > 0 ? limit : base);
        addPowerWait(range, device, victim);
        if (isSbdAgent(device)) {
            range.minPowerWait += sbdMessageWait(by);
            range.maxPowerWait += sbdMessageWait(by);
        }
    }
    return range;
}
} // namespace

Consequence pacemakerFencing(const NodeName &victim, bool isBmcAlsoLost, const NodeName &by,
                             const ClusterSnapshot &snapshot)
{
    const Machine &machine = machineOf(snapshot, by);
    const PacemakerStatus *status = pacemakerStatusOn(by, snapshot);
    const FencingAnswer answer = status
        ? evaluatePacemakerFencing(victim, isBmcAlsoLost, machine, *status, snapshot)
        : FencingAnswer();
    Consequence result
        = fencingResult(answer.state, answer.text, {by.text(), victim.text(), answer.devices},
                        machine.pacemaker.evidence);
    const PacemakerFencer *fencer = freshFact(machine, machine.pacemakerFencer);
    if (status && fencer && answer.state == VerdictState::Ok)
        result = sbdObstacle(sbdFenceOf(victim, isBmcAlsoLost, machine, *status, *fencer, snapshot),
                             snapshot)
                     .value_or(result);
    if (machine.pacemakerFencer.known())
        result.evidence << machine.pacemakerFencer.evidence;
    return result;
}

bool fencesOnlyWithSbd(const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(reportsOfFact(snapshot, &Machine::pacemakerFencer),
                               [](const NodeFact<PacemakerFencer> &node) {
                                   const QList<StonithDevice> &devices = node.reported.devices;
                                   return devices.isEmpty()
                                       ? node.reported.watchdogFencing
                                       : std::ranges::all_of(devices, isSbdAgent);
                               });
}

NodeName nodeWithLongerFenceDelay(const ClusterSnapshot &snapshot)
{
    for (const NodeName &node : nodesOf(snapshot)) {
        const std::optional<DelayRange> nodeDelay = fencingDelayOf(node, snapshot);
        const std::optional<DelayRange> other = fencingDelayOf(peerOf(snapshot, node), snapshot);
        if (nodeDelay && other && nodeDelay->least > other->most)
            return node;
    }
    return {};
}

std::optional<TimeRange> totalFenceDelay(const NodeName &victim, const ClusterSnapshot &snapshot)
{
    DelayRange wait = fencingDelayOf(victim, snapshot).value_or(DelayRange());
    wait.least += wait.minPowerWait;
    wait.most += wait.maxPowerWait;
    const PacemakerFencer *fencer
        = freshFact(snapshot, peerOf(snapshot, victim), &Machine::pacemakerFencer);
    if (fencer && fencer->watchdogFencing) {
        const double timeout = secondsOf(fencer->watchdogTimeout, victim);
        if (timeout <= 0)
            return std::nullopt;
        wait.most += timeout;
        wait.least += fencer->devices.isEmpty() ? timeout : 0;
    }
    return TimeRange{std::chrono::milliseconds(qRound64(wait.least * 1000)),
                     std::chrono::milliseconds(qRound64(wait.most * 1000))};
}

std::chrono::milliseconds transitionDelayOn(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const PacemakerFencer *fencer = freshFact(snapshot, node, &Machine::pacemakerFencer);
    return std::chrono::milliseconds(
        fencer ? qRound64(secondsOf(fencer->transitionDelay, node) * 1000) : 0);
}

bool isBroken(const PacemakerResource &device, const PacemakerStatus &status)
{
    return device.failed
        || (device.role != PacemakerRole::Started
            && firstWith(status.failures, &PacemakerFailure::resource, baseId(device.id)));
}

const FenceEvent *lastFailedFencing(const NodeName &node, const PacemakerStatus &status)
{
    const FenceEvent *newest = nullptr;
    for (const FenceEvent &event : status.fencing) {
        if (event.target != node || event.outcome == FenceOutcome::Pending
            || event.action == FenceAction::On)
            continue;
        if (!newest || event.completed > newest->completed)
            newest = &event;
    }
    return newest && newest->outcome == FenceOutcome::Failed ? newest : nullptr;
}
} // namespace Core
