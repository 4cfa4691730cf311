// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/machineprobes.h"

#include "core/model/health/readerproblems.h"

#include <cmath>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
// Built-in probes, in addition to those of the providers.
const ProbeId discoveryId(QStringLiteral("binome.look"));
const ProbeId clockId(QStringLiteral("binome.clock"));
const ProbeId liveProbesId(QStringLiteral("binome.living"));

constexpr std::chrono::milliseconds discoveryProbeTimeout = 10s;
constexpr std::chrono::milliseconds slowProbeThreshold = 4s; // two intervals of the slow channel

// Probes that explain a DRBD state change or the result of a finished run. The kernel log shows it
// shortly after the change, and the generation UUIDs at once.
const QSet<ProbeId> drbdDetailProbes{ProbeId(QStringLiteral("drbd-log")),
                                     ProbeId(QStringLiteral("drbd-generations")),
                                     ProbeId(QStringLiteral("drbd-policies"))};
constexpr auto syslogDelay = 1s; // time for syslog to write the kernel's line

bool isBuiltInProbe(const ProbeId &id)
{
    return id == discoveryId || id == clockId || id == liveProbesId;
}

// Smoothed like TCP's round-trip time: each new sample has a weight of one eighth.
std::chrono::microseconds smoothedRoundTrip(std::optional<std::chrono::microseconds> before,
                                            std::chrono::microseconds now)
{
    return before ? *before + (now - *before) / 8 : now;
}

// The shell loop caches nothing, and starts several processes for each probe.
int slowdownWithoutPerl(const QList<Probe> &probes)
{
    constexpr double processesPerProbe = 10;
    constexpr double allowedProcessesPerSecond = 4;
    double probesPerSecond = 0;
    for (const Probe &probe : probes)
        probesPerSecond += 1 / std::chrono::duration<double>(probe.period).count();
    const double excess = probesPerSecond * processesPerProbe / allowedProcessesPerSecond;
    return std::max(1, int(std::ceil(excess)));
}

// In sequence, a potentially slow probe runs last, so that it delays nothing. In parallel, as the
// heavy probes run at first, it starts first.
void sortByTimeout(QList<Probe> &probes, ProbeChannel channel)
{
    std::stable_sort(probes.begin(), probes.end(), [channel](const Probe &a, const Probe &b) {
        return channel == ProbeChannel::Heavy ? a.timeout > b.timeout : a.timeout < b.timeout;
    });
}
} // namespace

MachineProbes::MachineProbes(MachineProbesSetup setup, const Clock &clock, QObject *parent)
    : QObject(parent), m_setup(std::move(setup)), m_clock(clock),
      m_marker("binome:" + randomNonce() + ':'), m_nonce(randomNonce())
{
}

void MachineProbes::begin(Transport &transport)
{
    m_transport = &transport;
    QList<Probe> all = builtInProbes();
    for (const auto &provider : m_setup.providers) {
        for (const Probe &probe : provider->probes(m_setup.context)) {
            m_providers.insert(probe.id, provider.get());
            if (probe.opensDevices)
                m_deviceProbes << probe.id;
            all << probe;
        }
    }
    for (const ProbeChannel channel : {ProbeChannel::Fast, ProbeChannel::Slow, ProbeChannel::Heavy})
        addSchedule(channel, all);
    updateBlockedProbes();
}

void MachineProbes::trackSlowProbe(const Probe &probe, const ProbeResult &result)
{
    if (probe.channel == ProbeChannel::Slow && m_slowProbe.id.isEmpty()
        && result.duration > slowProbeThreshold)
        m_slowProbe = probe;
    else if (probe.id == m_slowProbe.id && !result.error
             && result.duration < slowProbeThreshold / 2)
        m_slowProbe = {};
    if (m_slowProbe.id != m_isolatedProbe.id) // must happen before its lane runs it again
        QMetaObject::invokeMethod(this, &MachineProbes::tick, Qt::QueuedConnection);
}

// Moves one probe at a time, and none in the first round, which needs the session's channels.
void MachineProbes::isolateSlowProbe()
{
    if (m_slowProbe.id == m_isolatedProbe.id || renewing() || !haveAllReplied())
        return;
    const ProbeId moved = m_isolatedProbe.id.isEmpty() ? m_slowProbe.id : m_isolatedProbe.id;
    if (std::any_of(m_schedules.cbegin(), m_schedules.cend(), [&](const auto &schedule) {
            return schedule->pendingProbeIds().contains(moved);
        }))
        return;
    if (!m_isolatedProbe.id.isEmpty()) {
        m_schedules.pop_back();
        reportError();
    }
    m_isolatedProbe = m_slowProbe;
    m_movedProbe = moved;
    if (!m_isolatedProbe.id.isEmpty())
        addSchedule(ProbeChannel::Slow, {m_isolatedProbe});
    updateBlockedProbes();
}

void MachineProbes::end()
{
    for (const auto &schedule : m_schedules)
        m_possiblyRunning += schedule->pendingProbeIds();
    m_schedules.clear();
    m_slowProbe = m_isolatedProbe = {};
    m_hasAmbiguousHang = false;
    m_slowdown = 1;
    m_answered.clear();
    m_facts.reset();
    m_discoveryError.reset();
    m_detectedProviders.clear();
    m_transport = nullptr;
}

void MachineProbes::takeDiscovery(const Probe &probe, const ProbeResult &result)
{
    Expected<MachineFacts> facts = parseDiscovery(result.output, m_nonce);
    if (result.error)
        facts = tl::unexpected(*result.error);
    else if (timedOut(result.exitCode))
        facts = tl::unexpected(probeTimeoutError(probe));
    if (facts) {
        applyMachineFacts(*facts);
    } else if (!m_facts) {
        m_discoveryError = facts.error();
        reportError();
    }
}

// A channel that works does not end the error of another one, and only a discovery proves that
// probes can run.
void MachineProbes::reportError()
{
    std::optional<Error> error = m_discoveryError;
    for (const auto &schedule : m_schedules) {
        if (schedule->error())
            error = schedule->error();
    }
    if (error || m_facts)
        emit errorChanged(error);
}

void MachineProbes::applyMachineFacts(const MachineFacts &facts)
{
    const bool changed = m_facts != facts;
    m_facts = facts;
    m_discoveryError.reset();
    reportError();
    QStringList ids;
    m_detectedProviders.clear();
    for (const auto &provider : m_setup.providers) {
        if (!provider->detect(facts))
            continue;
        m_detectedProviders << provider.get();
        ids << provider->id;
    }
    const bool lacksPerl = std::ranges::any_of(
        m_schedules, [](const auto &schedule) { return schedule->reader() == ReaderKind::Shell; });
    if (lacksPerl)
        ids << shellReaderId.toString();
    m_slowdown = lacksPerl ? slowdownWithoutPerl(probes()) : 1;
    adjustIntervals();
    emit found(ids);
    if (!changed)
        return;
    updateBlockedProbes();
    // Queued, so that it does not run inside a lane's own signal.
    QMetaObject::invokeMethod(this, &MachineProbes::tick, Qt::QueuedConnection);
}

void MachineProbes::addSchedule(ProbeChannel channel, const QList<Probe> &probes)
{
    QList<Probe> builtInList;
    std::copy_if(probes.cbegin(), probes.cend(), std::back_inserter(builtInList),
                 [channel](const Probe &probe) { return probe.channel == channel; });
    if (builtInList.isEmpty())
        return;
    sortByTimeout(builtInList, channel);
    auto schedule = std::make_unique<ProbeSchedule>(
        ProbeStreamSetup{m_setup.context.name, channel, builtInList, m_marker, m_setup.sudo},
        *m_transport, m_clock);
    connect(schedule.get(), &ProbeSchedule::answered, this, &MachineProbes::handleProbeResult);
    connect(schedule.get(), &ProbeSchedule::errorChanged, this, &MachineProbes::reportError);
    connect(schedule.get(), &ProbeSchedule::started, this, &MachineProbes::readerStarted);
    connect(schedule.get(), &ProbeSchedule::echoed, this, [this](std::chrono::microseconds time) {
        m_path.roundTrip = smoothedRoundTrip(m_path.roundTrip, time);
    });
    schedule->setIgnoreTraces(m_ignoreTraces);
    m_schedules.push_back(std::move(schedule));
    adjustIntervals();
}

// The normal periods apply during an action, because the action waits for its effect to show.
void MachineProbes::adjustIntervals()
{
    for (const auto &schedule : m_schedules)
        schedule->slowDown(m_ignoreTraces ? 1 : m_slowdown);
}

QList<Probe> MachineProbes::builtInProbes() const
{
    QStringList commands;
    QStringList paths;
    for (const auto &provider : m_setup.providers) {
        commands << provider->commands << provider->otherwise;
        paths << provider->paths;
    }
    commands.removeDuplicates();
    const QByteArray discoveryText
        = discoveryScript(commands, paths, m_setup.context.rootPrefix, m_nonce);
    return {
        {clockId, clockScript(), 60s, 5s, 256, ProbeChannel::Fast},
        {liveProbesId, liveProbesScript(m_marker), 10s, 10s, 16 * 1024, ProbeChannel::Heavy},
        {discoveryId, discoveryText, 60s, discoveryProbeTimeout, 64 * 1024, ProbeChannel::Heavy},
    };
}

bool MachineProbes::isProbeEnabled(const ProbeId &probe) const
{
    if (probe == liveProbesId)
        return m_hasAmbiguousHang || !m_possiblyRunning.isEmpty();
    if (m_deviceProbesSuspended && m_deviceProbes.contains(probe))
        return false;
    const auto provider = m_providers.constFind(probe);
    return provider == m_providers.cend() || m_detectedProviders.contains(*provider);
}

// Rule 26: a probe is not started while its last run may be alive. Built-in probes are harmless.
void MachineProbes::updateBlockedProbes()
{
    m_haveAllReplied = false;
    QSet<ProbeId> probesToBlock = m_possiblyRunning;
    probesToBlock.removeIf(isBuiltInProbe);
    for (const auto &schedule : m_schedules) {
        for (const Probe &probe : schedule->probes()) {
            if (!isProbeEnabled(probe.id))
                probesToBlock << probe.id;
        }
    }
    for (const auto &schedule : m_schedules) {
        const bool builtInList = !m_isolatedProbe.id.isEmpty() && schedule == m_schedules.back();
        schedule->setBlockedProbes(builtInList ? probesToBlock
                                               : probesToBlock + QSet<ProbeId>{m_isolatedProbe.id});
    }
}

void MachineProbes::handleProbeResult(const Probe &probe, const ProbeResult &result, bool same)
{
    if (isBuiltInProbe(probe.id)) {
        takeBuiltInResult(probe, result);
        return;
    }
    // The first output is not a change: the followers run in the first round anyway.
    const bool changed = !same && m_answered.contains(probe.id);
    if (!result.error || result.error->kind != ErrorKind::Timeout)
        m_answered << probe.id;
    trackSlowProbe(probe, result);
    // After a lane change, an output equal to this lane's previous one may still be new.
    const bool moved = probe.id == m_movedProbe;
    if (moved)
        m_movedProbe = {};
    if (changed) {
        for (const auto &schedule : m_schedules)
            schedule->runFollowersOf(probe.id);
    }
    emit answered(probe, result, same && !moved);
}

void MachineProbes::takeBuiltInResult(const Probe &probe, const ProbeResult &result)
{
    if (probe.id == discoveryId) {
        takeDiscovery(probe, result);
    } else if (result.error || timedOut(result.exitCode)) {
        return;
    } else if (probe.id == clockId) {
        if (const auto offset
            = clockOffset(result.output, result.at, m_path.roundTrip.value_or(0us)))
            m_path.clockOffset = offset;
    } else {
        const QStringList alive = parseLiveProbes(result.output, m_marker);
        m_possiblyRunning.removeIf(
            [&](const ProbeId &id) { return !alive.contains(QString::fromLatin1(plainId(id))); });
        for (const auto &schedule : m_schedules)
            schedule->keepAlive(alive);
        updateBlockedProbes();
    }
}

void MachineProbes::tick()
{
    isolateSlowProbe();
    for (const auto &schedule : m_schedules)
        schedule->tick();
    const bool hasAmbiguousHang
        = std::any_of(m_schedules.cbegin(), m_schedules.cend(),
                      [](const auto &schedule) { return schedule->hasAmbiguousHang(); });
    if (std::exchange(m_hasAmbiguousHang, hasAmbiguousHang) != hasAmbiguousHang)
        updateBlockedProbes();
}

void MachineProbes::pollAll()
{
    for (const auto &schedule : m_schedules)
        schedule->scheduleAllNow();
}

void MachineProbes::follow(EventKind event)
{
    for (const auto &schedule : m_schedules) {
        if (event == EventKind::Replication)
            schedule->scheduleNoLaterThan(drbdDetailProbes, m_clock.elapsed() + syslogDelay);
        else if (event == EventKind::Guest) // reads the configuration lock that shows a migration
            schedule->scheduleNoLaterThan({ProbeId(QStringLiteral("guest-storage"))},
                                          m_clock.elapsed());
    }
}

void MachineProbes::pollAgain(const ProbeId &heavyProbe)
{
    for (const auto &schedule : m_schedules) {
        const bool isHeavy = schedule->channel() == ProbeChannel::Heavy;
        if (heavyProbe.isEmpty() ? !isHeavy : isHeavy)
            schedule->pollAgain(heavyProbe);
    }
}

bool MachineProbes::renewing() const
{
    return std::any_of(m_schedules.cbegin(), m_schedules.cend(), [this](const auto &schedule) {
        return schedule->renewing()
            || (m_deviceProbesSuspended && schedule->isRunningAnyOf(m_deviceProbes));
    });
}

void MachineProbes::suspendDeviceProbes(bool probesSuspended)
{
    if (std::exchange(m_deviceProbesSuspended, probesSuspended) == probesSuspended)
        return;
    updateBlockedProbes();
    if (probesSuspended)
        return;
    // The action may have changed volumes, and the next plan depends on them.
    for (const auto &schedule : m_schedules)
        schedule->scheduleNoLaterThan(m_deviceProbes, m_clock.elapsed());
}

void MachineProbes::setIgnoreTraces(bool always)
{
    m_ignoreTraces = always;
    for (const auto &schedule : m_schedules)
        schedule->setIgnoreTraces(always);
    adjustIntervals();
}

void MachineProbes::ping()
{
    for (const auto &schedule : m_schedules)
        schedule->ping();
}

void MachineProbes::pingOneReader()
{
    for (const auto &schedule : m_schedules) {
        if (schedule->requestEcho())
            return;
    }
}

template <typename F> bool MachineProbes::allActiveProbes(F predicate) const
{
    return std::all_of(m_schedules.cbegin(), m_schedules.cend(), [&](const auto &schedule) {
        const QList<Probe> &builtInList = schedule->probes();
        return std::all_of(builtInList.cbegin(), builtInList.cend(), [&](const Probe &probe) {
            return isBuiltInProbe(probe.id) || !isProbeEnabled(probe.id) || predicate(probe);
        });
    });
}

bool MachineProbes::haveAllReplied() const
{
    const auto hasReplied = [this](const Probe &probe) {
        return m_answered.contains(probe.id) || m_possiblyRunning.contains(probe.id);
    };
    m_haveAllReplied = m_facts && (m_haveAllReplied || allActiveProbes(hasReplied));
    return m_haveAllReplied;
}

QList<Probe> MachineProbes::probes() const
{
    QList<Probe> all;
    allActiveProbes([&all](const Probe &probe) {
        all << probe;
        return true;
    });
    return all;
}
} // namespace Core
