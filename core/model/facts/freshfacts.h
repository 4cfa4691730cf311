// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"

#include <functional>
#include <type_traits>
#include <vector>

namespace Core
{
// Returns the age of a fact, or nullopt if unknown. Ages are not part of a snapshot.
using AgeOf = std::function<std::optional<std::chrono::milliseconds>(const EvidenceRef &)>;

// Whether the machine is connected. A fact is fresh if its machine is reachable and no error has
// occurred since. The last facts of an unreachable machine are displayed but prove nothing.
inline bool isMachineReachable(const Machine &machine)
{
    return machine.contact.state == ContactState::Connected;
}

template <typename T> const T *freshFact(const Machine &machine, const Observed<T> &fact)
{
    return isMachineReachable(machine) && fact.known() ? &*fact.value : nullptr;
}

// Returns a reference into the snapshot, or to an empty machine if the name is unknown.
const Machine &machineOf(const ClusterSnapshot &snapshot, const NodeName &name);

template <typename T>
const T *freshFact(const ClusterSnapshot &snapshot, const NodeName &of, Observed<T> Machine::*fact)
{
    const Machine &machine = machineOf(snapshot, of);
    return freshFact(machine, machine.*fact);
}

// Whether the machine's /etc/pve counts as the cluster's. That of a node without quorum counts only
// while no quorate member is reachable, and that of a reinstalled node never does.
bool holdsClusterFiles(const Machine &machine, const ClusterSnapshot &snapshot);
template <typename T>
constexpr bool isFromClusterFiles
    = std::is_same_v<
          T,
          GuestStorage> || std::is_same_v<T, VmPlacements> || std::is_same_v<T, BootGuests> || std::is_same_v<T, PveBackupJobs> || std::is_same_v<T, PveHaStatus>;

// A machine that reports a fresh fact. reportsOfFact() returns them in name order, and takes the
// shared files only from the machines that hold the cluster's.
template <typename T> struct NodeFact {
    const Machine &machine;
    const T &reported;
    const EvidenceRef &evidence;
};
template <typename T>
std::vector<NodeFact<T>> reportsOfFact(const ClusterSnapshot &snapshot, Observed<T> Machine::*fact)
{
    std::vector<NodeFact<T>> all;
    for (const Machine &machine : snapshot.machines) {
        const T *reported = freshFact(machine, machine.*fact);
        if (reported && (!isFromClusterFiles<T> || holdsClusterFiles(machine, snapshot)))
            all.push_back({machine, *reported, (machine.*fact).evidence});
    }
    return all;
}

// The most reliable cluster-wide status. Prefers a reachable machine with quorum and an HA manager,
// then one with quorum, then any reachable one. Null if there is none.
const HaStatus *mostReliableHaStatus(const ClusterSnapshot &snapshot,
                                     EvidenceRef *evidence = nullptr);
// The guest's service in mostReliableHaStatus(), or null.
const HaService *serviceOf(int guest, const ClusterSnapshot &snapshot,
                           EvidenceRef *evidence = nullptr);
} // namespace Core
