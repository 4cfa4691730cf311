// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/probeschedule.h"

#include <QTimer>

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto minReplaceInterval = 60s;
constexpr auto echoInterval = 900ms; // sent with each poll, which saves a separate ping packet
// sshd allows ten channels per connection, shared with other commands; see Claim.
constexpr int maxRetiredStreams = 1;
constexpr size_t maxExtraStreams = 3;
constexpr auto probeBatchWindow = 60ms; // probes due within this time are sent in one packet
constexpr auto maxAlignedInterval = 2s; // the longest interval that is aligned across machines
constexpr auto maxBatchPause = 2s; // the longest pause after a batch of probes
constexpr auto settingsMaxAge = 5s;

// Short-interval probes run on all machines at the same moments, so that their results are merged,
// compared and painted together: one publication per poll, not one per machine. At least half an
// interval passes, regardless of what triggered the last run.
std::chrono::milliseconds nextDue(std::chrono::milliseconds due, std::chrono::milliseconds now,
                                  std::chrono::milliseconds period)
{
    if (period > maxAlignedInterval)
        return std::max(due + period, now + 50ms); // missed runs are skipped
    return ((now + period / 2) / period + 1) * period;
}
} // namespace

ProbeSchedule::ProbeSchedule(ProbeStreamSetup setup, Transport &transport, const Clock &clock,
                             QObject *parent)
    : QObject(parent), m_setup(std::move(setup)), m_transport(transport), m_clock(clock)
{
    m_due.fill(m_clock.elapsed(), m_setup.probes.size());
    for (int i = 0; i < m_setup.probes.size(); ++i)
        m_neverRun << i;
    startStream();
}

std::unique_ptr<ProbeStream> ProbeSchedule::newStream(Claim claim)
{
    ProbeStreamSetup setup = m_setup;
    setup.claim = claim;
    auto stream = std::make_unique<ProbeStream>(std::move(setup), m_transport, m_clock);
    connect(stream.get(), &ProbeStream::answered, this, &ProbeSchedule::handleProbeResult);
    connect(stream.get(), &ProbeStream::moved, this, &ProbeSchedule::takeTraceChange);
    return stream;
}

void ProbeSchedule::startStream()
{
    m_isUnusable = false;
    m_startedAt = m_clock.elapsed();
    m_stream = newStream(Claim::Standing);
    ProbeStream *stream = m_stream.get();
    connect(stream, &ProbeStream::echoed, this, &ProbeSchedule::echoed);
    connect(stream, &ProbeStream::started, this, [this] {
        emit started();
        if (std::exchange(m_error, std::nullopt))
            emit errorChanged();
        tick();
    });
    // A replaced stream ends later, and its end must not affect its successor.
    connect(stream, &ProbeStream::broken, this, [this, stream](const Error &error) {
        if (stream != m_stream.get())
            return;
        m_isUnusable = true;
        m_error = error;
        abandonRepoll();
        emit errorChanged();
    });
    connect(stream, &ProbeStream::closed, this, [this, stream] {
        if (stream != m_stream.get())
            return;
        m_isUnusable = true;
        abandonRepoll();
    });
}

QSet<ProbeId> ProbeSchedule::pendingProbeIds() const
{
    QSet<ProbeId> ids;
    const auto collect = [&](const ProbeStream *stream) {
        for (const int index : stream ? stream->running() : QList<int>())
            ids << m_setup.probes.at(index).id;
    };
    collect(m_stream.get());
    for (const auto &stream : m_retired)
        collect(stream.get());
    for (const auto &stream : m_extraStreams)
        collect(stream.get());
    return ids;
}

bool ProbeSchedule::hasAmbiguousHang() const
{
    return std::any_of(m_retired.cbegin(), m_retired.cend(),
                       [](const auto &stream) { return stream->running().size() > 1; });
}

void ProbeSchedule::keepAlive(const QStringList &plainIds)
{
    for (const auto &stream : m_retired)
        stream->keepAlive(plainIds);
}

bool ProbeSchedule::isRunningAnyOf(const QSet<ProbeId> &probes) const
{
    const auto runs = [&](const std::unique_ptr<ProbeStream> &stream) {
        const QList<int> indexes = stream->late() ? QList<int>() : stream->running();
        return std::any_of(indexes.cbegin(), indexes.cend(),
                           [&](int index) { return probes.contains(m_setup.probes.at(index).id); });
    };
    return runs(m_stream) || std::any_of(m_extraStreams.cbegin(), m_extraStreams.cend(), runs);
}

void ProbeSchedule::setBlockedProbes(const QSet<ProbeId> &probes)
{
    m_blockedProbes = probes;
}

void ProbeSchedule::scheduleAllNow()
{
    m_restUntil = {};
    m_due.fill(m_clock.elapsed());
    tick();
}

void ProbeSchedule::scheduleNoLaterThan(const QSet<ProbeId> &probes, std::chrono::milliseconds when)
{
    for (int i = 0; i < m_due.size(); ++i) {
        if (probes.contains(m_setup.probes.at(i).id))
            m_due[i] = std::min(m_due.at(i), when);
    }
}

void ProbeSchedule::runFollowersOf(const ProbeId &leader)
{
    for (int i = 0; i < m_due.size(); ++i) {
        if (m_setup.probes.at(i).follows != leader)
            continue;
        m_due[i] = m_clock.elapsed();
        m_triggeredFollowers << i;
        m_skipNextPause = m_skippedPause == 0ms;
        tickAfterPause();
    }
}

// An infrequent probe may wait until it is due, or a constantly changing log would keep triggering
// it. This does not apply to a probe whose result is never reused, as its traces are not a log.
void ProbeSchedule::takeTraceChange(int index)
{
    const Probe &probe = m_setup.probes.at(index);
    if (probe.period > maxAlignedInterval && probe.traces.cacheLifetime > 0s)
        return;
    m_due[index] = m_clock.elapsed();
    m_skipNextPause = m_skippedPause == 0ms;
    tickAfterPause(); // deferred, so that simultaneous changes share one line
}

void ProbeSchedule::tickAfterPause()
{
    const std::chrono::milliseconds rest
        = m_skipNextPause ? 0ms : m_restUntil - m_clock.elapsed() + 1ms;
    QTimer::singleShot(std::max(rest, 0ms), this, &ProbeSchedule::tick);
}

void ProbeSchedule::pollAgain(const ProbeId &only)
{
    const auto now = m_clock.elapsed();
    for (int i = 0; i < m_setup.probes.size(); ++i) {
        const bool known = m_setup.probes.at(i).setting && m_settledAt.contains(i)
            && now - m_settledAt.value(i) < settingsMaxAge;
        if (known || isProbeBlocked(i) || (!only.isEmpty() && m_setup.probes.at(i).id != only))
            continue;
        m_renewing << i;
        m_due[i] = now;
    }
    m_unsent = m_renewing;
    m_restUntil = {};
    if (isStreamLost())
        abandonRepoll(); // no reply can come for a while
    else
        tick();
}

void ProbeSchedule::reportLate(int index)
{
    const Probe &probe = m_setup.probes.at(index);
    emit answered(probe,
                  missingProbeResult(m_setup.machine, probe, m_clock, probeTimeoutError(probe)),
                  false);
}

void ProbeSchedule::abandonRepoll()
{
    m_unsent.clear();
    for (const int index : std::exchange(m_renewing, {}))
        reportLate(index);
}

void ProbeSchedule::slowDown(int factor)
{
    if (factor >= std::exchange(m_slowdown, factor))
        return;
    for (int i = 0; i < m_due.size(); ++i)
        m_due[i] = std::min(m_due.at(i), m_clock.elapsed() + factor * m_setup.probes.at(i).period);
}

void ProbeSchedule::ping()
{
    m_stream->ping();
}

bool ProbeSchedule::isProbeBlocked(int index) const
{
    const auto hangs = [index](const auto &stream) { return stream->running().contains(index); };
    return m_blockedProbes.contains(m_setup.probes.at(index).id)
        || std::any_of(m_retired.cbegin(), m_retired.cend(), hangs)
        || std::any_of(m_extraStreams.cbegin(), m_extraStreams.cend(), hangs);
}

void ProbeSchedule::tick()
{
    std::erase_if(m_retired, [](const auto &stream) { return stream->ended(); });
    std::erase_if(m_extraStreams, [](const auto &stream) { return stream->ended(); });
    checkOverdueProbes();
    if (isStreamLost() && mayReplaceStream()) {
        retireStream();
        startStream();
    }
    if (m_setup.channel == ProbeChannel::Heavy)
        distributeFirstRuns();
    const bool mayAsk = m_skipNextPause || !m_unsent.isEmpty() || m_clock.elapsed() >= m_restUntil;
    if (m_stream->idle() && mayAsk)
        sendDueProbes();
    m_stream->pingIfSilent();
    for (const auto &stream : m_extraStreams)
        stream->pingIfSilent();
}

// Sends one probe at a time to any free channel, since the slowest is not known in advance.
void ProbeSchedule::distributeFirstRuns()
{
    QList<int> waiting = probesAwaitingFirstRun();
    if (!waiting.isEmpty() && m_stream->idle())
        ask(*m_stream, {waiting.takeFirst()});
    for (const auto &stream : m_extraStreams) {
        if (stream->idle() && !waiting.isEmpty())
            ask(*stream, {waiting.takeFirst()});
        else if (stream->idle())
            stream->finish();
    }
    const auto startingStreams
        = std::count_if(m_extraStreams.cbegin(), m_extraStreams.cend(),
                        [](const auto &stream) { return !stream->hasReceivedHello(); });
    if (m_stream->hasReceivedHello() && !m_noFreeSlot)
        for (auto extraNeeded = waiting.size() - startingStreams;
             extraNeeded > 0 && m_extraStreams.size() < maxExtraStreams; --extraNeeded)
            startExtraStream();
}

void ProbeSchedule::startExtraStream()
{
    m_extraStreams.push_back(newStream(Claim::Beside));
    connect(m_extraStreams.back().get(), &ProbeStream::started, this, &ProbeSchedule::tick);
    connect(m_extraStreams.back().get(), &ProbeStream::broken, this,
            [this] { m_noFreeSlot = true; });
}

QList<int> ProbeSchedule::probesAwaitingFirstRun() const
{
    QList<int> indexes;
    for (const int i : m_neverRun) {
        if (!isProbeBlocked(i))
            indexes << i;
    }
    std::ranges::sort(indexes);
    return indexes;
}

// A late stream that eventually replies, for example after a brief link outage, stays in use.
bool ProbeSchedule::isStreamLost() const
{
    return m_isUnusable || m_stream->late();
}

bool ProbeSchedule::mayReplaceStream() const
{
    return m_clock.elapsed() - *m_startedAt >= minReplaceInterval
        && int(m_retired.size() + m_extraStreams.size()) < maxRetiredStreams;
}

void ProbeSchedule::checkOverdueProbes()
{
    const auto reportIfOverdue = [this](ProbeStream &stream) {
        const std::optional<QList<int>> late = stream.takeOverdueProbes();
        for (const int index : late.value_or(QList<int>()))
            reportLate(index);
        if (late)
            abandonRepoll(); // the probes queued after it are delayed too
        return late.has_value();
    };
    reportIfOverdue(*m_stream);
    // An extra channel that fails to start is dropped, and the main channel runs its probe.
    std::erase_if(m_extraStreams, [&](const auto &stream) {
        return reportIfOverdue(*stream) && !stream->hasReceivedHello();
    });
}

// A hung probe is left to end by itself. It is tracked until the machine reports that it ended.
void ProbeSchedule::retireStream()
{
    if (m_stream->ended())
        return;
    m_stream->finish();
    m_retired.push_back(std::move(m_stream));
}

void ProbeSchedule::sendDueProbes()
{
    const auto now = m_clock.elapsed();
    m_skipNextPause = false;
    QList<int> indexes;
    for (int i = 0; i < m_due.size(); ++i) {
        if (m_due.at(i) > now + probeBatchWindow || isProbeBlocked(i))
            continue;
        indexes << i;
    }
    if (!indexes.isEmpty())
        ask(*m_stream, indexes);
}

void ProbeSchedule::ask(ProbeStream &stream, const QList<int> &indexes)
{
    const auto now = m_clock.elapsed();
    const bool ignoreTraces = m_ignoreTraces
        || (m_unsent + m_triggeredFollowers).intersects({indexes.cbegin(), indexes.cend()});
    for (const int i : indexes) {
        m_due[i] = nextDue(m_due.at(i), now, m_slowdown * m_setup.probes.at(i).period);
        m_neverRun.remove(i);
        m_unsent.remove(i);
        m_triggeredFollowers.remove(i);
    }
    const bool echo = m_setup.channel == ProbeChannel::Fast && now - m_echoAt >= echoInterval;
    if (echo)
        m_echoAt = now;
    m_batchSentAt = now;
    m_skippedPause = std::max<std::chrono::milliseconds>(m_restUntil - now, 0ms);
    stream.ask(indexes, echo, ignoreTraces);
}

void ProbeSchedule::handleProbeResult(int index, const ProbeResult &result, bool same)
{
    const Probe &probe = m_setup.probes.at(index);
    if (!m_unsent.contains(index))
        m_renewing.remove(index);
    const auto now = m_clock.elapsed();
    if (result.error || result.exitCode != 0)
        m_settledAt.remove(index);
    else
        m_settledAt.insert(index, now);
    m_restUntil = now + std::min<std::chrono::milliseconds>(now - m_batchSentAt, maxBatchPause)
        + m_skippedPause;
    if (timedOut(result.exitCode)) {
        // The probe would hang again and delay the others. The probes queued after it are due now.
        m_restUntil = now;
        for (std::chrono::milliseconds &due : m_due)
            due = std::min(due, now);
        m_due[index] = now + std::max(m_slowdown * probe.period, 6 * probe.timeout);
    }
    if (probe.pauseAfter && m_due.at(index) > now) // unless another run was requested meanwhile
        m_due[index] = std::max(m_due.at(index), now + probe.pauseAfter(result));
    emit answered(probe, result, same);
    bool hasWork = !m_extraStreams.empty();
    for (int i = 0; !hasWork && m_stream->idle() && i < m_due.size(); ++i)
        hasWork = m_due.at(i) <= m_restUntil + probeBatchWindow && !isProbeBlocked(i);
    if (!hasWork)
        return;
    // Queued, since the stream may still be emitting signals. Probes that became due meanwhile, as
    // followers or through a change, do not wait for the next tick.
    if (!m_neverRun.isEmpty() || !m_extraStreams.empty())
        QMetaObject::invokeMethod(this, &ProbeSchedule::tick, Qt::QueuedConnection);
    else
        tickAfterPause();
}
} // namespace Core
