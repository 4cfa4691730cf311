// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"

// The jobs of a cluster, merged from the reports of its nodes.
namespace Core
{
Jobs reportedActions(const ClusterSnapshot &snapshot); // the last one of each node; may have ended
std::optional<Job> runningAction(const ClusterSnapshot &snapshot);
// Whether the action is that of another release, which publishes only its owner.
inline bool isUndescribed(const Job &action)
{
    return action.intent.run.isEmpty();
}

// Whether the list of stopped guests is the job's only record: release 1.0 wrote no other, and no
// other survives a reboot.
bool isListOfStoppedGuests(const Job &job);

Jobs jobsOf(const ClusterSnapshot &snapshot); // the running, unfinished and unreadable ones

// Whether the job is the stage of the setup that rebuilds a node or its disk.
bool isReplacement(const JobIntent &job);

Message stillToDoText(const QList<Message> &stages); // "Still to do: Rejoin; Copy the data"
Message jobTitle(const Job &job);
Message jobStatusText(const Job &job); // who runs it since when, and how far it is
Message runningJobText(const Job &job); // the title and the status
} // namespace Core
