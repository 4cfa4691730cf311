// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentfile.h"

namespace Core
{
class Session;
}

// For the commands that poll once, and therefore do not open the cluster's incident store.
namespace Ctl
{
// Empty if there is no file. An error is printed.
Core::IncidentBatch readStoredIncidentBatch(const QString &cluster);
// Reads the stored acceptances if a guest has an unchecked setting, and updates the snapshot.
void loadAcceptedSettings(Core::Session &session);
} // namespace Ctl
