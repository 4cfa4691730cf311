// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"

namespace Core
{
struct Milestone {
    TimelineEntry entry;
    QList<TimelineEntry> details = {}; // the entries from then until the next milestone
};

constexpr qsizetype maxMilestones = 10;

// The account of an incident, oldest first. Each entry of its chronology is in it exactly once.
QList<Milestone> milestonesOf(const IncidentRecord &incident);
} // namespace Core
