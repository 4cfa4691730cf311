// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/historysampler.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/health/replicationjob.h"

#include <algorithm>
#include <cmath>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto maxFastResultAge = 3s; // the fast probes come every 750 ms
constexpr auto maxInterfaceResultAge = 45s; // interfaces are polled every 30 seconds
constexpr auto maxReplicaResultAge
    = 60s; // replicas are polled every ten seconds, on the slow channel
constexpr auto maxPoolResultAge = 90s; // pools are polled once a minute
constexpr auto resourceNameTimeout = 10s; // drbdadm is queried once a machine is connected
// No real counter grows faster than this per second, so a larger increase means a reset.
constexpr double fastest = 16.0 * 1024 * 1024 * 1024;

QString subjectOf(const DrbdResource &resource)
{
    const QString name = resource.name.isEmpty() ? QStringLiteral("drbd%1").arg(resource.minor)
                                                 : resource.name.text();
    return resource.volume == 0 ? name : name + u'/' + QString::number(resource.volume);
}

// A failed attempt took its time without transferring the data.
void addTransferTimes(QList<SeriesValue> &values, const SentReplicas &sent, const Machine &source)
{
    QMap<NodeName, double> longest;
    for (const SentReplicas::Replica &replica : sent.all) {
        const PveReplicationRun run = lastKnownRunOf(replica.job.guest, source, replica.job.target);
        if (!run.last || run.failures > 0)
            continue;
        const auto seconds = double(run.duration.count());
        values << SeriesValue{{run.target, QString::number(run.guest), Quantity::TransferTime},
                              seconds};
        longest[run.target] = std::max(longest.value(run.target), seconds);
    }
    for (const auto &[node, seconds] : longest.asKeyValueRange())
        values << SeriesValue{{node, QStringLiteral("*"), Quantity::LongestTransferTime}, seconds};
}

void addResilvers(QList<SeriesValue> &values, const NodeName &node, const ZfsPoolReports &pools)
{
    for (const ZfsPoolReport &pool : pools) {
        if (pool.scan == ZfsScan::Resilvering && pool.scanPercent)
            values << SeriesValue{{node, pool.name, Quantity::ResilverProgress},
                                  double(*pool.scanPercent)};
    }
}
} // namespace

struct HistorySampler::Sampling {
    QList<SeriesValue> &values;
    NodeName node;
    std::chrono::milliseconds at; // the time of the probe result
    std::chrono::milliseconds held; // a greater age or interval leaves a gap
    QString subject;

    template <typename T> void add(Quantity quantity, const std::optional<T> &value)
    {
        if (value)
            values << SeriesValue{{node, subject, quantity}, double(*value)};
    }
    void add(Quantity quantity, const std::optional<Bytes> &value)
    {
        if (value)
            add(quantity, std::optional(value->value));
    }
};

void HistorySampler::addRate(Sampling &to, Quantity quantity, const std::optional<quint64> &value,
                             double unit, quint64 wrap)
{
    if (!value)
        return;
    Counter &counter = m_counters[{to.node, to.subject, quantity}];
    const CounterReading now{to.at, *value};
    if (now.at != counter.reading.at) {
        const bool first = counter.reading.at == 0ms || now.at - counter.reading.at > to.held;
        counter.rate
            = first ? std::nullopt : counterRate(counter.reading, now, wrap, fastest / unit);
        counter.reading = now;
    }
    if (counter.rate)
        to.add(quantity, std::optional(*counter.rate * unit));
}

void HistorySampler::addResource(Sampling &to, const DrbdResource &resource)
{
    constexpr double kib = 1024;
    const DrbdCounters &counters = resource.counters;
    to.subject = subjectOf(resource);
    to.add(Quantity::OutOfSync, counters.outOfSync);
    to.add(Quantity::Pending, counters.pe);
    to.add(Quantity::Unacknowledged, counters.ua);
    addRate(to, Quantity::NetworkSent, counters.ns, kib, kibCounterWrap);
    addRate(to, Quantity::NetworkReceived, counters.nr, kib, kibCounterWrap);
    addRate(to, Quantity::DiskWritten, counters.dw, kib, kibCounterWrap);
    addRate(to, Quantity::DiskRead, counters.dr, kib, kibCounterWrap);
    addRate(to, Quantity::ActivityLogWrites, counters.al, 1, requestCounterWrap);
    for (const DrbdPeer &peer : resource.peers) {
        if (!peer.sync || peer.sync->kind != SyncKind::Resync)
            continue;
        to.add(Quantity::ResyncRate, peer.sync->speed);
        to.add(Quantity::ResyncAverage, peer.sync->average);
        to.add(Quantity::ResyncWanted, peer.sync->wanted);
    }
}

bool HistorySampler::isWaitingForDrbdNames(const Machine &machine, std::chrono::milliseconds at)
{
    if (machine.drbdNames.value || machine.drbdNames.error)
        return false;
    if (!m_namelessSince.contains(machine.name))
        m_namelessSince.insert(machine.name, at);
    return at - m_namelessSince.value(machine.name) < resourceNameTimeout;
}

void HistorySampler::addInterface(Sampling &to, const NetInterface &interface)
{
    to.subject = interface.name;
    addRate(to, Quantity::InterfaceReceived, interface.rxBytes, 1, 0);
    addRate(to, Quantity::InterfaceSent, interface.txBytes, 1, 0);
}

void HistorySampler::addReplicaAges(QList<SeriesValue> &values, const SentReplicas &sent,
                                    const QDateTime &now)
{
    NodeClock &clock = m_nodeClocks[sent.evidence.machine];
    if (clock.shown != sent.nodeTime)
        clock = {sent.nodeTime, now};
    const QDateTime nodeTime = clock.shown.addMSecs(clock.at.msecsTo(now));
    QMap<NodeName, double> oldest;
    for (const SentReplicas::Replica &replica : sent.all) {
        const GuestReplication &job = replica.job;
        const auto age = double(std::max<qint64>(0, replica.takenAt.secsTo(nodeTime)));
        values << SeriesValue{{job.target, QString::number(job.guest), Quantity::ReplicaAge}, age};
        if (!job.disabled)
            oldest[job.target] = std::max(oldest.value(job.target), age);
    }
    for (auto age = oldest.cbegin(); age != oldest.cend(); ++age)
        values << SeriesValue{{age.key(), QStringLiteral("*"), Quantity::OldestReplicaAge}, *age};
}

QList<SeriesValue> HistorySampler::sample(const ClusterSnapshot &snapshot,
                                          const AnsweredAt &answeredAt, const QDateTime &now)
{
    QList<SeriesValue> values;
    const auto begin = [&](const Machine &machine, const EvidenceRef &evidence,
                           std::chrono::milliseconds held) -> std::optional<Sampling> {
        const QDateTime at = answeredAt(evidence);
        if (!at.isValid() || std::abs(at.msecsTo(now)) > held.count())
            return std::nullopt;
        return Sampling{
            values, machine.name, std::chrono::milliseconds(at.toMSecsSinceEpoch()), held, {}};
    };
    for (const Machine &machine : snapshot.machines) {
        const DrbdStatus *drbd = freshFact(machine, machine.drbd);
        if (auto to
            = drbd ? begin(machine, machine.drbd.evidence, maxFastResultAge) : std::nullopt) {
            for (const DrbdResource &resource : drbd->resources) {
                if (!resource.name.isEmpty() || !isWaitingForDrbdNames(machine, to->at))
                    addResource(*to, resource);
            }
        }
        const NetInterfaces *interfaces = freshFact(machine, machine.interfaces);
        if (auto to = interfaces
                ? begin(machine, machine.interfaces.evidence, maxInterfaceResultAge)
                : std::nullopt) {
            for (const NetInterface &interface : *interfaces)
                addInterface(*to, interface);
        }
        const SentReplicas sent = replicasSentBy(machine);
        if (!sent.all.isEmpty() && begin(machine, sent.evidence, maxReplicaResultAge)) {
            addReplicaAges(values, sent, now);
            addTransferTimes(values, sent, machine);
        }
        const ZfsPoolReports *pools = freshFact(machine, machine.zfsReports);
        if (pools && begin(machine, machine.zfsReports.evidence, maxPoolResultAge))
            addResilvers(values, machine.name, *pools);
    }
    return values;
}
} // namespace Core
