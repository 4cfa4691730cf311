// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/stack/pve/guestbackups.h"

// Whether the scheduled backups have run. Proxmox VE records no time for a change to a job, so the
// age of a job follows from its file and from the schedulers' state. Pure; any thread.
namespace Core
{
// Whether the job had its current schedule when its last run was due.
enum class JobAge : quint8 { New, Unknown, ProbablyOld, Old };

struct ScheduledBackup {
    PveBackupJob job;
    QDateTime due = {}; // the latest run that should have finished; without one, the job is new
    QDateTime previous = {}; // the run before that
    JobAge age = JobAge::New;
    QMap<NodeName, PveJobState> states = {};
};

enum class MissedRun : quint8 {
    No,
    Probably, // unless the job, or its list of guests, has changed since
    Yes
};

QList<ScheduledBackup> scheduledBackups(const PveBackupJobs &config,
                                        const ClusterSnapshot &snapshot);
bool coversGuest(const PveBackupJob &job, const GuestView &guest);
// For a guest that the job covers.
MissedRun missedRunOf(const ScheduledBackup &run, const GuestView &guest, const GuestBackup &backup,
                      const ClusterSnapshot &snapshot);
// A job for all guests leaves a task on each node, however new the guests are.
MissedRun missedRunOn(const ScheduledBackup &run, const Machine &node);
} // namespace Core
