// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/doubled.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/facts/lostnode.h"
#include "core/model/facts/patch.h"
#include "core/model/facts/powerproof.h"

#include <algorithm>
#include <utility>

namespace Core
{
namespace
{
bool isFromProbe(const Fact &fact, const ProbeId &probe)
{
    return std::visit(
        [&probe](const auto &item) {
            if constexpr (requires { item.evidence.probe; })
                return item.evidence.probe == probe;
            else
                return false;
        },
        fact);
}

bool hasProbeReported(const AwaitedProbeResult &awaitedProbe, const QList<Patch> &patches)
{
    return std::ranges::any_of(patches, [&awaitedProbe](const Patch &patch) {
        return patch.machine == awaitedProbe.machine
            && (patch.unchanged == awaitedProbe.probe
                || std::ranges::any_of(patch.facts, [&awaitedProbe](const Fact &fact) {
                       return isFromProbe(fact, awaitedProbe.probe);
                   }));
    });
}

QList<AwaitedProbeResult> processListProbes(const QList<NodeName> &hosts,
                                            const ClusterSnapshot &snapshot)
{
    QList<AwaitedProbeResult> lists;
    for (const NodeName &host : hosts)
        lists << AwaitedProbeResult{host, machineOf(snapshot, host).running.evidence.probe};
    return lists;
}

// The probes whose next result can decide between a migration and a second instance.
QList<AwaitedProbeResult> decidingProbes(int guest, const QList<NodeName> &hosts,
                                         const ClusterSnapshot &snapshot)
{
    QList<AwaitedProbeResult> all = processListProbes(hosts, snapshot);
    const bool managed = serviceOf(guest, snapshot);
    for (const NodeName &host : hosts) {
        const Machine &machine = machineOf(snapshot, host);
        if (managed && freshFact(machine, machine.ha))
            all << AwaitedProbeResult{host, machine.ha.evidence.probe};
        if (!managed && freshFact(machine, machine.guestStorage))
            all << AwaitedProbeResult{host, machine.guestStorage.evidence.probe};
    }
    return all;
}

// Returns the host that ran the guest first: the one that did not just report a new process.
NodeName firstHost(const QList<NodeName> &hosts, const ClusterSnapshot &snapshot,
                   const QList<Patch> &patches)
{
    QList<NodeName> before;
    for (const NodeName &host : hosts) {
        if (!hasProbeReported({host, machineOf(snapshot, host).running.evidence.probe}, patches))
            before << host;
    }
    return before.size() == 1 ? before.first() : NodeName();
}

QMap<int, QList<NodeName>> hostsByGuest(const ClusterSnapshot &snapshot)
{
    QMap<int, QList<NodeName>> hosts;
    for (const NodeFact<RunningGuests> &node : reportsOfFact(snapshot, &Machine::running)) {
        for (const int guest : node.reported.ids)
            hosts[guest] << node.machine.name;
    }
    return hosts;
}

// The guest may still run on a node that has stopped reporting.
bool mayStillRunOnBoth(int guest, const ClusterSnapshot &snapshot)
{
    return std::ranges::all_of(nodesOf(snapshot), [&](const NodeName &name) {
        const Machine &node = machineOf(snapshot, name);
        return node.running.value && node.running.value->ids.contains(guest)
            && !isConfirmedOff(node, snapshot) && !isLostToPeer(name, snapshot);
    });
}
} // namespace

bool isAwaited(const DuplicateGuests &guests, const NodeName &machine, const ProbeId &probe)
{
    return std::ranges::any_of(guests, [&](const Doubled &guest) {
        return guest.awaited.contains({machine, probe});
    });
}

bool isMigrationReported(int guest, const ClusterSnapshot &snapshot)
{
    if (const HaService *service = serviceOf(guest, snapshot))
        return service->state == ServiceState::Migrating;
    return std::ranges::any_of(reportsOfFact(snapshot, &Machine::guestStorage),
                               [guest](const NodeFact<GuestStorage> &node) {
                                   return node.reported.settings.value(guest).lock
                                       == QStringLiteral("migrate");
                               });
}

DuplicateGuests findDuplicateGuests(const ClusterSnapshot &snapshot, const QList<Patch> &patches)
{
    DuplicateGuests now;
    const QMap<int, QList<NodeName>> hosts = hostsByGuest(snapshot);
    for (auto guest = hosts.cbegin(); guest != hosts.cend(); ++guest) {
        const auto known = snapshot.doubled.constFind(guest.key());
        const bool isNew = known == snapshot.doubled.cend();
        if (guest->size() < 2) {
            if (!isNew && !isMigrationReported(guest.key(), snapshot)
                && mayStillRunOnBoth(guest.key(), snapshot))
                now.insert(guest.key(), *known);
            continue;
        }
        Doubled duplicate = isNew ? Doubled{firstHost(*guest, snapshot, patches), {}} : *known;
        if (isNew || isMigrationReported(guest.key(), snapshot)) {
            duplicate.awaited = decidingProbes(guest.key(), *guest, snapshot);
            duplicate.confirming = false;
        } else {
            duplicate.awaited.removeIf([&](const AwaitedProbeResult &awaitedProbe) {
                return hasProbeReported(awaitedProbe, patches);
            });
        }
        if (duplicate.awaited.isEmpty() && !std::exchange(duplicate.confirming, true))
            duplicate.awaited = processListProbes(*guest, snapshot);
        now.insert(guest.key(), duplicate);
    }
    return now;
}
} // namespace Core
