// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/journalentry.h"
#include "gui/actions/actionrecord.h"

#include <QMap>
#include <QPointer>

namespace Core
{
class Journal;
}

namespace Gui
{
// An action of this session, or one from the audit log.
struct Task {
    int id = 0;
    QString cluster;
    Core::Message title;
    std::optional<Core::Verb> verb;
    // The end time (UTC), or the start time if the action is running or was interrupted.
    QDateTime at;
    std::optional<Core::Outcome> outcome; // unset while the action runs
    QPointer<ActionRecord> record; // null for an earlier session
    qint64 auditId = 0; // set for a task of an earlier session
    Core::Message foundState; // the cluster's state after an interrupted action
    QString job = {}; // identifies a plan without a verb; empty for an audit entry of 1.0
    QStringList closes = {}; // the ids of the jobs that are over once it is done
    QString run = {}; // set for a task of an earlier session
    bool needsAttention = false;
};

// The running actions, and those that failed or were left unfinished. Such a task stays until it is
// dismissed or the same request succeeds. A dismissal is a note in the audit log, so it survives a
// restart. Main thread.
class TaskList : public QObject
{
    Q_OBJECT
public:
    using QObject::QObject;

    void add(ActionRecord &record);
    // Restores the cluster's tasks from the audit log, and writes its dismissals there.
    void setAuditLog(const QString &cluster, Core::Journal &log);
    // Adds or updates the actions that were interrupted when the program exited.
    void addInterrupted(const QList<Core::JournalEntry> &entries);
    void removeCluster(const QString &cluster);
    void dismiss(int id);

    QList<Task> running() const;
    QList<Task> unresolved() const; // newest first
    QList<Task> awaitingRetry() const; // the unresolved tasks that are not running again
    std::optional<Task> lastDone() const; // the latest action of this session, if it succeeded
    std::optional<Task> find(int id) const;
    // Whether the end of an earlier session has cut that run short.
    bool wasInterrupted(const QString &cluster, const QString &run) const;

signals:
    void changed();

private:
    void restore(const QString &cluster, const QList<Core::JournalEntry> &newestFirst);
    void addEntry(const Core::JournalEntry &entry);
    void onActionEnded(const ActionRecord &record);
    void writeDismissal(const Task &task);

    QList<Task> m_tasks;
    QMap<QString, QPointer<Core::Journal>> m_logs;
    int m_lastId = 0;
};
} // namespace Gui
