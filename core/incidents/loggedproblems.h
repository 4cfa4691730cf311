// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"
#include "core/model/health/problem.h"

namespace Core
{
// The faults that a node logged in the last day, and that no probe shows. No reading can end them,
// so an announced one lasts until a user acknowledges its incident or accepts it.
Problems loggedFaultProblems(const QList<IncidentRecord> &records, const QDateTime &now);
} // namespace Core
