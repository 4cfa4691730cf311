// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentconditions.h"

// Which conditions count as the same fault. Pure.
namespace Core
{
// Whether the condition is a part of the recorded incident.
bool belongsTo(const IncidentCondition &condition, const IncidentRecord &record);
// Conditions of one type with the same key wait for one delay. Each problem has its own, but the
// resources of one DRBD link share theirs.
QString delayKeyOf(const IncidentCondition &condition);
QString problemCodeOf(const QString &id); // without the subject
} // namespace Core
