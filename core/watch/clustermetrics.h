// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/collect/snapshotstore.h"
#include "core/incidents/incidentrecord.h"
#include "core/model/health/clusterview.h"
#include "core/monitor/clustermonitor.h"
#include "core/watch/metricset.h"

// The metrics of one cluster. A value that is unknown has no sample. Names and labels are a public
// interface, see binomectl-watch(1).
namespace Watch
{
void addStateMetrics(MetricSet &metrics, const QString &cluster, const Core::ClusterView &view,
                     const Core::SnapshotStore &store);
// `heldIncidents`: see Announcer::heldIncidents().
void addProblemMetrics(MetricSet &metrics, const QString &cluster,
                       const QList<Core::TrackedProblem> &problems,
                       const QStringList &heldIncidents);
void addIncidentMetrics(MetricSet &metrics, const QString &cluster,
                        const QList<Core::IncidentRecord> &records);
} // namespace Watch
