// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/collect/bmcwatch.h"
#include "core/collect/connection.h"
#include "core/collect/fencepathwatch.h"
#include "core/collect/machineprobes.h"
#include "core/collect/replicawatch.h"
#include "core/collect/snapshotstore.h"

#include <QPromise>
#include <QTimer>

namespace Core
{
struct CollectedMachine {
    MachineContext context;
    bool sudo = false;
    std::unique_ptr<Transport> transport;
};

// Polls every machine of a cluster, parses the outputs into facts and puts them into the store.
// Publishes once per pass of the event loop, however many outputs arrived. Main thread; outputs
// above 64 KiB are parsed by a worker.
class Collector : public QObject
{
    Q_OBJECT
public:
    Collector(SnapshotStore &store, Providers providers, BmcFactory bmcs, const Clock &clock,
              QObject *parent = nullptr);
    ~Collector() override;

    void add(CollectedMachine machine); // must be called before open()
    void open();
    void close();
    void refresh(); // runs all probes now, including heavy ones and the BMCs
    // Tests the paths immediately, without the usual delay after the first snapshot.
    void testFencePathsNow();
    void testFencePathsWhenSettled() { m_triesFencePathsEarly = true; }
    bool wereFencePathsTested() const { return m_fencePaths.wereAllPathsTested(); }
    void reconnect(const NodeName &machine);
    // Returns a snapshot once every probe except the heavy ones, sent after this call, has replied
    // or is overdue. Always finishes, because probes have timeouts.
    QFuture<SnapshotPtr> requestFreshSnapshot();
    // The next fresh snapshot waits for this listing of the ZFS volumes.
    void relistVolumes() { m_replicas.readNow(*m_store.current(), m_clock.elapsed()); }
    SnapshotPtr latest() const { return m_store.current(); }
    // Suspends the probes that open block devices on these machines, and resumes them on all
    // others.
    void suspendDeviceProbes(const QList<NodeName> &machines);
    Transport *transport(const NodeName &of); // null if no such machine
    // Returns null if there is no such route. Do not store the pointer.
    Bmc *bmc(const BmcRoute &route) const;
    BmcWatch &bmcs() { return m_bmcs; }
    FencePathWatch &fencePaths() { return m_fencePaths; }
    // Every machine has answered all its probes once, or cannot be polled now. An open prompt to
    // the user counts as not settled.
    bool settled() const;
    // Whether some results have not been published yet.
    bool hasUnpublishedResults() const { return m_publisher.isActive(); }
    void tick(); // runs what is due; a timer calls it every 250 ms while open

signals:
    // The raw result, for recordings; not redacted.
    void observed(const Core::ProbeResult &result);
    void contactChanged(const Core::NodeName &machine, const Core::Contact &contact);

private:
    struct Member;
    Member *memberOf(const NodeName &machine) const;
    void connectMemberSignals(Member &member);
    void connectProbeSignals(Member &member);
    void handleProbeResult(Member &member, const Probe &probe, const ProbeResult &result,
                           bool same);
    void read(const Probe &probe, const ProbeResult &result);
    void queuePatchIfNewest(const Patch &patch, const ProbeId &probe, quint64 order);
    void handlePowerResult(const Observer &observer, const NodeName &node,
                           const Expected<PowerState> &power, std::chrono::milliseconds duration);
    std::optional<NodeShell> shellOf(const NodeName &node) const;
    void handleContactChange(Member &member, const Contact &contact);
    void markOverdue(Member &member, const Probe &probe, const Error &error);
    void tickMember(Member &member);
    void setPath(const Member &member);
    void queue(const Patch &patch);
    void publish();
    void completeRefreshRequests();
    void follow(const QList<Event> &events);

    SnapshotStore &m_store;
    const Providers m_providers;
    const Clock &m_clock;
    BmcWatch m_bmcs;
    FencePathWatch m_fencePaths;
    ReplicaWatch m_replicas;
    bool m_deviceProbesSuspended = false; // an action is running
    bool m_triesFencePathsEarly = false;
    std::vector<std::unique_ptr<Member>> m_members;
    QList<Patch> m_patches; // collected during this pass of the event loop
    int m_runningParsers = 0; // running parser workers
    std::vector<QPromise<SnapshotPtr>> m_refreshing;
    QTimer m_ticker;
    QTimer m_publisher;
    std::chrono::milliseconds m_publishedAt{0};
    quint64 m_order = 0;
    // Keeps a slow worker from overwriting a newer result.
    QHash<std::pair<NodeName, ProbeId>, quint64> m_newest;
};
} // namespace Core
