// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/run/runplan.h"

namespace Core
{
// The place on the nodes where other consoles read about a job.
class JobBoard
{
public:
    virtual ~JobBoard() = default;
    // Takes effect when the lease is next confirmed, renewed or released. Any thread.
    virtual void publish(const Job &job) = 0;
    // These skip the nodes that are unreachable.
    virtual Expected<void> storeRecord(const QString &file, const Job &job) = 0;
    virtual Expected<void> removeRecord(const QString &file) = 0;
};

struct JobOrigin {
    QString run;
    QString owner;
    QDateTime at;
};
Job jobOfPlan(const FreshPlan &fresh, const JobOrigin &origin);

// Calls runPlan(), and publishes the job's progress and end. A job with a shared record keeps it on
// the nodes from its first change until nothing is left to do.
Outcome runJob(const FreshPlan &fresh, const Job &job, Environment &environment, JobBoard &board,
               Cancellation &cancellation);
} // namespace Core
