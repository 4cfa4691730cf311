// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "office/placement.h"

#include <algorithm>
#include <cmath>

namespace Lab::Office
{
namespace
{
// The defaults of pve-ha-manager 5.2.
constexpr double imbalanceThreshold = 0.3;
constexpr int holdRounds = 3;
constexpr double leastImprovement = 0.1;

// The coefficient of variation of the nodes' memory loads, after moving `movedGuest` if it is not
// 0.
double imbalanceOf(Host host, int movedGuest = 0)
{
    std::map<int, double> loads{{1, 0}, {2, 0}};
    for (const auto &[guest, service] : host.shared().manager.services) {
        const int node = guest == movedGuest ? World::peerOf(service.node) : service.node;
        if (service.state == HaState::Started)
            loads[node] += double(host.guest(guest).memoryMiB) / host.world().node(node).memoryMiB;
    }
    const double sum = loads[1] + loads[2];
    return sum > 0 ? std::abs(loads[1] - loads[2]) / sum : 0;
}
} // namespace

bool failsBack(const SharedFiles &files, int guest)
{
    const HaService &service = files.manager.services.at(guest);
    const auto rule = files.preferredNodes.find(guest);
    const int home = rule == files.preferredNodes.end() ? service.maintenanceNode : rule->second;
    return home == World::peerOf(service.node) && !files.withoutFailback.contains(guest);
}

void balanceLoad(Host master)
{
    SharedFiles &files = master.shared();
    const auto isOnline = [](const auto &node) { return node.second == HaNodeState::Online; };
    const auto isMoving
        = [](const auto &entry) { return entry.second.isMoving() || entry.second.requestedMove; };
    if (files.balancer != true || files.manager.arming != Arming::Armed
        || std::ranges::any_of(files.manager.services, isMoving))
        return;
    const double imbalance
        = std::ranges::all_of(files.manager.nodes, isOnline) ? imbalanceOf(master) : 0;
    int &rounds = master.memory().crm.unbalancedRounds;
    rounds = imbalance > imbalanceThreshold ? rounds + 1 : 0;
    if (rounds < holdRounds)
        return;
    rounds = 0;
    int best = 0;
    for (const auto &[guest, service] : files.manager.services) {
        // A rule leaves its guest no other candidate than the preferred node.
        const bool isFree = !files.preferredNodes.contains(guest)
            || files.preferredNodes.at(guest) != service.node;
        if (isFree && imbalanceOf(master, guest) < imbalanceOf(master, best))
            best = guest;
    }
    if (imbalance - imbalanceOf(master, best) < leastImprovement * imbalance)
        return;
    files.manager.services.at(best).requestedMove
        = master.guest(best).isContainer ? HaState::Relocate : HaState::Migrate;
    master.log("pve-ha-crm", "auto rebalance - " + master.guest(best).sid());
}
} // namespace Lab::Office
