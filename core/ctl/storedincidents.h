// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentfile.h"
#include "core/model/health/problem.h"

namespace Core
{
class Session;
}

// For the commands that poll once, and therefore do not open the cluster's incident store.
namespace Ctl
{
// Gives the session's monitor the stored acceptances and incidents. Its health is then the one that
// the window shows. Returns the incidents.
QList<Core::IncidentRecord> loadStoredIncidents(Core::Session &session);

// Empty if there is no file. An error is printed.
Core::IncidentBatch readStoredIncidentBatch(const QString &cluster);
Core::Expected<void> storeDecisions(const QString &cluster, QList<Core::Acceptance> decisions);

// Reads the stored acceptances if a guest has an unchecked setting, and updates the snapshot.
void loadAcceptedSettings(Core::Session &session);
} // namespace Ctl
