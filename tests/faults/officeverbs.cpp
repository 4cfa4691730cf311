// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/officecluster.h"

#include <algorithm>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace Faults
{
namespace
{
// 0 unless its job has run from the node that has the guest.
std::time_t lastSyncOf(int guest, const Office::State &state)
{
    const std::map<int, Office::JobState> &jobs
        = state.node(state.shared.guests.at(guest).node).jobs;
    return jobs.contains(guest) ? jobs.at(guest).lastSync : 0;
}

bool officeGuestVerbHolds(const Verb &verb, const Office::State &before, const Office::State &now)
{
    using enum VerbKind;
    const int id = verb.vmid;
    const int node = now.shared.guests.at(id).node;
    const bool isManaged = now.shared.resources.contains(id);
    switch (verb.kind) {
    case Migrate:
    case Relocate:
        return node == nodeNumber(verb.target) && now.runsOn(id, node) == (before.hostOf(id) != 0);
    case ShutdownGuest:
    case StopGuest:
    case DisableService:
        return now.hostOf(id) == 0;
    case ResetGuest:
        return now.hostOf(id) != 0 && now.starts.at(id) > before.starts.at(id);
    case Replicate:
        return now.isReplicated(id) && lastSyncOf(id, now) > lastSyncOf(id, before);
    case DiscardWrites:
        return std::ranges::none_of(now.nodes, [id](const Office::NodeState &one) {
            return one.pool.saved && std::ranges::any_of(*one.pool.saved, [id](const auto &copy) {
                       return copy.first.find("-" + std::to_string(id) + "-") != std::string::npos;
                   });
        });
    case ManageGuest:
    case ReleaseGuest:
        return isManaged == (verb.kind == ManageGuest);
    case ProtectGuest:
        return isManaged && now.isReplicated(id);
    case UnprotectGuest:
        return !isManaged && !now.shared.jobs.contains(id);
    default:
        return now.hostOf(id) != 0;
    }
}

// Returns nullopt for a verb that boots or halts the node.
std::optional<bool> officeSoftwareVerbHolds(const Verb &verb, const Office::State &before,
                                            const Office::State &now)
{
    using enum VerbKind;
    const int node = nodeNumber(verb.node);
    const Office::Memory &memory = now.node(node).memory;
    const Office::ManagerStatus &manager = now.shared.manager;
    switch (verb.kind) {
    case EmptyNode:
        return memory.guests.empty();
    case Maintenance:
        return manager.nodes.at(node) == Office::HaNodeState::Maintenance
            && std::ranges::none_of(manager.services, [&](const auto &service) {
                   return now.runsOn(service.first, node);
               });
    case EndMaintenance:
        return manager.nodes.at(node) == Office::HaNodeState::Online;
    case DisarmHa:
    case ArmHa:
        return manager.arming
            == (verb.kind == ArmHa ? Office::Arming::Armed : Office::Arming::Disarmed);
    case PowerOn:
    case LowerVotes:
        return memory.corosync.quorate;
    case RestoreNode:
        return memory.corosync.quorate
            && std::ranges::all_of(now.shared.jobs, [&now](const auto &job) {
                   // Nothing can replicate a guest whose own node has lost its disks.
                   const Office::GuestConfig &guest = now.shared.guests.at(job.first);
                   return !now.node(guest.node).pool.volumes.contains(guest.volumes().front())
                       || (!job.second.disabled && now.isReplicated(job.first));
               });
    case PauseReplication:
        return std::ranges::all_of(now.shared.jobs, [&](const auto &job) {
            const int home = before.shared.guests.at(job.first).node;
            const bool overwrites = home != node && lastSyncOf(job.first, before) == 0;
            return job.second.disabled == (overwrites || before.shared.jobs.at(job.first).disabled);
        });
    case ReplaceDisk:
        return now.node(node).pool.mirror == Office::Mirror::Resilvered;
    case RestoreVotes:
    case DrillQuorumLoss:
        return memory.corosync.expectedVotes == 3 && memory.units.contains("corosync-qdevice")
            && memory.routingRules.empty();
    case ActivateConfig:
        return memory.corosync.conf != before.shared.corosyncConf;
    case RestartDaemons:
        return memory.corosync.hasVote && memory.corosync.qdeviceConf == now.shared.corosyncConf;
    case RefreshPackages:
        return now.node(1).listRefreshes > before.node(1).listRefreshes
            && now.node(2).listRefreshes > before.node(2).listRefreshes;
    case ColdStart:
        return now.nodesJoined.value && memory.units.contains("pve-ha-lrm")
            && !now.shared.stoppedGuests;
    default:
        return std::nullopt;
    }
}

bool officePowerVerbHolds(const Verb &verb, const Lab::World &before, const Lab::World &now)
{
    using enum VerbKind;
    const Lab::Node &node = now.node(nodeNumber(verb.node));
    switch (verb.kind) {
    case PowerOff:
    case ShutDownNode:
        return node.stage == Lab::Stage::Off;
    case StopBoth:
        return std::ranges::all_of(now.nodes, [](const Lab::Node &one) {
            return one.stage == Lab::Stage::Off || !one.installed.clustered;
        });
    case UpdateNodes:
        return std::ranges::count(now.nodes, std::string(Office::newKernel), &Lab::Node::kernel)
            == 2;
    default:
        return node.running() && node.boots > before.node(node.id).boots;
    }
}

QList<VerbCase> storageCases()
{
    using enum VerbKind;
    const QString lost = u"wait 100; power-off node2; wait 300"_s;
    const QString isProtected
        = u"on node1 pvesr create-local-job 104-0 node2 --comment binome-protect; on node1 ha-manager add vm:104; wait 200"_s;
    return {{{.kind = ProtectGuest, .vmid = 104}},
            {{.kind = UnprotectGuest, .vmid = 104}, isProtected},
            {{RestoreNode, nodeName(2)}, lost},
            {{PauseReplication, nodeName(2)}, lost},
            {{.kind = DiscardWrites, .vmid = 103}, lost + u"; restore node2; wait 70"_s},
            {{ReplaceDisk, nodeName(2)}, u"disk-fail node2 rpool; wait 70"_s}};
}
} // namespace

std::function<bool(const Verb &)> OfficeCluster::effectTest() const
{
    return [this, machines = world(), before = state()](const Verb &verb) {
        if (verb.vmid != 0)
            return officeGuestVerbHolds(verb, before, state());
        if (verb.kind == VerbKind::AbandonUpdate)
            return std::ranges::none_of(
                m_scripts, [](const auto &node) { return node.second.hasUpdateRecord(); });
        return officeSoftwareVerbHolds(verb, before, state())
            .value_or(officePowerVerbHolds(verb, machines, world()));
    };
}

QList<VerbCase> OfficeCluster::verbCases() const
{
    using enum VerbKind;
    const auto node = [](VerbKind kind) { return Verb{kind, nodeName(2)}; };
    const auto guest = [](VerbKind kind, int id) { return Verb{.kind = kind, .vmid = id}; };
    const auto move = [](VerbKind kind, int id) {
        return Verb{.kind = kind, .target = nodeName(1), .vmid = id};
    };
    const QString drained
        = u"on node1 ha-manager crm-command node-maintenance enable node2; wait 120; "_s;
    const QString left = drained + u"on node2 systemctl stop corosync; wait 20"_s;
    const QString alone = u"power-cut quorum; power-off node1; wait 200; "_s;
    const QString forced = alone
        + u"on node2 systemctl stop corosync-qdevice; on node2 corosync-cmapctl -s quorum.device.votes u32 0; on node2 pvecm expected 1; wait 5; boot quorum; boot node1; wait 400"_s;
    const QList<VerbCase> cases{
        {node(Fence)},
        {node(PowerOn), u"shutdown node2; wait 300"_s},
        {node(PowerOff), left},
        {node(PowerCycle), left},
        {node(PowerReset), left},
        {node(Identify)},
        {node(EmptyNode)},
        {node(Maintenance)},
        {node(EndMaintenance), drained},
        {node(RebootNode)},
        {node(RebootNode), u"shutdown-policy migrate"_s},
        {node(ShutDownNode)},
        {node(StopBoth)},
        {node(ColdStart), u"shutdown-policy freeze; shutdown node1; shutdown node2; wait 200"_s},
        {node(LowerVotes), alone},
        {node(RestoreVotes), forced},
        {node(DisarmHa)},
        {node(ArmHa), u"on node1 ha-manager crm-command disarm-ha freeze; wait 60"_s},
        {node(DrillPowerLoss)},
        {node(DrillNetworkLoss)},
        {node(DrillQuorumLoss)},
        {node(ActivateConfig)},
        {node(RestartDaemons), u"activate-conf"_s},
        {node(RefreshPackages)},
        {node(UpdateNodes)},
        {node(AbandonUpdate), u"interrupt-update; wait 60"_s},
        {move(Migrate, 103)},
        {move(Migrate, 105)},
        {move(Migrate, 106)},
        {move(Migrate, 204)},
        {move(Relocate, 201)},
        {guest(StartGuest, 106)},
        {guest(ShutdownGuest, 204)},
        {guest(StopGuest, 105)},
        {guest(ResetGuest, 105)},
        {guest(TakeOverGuest, 105), u"power-cut node2; wait 300"_s},
        {guest(Replicate, 101)},
        {guest(EnableService, 201), u"on node2 pct stop 201; wait 60"_s},
        {guest(DisableService, 103)},
        {guest(RecoverService, 103),
         u"guest-start-fails 103 node1; guest-start-fails 103 node2; guest-stop 103; wait 200; clear-faults node1; clear-faults node2"_s},
        {guest(ManageGuest, 105)},
        {guest(ReleaseGuest, 103)}};
    return cases + storageCases();
}
} // namespace Faults
