// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"
#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/verdict.h"

// The output of `binomectl replication`. `failover` is the last failover onto replicas, or null.
namespace Ctl
{
QString replicationText(const Core::ClusterSnapshot &snapshot, const Core::Verdict &data,
                        const Core::IncidentRecord *failover, const QDateTime &now);
// The keys are a public interface; see binomectl-replication(1).
QByteArray replicationDocument(const Core::ClusterSnapshot &snapshot, const Core::Verdict &data,
                               const Core::IncidentRecord *failover, const QDateTime &now);
} // namespace Ctl
