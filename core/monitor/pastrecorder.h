// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/monitor/clusterpast.h"
#include "core/store/history.h"

#include <QObject>
#include <QThreadPool>

#include <functional>

namespace Core
{
// Writes the changes of a ClusterPast to the history file. It reads the file first, and continues
// where the previous writer stopped, so that a handover between two processes neither loses nor
// repeats events. Main thread; never blocks.
class PastRecorder : public QObject
{
    Q_OBJECT
public:
    // A node's loss changes a thousand lanes and guests, whose notes take milliseconds to build. In
    // the background, they reach the history in order, and before the recorder is destroyed.
    enum class Encoding : quint8 { AtOnce, InBackground };

    // `history` must be open. It and `past` must outlive the recorder. `opened` is the start of the
    // session.
    PastRecorder(History &history, ClusterPast &past, QDateTime opened,
                 std::function<QDateTime()> now, Encoding encoding);
    void writeChanges(); // the first call reads the file

signals:
    void loaded(const Core::Past &stored); // emitted once

private:
    enum class State : quint8 { NotLoaded, Loading, Recording };

    struct Changes {
        QDateTime opened = {}; // valid if they continue the file after a gap
        QList<LaneChange> lanes = {};
        QList<TimedEvent> events = {}; // oldest first
        QMap<int, GuestHome> homes = {};
    };

    static QList<PastNote> notesOf(const Changes &changes);
    void load();
    void resume(const Past &stored);
    Changes changesSince(const QDateTime &from) const;
    void write(Changes changes);

    History &m_history;
    ClusterPast &m_past;
    const QDateTime m_opened;
    const std::function<QDateTime()> m_now;
    const Encoding m_encoding;
    State m_state = State::NotLoaded;
    quint64 m_nextEvent = 0; // the first event that is not written yet
    QThreadPool m_encoder; // one thread, which ends when it is idle
};
} // namespace Core
