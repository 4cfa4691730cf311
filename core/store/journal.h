// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/journalfile.h"
#include "core/store/ownthread.h"

#include <QObject>
#include <QSet>

namespace Core
{
// Timeouts for waiting while another program locks the audit log, for example to read a large log.
// Before an action starts, a long wait is harmless, and giving up would fail the action. For later
// lines, a long wait would delay a running action.
struct JournalBusyTimeouts {
    std::chrono::milliseconds beforeAction{20'000};
    std::chrono::milliseconds otherwise{5'000};
};

// The audit log: who did what to which cluster, and the outcome. journal.db is append-only and
// shared by all clusters of a workstation's user. Runs in its own thread and may be called from any
// thread. Every future gets exactly one result, by value, in call order. A Storage error means that
// the disk is full, or that the file is read-only, from a newer release or newly found damaged; the
// next call tries to reopen it.
class Journal : public QObject
{
    Q_OBJECT
public:
    explicit Journal(const QString &path, QObject *parent = nullptr,
                     JournalBusyTimeouts busyTimeouts = {});
    ~Journal() override; // completes pending writes first

    QFuture<Expected<void>> open(); // the other calls open it on demand
    // The entry is on disk when the future returns its id; send nothing before that. The first call
    // after a damaged file was renamed also fails with Storage, so that the user is informed.
    QFuture<Expected<qint64>> recordIntent(const JournalEntry &entry);
    QFuture<Expected<void>> add(qint64 id, const JournalLine &line);
    QFuture<Expected<void>> recordFinalOutcome(qint64 id, const Outcome &outcome,
                                               const QDateTime &at, bool foundAtStart = false);
    // Returns at most `limit` entries, newest first.
    QFuture<Expected<QList<JournalEntry>>> entries(int limit = 1000);
    // This cluster's entries without an outcome: they are running, or the program crashed.
    QFuture<Expected<QList<JournalEntry>>> unfinished(const QString &cluster);
    // Reads every line, and reports the first one that was changed or is missing.
    QFuture<Expected<JournalCheck>> check();

signals:
    void written(qint64 id); // a line was added to this entry
    void quarantined(const QString &file); // a damaged file was replaced by a new one

private:
    void logFailureOnce(const Error &error);
    Expected<void> ensureFileOpen();
    Expected<qint64> begin(const QByteArray &line);
    // `of` is the entry's id, or 0 for a new entry.
    Expected<qint64> append(const QByteArray &line, qint64 of = 0);
    Expected<QList<JournalEntry>> read(); // the oldest first
    QFuture<Expected<void>> write(qint64 of, const QByteArray &line);

    // Used only by the worker thread.
    const JournalBusyTimeouts m_busyTimeouts;
    QString m_unreportedDamage; // a damaged file that is not reported yet
    QSet<qint64> m_issuedIds; // entry ids that were issued for the current file
    QSet<qint64> m_obsoleteIds; // ids issued for a renamed file, which now refer to other entries
    QString m_loggedFailure; // empty once the file works again
    JournalFile m_file;
    JournalReader m_reader;
    qint64 m_read = 0; // the last line read
    OwnThread m_thread;
};
} // namespace Core
