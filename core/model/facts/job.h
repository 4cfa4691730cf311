// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"
#include "core/base/names.h"
#include "core/model/facts/jobintent.h"

#include <QDateTime>
#include <QJsonObject>

#include <optional>

namespace Core
{
enum class JobState : quint8 {
    Unfinished, // it failed, was cancelled, or its console is gone
    Running,
    Done,
    Unwatched, // the user stopped waiting for a change that needs no further command
    Unreadable, // its record is damaged, or from a later release
};
// Stored, so these values must never change.
template <>
inline constexpr auto enumWords<JobState> = std::array{"unfinished", "running", "done", "unwatched",
                                                       "unreadable"};

// An action or a longer piece of work, as the nodes report it. Older records lack most fields.
struct Job {
    JobIntent intent;
    JobState state = JobState::Unfinished;
    Message title = {};
    QString owner = {}; // "user@host"
    QDateTime startedAt = {}; // by another computer's clock, so only for display
    QJsonObject request = {}; // its verb, as in the audit log
    NodeName node = {}; // the node that it works on; empty for the whole cluster
    bool leavesNodeUnfit = false; // that node must not run guests until the job is finished
    int step = -1;
    int steps = 0;
    Message phase = {};
    int progress = 0; // increases whenever the job advances
    QString file = {}; // its record on the nodes
    QList<Message> remaining = {}; // the stages that are not done
    QList<Message> leftovers = {}; // the temporary changes that it must still undo

    QString id() const;
    friend bool operator==(const Job &, const Job &) = default;
};
using Jobs = QList<Job>;

// The jobs according to one node.
struct NodeJobs {
    // The last action since the node booted. It is running only while its lease is unexpired.
    std::optional<Job> action;
    Jobs records;
    QStringList deniedFolders = {}; // this login cannot look for records in them
    friend bool operator==(const NodeJobs &, const NodeJobs &) = default;
};

constexpr auto updateRecordFile = "/var/lib/binome/update/record";
constexpr auto powerReturnFile = "/var/lib/binome/power-return";
constexpr auto stoppedGuestsFile = "/etc/pve/binome-stopped-guests";

// The path of the job's shared record. Empty if it has none, or one in a format of its own.
QString sharedRecordFile(const JobIntent &job);
} // namespace Core
