// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/replaysession.h"

#include "core/base/whendone.h"
#include "core/collect/historyfeed.h"
#include "core/collect/recordingedit.h"

#include <QFile>
#include <QThreadPool>

namespace Core
{
namespace
{
struct IndexedRecording {
    std::shared_ptr<const Recording> recording;
    RecordIndex index;
};

Expected<Recording> readRecordingFile(const QString &name)
{
    QFile file(name);
    if (!file.open(QIODevice::ReadOnly))
        return failure(ErrorKind::Storage,
                       Message::tr("%1 cannot be read: %2", {name, file.errorString()}));
    return readRecording(file);
}

Expected<IndexedRecording> readRecordingFiles(const QStringList &names)
{
    Expected<Recording> joined = readRecordingFile(names.value(0));
    for (const QString &name : names.mid(1)) {
        Expected<Recording> next = readRecordingFile(name);
        if (!joined)
            joined = std::move(next);
        else if (next)
            appendRecording(*joined, *next);
        else
            joined->complete = false;
    }
    if (!joined)
        return tl::unexpected(joined.error());
    const auto recording = std::make_shared<const Recording>(std::move(*joined));
    return IndexedRecording{recording, RecordIndex(recording->records)};
}

template <typename Job> auto runOnThreadPool(Job job)
{
    return QtFuture::makeReadyFuture().then(QThreadPool::globalInstance(), std::move(job));
}
} // namespace

ReplaySession::ReplaySession(QStringList files)
    : m_files(std::move(files)), m_stop(std::make_shared<std::atomic_bool>(false))
{
}

ReplaySession::~ReplaySession()
{
    // The history must outlive the thread that writes it. That thread stops within one second of
    // recorded time.
    *m_stop = true;
    if (m_curves.isValid())
        m_curves.waitForFinished();
    if (m_computingPast.isValid())
        m_computingPast.waitForFinished();
}

void ReplaySession::open()
{
    const auto reading = runOnThreadPool([files = m_files] { return readRecordingFiles(files); });
    whenDone(reading, this, [this](const Expected<IndexedRecording> &done) {
        if (done)
            take(done->recording, done->index);
        else
            emit failed(done.error());
    });
}

void ReplaySession::take(const std::shared_ptr<const Recording> &recording,
                         const RecordIndex &index)
{
    m_replay = std::make_unique<Replay>(recording, index);
    m_forecasts = std::make_unique<Forecasts>(m_replay->store(), m_replay->clock());
    connect(m_replay.get(), &Replay::moved, m_forecasts.get(), &Forecasts::sample);
    connect(m_replay.get(), &Replay::jumped, m_forecasts.get(), &Forecasts::jumped);
    m_monitor = std::make_unique<ClusterMonitor>(m_replay->store(), m_replay->clock());
    connect(m_replay.get(), &Replay::jumped, this, &ReplaySession::restartMonitor);
    computeEventHistory(recording);
    m_history = std::make_unique<History>(m_folder.filePath(QStringLiteral("history.db")));
    m_curves = runOnThreadPool([recording, history = m_history.get(), opening = m_history->open(),
                                stop = m_stop]() mutable {
        opening.waitForFinished();
        const Expected<void> ready = opening.result();
        return ready ? recordHistory(*recording, *history, stop.get()) : ready;
    });
    whenDone(m_curves, this, [this](const Expected<void> &done) {
        if (done)
            emit graphsReady();
        else
            emit graphsFailed(done.error());
    });
    emit opened(recording->complete);
}

void ReplaySession::computeEventHistory(const std::shared_ptr<const Recording> &recording)
{
    m_computingPast = runOnThreadPool(
        [recording, stop = m_stop] { return RecordedPast::of(*recording, *stop); });
    whenDone(m_computingPast, this, [this](const RecordedPast &computed) {
        m_past = computed;
        restartMonitor();
        connect(m_replay.get(), &Replay::moved, this, [this] {
            m_monitor->setRecordedIncidents(m_past->incidentsAt(m_replay->clock().now()));
        });
        emit eventHistoryReady();
    });
}

void ReplaySession::restartMonitor()
{
    const RecordedPast known = m_past.value_or(RecordedPast());
    const QDateTime now = m_replay->clock().now();
    m_monitor->restart(m_replay->store().current(), known.clusterHistoryAt(now),
                       known.incidentsAt(now));
}
} // namespace Core
