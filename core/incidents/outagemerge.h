// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"

// Matches the outages that two observers recorded for one incident.
namespace Core
{
// Allows for polling intervals and clock offsets.
inline constexpr std::chrono::milliseconds observerTimeTolerance = std::chrono::seconds(3);
// How far polls of the cluster's status files lag behind the log.
inline constexpr std::chrono::milliseconds maxPollLag = std::chrono::seconds(15);

std::chrono::milliseconds timeBetween(const QDateTime &a, const QDateTime &b); // never negative
bool isSameOutage(const IncidentOutage &a, const IncidentOutage &b);
void addOutages(QList<IncidentOutage> &outages, const QList<IncidentOutage> &others);
} // namespace Core
