// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"

#include <tuple>
#include <variant>

namespace Core
{
// A BMC's state as seen by the patch's `observer`. The patch's machine is the one that the BMC
// controls.
struct BmcFact {
    Observed<BmcState> state;
    friend bool operator==(const BmcFact &, const BmcFact &) = default;
};
struct ContactFact {
    Contact contact;
    friend bool operator==(const ContactFact &, const ContactFact &) = default;
};
struct PowerRequestFact {
    std::optional<PowerRequest> order;
    friend bool operator==(const PowerRequestFact &, const PowerRequestFact &) = default;
};
// The progress of a live migration away from the machine. `share` is unset once it has ended.
struct MoveFact {
    int guest = 0;
    std::optional<double> share; // 0 to 1
    friend bool operator==(const MoveFact &, const MoveFact &) = default;
};
struct ProvidersFact {
    QStringList providers;
    friend bool operator==(const ProvidersFact &, const ProvidersFact &) = default;
};

// Applies to the whole cluster, whichever machine the patch names.
struct AcceptedRisksFact {
    QStringList ids;
    friend bool operator==(const AcceptedRisksFact &, const AcceptedRisksFact &) = default;
};

// Also applies to the whole cluster.
struct AcceptedSettingsFact {
    QStringList settings;
    friend bool operator==(const AcceptedSettingsFact &, const AcceptedSettingsFact &) = default;
};

// The Machine member that stores each type of fact.
constexpr std::tuple factMembers{&Machine::quorum,
                                 &Machine::members,
                                 &Machine::ha,
                                 &Machine::fenceDomain,
                                 &Machine::configFile,
                                 &Machine::configuration,
                                 &Machine::startupSettings,
                                 &Machine::corosync,
                                 &Machine::corosyncLinks,
                                 &Machine::corosyncLinkStats,
                                 &Machine::corosyncDepartures,
                                 &Machine::corosyncVersions,
                                 &Machine::pveHa,
                                 &Machine::pveTasks,
                                 &Machine::pveHaMessages,
                                 &Machine::pveBackups,
                                 &Machine::pveBackupJobs,
                                 &Machine::pveModes,
                                 &Machine::pveReplicationRuns,
                                 &Machine::zfsPools,
                                 &Machine::zfsReports,
                                 &Machine::zfsReplicas,
                                 &Machine::zfsVolumes,
                                 &Machine::pacemaker,
                                 &Machine::pacemakerPins,
                                 &Machine::cibVersions,
                                 &Machine::qnetd,
                                 &Machine::drbd,
                                 &Machine::drbdNames,
                                 &Machine::drbdConfig,
                                 &Machine::drbdGenerations,
                                 &Machine::drbdLog,
                                 &Machine::splitPolicies,
                                 &Machine::repairRecords,
                                 &Machine::jobs,
                                 &Machine::fileSystems,
                                 &Machine::guestTasks,
                                 &Machine::vms,
                                 &Machine::placements,
                                 &Machine::bootGuests,
                                 &Machine::running,
                                 &Machine::qemuStates,
                                 &Machine::pveUsage,
                                 &Machine::guestNeeds,
                                 &Machine::hypervisor,
                                 &Machine::interfaces,
                                 &Machine::uptime,
                                 &Machine::volumeGroups,
                                 &Machine::physicalVolumes,
                                 &Machine::logicalVolumes,
                                 &Machine::guestStorage,
                                 &Machine::capacity,
                                 &Machine::iscsiSessions,
                                 &Machine::iscsiTargets,
                                 &Machine::hostSettings,
                                 &Machine::smart,
                                 &Machine::nodeStorage,
                                 &Machine::nodeConfiguration,
                                 &Machine::sbd,
                                 &Machine::pacemakerPredictions,
                                 &Machine::pacemakerFencer,
                                 &Machine::pacemakerConfig};
template <typename... T>
std::variant<ContactFact, PowerRequestFact, MoveFact, ProvidersFact, AcceptedRisksFact,
             AcceptedSettingsFact, PartConnections, BmcFact, Observed<T>...>
factVariantOf(const std::tuple<Observed<T> Machine::*...> &places);
using FactVariant = decltype(factVariantOf(factMembers));

// One typed fact. An Observed with an error and no value gives the reason why the fact is unknown.
struct Fact : FactVariant {
    using FactVariant::FactVariant;
    // Defined once, because each instantiates templates for every type of fact.
    Fact(const Fact &other);
    Fact(Fact &&other) noexcept;
    Fact &operator=(const Fact &other);
    Fact &operator=(Fact &&other) noexcept;
    ~Fact();
    bool operator==(const Fact &other) const;
};

struct Patch {
    NodeName machine;
    Observer observer; // the machine itself for the output of its own tools
    QList<Fact> facts;
    ProbeId unchanged = {}; // a probe whose output did not change; set if that result is awaited
    friend bool operator==(const Patch &, const Patch &) = default;
};

// Returns the snapshot with the facts applied and the derived data updated: DRBD resource and peer
// names, the newest configuration and the links. An error keeps the last known value. A patch for
// an unknown machine is ignored.
ClusterSnapshot applied(ClusterSnapshot before, const Patch &patch);
ClusterSnapshot applied(ClusterSnapshot before, const QList<Patch> &patches);
} // namespace Core
