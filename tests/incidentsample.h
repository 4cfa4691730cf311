// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentsummary.h"

// Sample incident records, in their stored form.
namespace IncidentSample
{
using namespace Core;
using namespace Qt::StringLiterals;

inline IncidentTopology topology(const QDateTime &at, bool node2Up)
{
    const Message online = message("online");
    const Message running = message("running");
    IncidentTopology all{.at = at,
                         .machines
                         = {{u"node1"_s, Tone::Ok, online}, {u"node2"_s, Tone::Ok, online}},
                         .guests = {{u"102 files"_s, Tone::Ok, running, u"node1"_s},
                                    {u"103 testing"_s, Tone::Ok, running, u"node2"_s}},
                         .replication = {{u"r1"_s, Tone::Ok, message("In sync")}}};
    if (!node2Up) {
        all.machines[1] = {u"node2"_s, Tone::Bad, message("powered off")};
        all.guests[1] = {u"103 testing"_s, Tone::Bad, message("stopped")};
        all.replication[0] = {u"r1"_s, Tone::Warning, message("Disconnected")};
    }
    return all;
}

// node2 loses power at `from`. It was found in the logs afterwards.
inline IncidentRecord nodeFailure(const QDateTime &from)
{
    const QString node2 = u"node2"_s;
    const TimelineEntry lost{.at = from.addSecs(10),
                             .text = message("%1 fenced %2", {u"node1"_s, node2}),
                             .source = u"corosync"_s,
                             .machine = u"node1"_s,
                             .quote = u"corosync[2811]: [TOTEM ] A processor failed"_s};
    const TimelineEntry off{.at = from,
                            .basis = TimeBasis::Inferred,
                            .actor = Actor::Hardware,
                            .text = message("%1 lost power", {node2}),
                            .source = u"BMC"_s,
                            .machine = node2,
                            .quote = u"Power Supply PS1 | Failure detected | Asserted"_s};
    const TimelineEntry poweredOn{.at = from.addSecs(300),
                                  .actor = Actor::Person,
                                  .text = message("Power on %1", {node2}),
                                  .source = u"operator"_s,
                                  .commands = {u"ipmitool chassis power on"_s}};
    return {.id = u"n-1"_s,
            .subject = node2,
            .origin = IncidentOrigin::Logs,
            .severity = VerdictState::Bad,
            .from = from,
            .until = from.addSecs(2280),
            .title = incidentTitle(IncidentType::NodeFailure, node2),
            .cause = off.text,
            .causeEvidence = {off},
            .outages = {{.guest = u"102 files"_s,
                         .from = from,
                         .until = from.addSecs(74),
                         .predicted = std::chrono::seconds(80),
                         .predictedLeast = std::chrono::seconds(50)},
                        {.guest = u"103 testing"_s,
                         .from = from,
                         .until = from.addSecs(490),
                         .fromBasis = TimeBasis::Inferred}},
            .dataLoss = DataLoss::None,
            .timeline = {lost, poweredOn},
            .before = topology(from.addSecs(-1), true),
            .during = topology(from.addSecs(74), false),
            .after = topology(from.addSecs(2280), true)};
}

// An observed incident that lasts four minutes and has no outage.
inline IncidentRecord brief(const QString &id, IncidentType type, const QString &subject,
                            const QDateTime &from)
{
    return {.id = id,
            .type = type,
            .subject = subject,
            .planned = type == IncidentType::Maintenance,
            .from = from,
            .until = from.addSecs(240),
            .title = incidentTitle(type, subject)};
}

inline QList<IncidentRecord> month(const QDateTime &now)
{
    return {nodeFailure(now.addSecs(-2640)),
            brief(u"q-1"_s, IncidentType::QuorumServerLost, {}, now.addSecs(-700'000)),
            brief(u"m-1"_s, IncidentType::Maintenance, u"node1"_s, now.addSecs(-1'100'000))};
}

// Markup in every report format, for the texts that come from a node or a user.
inline const QString markup = uR"(<b>x</b> &amp; *a* _b_ `c` [d](http://e.example) | \ ) Tj %1)"_s;

inline IncidentRecord withMarkup(const QDateTime &from)
{
    IncidentRecord incident = nodeFailure(from);
    incident.title = incident.cause = message("%1", {markup});
    incident.outages[0].guest = incident.before.machines[0].name = markup;
    incident.timeline[0].quote = incident.timeline[0].source = markup;
    incident.timeline[1].commands = {u"```"_s, markup};
    incident.notes = {{from, markup, markup + u"\n# one\n\n- two\x1b[2J"_s}};
    incident.acknowledgement = {from, u"operator"_s, u"1. "_s + markup};
    return incident;
}
} // namespace IncidentSample
