// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/recorder.h"

#include "core/base/finalcall.h"
#include "core/base/log.h"
#include "core/collect/recordindex.h"
#include "core/collect/recordingedit.h"

#include <QDir>

#include <utility>

namespace Core
{
class Recorder::Writer : public QObject
{
public:
    Writer(QString folder, RecordingHeader header, RecorderLimits limits, Recorder *owner)
        : m_folder(std::move(folder)), m_header(std::move(header)), m_limits(limits), m_owner(owner)
    {
    }

    void maintain()
    {
        if (m_ended)
            return;
        if (m_recording) {
            failOnError(m_recording->flush());
            m_file.flush();
        }
        thinOneFile();
    }
    void add(const Record &record, const QDateTime &now)
    {
        if (m_ended)
            return;
        if (m_recording
            && (m_recording->size() >= m_limits.fileBytes
                || record.at - m_offset >= m_limits.fileTime))
            finish();
        if (!m_recording && !startFile(now))
            return;
        failOnError(m_recording->add({record.at - m_offset, record.what}));
        m_latest.add(record);
        m_lastRecorded = now;
    }
    void keep(const QList<RecordedPeriod> &periods)
    {
        const Expected<void> stored = m_folder.keep(m_header.cluster, periods);
        m_mayThin = stored.has_value();
        if (!stored)
            qCWarning(lcStore) << logText(stored.error().what) << stored.error().detail;
    }
    void finish()
    {
        if (m_recording) {
            failOnError(m_recording->finish());
            m_file.flush();
            m_file.setFileTime(m_lastRecorded, QFileDevice::FileModificationTime);
        }
        m_recording.reset();
        m_file.close();
    }

private:
    bool startFile(const QDateTime &now)
    {
        RecordingHeader header = m_header;
        m_offset = std::chrono::milliseconds(m_header.started.msecsTo(now));
        header.started = now;
        m_folder.prune(m_limits.folderBytes - m_limits.fileBytes);
        findFilesToThin(now);
        m_file.setFileName(m_folder.unusedPath(header.cluster, now));
        if (!QDir().mkpath(m_folder.path()) || !m_file.open(QIODevice::WriteOnly)) {
            fail({ErrorKind::Storage,
                  Message::tr("The recording cannot be written: %1", {m_file.errorString()}),
                  m_file.fileName()});
            return false;
        }
        m_file.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
        m_recording = std::make_unique<RecordingWriter>(m_file, header);
        for (const Record &record : m_latest.stateAt({}))
            failOnError(m_recording->add(record));
        return true;
    }
    void findFilesToThin(const QDateTime &now)
    {
        m_toThin = m_folder.files(m_header.cluster);
        m_toThin.removeIf([&](const RecordingFile &file) {
            // Closing a cluster waits for this thread, so it reads no very large file.
            return file.isThinned() || file.bytes > 2 * m_limits.fileBytes
                || file.period.until.msecsTo(now) < m_limits.fullDetail.count();
        });
    }
    void thinOneFile()
    {
        if (!m_mayThin || m_toThin.isEmpty())
            return;
        if (const Expected<void> done = thinFile(m_folder, m_toThin.takeFirst()); !done)
            qCWarning(lcStore) << logText(done.error().what) << done.error().detail;
    }
    void failOnError(const Expected<void> &written)
    {
        if (!written)
            fail(written.error());
    }
    void fail(const Error &error)
    {
        if (std::exchange(m_ended, true))
            return;
        emit m_owner->failed(error);
    }

    const RecordingFolder m_folder;
    const RecordingHeader m_header;
    const RecorderLimits m_limits;
    Recorder *m_owner;
    QFile m_file;
    std::unique_ptr<RecordingWriter> m_recording;
    std::chrono::milliseconds m_offset{0}; // the start of the current file
    LatestRecords m_latest;
    QDateTime m_lastRecorded;
    QList<RecordingFile> m_toThin;
    bool m_mayThin = false;
    bool m_ended = false;
};

Recorder::Recorder(QString folder, RecordingHeader header, const Clock &clock,
                   RecorderLimits limits, QObject *parent)
    : QObject(parent), m_clock(clock), m_started(header.started),
      m_writer(new Writer(std::move(folder), std::move(header), limits, this))
{
    connect(&m_handOver, &QTimer::timeout, this, [this] {
        postRecordsToWriter();
        QMetaObject::invokeMethod(m_writer, [writer = m_writer] { writer->maintain(); });
    });
    m_handOver.start(limits.maintenanceInterval);
    m_thread.setObjectName(QStringLiteral("recorder"));
    m_writer->moveToThread(&m_thread);
    connect(&m_thread, &QThread::finished, m_writer, &QObject::deleteLater);
    m_thread.start();
}

Recorder::~Recorder()
{
    postRecordsToWriter();
    // Queued after all added records; quit() alone would leave them unwritten.
    postFinalCall(m_writer, [writer = m_writer, thread = &m_thread] {
        writer->finish();
        thread->quit();
    });
    m_thread.wait();
}

void Recorder::add(const ProbeResult &result)
{
    post({{}, result}); // redacted by the writer, off the main thread
}

void Recorder::add(const NodeName &machine, const Contact &contact)
{
    post({{}, RecordedContact{machine, contact}});
}

void Recorder::keep(const QList<RecordedPeriod> &periods)
{
    QMetaObject::invokeMethod(m_writer, [writer = m_writer, periods] { writer->keep(periods); });
}

void Recorder::post(Record record)
{
    const QDateTime now = m_clock.now();
    record.at = std::chrono::milliseconds(m_started.msecsTo(now));
    m_due.emplace_back(now, std::move(record));
}

void Recorder::postRecordsToWriter()
{
    QMetaObject::invokeMethod(m_writer, [writer = m_writer, due = std::exchange(m_due, {})] {
        for (const auto &[now, record] : due)
            writer->add(record, now);
    });
}
} // namespace Core
