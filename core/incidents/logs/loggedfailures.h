// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/logs/loggedoutages.h"

namespace Core
{
Message causeOfFailure(const LogEvent &failure, const LogContext &context); // one sentence

// The guests and other resources that failed while their node kept running. Failures that follow
// each other within ten minutes are one incident.
QList<IncidentRecord> resourceFailuresIn(const LogEvents &events,
                                         const QList<LoggedOutage> &outages,
                                         const QList<Separation> &separations,
                                         const LogContext &context);
} // namespace Core
