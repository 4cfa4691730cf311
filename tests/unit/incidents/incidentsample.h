// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"

namespace IncidentSample
{
inline QDateTime at(qint64 second)
{
    return QDateTime::fromSecsSinceEpoch(1'400'000'000 + second, Qt::UTC);
}

// node1 fails at `from`. A negative `until` leaves the incident open.
inline Core::IncidentRecord nodeFailure(const char *id, qint64 from, qint64 until,
                                        Core::IncidentOrigin origin
                                        = Core::IncidentOrigin::Observed)
{
    const QString node = QStringLiteral("node1");
    const QDateTime end = until < 0 ? QDateTime() : at(until);
    const Core::TimelineEntry lost{.at = at(from + 5),
                                   .text = Core::message("%1 no longer sees %2 in the cluster",
                                                         {QStringLiteral("node2"), node}),
                                   .source = QStringLiteral("corosync"),
                                   .machine = QStringLiteral("node2"),
                                   .quote = QStringLiteral("Members left: 1")};
    return {.id = QString::fromLatin1(id),
            .subject = node,
            .origin = origin,
            .severity = Core::VerdictState::Bad,
            .from = at(from),
            .until = end,
            .title = Core::message("Node %1 lost", {node}),
            .cause = Core::message("%1 lost power or was powered off", {node}),
            .causeEvidence = {lost},
            .outages = {{.guest = QStringLiteral("100"),
                         .from = at(from),
                         .until = end,
                         .predicted = std::chrono::seconds(75),
                         .predictedLeast = std::chrono::seconds(45)}},
            .timeline = {lost}};
}
} // namespace IncidentSample
