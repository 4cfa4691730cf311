// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/haservices.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/facts/quorumnode.h"

#include <algorithm>

namespace Core
{
namespace
{
bool reportsQuorum(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const QuorumState *quorum = freshFact(snapshot, node, &Machine::quorum);
    return quorum && quorum->quorate;
}

Message unitStoppedText(const QString &unit, const NodeName &node)
{
    return Message::tr("%1 is not running on %2", {unit, node.text()});
}
} // namespace

int guestOfHaService(const ServiceName &service)
{
    return service.text().section(u':', 1).toInt();
}

bool isContainerService(const ServiceName &service)
{
    return service.text().startsWith(u"ct:");
}

const PveHaStatus *currentHaStatus(const ClusterSnapshot &snapshot)
{
    for (const NodeFact<PveHaStatus> &node : reportsOfFact(snapshot, &Machine::pveHa)) {
        if (!node.reported.old)
            return &node.reported;
    }
    return nullptr;
}

std::optional<PveHaNode> haNodeOf(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const PveHaStatus *status = currentHaStatus(snapshot);
    const PveHaNode *found = status ? firstWith(status->nodes, &PveHaNode::name, node) : nullptr;
    return found ? std::optional(*found) : std::nullopt;
}

bool isQuorumNodeHaMaster(const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(
        reportsOfFact(snapshot, &Machine::pveHa), [&snapshot](const NodeFact<PveHaStatus> &node) {
            return !node.reported.idle && isQuorumNode(node.reported.coordinator, snapshot);
        });
}

bool isInHaMaintenance(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const std::optional<PveHaNode> state = haNodeOf(node, snapshot);
    return state && (state->state == PveNodeState::Maintenance || state->maintenanceRequested);
}

// The node's own report comes first, because its clock wrote the timestamp.
Message lrmFaultOf(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const PveHaStatus *status = freshFact(snapshot, node, &Machine::pveHa);
    const QString unit = QStringLiteral("pve-ha-lrm");
    if (status && status->stoppedUnits.contains(unit))
        return unitStoppedText(unit, node);
    if (!status)
        status = currentHaStatus(snapshot);
    const PveLrm *lrm = status ? firstWith(status->lrms, &PveLrm::node, node) : nullptr;
    if (!lrm)
        return {};
    if (lrm->silentFor)
        return Message::tr("pve-ha-lrm on %1 has not reported its status for %2",
                           {node.text(), std::chrono::milliseconds(*lrm->silentFor)});
    if (lrm->state == u"lost_agent_lock")
        return Message::tr("pve-ha-lrm on %1 has lost its lock", {node.text()});
    if (lrm->mode != u"active" && lrm->mode != u"maintenance" && lrm->mode != u"disarm")
        return Message::tr("pve-ha-lrm on %1 is in mode “%2”", {node.text(), lrm->mode});
    return {};
}

Message haDaemonFaultOf(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const PveHaStatus *status = freshFact(snapshot, node, &Machine::pveHa);
    if (!status || !reportsQuorum(node, snapshot)) // without quorum no daemon can write
        return {};
    if (Message fault = lrmFaultOf(node, snapshot); !fault.isEmpty())
        return fault;
    if (!status->stoppedUnits.isEmpty())
        return unitStoppedText(status->stoppedUnits.first(), node);
    // A node replaces a lost master only once its lock has expired.
    const bool awaitsMaster
        = isQuorumNodeHaMaster(snapshot) && !isListedAsMember(status->coordinator, snapshot);
    if (!currentHaStatus(snapshot) && !awaitsMaster)
        return Message::tr("no pve-ha-crm instance is the HA master");
    return {};
}

Consequence haDaemonReadinessOf(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const auto line = [&](VerdictState state, Message text) {
        return Consequence{state,
                           std::move(text),
                           QStringLiteral("rule 20"),
                           {machineOf(snapshot, node).pveHa.evidence}};
    };
    if (const Message fault = haDaemonFaultOf(node, snapshot); !fault.isEmpty())
        return line(VerdictState::Warning, fault);
    const PveHaStatus *status = freshFact(snapshot, node, &Machine::pveHa);
    if (!status || status->old || !reportsQuorum(node, snapshot))
        return line(VerdictState::Unknown,
                    Message::tr("the HA manager has not reported its status"));
    const PveLrm *lrm = firstWith(status->lrms, &PveLrm::node, node);
    if (status->disarmed || status->disarming || (lrm && lrm->mode == u"disarm"))
        return line(VerdictState::Warning,
                    Message::tr("HA is disarmed: guests will not fail over"));
    if (isInHaMaintenance(node, snapshot) || (lrm && lrm->mode == u"maintenance"))
        return line(VerdictState::Warning,
                    Message::tr("%1 is in maintenance and cannot start guests", {node.text()}));
    if (!lrm)
        return line(VerdictState::Unknown,
                    Message::tr("%1 has not reported the status of pve-ha-lrm", {node.text()}));
    if (status->idle)
        return line(VerdictState::Ok, Message::tr("the HA manager is idle: no guest is under HA"));
    const PveHaNode *member = firstWith(status->nodes, &PveHaNode::name, node);
    if (!member || member->state != PveNodeState::Online)
        return line(VerdictState::Warning,
                    Message::tr("the HA manager does not consider %1 online", {node.text()}));
    return line(VerdictState::Ok, Message::tr("the HA services are running on %1", {node.text()}));
}

// A reboot sets the LRM mode to "restart", but so does stopping the daemon. An old report therefore
// proves nothing.
bool hasAnnouncedShutdown(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const PveHaStatus *status = freshFact(snapshot, peerOf(snapshot, node), &Machine::pveHa);
    const PveLrm *lrm = status ? firstWith(status->lrms, &PveLrm::node, node) : nullptr;
    return lrm && !lrm->silentFor && (lrm->mode == u"shutdown" || lrm->mode == u"restart")
        && !isMachineReachable(machineOf(snapshot, node));
}

// pve-ha-lrm keeps the watchdog armed while it holds its lock: even if all its services are
// stopped, and for ten minutes after the last one has left. In maintenance it releases the watchdog
// once the node is empty.
bool isWatchdogArmed(const NodeName &node, const PveHaStatus &status)
{
    const PveLrm *lrm = firstWith(status.lrms, &PveLrm::node, node);
    if (lrm && lrm->state != u"maintenance")
        return (lrm->state == u"active" || lrm->state == u"lost_agent_lock")
            && lrm->mode != u"restart" && lrm->mode != u"shutdown";
    return !status.disarmed
        && std::ranges::any_of(status.services, [&node](const PveHaService &service) {
               return service.node == node && service.state != PveServiceState::Stopped
                   && service.state != PveServiceState::Freeze
                   && service.state != PveServiceState::Error;
           });
}
} // namespace Core
