// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"
#include "core/model/health/clusterview.h"
#include "core/model/prediction/prediction.h"

// Evidence from drills and real incidents that failover works. Pure.
namespace Core
{
// The most recent real occurrence of a failure.
struct FailoverProof {
    QDateTime at;
    bool isDrill = false;
    Message title; // the title of the incident
    std::optional<std::chrono::milliseconds>
        outage; // the longest outage, possibly zero; nullopt if unknown
    std::optional<bool> settingsChanged; // nullopt if the settings were not observed
    bool fencingFailed = false;
    bool overran = false; // an outage was longer than predicted
    Message drillResult = {}; // from the audit log, which compares each guest with the prediction
};

// A digest for each known group of settings that decides a failover.
QJsonObject failoverSettingsOf(const ClusterSnapshot &snapshot);

// False for a network loss that another link would bridge, because the drill blocks that link too.
bool isCoveredByDrill(const Failure &failure, const ClusterSnapshot &snapshot);
// `incidents` must be sorted newest first.
std::optional<FailoverProof> lastProofOf(const QList<Failure> &failures,
                                         const QList<IncidentRecord> &incidents,
                                         const ClusterSnapshot &snapshot);
// Adds the result of the drill that began at `began`, if that drill caused the proof's incident.
void addDrillResult(FailoverProof &proof, const QDateTime &began, const Message &result);
Message sentenceOf(const FailoverProof &proof);

// When guests last failed over, in a drill or for real.
std::optional<QDateTime> lastFailoverTime(const QList<IncidentRecord> &incidents,
                                          const ClusterSnapshot &snapshot);
// Advice if no guest has failed over for a year.
Problems untestedFailoverProblems(const QList<IncidentRecord> &incidents, const ClusterView &view,
                                  const QDateTime &now);
} // namespace Core
