// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"
#include "core/model/health/clusterview.h"

#include <QSet>

// Decides whether a snapshot proves that an incident is over. An unknown state is no proof. Pure.
namespace Core
{
enum class Recovery : quint8 {
    Witnessed, // observed just now, so the problem may return
    Found // already recovered when monitoring resumed
};

// How long the recovery shown by this view must last to end the incident, or nullopt if the view
// proves no recovery. `nodeHadLeft` means that the peer was seen dropping the node, so listing it
// again proves its return.
std::optional<std::chrono::seconds> recoveryDelay(const IncidentRecord &record,
                                                  const ClusterView &view, Recovery recovery,
                                                  bool nodeHadLeft);

// Whether the problem is no longer listed although all the facts needed to detect it are known.
bool isConfirmedResolved(const QString &problem, const ClusterView &view);

// Whether the cluster is about to start its HA manager, or one of the guests in `down`, by itself.
bool isClusterResuming(const IncidentRecord &record, const QSet<QString> &down,
                       const ClusterView &view);

// A repair is unfinished, or a saved copy awaits a decision.
bool isRepairPending(const ClusterView &view);
// The resync that follows the incident still runs. One that stalls has its own incident.
bool isCatchingUp(const IncidentRecord &record, const ClusterView &view);
} // namespace Core
