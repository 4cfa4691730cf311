// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/forecast.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace Core
{
namespace
{
using Milliseconds = std::chrono::milliseconds;
using namespace std::chrono_literals;

constexpr Milliseconds averagingWindow = 5min; // averaging window for the estimate
constexpr Milliseconds present = 10s;
constexpr Milliseconds recentChangeWindow = 30s; // window for reporting a changed estimate
constexpr double minReportedChange
    = 0.2; // smallest reported change, as a share of the remaining time

// The mean rate over the `time` before a sample, or over all earlier samples if they cover less.
// Growth of the remaining amount is not subtracted from the amount copied.
Rate meanRateBefore(const QList<SyncSample> &samples, qsizetype last, Milliseconds time)
{
    qint64 copied = 0;
    qsizetype i = last;
    for (; i > 0 && samples[last].at - samples[i].at < time; --i)
        copied += std::max<qint64>(0, samples[i - 1].left.value - samples[i].left.value);
    const double seconds = std::chrono::duration<double>(samples[last].at - samples[i].at).count();
    return {seconds > 0 ? double(copied) / seconds : 0};
}

// The last time at which any data was copied.
Milliseconds lastProgressTime(const QList<SyncSample> &samples)
{
    for (qsizetype i = samples.size() - 1; i > 0; --i) {
        if (samples[i].left < samples[i - 1].left)
            return samples[i].at;
    }
    return samples.first().at;
}

// Drops the samples before the last stall, as the earlier rate is a poor predictor.
QList<SyncSample> samplesSinceStall(const QList<SyncSample> &samples)
{
    for (qsizetype i = samples.size() - 1; i > 0; --i) {
        if (samples[i].left == samples[i - 1].left
            && samples[i].at - samples[i - 1].at >= stallAfter)
            return samples.mid(i);
    }
    return samples;
}

// Uses the fastest and slowest rates over windows of an eighth of the remaining time, since
// extremes average out in a long resync. The minimum margin on each side shrinks with progress:
// half of the remaining time at the start, a quarter of it at the midpoint.
void setRange(Forecast &forecast, const QList<SyncSample> &samples)
{
    const Milliseconds expected = *forecast.remaining;
    const Milliseconds seen = samples.last().at - samples.first().at;
    const Milliseconds stretch = std::clamp<Milliseconds>(expected / 8, present, 2min);
    Rate slowest = forecast.rate;
    Rate fastest = forecast.rate;
    for (qsizetype i = samples.size() - 1; samples[i].at - samples.first().at >= stretch; --i) {
        const Rate rate = meanRateBefore(samples, i, stretch);
        slowest.bytesPerSecond = std::min(slowest.bytesPerSecond, rate.bytesPerSecond);
        fastest.bytesPerSecond = std::max(fastest.bytesPerSecond, rate.bytesPerSecond);
    }
    const double unobservedShare = double(expected.count()) / double((expected + seen).count());
    const Milliseconds margin = std::max<Milliseconds>(
        2s, Milliseconds(std::llround(double(expected.count()) * unobservedShare / 2)));
    const Milliseconds soonest = timeToCopy(forecast.left, fastest).value_or(expected);
    forecast.earliest = std::max<Milliseconds>(0ms, std::min(soonest, expected - margin));
    if (const auto last = timeToCopy(forecast.left, slowest))
        forecast.latest = std::max(*last, expected + margin);
}

// A cause that has a flag letter in /proc/drbd.
struct FlagCause {
    qsizetype position;
    char16_t letter;
    const char *description;
};
constexpr std::array flagCauses{
    FlagCause{3, u'u', QT_TRANSLATE_NOOP("Core", "paused on this side (pause-sync)")},
    FlagCause{2, u'p', QT_TRANSLATE_NOOP("Core", "paused on the other side (pause-sync)")},
    FlagCause{1, u'a', QT_TRANSLATE_NOOP("Core", "waiting for another resource (resync-after)")},
    FlagCause{0, u's', QT_TRANSLATE_NOOP("Core", "I/O is suspended")},
    FlagCause{4, u'd', QT_TRANSLATE_NOOP("Core", "I/O is suspended")},
    FlagCause{4, u'n', QT_TRANSLATE_NOOP("Core", "the replication link is congested")},
    FlagCause{4, u'a', QT_TRANSLATE_NOOP("Core", "the replication link is congested")},
    FlagCause{4, u'b', QT_TRANSLATE_NOOP("Core", "the disk is congested")}};

Message resyncDelayReason(const SyncConditions &conditions, const Forecast &forecast)
{
    if (conditions.connection != DrbdConnection::Unknown && !isConnected(conditions.connection))
        return Message::tr("the replication link is down");
    for (const FlagCause &flagCause : flagCauses) {
        if (flagCause.position < conditions.flags.size()
            && conditions.flags[flagCause.position] == flagCause.letter)
            return message(flagCause.description);
    }
    if (forecast.state == ForecastState::Stalled)
        return Message::tr("DRBD reports no reason");
    const double least = conditions.minimum.value_or(Rate()).bytesPerSecond;
    if (conditions.guestsWrite && forecast.rate.bytesPerSecond <= least * 1.25)
        return Message::tr("throttled to c-min-rate while guests write");
    return {};
}

Forecast baseForecast(const QList<SyncSample> &samples, const SyncConditions &conditions)
{
    Forecast result;
    if (samples.isEmpty())
        return result;
    result.at = samples.last().at;
    result.left = {std::max<qint64>(0, samples.last().left.value)};
    if (result.left.value == 0) {
        result.state = ForecastState::Done;
        result.remaining = result.earliest = result.latest = 0ms;
        return result;
    }
    const Milliseconds since = lastProgressTime(samples);
    const bool stopped = conditions.connection != DrbdConnection::Unknown
        && (!isConnected(conditions.connection)
            || conditions.connection == DrbdConnection::PausedSyncS
            || conditions.connection == DrbdConnection::PausedSyncT);
    if (stopped || result.at - since >= stallAfter) {
        result.state = ForecastState::Stalled;
        result.stalledSince = since;
    } else if (const QList<SyncSample> kept = samplesSinceStall(samples); kept.size() > 1) {
        result.state = ForecastState::Running;
        result.rate = meanRateBefore(kept, kept.size() - 1, present);
        result.remaining
            = timeToCopy(result.left, meanRateBefore(kept, kept.size() - 1, averagingWindow));
        if (result.remaining)
            setRange(result, kept);
    }
    if (result.state != ForecastState::Unknown)
        result.cause = resyncDelayReason(conditions, result);
    return result;
}

// Explains a recent jump in the estimate or in the remaining amount.
Message estimateChangeNotice(const QList<SyncSample> &samples, const SyncConditions &conditions,
                             const Forecast &currentEstimate)
{
    qsizetype before = samples.size();
    Bytes more;
    while (before > 1 && currentEstimate.at - samples[before - 1].at < recentChangeWindow) {
        --before;
        more.value
            += std::max<qint64>(0, samples[before].left.value - samples[before - 1].left.value);
    }
    if (more.value > 0)
        return Message::tr("%1 more to sync because of new writes", {more});
    const Forecast then = baseForecast(samples.first(before), conditions);
    if (!currentEstimate.remaining || !then.remaining)
        return {};
    const Milliseconds later
        = currentEstimate.at + *currentEstimate.remaining - then.at - *then.remaining;
    if (double(std::abs(later.count()))
        <= double(currentEstimate.remaining->count()) * minReportedChange + 2000)
        return {};
    return message(later > 0ms
                       ? QT_TRANSLATE_NOOP("Core", "%1 later than estimated; the rate is now %2")
                       : QT_TRANSLATE_NOOP("Core", "%1 earlier than estimated; the rate is now %2"),
                   {std::chrono::abs(later), currentEstimate.rate});
}
} // namespace

void appendSyncSample(QList<SyncSample> &samples, const SyncSample &next)
{
    const qsizetype last = samples.size() - 1;
    if (last > 0 && samples[last].left == next.left && samples[last - 1].left == next.left)
        samples[last].at = next.at;
    else
        samples << next;
    while (samples.size() > 2 && next.at - samples[1].at > forecastMemory)
        samples.removeFirst();
}

Forecast forecast(const QList<SyncSample> &samples, const SyncConditions &conditions)
{
    Forecast result = baseForecast(samples, conditions);
    if (result.state == ForecastState::Running)
        result.notice = estimateChangeNotice(samples, conditions, result);
    return result;
}

std::optional<std::chrono::milliseconds> timeToCopy(Bytes amount, Rate rate)
{
    constexpr double longest = 10.0 * 365 * 86'400; // seconds
    if (!(rate.bytesPerSecond * longest > double(amount.value)))
        return std::nullopt;
    return Milliseconds(std::llround(double(amount.value) / rate.bytesPerSecond * 1000));
}
} // namespace Core
