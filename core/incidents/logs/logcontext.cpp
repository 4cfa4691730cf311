// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/logs/logcontext.h"

#include "core/incidents/incidentguests.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/guests.h"
#include "core/model/facts/quorumnode.h"
#include "core/model/facts/resourceuse.h"
#include "core/model/health/replicationjob.h"
#include "core/model/prediction/clusterkind.h"
#include "core/model/prediction/loadedconfig.h"

namespace Core
{
namespace
{
// Proxmox VE 3 uses corosync 1. Since 3.1, corosync logs its token timeout.
constexpr std::chrono::seconds defaultTokenOfCorosync1{10};
constexpr std::chrono::seconds defaultTokenOfCorosync2{1};

// A node that has not restarted since a change has the values that held for most of the logs.
std::optional<ClusterConfig> runningConfigIn(const ClusterSnapshot &snapshot)
{
    for (const NodeName &node : nodesOf(snapshot)) {
        if (!pendingRestartsOn(node, snapshot).isEmpty())
            return loadedConfigOf(node, snapshot);
    }
    return snapshot.configuration;
}

void addGuestsToContext(LogContext &context, const ClusterSnapshot &snapshot)
{
    for (const GuestView &guest : guestsOf(snapshot)) {
        const QString name = shortGuestName(guest.id, guest.name);
        const bool isDown
            = guest.hosts.isEmpty() && !isMachineReachable(machineOf(snapshot, guest.home));
        context.guests.insert(name,
                              {.shouldRun = shouldRun(guest),
                               .downOn = isDown ? guest.home : NodeName(),
                               .host = guest.hosts.value(0),
                               .name = name == QString::number(guest.id) ? guest.name : VmName()});
    }
    for (const GuestReplication &job : replicationJobsOf(snapshot)) {
        const auto guest = context.guests.find(QString::number(job.guest));
        if (guest == context.guests.end())
            continue;
        guest->isReplicated = true;
        guest->isReplicationFailing
            = assessReplicationJob(job, snapshot).state == ReplicaState::Failing;
    }
    for (const NodeFact<ZfsReplicas> &node : reportsOfFact(snapshot, &Machine::zfsReplicas)) {
        for (const ZfsReplica &replica : node.reported) {
            const auto guest = context.guests.find(QString::number(replica.guest));
            if (guest != context.guests.end())
                guest->replicas.insert(node.machine.name, replica.takenAt);
        }
    }
}

void addResourceToItsGuests(LogContext &context, const DrbdResource &resource,
                            const ClusterSnapshot &snapshot)
{
    for (const int id : resourceUseOf(snapshot, resource.name, resource.minor).guests) {
        if (const std::optional<GuestView> guest = guestWithId(id, snapshot))
            context.guests[shortGuestName(id, guest->name)].drbdResources << resource.name.text();
    }
}

void addReplicationToContext(LogContext &context, const ClusterSnapshot &snapshot)
{
    for (const Machine &machine : snapshot.machines) {
        if (machine.kind != MachineKind::Node)
            context.otherMachines << machine.name;
        for (const DrbdName &named : machine.drbdNames.value.value_or(DrbdNames()))
            context.drbdResources.insert(QStringLiteral("drbd%1").arg(named.minor),
                                         named.name.text());
    }
    for (const NodeFact<DrbdStatus> &node : reportsOfFact(snapshot, &Machine::drbd)) {
        for (const DrbdResource &resource : node.reported.resources) {
            if (node.reported.version.startsWith(u'9'))
                addResourceToItsGuests(context, resource, snapshot);
            if (isConnected(connectionOf(resource)))
                context.connectedResources << nameOf(resource).text();
        }
    }
}
} // namespace

NodeName LogContext::peerOf(const NodeName &node) const
{
    return nodes.value(0) == node ? nodes.value(1) : nodes.value(0);
}

QString LogContext::titleOfGuest(const QString &guest) const
{
    const VmName name = guests.value(guest).name;
    return name.isEmpty() ? guest : longGuestName(guest.toInt(), name);
}

void addGuestNames(IncidentRecord &record, const LogContext &context)
{
    for (const IncidentOutage &outage : std::as_const(record.outages))
        noteGuestName(record, outage.guest.toInt(), context.guests.value(outage.guest).name);
}

LogContext logContextOf(const ClusterSnapshot &snapshot, const QDateTime &now)
{
    const ClusterKind &kind = kindOf(snapshot);
    LogContext context{.now = now, .nodes = nodesOf(snapshot)};
    context.fencesByWatchdog = !kind.fencesByBmc();
    context.token = kind.hasFenceDomain() ? defaultTokenOfCorosync1 : defaultTokenOfCorosync2;
    if (const std::optional<ClusterConfig> configuration = runningConfigIn(snapshot)) {
        context.token = configuration->totemToken.value_or(context.token);
        context.diskVoteTimeout = configuration->quorumDisk.value_or(QuorumDisk()).voteTimeout;
        context.hasQuorumServer = configuration->quorumDisk || configuration->quorumServer;
    }
    if (const ConfiguredNode *third = quorumNodeOf(snapshot)) {
        context.quorumNode = *third;
        context.hasQuorumServer = true;
    }
    for (const NodeFact<QuorumState> &node : reportsOfFact(snapshot, &Machine::quorum)) {
        context.nodesTogether |= pairMemberCountOf(node.machine, snapshot) > 1;
        context.quorumServerVotes |= quorumServerVotesOf(node.machine, snapshot).value_or(0) > 0;
    }
    addGuestsToContext(context, snapshot);
    addReplicationToContext(context, snapshot);
    return context;
}
} // namespace Core
