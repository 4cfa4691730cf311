// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/recommendations.h"

#include "core/incidents/incidentguests.h"
#include "core/incidents/incidentidentity.h"
#include "core/report/keyfigures.h"

#include <algorithm>

namespace Core
{
namespace
{
// Outages are measured to within a few seconds, so a smaller overrun is not significant.
constexpr std::chrono::seconds notableOverrun{5};

Message preventionAdviceFor(IncidentType type)
{
    switch (type) {
    case IncidentType::NodeFailure:
        return Message::tr("Check the hardware, power supplies and cluster network of the failed "
                           "node before moving guests back to it.");
    case IncidentType::FencingFailure:
        return Message::tr("Repair the fence device and test it from the other node. Add a second "
                           "fencing method with its own power supply, such as a switched PDU.");
    case IncidentType::FenceLoop:
        return Message::tr("Repair the cluster network and add a second link. Configure fencing to "
                           "power a node off instead of rebooting it.");
    case IncidentType::QuorumLost:
        return Message::tr("Make sure that the quorum server shares no power supply or switch with "
                           "a node, and repair it at once whenever it fails.");
    case IncidentType::QuorumServerLost:
        return Message::tr("Treat the loss of the quorum server as urgent: until it is back, the "
                           "failure of one node can stop every guest.");
    case IncidentType::SplitBrain:
        return Message::tr("Enable fencing for the replicated storage and make the replication "
                           "link redundant, so that the nodes cannot write separately.");
    case IncidentType::ReplicationLost:
        return Message::tr("Check the replication link and the disks, and consider a redundant "
                           "link. Without replication, only one node has current data.");
    case IncidentType::GuestFailure:
        return Message::tr("Find the error in the guest’s log, and check that its storage, network "
                           "and memory are available on both nodes.");
    case IncidentType::GuestRunsTwice:
        return Message::tr("Check the guest’s file systems, and test fencing. Never confirm a "
                           "fencing manually before the node is known to be off.");
    case IncidentType::FailoverNotReady:
        return Message::tr("Fix the gaps that the Failover page lists, then run a drill.");
    case IncidentType::ClusterUnreachable:
        return Message::tr("Check the network and the SSH access between the monitoring machine "
                           "and the nodes.");
    case IncidentType::Maintenance:
    case IncidentType::Problem:
        break;
    }
    return {};
}

// The guests that nothing restarted, because HA did not manage them when their node was lost.
QStringList downGuestsOutsideHa(const IncidentRecord &incident)
{
    QStringList guests;
    if (incident.planned || familyOf(incident.type) != IncidentFamily::Membership)
        return guests;
    for (const IncidentOutage &outage : incident.outages) {
        const auto isOutsideHa = [&outage](const TopologyItem &guest) {
            return guest.isOutsideHa && guest.name.section(u' ', 0, 0) == outage.guest;
        };
        if (std::ranges::any_of(incident.before.guests, isOutsideHa)
            && !guests.contains(outage.guest))
            guests << outage.guest;
    }
    return guests;
}
} // namespace

MessageList recommendationsFor(const IncidentRecord &incident)
{
    MessageList advice;
    // The type alone does not show why a node was lost.
    const bool blamesHardware
        = std::ranges::count(incident.causeEvidence, Actor::Hardware, &TimelineEntry::actor) > 0;
    const bool isOtherNodeLoss = incident.type == IncidentType::NodeFailure && !blamesHardware;
    if (const Message prevention = preventionAdviceFor(incident.type);
        !incident.planned && !isOtherNodeLoss && !prevention.isEmpty())
        advice << prevention;
    if (!incident.planned && isOtherNodeLoss && incident.causeIsStated)
        advice << Message::tr("Fix the fault that is quoted under the cause, then run a drill.");
    if (!incident.planned && incident.type == IncidentType::Problem && !incident.nextStep.isEmpty())
        advice << incident.nextStep;
    if (incident.planned && !incident.outages.isEmpty())
        advice << Message::tr("Migrate the guests to the other node before planned work.");
    if (!incident.planned
        && (incident.cause.isEmpty() || (isOtherNodeLoss && !incident.causeIsStated)))
        advice << Message::tr("Find the cause in the logs of both nodes and in their BMC event "
                              "logs, and add it to the incident as a note.");
    if (incident.dataLoss == DataLoss::Some)
        advice << Message::tr("Check the affected guests’ data, and restore what is missing from a "
                              "backup.");
    if (const QStringList unmanaged = downGuestsOutsideHa(incident); !unmanaged.isEmpty())
        advice << Message::tr("Guests outside HA do not fail over: %1. Put those that must survive "
                              "a node failure under HA.",
                              {guestTitles(incident, unmanaged)});
    QStringList late;
    for (const IncidentOutage &outage : incident.outages) {
        if (overrunOf(outage) > notableOverrun && !late.contains(outage.guest))
            late << outage.guest;
    }
    if (!late.isEmpty())
        advice << Message::tr("Recovery took longer than predicted for %1. Find the slow step in "
                              "the timeline, then run a drill.",
                              {guestTitles(incident, late)});
    if (incident.origin == IncidentOrigin::Logs && !incident.planned)
        advice << Message::tr("This incident was only found afterwards. Set up alerts, so that the "
                              "next one is reported at once.");
    return advice;
}
} // namespace Core
