// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/resync.h"

#include "gui/base/words.h"

#include <QCoreApplication>

#include <algorithm>

namespace Gui
{
namespace
{
struct ResyncText {
    Q_DECLARE_TR_FUNCTIONS(Gui::Resync)
};
constexpr double restartDrop = 5; // percentage points; new writes alone cause a smaller drop
constexpr qint64 longestResync = qint64(30) * 86'400; // seconds

bool isPaused(const Core::ReplicationView &resource)
{
    return std::ranges::any_of(resource.sides, [](const Core::DrbdResource &side) {
        const Core::DrbdConnection connection = Core::connectionOf(side);
        return connection == Core::DrbdConnection::PausedSyncS
            || connection == Core::DrbdConnection::PausedSyncT;
    });
}

Core::Bytes bytesLeft(const Core::ReplicationView &resource)
{
    if (resource.sync)
        return resource.sync->left;
    Core::Bytes most;
    for (const Core::DrbdResource &side : resource.sides)
        most = std::max(most, side.counters.outOfSync.value_or(Core::Bytes()));
    return most;
}

// DRBD reports no start time, but the amount copied and the average rate since then.
QDateTime estimatedStart(const Core::ReplicationView &resource, const QDateTime &now)
{
    if (!resource.sync)
        return now;
    const Core::SyncProgress &sync = *resource.sync;
    const qint64 rate = sync.average.value_or(sync.speed.value_or(Core::Bytes())).value;
    const qint64 elapsed = rate > 0 ? (sync.total.value - sync.left.value) / rate : 0;
    return now.addSecs(-std::clamp<qint64>(elapsed, 0, longestResync));
}

void carryOverStartTime(Resync &resync, const Resync &before, const QDateTime &now)
{
    const bool restarted
        = resync.percent && before.percent && *resync.percent < *before.percent - restartDrop;
    if (restarted || before.start > now) // a recording can be rewound
        return;
    // The first report with progress gives the first real estimate.
    resync.start = before.percent ? before.start : std::min(before.start, resync.start);
    if (resync.source.isEmpty())
        resync.source = before.source;
}
} // namespace

std::optional<Resync> resyncOf(const Core::ReplicationView &resource, const ClusterSource &source,
                               const QList<Resync> &before)
{
    const std::optional<Core::RunForecast> run = source.forecast(resource.name);
    const bool stalled = run && run->kind == Core::SyncKind::Resync
        && run->forecast.state == Core::ForecastState::Stalled;
    // A resync whose link is down has no target, and is shown as stalled.
    if (!resource.target && (!stalled || resource.state == Core::VerdictState::Unknown))
        return std::nullopt;

    const QDateTime now = source.now();
    Resync resync{.resource = resource.name,
                  .source = resource.source.value_or(Core::NodeName()),
                  .left = bytesLeft(resource),
                  .start = estimatedStart(resource, now)};
    if (resource.sync)
        resync.percent = resource.sync->percent;
    if (isPaused(resource)) {
        resync.state = Resync::State::Paused;
    } else if (stalled || (resource.sync && resource.sync->stalled)) {
        resync.state = Resync::State::Stalled;
    } else {
        if (resource.sync && resource.sync->speed)
            resync.rate = Core::Rate{double(resource.sync->speed->value)};
        if (run && run->forecast.state == Core::ForecastState::Running && run->forecast.remaining)
            resync.end = now.addMSecs(run->forecast.remaining->count());
    }
    const auto previous = std::ranges::find(before, resource.name, &Resync::resource);
    if (previous != before.end())
        carryOverStartTime(resync, *previous, now);
    return resync;
}

QList<Resync> resyncsOf(const ClusterView &view, const ClusterSource &source,
                        const QList<Resync> &before)
{
    QList<Resync> running;
    QList<Resync> waiting;
    for (const Core::ReplicationView &resource : view.replication) {
        if (const std::optional<Resync> resync = resyncOf(resource, source, before))
            (resync->state == Resync::State::Running ? running : waiting) << *resync;
    }
    return running + waiting;
}

QString resyncEndText(const Resync &resync, const QDateTime &now)
{
    if (!resync.end.isValid())
        return {};
    if (resync.end.toLocalTime().date() == now.toLocalTime().date())
        return ResyncText::tr("Estimated end: %1").arg(Words::clockMinutes(resync.end));
    return ResyncText::tr("Estimated end on %1").arg(Words::moment(resync.end));
}
} // namespace Gui
