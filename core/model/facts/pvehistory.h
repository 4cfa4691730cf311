// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDateTime>
#include <QList>
#include <QString>

#include <optional>

// The task and HA logs of a Proxmox VE node. Times are in UTC, by the node's clock.
namespace Core
{
enum class PveTaskState : quint8 { Unknown, Running, Succeeded, Warnings, Failed };

// An entry of /var/log/pve/tasks, from any user.
struct PveTask {
    QString upid;
    QString type; // "qmstart", "vzdump"
    QString object; // "100", "vm:100" or "local"; may be empty
    int guest = 0; // 0 if the task is not about one guest
    QString user;
    QDateTime started;
    QDateTime ended; // invalid if still running
    PveTaskState state = PveTaskState::Unknown;
    QString status; // Proxmox's text: "OK", "migration aborted"
    QString cause; // the first error in the log of a failed task; empty if not read
    friend bool operator==(const PveTask &, const PveTask &) = default;
};
using PveTasks = QList<PveTask>; // newest first

// A journal entry of pve-ha-crm or pve-ha-lrm.
struct PveHaMessage {
    QDateTime at;
    int guest = 0; // 0 if the message names no guest
    QString text;
    friend bool operator==(const PveHaMessage &, const PveHaMessage &) = default;
};
using PveHaMessages = QList<PveHaMessage>; // oldest first

// The backups of one guest that ran on this node. An invalid time means that none is logged.
struct PveBackup {
    int guest = 0;
    QDateTime succeeded;
    QDateTime failed;
    QString error; // the error of the failed backup
    QDateTime destroyed; // earlier backups belong to another guest with the same id
    friend bool operator==(const PveBackup &, const PveBackup &) = default;
};
using PveBackups = QList<PveBackup>; // by guest

// What the scheduler of one node has stored about a job of jobs.cfg.
struct PveJobState {
    enum class Event : quint8 { Created, Started, FailedToStart };
    Event last = Event::Created;
    QDateTime at = {}; // of that event
    // Set if the job was rescheduled or enabled since then, or if the scheduler was restarted.
    QDateTime updated = {};
    friend bool operator==(const PveJobState &, const PveJobState &) = default;
};

// An enabled backup job of jobs.cfg or vzdump.cron.
struct PveBackupJob {
    QString schedule; // a calendar event
    QString node; // restricts the job to the guests on this node; empty means any node
    bool coversAll = false;
    QList<int> guests; // the included guests or, with coversAll, the excluded ones
    QString id = {}; // empty in vzdump.cron
    QDateTime fileChangedAt = {}; // the change may have concerned another job
    QDateTime guestsChangedAt = {}; // the same, but includes the file that defines the job's pool
    std::optional<PveJobState> state = {};
    friend bool operator==(const PveBackupJob &, const PveBackupJob &) = default;
};
struct PveBackupJobs {
    QList<PveBackupJob> jobs;
    QDateTime readAt; // with the node's UTC offset
    friend bool operator==(const PveBackupJobs &, const PveBackupJobs &) = default;
};
} // namespace Core
