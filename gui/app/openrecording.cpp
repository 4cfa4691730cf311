// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/app/openrecording.h"

#include "gui/training/training.h"

#include <QFileInfo>

namespace Gui
{
using namespace std::chrono_literals;

namespace
{
// Empty for a recording that is not a demo.
QString demoOriginOf(const QString &file)
{
    if (file == Training::trainingRecordingPath(Training::proxmox))
        return OpenRecording::tr(
            "Sample data: real Proxmox VE 9; simulated guests, ZFS and watchdog.");
    if (file == Training::trainingRecordingPath(Training::pacemaker))
        return OpenRecording::tr("Sample data: recorded on a Pacemaker test cluster.");
    if (file == Training::trainingRecordingPath(Training::failover))
        return OpenRecording::tr("Sample data: recorded on the simulated training cluster.");
    return {};
}
} // namespace

OpenRecording::OpenRecording(const QStringList &files, QDateTime moment)
    : m_file(files.value(0)), m_moment(std::move(moment)), m_session(files)
{
    using Core::ReplaySession;
    connect(&m_session, &ReplaySession::opened, this, &OpenRecording::onReplayOpened);
    connect(&m_session, &ReplaySession::failed, this, &OpenRecording::failed);
    connect(&m_session, &ReplaySession::graphsFailed, this, &OpenRecording::graphsFailed);
    connect(&m_session, &ReplaySession::eventHistoryReady, this, &ReplayControl::changed);
    connect(&m_session, &ReplaySession::graphsReady, this, [this] {
        m_curvesReady = true;
        emit changed();
    });
}

OpenRecording::~OpenRecording() = default;

QList<std::pair<std::chrono::milliseconds, std::chrono::milliseconds>>
OpenRecording::gapsOf(const Core::Recording &recording)
{
    constexpr auto shortest = 5s;
    QList<std::pair<std::chrono::milliseconds, std::chrono::milliseconds>> gaps;
    std::chrono::milliseconds last{0};
    for (const Core::Record &record : recording.records) {
        if (record.at - last >= shortest)
            gaps << std::pair(last, record.at);
        last = record.at;
    }
    return gaps;
}

void OpenRecording::onReplayOpened(bool complete)
{
    Core::Replay &replay = *m_session.replay();
    m_complete = complete;
    m_gaps = gapsOf(replay.recording());
    if (m_moment.isValid())
        seek(std::chrono::milliseconds(replay.recording().header.started.msecsTo(m_moment)));
    else if (Training::isTrainingRecording(
                 m_file)) // at its end, a demo has events, graphs and an incident
        seek(replay.duration());
    m_source = std::make_unique<StoreSource>(replay.store(), *m_session.monitor(), replay.clock());
    m_source->setForecasts(m_session.forecasts());
    m_source->setHistory(m_session.history());
    m_source->setReplay(this);
    connect(&replay, &Core::Replay::moved, this, &ReplayControl::changed);
    connect(&replay, &Core::Replay::playingChanged, this, &ReplayControl::changed);
    emit opened();
}

QString OpenRecording::cluster() const
{
    return m_session.replay()->recording().header.cluster;
}

QString OpenRecording::name() const
{
    return tr("%1, recording").arg(cluster().isEmpty() ? QFileInfo(m_file).fileName() : cluster());
}

ReplayState OpenRecording::state() const
{
    ReplayState state;
    state.file = QFileInfo(m_file).fileName();
    state.complete = m_complete;
    state.graphsReady = m_curvesReady;
    state.gaps = m_gaps;
    if (const Core::RecordedPast *past = m_session.past()) {
        state.eventsReady = true;
        state.events = past->events();
    }
    state.origin = demoOriginOf(m_file);
    if (const Core::Replay *replay = m_session.replay()) {
        state.started = replay->recording().header.started;
        state.duration = replay->duration();
        state.position = replay->position();
        state.speed = replay->speed();
        state.playing = replay->playing();
    }
    return state;
}

void OpenRecording::setPlaying(bool playing)
{
    if (Core::Replay *replay = m_session.replay())
        playing ? replay->play() : replay->pause();
}

void OpenRecording::setSpeed(double speed)
{
    if (Core::Replay *replay = m_session.replay())
        replay->setSpeed(speed);
    emit changed();
}

void OpenRecording::seek(std::chrono::milliseconds position)
{
    Core::Replay *replay = m_session.replay();
    if (!replay)
        return;
    // Seek to the end of the step, because events are timestamped there and would otherwise be
    // missed.
    const std::chrono::milliseconds rest = position % Core::Replay::step;
    replay->seek(rest > 0ms ? position - rest + Core::Replay::step : position);
}
} // namespace Gui
