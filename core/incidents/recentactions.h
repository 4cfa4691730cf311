// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/observedactions.h"
#include "core/store/journalentry.h"

#include <QObject>
#include <QPointer>

#include <functional>

namespace Core
{
class Journal;

// The actions on one cluster: those in the audit log, which other processes write too, and those
// that the nodes report. Main thread.
class RecentActions : public QObject
{
    Q_OBJECT
public:
    explicit RecentActions(std::function<QDateTime()> now) : m_now(std::move(now)) { }

    // Follows the audit log for as long as it exists.
    void follow(Journal &journal, const QString &cluster);
    void observe(const ClusterSnapshot &snapshot);
    // Newest first. While an action runs, the nodes know better than the audit log whether its
    // console is alive.
    const QList<JournalEntry> &all() const { return m_all; }
    QList<JournalEntry>
    forTimelines() const; // without that knowledge, so that their times are stable

    void readIfOlderThan(std::chrono::milliseconds age);
    // Reads the log unless it was just read. Returns true while the caller should wait for the
    // result. The wait is limited, so that a busy log cannot delay an alert.
    bool awaitFreshRead();

signals:
    void changed(); // emitted after each read

private:
    void merge();
    qsizetype indexInAuditLog(const JournalEntry &observed) const; // -1 if it is not there

    const std::function<QDateTime()> m_now;
    QPointer<Journal> m_journal;
    QString m_cluster;
    QList<JournalEntry> m_actions; // from the audit log
    ObservedActions m_observed;
    QList<JournalEntry> m_merged; // the entries of m_observed that are in m_all
    QList<JournalEntry> m_all;
    QDateTime m_requested;
    bool m_isReading = false;
};
} // namespace Core
