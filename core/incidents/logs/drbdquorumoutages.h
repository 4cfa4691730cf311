// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"
#include "core/incidents/logs/logcontext.h"
#include "core/model/facts/logevent.h"

namespace Core
{
// Adds the outages of the guests whose disks lost their DRBD quorum during this incident.
void addDrbdQuorumOutages(IncidentRecord &record, const LogEvents &events,
                          const LogContext &context);
} // namespace Core
