// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/clock.h"
#include "core/collect/recording.h"
#include "core/store/recordingfolder.h"

#include <QFile>
#include <QObject>
#include <QThread>
#include <QTimer>

namespace Core
{
struct RecorderLimits {
    qint64 fileBytes = 4 * 1024 * 1024; // a new file starts at this size
    // Size limit for all recordings in the folder. The oldest are deleted first.
    qint64 folderBytes = 448 * 1024 * 1024;
    std::chrono::milliseconds fileTime = std::chrono::hours(1); // a new file starts after this
    std::chrono::milliseconds fullDetail = std::chrono::hours(24); // older files are thinned
    // The interval at which the file is flushed and one old file is thinned. A crash loses at most
    // this much.
    std::chrono::milliseconds maintenanceInterval = std::chrono::seconds(5);
};

// Records a cluster into a RecordingFolder, on a worker thread. Each file starts with the current
// state, so that it can be replayed alone. A full disk stops only the recording. Main thread.
class Recorder : public QObject
{
    Q_OBJECT
public:
    Recorder(QString folder, RecordingHeader header, const Clock &clock, RecorderLimits limits = {},
             QObject *parent = nullptr);
    ~Recorder() override; // writes all pending records

    void add(const ProbeResult &result);
    void add(const NodeName &machine, const Contact &contact);
    // The periods that are neither thinned nor pruned. Nothing is thinned before the first call.
    void keep(const QList<RecordedPeriod> &periods);

signals:
    void failed(const Core::Error &error); // emitted at most once

private:
    class Writer;
    // Records with the time at which each was observed.
    using PendingRecords = QList<std::pair<QDateTime, Record>>;
    void post(Record record);
    void postRecordsToWriter();

    const Clock &m_clock;
    const QDateTime m_started;
    // Passed to the writer thread just before each flush, because waking it for every result costs
    // more than writing.
    PendingRecords m_due;
    QTimer m_handOver;
    QThread m_thread;
    Writer *m_writer; // lives in the thread
};
} // namespace Core
