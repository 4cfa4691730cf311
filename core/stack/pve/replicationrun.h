// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// One run of a replication job, from the request to its result. Follows the guest if it moves.
class ReplicationRun
{
public:
    struct State {
        NodeName source;
        PveReplicationRun copy;
        bool inProgress = false; // unlike PveReplicationRun::running, false if the process has died
        bool schedulerIsBusy = false; // the source's scheduler is running any job
    };

    // `nodes`: the job's source and target, in any order.
    ReplicationRun(int guest, QString job, QList<NodeName> nodes);

    Command command() const;
    // Returns nullopt while neither node reports the guest, as during a move.
    std::optional<State> read(Shell &shell) const;
    // Waits for a run in progress, requests a new one and waits for its result.
    Expected<void> execute(Shell &shell);
    // The same in two parts, so that one round of the scheduler runs several jobs.
    void requestEarly(Shell &shell);
    Expected<void> awaitResult(Shell &shell);
    // Whether the job has succeeded since the request.
    bool hasSucceeded(const PveReplicationRun &copy) const;

private:
    Expected<void> request(Shell &shell, const State &state);
    void report(Shell &shell, const Message &progress);

    int m_guest;
    QString m_job;
    QList<NodeName> m_nodes;
    std::optional<State> m_requested; // the state when the run was requested
    Message m_progress;
};
} // namespace Core
