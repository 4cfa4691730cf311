// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/forecasts.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/health/drbdpolicy.h"
#include "core/model/health/health.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto maxResyncResultAge = 3s; // maximum age of a result; the fast probes run every 750 ms
constexpr auto sampleTimeTolerance = 100ms; // ages are accurate to a few milliseconds

std::optional<Rate> minimumResyncRate(const Machine &machine, const DrbdResource &side)
{
    const DrbdConfig *config = freshFact(machine, machine.drbdConfig);
    const DrbdResourceConfig *resource = config ? resourceNamed(*config, side.name) : nullptr;
    return resource ? minimumRate(*resource) : std::nullopt;
}

bool reportsResync(const Machine &machine)
{
    const auto isRunning = [](const DrbdResource &resource) {
        return std::ranges::any_of(resource.peers, [](const DrbdPeer &peer) {
            return peer.sync || isSyncing(peer.connection);
        });
    };
    return machine.drbd.value && std::ranges::any_of(machine.drbd.value->resources, isRunning);
}
} // namespace

struct Forecasts::ResyncObservation {
    int sourceRank = 0; // rank: the sync source first, then a side that reports progress
    SyncKind kind = SyncKind::Resync;
    SyncSample sample; // at the time of the result, by Clock::elapsed()
    bool running = false; // false if no resync is running or pending
    SyncConditions conditions;
    // KiB written by its guests; on the target this includes the resync.
    std::optional<quint64> written;
};

Forecasts::Forecasts(const SnapshotStore &store, const Clock &clock, QObject *parent)
    : QObject(parent), m_store(store), m_clock(clock)
{
    m_timer.setInterval(500ms);
    connect(&m_timer, &QTimer::timeout, this, &Forecasts::sample);
    connect(&store, &SnapshotStore::published, this, &Forecasts::sample);
}

std::optional<RunForecast> Forecasts::of(const ResourceName &resource) const
{
    const auto run = m_runs.constFind(resource);
    return run == m_runs.constEnd() ? std::nullopt : std::optional(run->currentEstimate);
}

void Forecasts::start()
{
    m_timer.start();
}

void Forecasts::jumped()
{
    m_runs.clear();
    m_last.reset();
}

// DRBD prints no progress for a paused resync. The bitmap is exact to the KiB, while the progress
// of a large resync is in MiB.
std::optional<Forecasts::ResyncObservation>
Forecasts::readResyncState(const ReplicationView &view, const ClusterSnapshot &snapshot) const
{
    std::optional<ResyncObservation> found;
    for (auto side = view.sides.cbegin(); side != view.sides.cend(); ++side) {
        const Machine &machine = machineOf(snapshot, side.key());
        const auto age = m_store.age(machine.drbd.evidence);
        if (!freshFact(machine, machine.drbd) || !age || *age > maxResyncResultAge)
            continue;
        const DrbdPeer peer = side->peers.value(0);
        const bool source = peer.connection == DrbdConnection::SyncSource
            || peer.connection == DrbdConnection::PausedSyncS;
        const Bytes apart = side->counters.outOfSync.value_or(Bytes());
        ResyncObservation seen;
        seen.sourceRank = source ? 2 : peer.sync ? 1 : 0;
        seen.running = peer.sync || isSyncing(peer.connection);
        seen.kind = peer.sync ? peer.sync->kind : SyncKind::Resync;
        seen.sample = {m_clock.elapsed() - *age, apart};
        if (peer.sync && (seen.kind == SyncKind::Verify || !side->counters.outOfSync))
            seen.sample.left = peer.sync->left;
        seen.conditions = {peer.connection, side->flags, minimumResyncRate(machine, *side)};
        seen.written = source ? side->counters.dw : std::nullopt;
        if (!found || seen.sourceRank > found->sourceRank
            || (seen.sourceRank == found->sourceRank && seen.sample.left > found->sample.left))
            found = seen;
    }
    return found;
}

void Forecasts::sample()
{
    const std::chrono::milliseconds now = m_clock.elapsed();
    if (m_last && now - *m_last < 900ms)
        return;
    m_last = now;
    const SnapshotPtr snapshot = m_store.current();
    if (m_runs.isEmpty() && std::ranges::none_of(snapshot->machines, reportsResync))
        return;
    const QList<ReplicationView> views = replicationOf(*snapshot);
    m_runs.removeIf([&views](const auto &run) {
        return std::none_of(views.begin(), views.end(),
                            [&](const ReplicationView &view) { return view.name == run.key(); });
    });
    for (const ReplicationView &view : views) {
        if (const std::optional<ResyncObservation> seen = readResyncState(view, *snapshot))
            updateRunForecast(view.name, *seen);
    }
}

// A run whose link failed is kept until it resumes; a finished run is removed.
void Forecasts::updateRunForecast(const ResourceName &resource, const ResyncObservation &seen)
{
    const bool waits = m_runs.contains(resource) && !isConnected(seen.conditions.connection)
        && seen.sample.left.value > 0;
    if (!seen.running && !waits) {
        m_runs.remove(resource);
        return;
    }
    Run &run = m_runs[resource];
    if (run.currentEstimate.kind != seen.kind)
        run = {};
    if (!run.samples.isEmpty() && seen.sample.at - run.samples.last().at < sampleTimeTolerance)
        return;
    appendSyncSample(run.samples, seen.sample);
    SyncConditions conditions = seen.conditions;
    conditions.guestsWrite = run.written && seen.written && *seen.written > *run.written;
    run.written = seen.written;
    const Forecast now = forecast(run.samples, conditions);
    // An ongoing stall keeps its start time, which would jitter if the clock were read again.
    QDateTime since = run.currentEstimate.stalledSince;
    if (now.stalledSince != run.currentEstimate.forecast.stalledSince)
        since = now.stalledSince
            ? m_clock.now().addMSecs((*now.stalledSince - m_clock.elapsed()).count())
            : QDateTime();
    run.currentEstimate = {now, seen.kind, since};
}
} // namespace Core
