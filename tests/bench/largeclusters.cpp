// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/largeclusters.h"

#include "tests/unit/incidents/trackedcluster.h"
#include "tests/unit/zfspair.h"

#include <algorithm>
#include <array>
#include <numeric>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace Testing;

namespace LargeClusters
{
namespace
{
constexpr int firstGuest = 100; // the one that migrates or stops; it belongs to the first node

enum class SecondNode : quint8 { Up, Silent, Dropped, Recovered, Back };

struct OfficeState {
    SecondNode second = SecondNode::Up;
    QByteArray firstGuestState = "started";
    std::optional<double> migrated = {};
    bool isLinkCut = false;

    bool hasFailedOver() const
    {
        return second == SecondNode::Recovered || second == SecondNode::Back;
    }
    bool isDropped() const
    {
        return second == SecondNode::Dropped || second == SecondNode::Recovered;
    }
};

// The probes' output about the guests, by node where it differs.
struct GuestOutput {
    QByteArrayList services;
    QByteArrayList placements;
    QByteArray files = "storage.cfg:zfspool: tank\nstorage.cfg:\tpool tank/guests\n";
    std::array<QByteArray, 2> running;
    std::array<QByteArrayList, 2> replicationRuns;
};

void addOfficeGuest(GuestOutput &output, int guest, const OfficeState &state)
{
    const size_t host = state.hasFailedOver() ? 0 : size_t(guest % 2);
    const QByteArray id = QByteArray::number(guest);
    const QByteArray node = host == 0 ? "pve1" : "pve2";
    const QByteArray peer = host == 0 ? "pve2" : "pve1";
    QByteArray service = guest == firstGuest ? state.firstGuestState : "started";
    if (host == 1 && state.isDropped())
        service = "fence";
    output.services << PvePair::service("vm:" + id, node, service);
    output.placements << '"' + id + R"(":{"node":")" + node + R"(","type":"qemu","version":2})";
    const QByteArray file = "nodes/" + node + "/qemu-server/" + id + ".conf:";
    output.files += file + "memory: 32\n" + file + "name: guest" + id + '\n' + file
        + "scsi0: tank:vm-" + id + "-disk-0,size=64M\n";
    output.files += "replication.cfg:local: " + id + "-0\nreplication.cfg:\ttarget " + peer + '\n';
    if (service != "error")
        output.running[host] += id + '\n';
    const QByteArray time = QByteArray::number(ZfsPair::now() - 300);
    output.replicationRuns[host] << '"' + id + R"(":{"local/)" + peer
            + R"(":{"duration":4.2,"last_sync":)" + time + R"(,"last_try":)" + time + "}}";
}

ClusterSnapshot officeSnapshot(int guestCount, const OfficeState &state)
{
    GuestOutput output;
    for (int guest = firstGuest; guest < firstGuest + guestCount; ++guest)
        addOfficeGuest(output, guest, state);
    ZfsPair pair;
    pair.pve.secondLink = true;
    pair.pve.services = output.services.join(',');
    pair.pve.storage = output.files;
    std::ranges::copy(output.running, pair.pve.running);
    if (state.isDropped()) {
        pair.pve.dead = pve2;
        pair.pve.nodeStates[1] = state.hasFailedOver() ? "unknown" : "fence";
    }
    ClusterSnapshot snapshot = pair.snapshot();
    for (const size_t index : {0U, 1U}) {
        const NodeName &node = index == 0 ? pve1 : pve2;
        snapshot
            = ZfsPair::withOutput(snapshot, node, "vmlist",
                                  R"({"version":4,"ids":{)" + output.placements.join(",\n") + "}}");
        snapshot = ZfsPair::withOutput(snapshot, node, "pve-copies",
                                       '{' + output.replicationRuns[index].join(',')
                                           + "}\nnow 1797810030 +0100\n");
        if (state.isLinkCut)
            snapshot = ZfsPair::withOutput(
                snapshot, node, "corosync-links",
                "Local node ID " + QByteArray::number(index + 1)
                    + ", transport knet\nnodeid: " + QByteArray::number(2 - index)
                    + " reachable\n   LINK: 0 udp (10.77.0.11->10.77.0.12) enabled connected mtu: "
                      "1397\n   LINK: 1 udp (10.78.0.1->10.78.0.2) enabled mtu: 1397\n");
    }
    if (state.second == SecondNode::Silent)
        snapshot.machines[pve2].contact.state = ContactState::Silent;
    if (state.migrated)
        snapshot.machines[pve1].moves[firstGuest] = *state.migrated;
    return snapshot;
}

// Puts each guest on the node whose number the function returns.
ClusterSnapshot withGuests(ClusterSnapshot snapshot, int guestCount, int (*hostOf)(int guest))
{
    QList<int> ids(guestCount);
    std::iota(ids.begin(), ids.end(), firstGuest);
    for (const int number : {1, 2}) {
        Machine &node = snapshot.machines[Sample::node(number)];
        node.ha.value->services.clear();
        node.placements.value->clear();
        node.running.value->ids.clear();
        node.guestStorage.value = Sample::storageOf(ids);
        node.capacity.value = Capacity{Bytes{qint64(guestCount) << 31}, {}};
        node.vms = Sample::observedFact(node.name, "qm-list", QList<Vm>());
        for (const int id : std::as_const(ids)) {
            node.ha.value->services << Sample::service(id, hostOf(id));
            node.placements.value->append({id, Sample::node(hostOf(id)), false});
            if (hostOf(id) != number)
                continue;
            node.running.value->ids << id;
            Vm &vm = node.vms.value->emplaceBack();
            vm.id = id;
            vm.name = VmName(u"guest%1"_s.arg(id));
            vm.state = GuestState::Running;
        }
    }
    ClusterConfig &config = *snapshot.machines[Sample::node(1)].configuration.value;
    config.haGuests.clear();
    for (const int id : std::as_const(ids))
        config.haGuests.append({id, true});
    return snapshot;
}

ClusterSnapshot withResync(ClusterSnapshot snapshot, double percent)
{
    const SyncProgress sync{.percent = percent, .left = Bytes{qint64(100 - percent) << 30}};
    Sample::drbd(snapshot, 1, 1).peers.first().connection = DrbdConnection::SyncSource;
    Sample::drbd(snapshot, 1, 1).peers.first().disk = DiskState::Inconsistent;
    Sample::drbd(snapshot, 2, 1).peers.first().connection = DrbdConnection::SyncTarget;
    Sample::drbd(snapshot, 2, 1).disk = DiskState::Inconsistent;
    for (const int number : {1, 2})
        Sample::drbd(snapshot, number, 1).peers.first().sync = sync;
    return snapshot;
}

ClusterSnapshot withoutDrbdLink(ClusterSnapshot snapshot)
{
    for (const int number : {1, 2}) {
        for (DrbdResource &volume : snapshot.machines[Sample::node(number)].drbd.value->resources)
            volume.peers
                = {{{}, DrbdConnection::WFConnection, Role::Unknown, DiskState::DUnknown, {}}};
    }
    return snapshot;
}

ClusterSnapshot withFailedGuest(ClusterSnapshot snapshot)
{
    for (const int number : {1, 2}) {
        Machine &node = snapshot.machines[Sample::node(number)];
        node.ha.value->services.first().state = ServiceState::Failed;
        node.running.value->ids.removeAll(firstGuest);
    }
    return snapshot;
}
} // namespace

Cluster proxmoxVe(int guestCount)
{
    const auto with
        = [guestCount](const OfficeState &state) { return officeSnapshot(guestCount, state); };
    const ClusterSnapshot healthy = with({});
    using enum SecondNode;
    return {"pve",
            healthy,
            {{"progress",
              {with({.firstGuestState = "migrate", .migrated = 0.1}),
               with({.firstGuestState = "migrate", .migrated = 0.6}), healthy}},
             {"guest", {with({.firstGuestState = "error"}), healthy}},
             {"node loss", {with({Silent}), with({Dropped}), with({Recovered})}},
             {"node return", {with({Back}), healthy}},
             {"link cut", {with({.isLinkCut = true}), healthy}}}};
}

Cluster proxmoxVe3(int guestCount)
{
    const ClusterSnapshot healthy
        = withGuests(Sample::proven(), guestCount, [](int guest) { return 1 + guest % 2; });
    const ClusterSnapshot moved = withGuests(Sample::proven(), guestCount, [](int) { return 1; });
    ClusterSnapshot recovered = withoutDrbdLink(Sample::withLostNode(2, 0, moved));
    recovered.machines[Sample::node(1)].fenceDomain.value = {1, 0, 0, 1, FenceWait::None, {1}};
    return {"pve3",
            healthy,
            {{"progress", {withResync(healthy, 10), withResync(healthy, 60), healthy}},
             {"guest", {withFailedGuest(healthy), healthy}},
             {"node loss",
              {Sample::withSilentNode(2, 0, healthy),
               withoutDrbdLink(Sample::withLostNode(2, 0, healthy)), recovered}},
             {"node return", {withResync(moved, 50), healthy}},
             {"link cut", {withoutDrbdLink(healthy), healthy}}}};
}
} // namespace LargeClusters
