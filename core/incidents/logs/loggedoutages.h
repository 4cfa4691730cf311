// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"
#include "core/incidents/logs/separations.h"

namespace Core
{
struct LoggedOutage {
    IncidentOutage outage;
    std::optional<qsizetype> separation = {}; // the index of the one that caused it
    std::optional<LogEvent> failure = {}; // the guest failed by itself
    std::optional<LogEvent> restart = {};
    NodeName lostNode = {}; // the node that it went down with
};

// Follows each guest through the logs. An outage ends when the guest is started, because no log
// shows when it responds again. A guest that a user stopped is not included.
QList<LoggedOutage> outagesIn(const LogEvents &events, const QList<Separation> &separations,
                              const LogContext &context);
} // namespace Core
