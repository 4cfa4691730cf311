// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"
#include "core/model/health/clusterview.h"

// What became of the writes that an incident left on the old node: saved, or erased.
namespace Core
{
// The ids of those that have failed over to a replica during the incident.
QStringList guestsWithNewerWrites(const IncidentRecord &record);
// Whether the nodes' volumes have yet to show that for one of its guests.
bool awaitsFateOfNewerWrites(const IncidentRecord &record, const ClusterSnapshot &snapshot);
QList<TimelineEntry> fateOfNewerWritesEntries(const IncidentRecord &record,
                                              const ClusterSnapshot &snapshot,
                                              const QDateTime &now);
// A guest that returns to the old node's disks keeps their writes. Empty if the incident has none
// of that guest, or has the entry already.
std::optional<TimelineEntry> returnToDisksEntry(int guest, const NodeName &node,
                                                const IncidentRecord &record, const QDateTime &now);
// A guest whose outage was not seen, as during a migration, has still lost these writes if it runs.
// Call after those entries have been added.
void noteUnseenFailovers(IncidentRecord &record, const ClusterView &view);
// Appends those entries of the timeline, or else the hint that the writes can be kept.
Message withFateOfNewerWrites(Message loss, const IncidentRecord &record);
} // namespace Core
