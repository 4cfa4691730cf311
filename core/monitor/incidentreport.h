// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/incidentbook.h"
#include "core/monitor/eventlog.h"

namespace Core
{
// A plain-text report of a finished incident: its times, its cause, the downtime of each guest and
// the events during it. `events` is newest first.
QString incidentReport(const QString &cluster, const PastIncident &incident,
                       const QList<TimedEvent> &events);
} // namespace Core
