// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/collector.h"

#include "core/base/whendone.h"
#include "core/collect/poweranswer.h"
#include "core/model/facts/membership.h"

#include <QSet>
#include <QThreadPool>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr qsizetype maxInlineParseSize = 64 * 1024; // a larger output is parsed by a worker
constexpr auto collectorTickInterval = 250ms; // every probe interval is a multiple of this
constexpr auto publishBatchDelay = 10ms; // merges the results of both machines into one snapshot
constexpr auto minPublishInterval
    = 40ms; // the minimum interval, since views repaint for each snapshot
// A quiet machine is pinged twice before it counts as silent. The first ping is sent about once a
// second, so it wakes only one of the readers.
constexpr auto pingAfter = 900ms;
constexpr auto pingAllAfter = pingAfter + collectorTickInterval;

Error connectionLostError()
{
    return {ErrorKind::Unreachable, Message::tr("The connection to the machine was lost"), {}};
}
} // namespace

struct Collector::Member {
    Member(CollectedMachine machine, const Providers &providers, const Clock &clock)
        : connection(machine.context.name, std::move(machine.transport), clock),
          probes({machine.context, providers, machine.sudo}, clock)
    {
    }

    Connection connection;
    MachineProbes probes;
    // Probes marked late or lost. Their next result is parsed even if it is unchanged.
    QSet<ProbeId> stale;
};

Collector::Collector(SnapshotStore &store, Providers providers, BmcFactory bmcs, const Clock &clock,
                     QObject *parent)
    : QObject(parent), m_store(store), m_providers(std::move(providers)), m_clock(clock),
      m_bmcs(std::move(bmcs), clock),
      m_fencePaths([this](const NodeName &node) { return shellOf(node); }, clock),
      m_replicas([this](const NodeName &node, const ProbeId &probe) {
          if (Member *member = memberOf(node))
              member->probes.pollAgain(probe);
      })
{
    m_ticker.setInterval(collectorTickInterval);
    connect(&m_ticker, &QTimer::timeout, this, &Collector::tick);
    m_publisher.setSingleShot(true);
    connect(&m_publisher, &QTimer::timeout, this, &Collector::publish);
    connect(&m_bmcs, &BmcWatch::answered, this,
            [this](const NodeName &node, const Expected<PowerState> &power, auto duration) {
                handlePowerResult(Workstation(), node, power, duration);
            });
    connect(&m_fencePaths, &FencePathWatch::answered, this, &Collector::handlePowerResult);
    // binomectl waits for all paths, so the next one starts without waiting for the ticker.
    connect(&m_fencePaths, &FencePathWatch::answered, &m_fencePaths, &FencePathWatch::tick,
            Qt::QueuedConnection);
    connect(&m_store, &SnapshotStore::published, this,
            [this](const SnapshotPtr &, const QList<Event> &events) { follow(events); });
}

Collector::~Collector()
{
    for (QPromise<SnapshotPtr> &promise : m_refreshing) {
        promise.addResult(m_store.current());
        promise.finish();
    }
}

void Collector::add(CollectedMachine machine)
{
    auto member = std::make_unique<Member>(std::move(machine), m_providers, m_clock);
    connectMemberSignals(*member);
    connectProbeSignals(*member);
    m_members.push_back(std::move(member));
}

void Collector::connectMemberSignals(Member &member)
{
    connect(&member.connection, &Connection::contactChanged, this,
            [this, &member](const Contact &contact) { handleContactChange(member, contact); });
    connect(&member.connection.transport(), &Transport::received, this, [this] {
        if (!m_refreshing.empty())
            m_publisher.start(0ms); // this may have been the last result
    });
    connect(&member.connection, &Connection::ready, this,
            [&member] { member.probes.begin(member.connection.transport()); });
    connect(&member.connection, &Connection::ended, this, [this, &member] {
        const QList<Probe> activeProbeList = member.probes.probes();
        member.probes.end();
        for (const Probe &probe : activeProbeList)
            markOverdue(member, probe, connectionLostError());
    });
}

void Collector::connectProbeSignals(Member &member)
{
    MachineProbes *probes = &member.probes;
    connect(
        probes, &MachineProbes::errorChanged, this,
        [&member](const std::optional<Error> &error) { member.connection.setProbeError(error); });
    connect(probes, &MachineProbes::readerStarted, &member.connection,
            &Connection::noteReaderStart);
    connect(probes, &MachineProbes::found, this, [this, probes](const QStringList &ids) {
        const NodeName name = probes->context().name;
        queue({name, Observer(name), {ProvidersFact{ids}}});
    });
    connect(probes, &MachineProbes::answered, this,
            [this, &member](const Probe &probe, const ProbeResult &result, bool same) {
                handleProbeResult(member, probe, result, same);
            });
}

void Collector::open()
{
    m_ticker.start();
    for (const auto &member : m_members)
        member->connection.open();
}

void Collector::close()
{
    m_ticker.stop();
    for (const auto &member : m_members)
        member->connection.close();
}

void Collector::refresh()
{
    for (const auto &member : m_members)
        member->probes.pollAll();
    m_bmcs.pollAll();
    m_fencePaths.pollAll();
}

Collector::Member *Collector::memberOf(const NodeName &machine) const
{
    const auto found = std::find_if(m_members.cbegin(), m_members.cend(), [&](const auto &member) {
        return member->connection.machine() == machine;
    });
    return found == m_members.cend() ? nullptr : found->get();
}

void Collector::reconnect(const NodeName &machine)
{
    if (Member *member = memberOf(machine))
        member->connection.reconnect();
}

Transport *Collector::transport(const NodeName &of)
{
    Member *member = memberOf(of);
    return member ? &member->connection.transport() : nullptr;
}

void Collector::testFencePathsNow()
{
    m_fencePaths.pollAll();
}

Bmc *Collector::bmc(const BmcRoute &route) const
{
    return route.through.isEmpty() ? m_bmcs.bmc(route.of) : m_fencePaths.bmc(route);
}

void Collector::suspendDeviceProbes(const QList<NodeName> &machines)
{
    m_deviceProbesSuspended = !machines.isEmpty();
    for (const auto &member : m_members) {
        member->probes.suspendDeviceProbes(machines.contains(member->connection.machine()));
        // An action's effect must appear at once, even if it leaves no trace in a log.
        member->probes.setIgnoreTraces(m_deviceProbesSuspended);
    }
    if (m_deviceProbesSuspended) // the action is about to check its plan again
        relistVolumes();
}

// A request that arrives while others wait restarts all of them, so that no caller gets a snapshot
// older than its call.
QFuture<SnapshotPtr> Collector::requestFreshSnapshot()
{
    QPromise<SnapshotPtr> promise;
    promise.start();
    const QFuture<SnapshotPtr> future = promise.future();
    m_refreshing.push_back(std::move(promise));
    for (const auto &member : m_members)
        member->probes.pollAgain();
    m_bmcs.pollAgain();
    m_publisher.start(0ms);
    return future;
}

void Collector::completeRefreshRequests()
{
    const auto renewing = [](const auto &member) { return member->probes.renewing(); };
    if (m_refreshing.empty() || !m_patches.isEmpty() || m_runningParsers > 0 || m_bmcs.renewing()
        || std::any_of(m_members.cbegin(), m_members.cend(), renewing))
        return;
    for (QPromise<SnapshotPtr> &promise : std::exchange(m_refreshing, {})) {
        promise.addResult(m_store.current());
        promise.finish();
    }
}

bool Collector::settled() const
{
    const auto isSettled = [](const auto &member) {
        const Contact &contact = member->connection.contact();
        switch (contact.state) {
        case ContactState::NeverTried:
        case ContactState::Connecting:
        case ContactState::NeedsAnswer: // the keychain may still provide the answer
            return false;
        case ContactState::Connected:
            return contact.error.has_value() || member->probes.haveAllReplied();
        case ContactState::Silent: // a shell may be slow to start after the login
            return member->probes.haveAllReplied();
        case ContactState::Lost:
        case ContactState::Refused:
            return true;
        }
        return true;
    };
    return m_patches.isEmpty() && m_bmcs.haveAllReplied()
        && std::all_of(m_members.cbegin(), m_members.cend(), isSettled);
}

void Collector::tick()
{
    for (const auto &member : m_members)
        tickMember(*member);
    m_bmcs.tick();
    m_replicas.tick(*m_store.current(), m_clock.elapsed());
    if (m_triesFencePathsEarly && settled()) {
        m_triesFencePathsEarly = false;
        m_fencePaths.pollAll();
    }
    m_fencePaths.tick();
    completeRefreshRequests();
}

void Collector::tickMember(Member &member)
{
    member.connection.tick();
    member.probes.tick();
    const ContactState state = member.connection.contact().state;
    const bool up = state == ContactState::Connected || state == ContactState::Silent;
    if (up && member.connection.timeSinceLastData() >= pingAllAfter)
        member.probes.ping();
    else if (up && member.connection.timeSinceLastData() >= pingAfter)
        member.probes.pingOneReader();
    setPath(member);
}

void Collector::setPath(const Member &member)
{
    PathState path = member.probes.path();
    path.lastByte = member.connection.lastByte();
    m_store.setPath(member.connection.machine(), path);
}

void Collector::handleProbeResult(Member &member, const Probe &probe, const ProbeResult &result,
                                  bool same)
{
    if (result.error && result.error->kind != ErrorKind::ParseFailed) {
        markOverdue(member, probe, *result.error);
        return;
    }
    emit observed(result);
    const LastSeen seen{result.at, result.duration, probe.period, false};
    const bool wasStale = member.stale.remove(probe.id);
    if (same && !wasStale) {
        m_store.updateLastSeen(result.machine, probe.id, seen);
        if (isAwaited(m_store.current()->doubled, result.machine, probe.id))
            queue({result.machine, Observer(result.machine), {}, probe.id});
        return;
    }
    m_store.setEvidence(result, seen);
    if (result.probe == ProbeId(QStringLiteral("clusterconf"))) {
        m_bmcs.loadClusterConf(result.output);
        m_fencePaths.loadClusterConf(result.output);
    }
    read(probe, result);
}

void Collector::read(const Probe &probe, const ProbeResult &result)
{
    const quint64 order = ++m_order;
    m_newest[{result.machine, result.probe}] = order;
    if (result.output.size() <= maxInlineParseSize) {
        queuePatchIfNewest(probe.read(result), probe.id, order);
        return;
    }
    ++m_runningParsers;
    const auto patch = QtFuture::makeReadyFuture(result).then(
        QThreadPool::globalInstance(),
        [probe](const ProbeResult &probeResult) { return probe.read(probeResult); });
    whenDone(patch, this, [this, id = probe.id, order](const Patch &read) {
        --m_runningParsers;
        queuePatchIfNewest(read, id, order);
    });
}

void Collector::queuePatchIfNewest(const Patch &patch, const ProbeId &probe, quint64 order)
{
    if (m_newest.value({patch.machine, probe}) == order)
        queue(patch);
}

std::optional<NodeShell> Collector::shellOf(const NodeName &node) const
{
    Member *member = memberOf(node);
    if (!member || member->connection.contact().state != ContactState::Connected
        || member->connection.runsNoReader())
        return std::nullopt;
    return NodeShell{&member->connection.transport(), member->probes.sudo()};
}

void Collector::handlePowerResult(const Observer &observer, const NodeName &node,
                                  const Expected<PowerState> &power,
                                  std::chrono::milliseconds duration)
{
    ProbeResult result = powerResult(observer, node, power);
    result.duration = duration;
    result.at = m_clock.now();
    emit observed(result);
    m_store.setEvidence(result, lastSeenOfPowerResult(result));
    queue(powerPatch(result));
}

void Collector::handleContactChange(Member &member, const Contact &contact)
{
    const NodeName name = member.connection.machine();
    emit contactChanged(name, contact);
    queue({name, Observer(Workstation()), {ContactFact{contact}}});
}

// The facts are kept, marked as stale, with the reason why they could not be refreshed.
void Collector::markOverdue(Member &member, const Probe &probe, const Error &error)
{
    const NodeName machine = member.connection.machine();
    member.stale << probe.id;
    LastSeen seen = m_store.lastSeen(machine, probe.id).value_or(LastSeen{{}, 0ms, probe.period});
    seen.overdue = true;
    m_store.updateLastSeen(machine, probe.id, seen);
    const ProbeResult result = missingProbeResult(machine, probe, m_clock, error);
    emit observed(result);
    read(probe, result);
}

void Collector::queue(const Patch &patch)
{
    m_patches << patch;
    if (!m_refreshing.empty())
        m_publisher.start(0ms); // a caller is waiting
    else if (!m_publisher.isActive())
        m_publisher.start(std::max<std::chrono::milliseconds>(
            publishBatchDelay, m_publishedAt + minPublishInterval - m_clock.elapsed()));
}

void Collector::publish()
{
    m_publishedAt = m_clock.elapsed();
    const QList<int> doubledBefore = m_store.current()->doubled.keys();
    m_store.apply(std::exchange(m_patches, {}));
    // A second process of a guest raises no event until its cause is known.
    if (m_store.current()->doubled.keys() != doubledBefore) {
        for (const auto &member : m_members)
            member->probes.follow(EventKind::Guest);
    }
    m_fencePaths.pause(m_deviceProbesSuspended || isFencingPending(*m_store.current()));
    completeRefreshRequests();
}

// When a node becomes unreachable from this workstation or from its peers, the user needs its power
// state next, so its BMC is polled early.
void Collector::follow(const QList<Event> &events)
{
    for (const Event &event : events) {
        const bool affectsPowerState = event.kind == EventKind::Contact
            || event.kind == EventKind::Membership || event.kind == EventKind::Fencing
            || event.kind == EventKind::Power;
        if (affectsPowerState) {
            m_bmcs.pollSoon(event.machine);
            m_fencePaths.pollSoon(event.machine);
        }
        if (Member *member = memberOf(event.machine))
            member->probes.follow(event.kind);
    }
}
} // namespace Core
