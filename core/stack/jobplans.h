// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// The plans for an unfinished job, by its id. Pure.
namespace Core
{
// A repair and a stage of the setup need more input, and are resumed by their own planners.
ActionPlan planJobResumption(const QString &id, const ClusterSnapshot &snapshot);
// Removes the record of a job whose work is done.
ActionPlan planJobClosing(const QString &id, const ClusterSnapshot &snapshot);
// Removes the job's record, and leaves the cluster as it is.
ActionPlan planJobAbandonment(const QString &id, const ClusterSnapshot &snapshot);
} // namespace Core
