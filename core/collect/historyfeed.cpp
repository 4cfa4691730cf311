// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/historyfeed.h"

#include "core/collect/replay.h"

namespace Core
{
using namespace std::chrono_literals;

HistoryFeed::HistoryFeed(const SnapshotStore &store, History &history, const Clock &clock,
                         QObject *parent)
    : QObject(parent), m_store(store), m_history(history), m_clock(clock)
{
    m_timer.setInterval(500ms); // a timer of 1 s would miss a second now and then
    connect(&m_timer, &QTimer::timeout, this, &HistoryFeed::sample);
}

void HistoryFeed::start()
{
    m_timer.start();
}

void HistoryFeed::sample()
{
    const QDateTime now = m_clock.now();
    const qint64 second = now.toSecsSinceEpoch();
    if (second == m_last)
        return;
    m_last = second;
    const AnsweredAt answeredAt = [this](const EvidenceRef &evidence) {
        const auto seen = m_store.lastSeen(evidence.machine, evidence.probe);
        return seen ? seen->at : QDateTime();
    };
    const QList<SeriesValue> values = m_sampler.sample(*m_store.current(), answeredAt, now);
    if (!values.isEmpty())
        m_history.addLater(second, values);
}

namespace
{
constexpr auto maxSampleGap = 60s;
}

Expected<void> recordHistory(const Recording &recording, History &history,
                             const std::atomic_bool *stop)
{
    ReplayClock clock(recording.header.started);
    SnapshotStore store(clock);
    RecordPlayer player(store, recording);
    HistoryFeed feed(store, history, clock);
    std::chrono::milliseconds second = 0s;
    const auto close = [&] { // each second stores the value known at its end
        clock.set(second);
        player.publish();
        feed.sample();
        second += 1s;
    };
    for (const Record &record : recording.records) {
        if (stop && *stop)
            return failure(ErrorKind::Cancelled, Message::tr("Cancelled"));
        // Long after the last record, no result is recent enough to give a value.
        if (record.at - second > maxSampleGap)
            second = std::chrono::floor<std::chrono::seconds>(record.at);
        while (record.at > second)
            close();
        player.add(record);
    }
    close();
    QFuture<Expected<void>> written = history.flush();
    written.waitForFinished();
    return written.result();
}
} // namespace Core
