// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/clusterstop.h"
#include "core/incidents/incidentconditions.h"
#include "core/plan/verbs.h"
#include "core/store/journalentry.h"

// Relates the actions in the audit log to incidents. Pure.
namespace Core
{
// The action that was meant to cause the condition, which began at `since`. Null if there is none.
const JournalEntry *findPlannedActionFor(const QList<JournalEntry> &actions,
                                         const IncidentCondition &condition,
                                         const QDateTime &since);

// Whether the condition only shows that the setup is unfinished: a missing member while the cluster
// is being formed, or missing failover until shortly after the last stage. `actions` is sorted
// newest first. `failoverReadyAt` is when Failover was last seen ready, or invalid if it never was.
bool awaitsSetup(const IncidentCondition &condition, const QList<JournalEntry> &actions,
                 const QDateTime &failoverReadyAt, const QDateTime &now);
// Whether an action is stopping or starting the cluster, or has just failed to. `healthyAt` is when
// the cluster was last seen healthy.
ClusterStop::Intent clusterStopIntent(const QList<JournalEntry> &actions,
                                      const QDateTime &healthyAt, const QDateTime &now);

Message plannedCause(const JournalEntry &action);

// The start of the action with its reason and, once it has ended, its result with its commands.
QList<TimelineEntry> timelineOf(const JournalEntry &action);

// The value for IncidentRecord::drill; empty for other actions.
QString drillCodeOf(const JournalEntry &action);
} // namespace Core
