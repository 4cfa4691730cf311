// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/clustermetrics.h"

#include "core/incidents/incidentjson.h"
#include "core/model/facts/membership.h"
#include "core/model/facts/powerproof.h"
#include "core/model/health/readerproblems.h"
#include "core/model/health/replicationjob.h"
#include "core/model/prediction/designrisks.h"
#include "core/watch/alert.h"

namespace Watch
{
namespace
{
using namespace Core;
using namespace Qt::StringLiterals;

constexpr Gauge clusterInfo{"binome_cluster_info", "Always 1, for each watched cluster."};
constexpr Gauge verdictState{"binome_verdict", "1 for the current state of a verdict, else 0."};
constexpr Gauge machineReachable{"binome_machine_reachable",
                                 "Whether the watcher can poll the machine over SSH."};
constexpr Gauge machineObserved{"binome_observed_timestamp_seconds",
                                "When the watcher last received data from the machine."};
constexpr Gauge nodeQuorate{"binome_node_quorate", "Whether the node reports quorum."};
constexpr Gauge quorumServerVote{"binome_quorum_server_vote",
                                 "Whether the node counts the vote of the quorum server."};
constexpr Gauge linkUp{"binome_link_up", "Whether the node reports its link to the peer as up."};
constexpr Gauge fencePathUp{"binome_fence_path_up",
                            "Whether the node can log in to the BMC of the target."};
constexpr Gauge failureSurvived{"binome_failure_survived",
                                "Whether the cluster is predicted to survive the failure."};
constexpr Gauge designRisksOpen{"binome_design_risks",
                                "Design risks that are neither fixed nor accepted."};
constexpr Gauge guestRunning{"binome_guest_running", "Whether the guest is running."};
constexpr Gauge outOfSync{"binome_drbd_out_of_sync_bytes",
                          "Data of a DRBD resource that the node reports as out of sync."};
constexpr Gauge replicaAge{"binome_replica_age_seconds",
                           "Time since the last successful storage replication of the guest."};
constexpr Gauge problemPresent{"binome_problem", "Always 1, for each problem."};
constexpr Gauge corosyncLinkUp{"binome_corosync_link_up",
                               "Whether the node reports this corosync link as connected."};
constexpr Gauge incidentOpen{"binome_incident_open", "Always 1, for each open incident."};

// Adds the cluster label to every sample.
struct ClusterSamples {
    MetricSet &metrics;
    const QString &cluster;
    void set(const Gauge &gauge, const Labels &labels, qint64 value) const
    {
        metrics.set(gauge, Labels{{"cluster", cluster}} + labels, value);
    }
};

void addVerdict(const ClusterSamples &samples, const QString &name, const Verdict &verdict)
{
    if (verdict.state == VerdictState::Unknown)
        return;
    for (const VerdictState state : {VerdictState::Ok, VerdictState::Warning, VerdictState::Bad}) {
        const QString code = state == VerdictState::Ok ? u"ok"_s : severityCode(state);
        samples.set(verdictState, {{"verdict", name}, {"state", code}}, state == verdict.state);
    }
}

void addPredictions(const ClusterSamples &samples, const Health &health)
{
    if (health.nextFailure.state == VerdictState::Unknown)
        return; // the facts behind the predictions may be stale
    samples.set(designRisksOpen, {}, openRiskCount(health.designRisks));
    for (const Prediction &prediction : health.failures) {
        if (prediction.failures.size() != 1 || prediction.designRisk
            || prediction.state == VerdictState::Unknown)
            continue;
        const Failure &failure = prediction.failures.first();
        samples.set(
            failureSurvived,
            {{"failure", QString::fromLatin1(word(failure.kind))}, {"node", failure.node.text()}},
            prediction.state != VerdictState::Bad);
    }
}

void addContact(const ClusterSamples &samples, const Machine &machine, const SnapshotStore &store)
{
    const Labels labels{
        {"machine", machine.name.text()},
        {"kind", machine.kind == MachineKind::Node ? u"node"_s : u"quorum-server"_s}};
    const ContactState contact = machine.contact.state;
    if (contact != ContactState::NeverTried && contact != ContactState::Connecting)
        samples.set(machineReachable, labels, canBeQueried(machine));
    if (const QDateTime lastByte = store.path(machine.name).lastByte; lastByte.isValid())
        samples.set(machineObserved, labels, lastByte.toSecsSinceEpoch());
}

void addNodeFacts(const ClusterSamples &samples, const Machine &machine,
                  const ClusterSnapshot &snapshot)
{
    const Labels node{{"node", machine.name.text()}};
    if (const QuorumState *quorum = freshFact(machine, machine.quorum)) {
        samples.set(nodeQuorate, node, quorum->quorate);
        if (const std::optional<bool> counted = countsQuorumDisk(machine, snapshot))
            samples.set(quorumServerVote, node, *counted);
    }
    if (const CorosyncLinks *links = freshFact(machine, machine.corosyncLinks)) {
        QMap<int, bool> reachesAllPeers;
        for (const CorosyncPeer &peer : links->peers) {
            for (const CorosyncLink &link : peer.links)
                reachesAllPeers.insert(link.number,
                                       link.connected && reachesAllPeers.value(link.number, true));
        }
        for (const auto &[number, isUp] : reachesAllPeers.asKeyValueRange())
            samples.set(corosyncLinkUp, node + Labels{{"link", QString::number(number)}}, isUp);
    }
}

QString linkCode(LinkKind kind)
{
    if (leadsToQuorumServer(kind))
        return u"quorum-server"_s;
    return kind == LinkKind::Replication ? u"replication"_s : u"cluster-network"_s;
}

void addLink(const ClusterSamples &samples, const Link &link, const ClusterSnapshot &snapshot)
{
    for (const auto &[observer, end] : link.ends.asKeyValueRange()) {
        const NodeName *node = std::get_if<NodeName>(&observer);
        const std::optional<bool> up = end.value ? end.value->up : std::nullopt;
        if (!node || !isObserverReachable(observer, snapshot) || !up)
            continue;
        if (link.kind == LinkKind::Ipmi) { // an error is the result here, not a missing fact
            samples.set(fencePathUp, {{"node", node->text()}, {"target", link.b.text()}}, *up);
        } else if (end.known()) {
            samples.set(linkUp,
                        {{"link", linkCode(link.kind)},
                         {"node", node->text()},
                         {"peer", (*node == link.a ? link.b : link.a).text()},
                         {"resource", link.resource.text()}},
                        *up);
        }
    }
}

void addReplication(const ClusterSamples &samples, const ClusterSnapshot &snapshot)
{
    for (const ReplicationView &resource : replicationOf(snapshot)) {
        for (const auto &[node, side] : resource.sides.asKeyValueRange()) {
            if (side.counters.outOfSync && freshFact(snapshot, node, &Machine::drbd))
                samples.set(outOfSync, {{"resource", resource.name.text()}, {"node", node.text()}},
                            qint64(side.counters.outOfSync->value));
        }
    }
}

void addReplicas(const ClusterSamples &samples, const ClusterSnapshot &snapshot)
{
    for (const NodeFact<GuestStorage> &node : reportsOfFact(snapshot, &Machine::guestStorage)) {
        for (const GuestReplication &job : node.reported.copies) {
            if (const auto age = assessReplicationJob(job, snapshot).age)
                samples.set(replicaAge,
                            {{"guest", QString::number(job.guest)}, {"target", job.target.text()}},
                            std::chrono::duration_cast<std::chrono::seconds>(*age).count());
        }
    }
}
} // namespace

void addStateMetrics(MetricSet &metrics, const QString &cluster, const ClusterView &view,
                     const SnapshotStore &store)
{
    const ClusterSamples samples{metrics, cluster};
    const ClusterSnapshot &snapshot = *view.snapshot;
    samples.set(clusterInfo, {}, 1);
    addVerdict(samples, u"service"_s, view.health.service);
    // The "No replication" verdict is kept after the connections that reported it are lost.
    if (view.health.data.applies || !reportsOfFact(snapshot, &Machine::quorum).empty())
        addVerdict(samples, u"data"_s, view.health.data);
    addVerdict(samples, u"failover"_s, view.health.nextFailure);
    addPredictions(samples, view.health);
    for (const Machine &machine : snapshot.machines) {
        addContact(samples, machine, store);
        addNodeFacts(samples, machine, snapshot);
    }
    for (const Link &link : snapshot.links)
        addLink(samples, link, snapshot);
    for (const GuestView &guest : view.guests) {
        if (guest.state != GuestState::Unknown)
            samples.set(guestRunning,
                        {{"guest", QString::number(guest.id)}, {"name", guest.name.text()}},
                        guest.state == GuestState::Running);
    }
    addReplication(samples, snapshot);
    addReplicas(samples, snapshot);
}

void addProblemMetrics(MetricSet &metrics, const QString &cluster,
                       const QList<TrackedProblem> &problems, const QStringList &heldIncidents)
{
    const ClusterSamples samples{metrics, cluster};
    const auto boolLabel = [](bool value) { return value ? u"true"_s : u"false"_s; };
    for (const TrackedProblem &tracked : problems) {
        const Problem &problem = tracked.problem;
        const bool isHeld = heldIncidents.contains(tracked.incident);
        samples.set(
            problemPresent,
            {{"code", problem.code()},
             {"subject", problem.subject},
             {"verdict", QString::fromLatin1(enumWords<VerdictKind>.at(size_t(problem.verdict)))},
             {"severity", severityWord(problem.state)},
             {"explained", boolLabel(!problem.explainedBy.isEmpty())},
             {"alerting", boolLabel(tracked.raisesAlert && !isHeld)}},
            1);
    }
}

void addIncidentMetrics(MetricSet &metrics, const QString &cluster,
                        const QList<IncidentRecord> &records)
{
    const ClusterSamples samples{metrics, cluster};
    for (const IncidentRecord &record : records) {
        if (record.until.isValid() || record.origin != IncidentOrigin::Observed)
            continue;
        samples.set(incidentOpen,
                    {{"type", incidentTypeCode(record.type)},
                     {"subject", record.subject},
                     {"severity", severityCode(record.severity)},
                     {"planned", record.planned ? u"true"_s : u"false"_s}},
                    1);
    }
}
} // namespace Watch
