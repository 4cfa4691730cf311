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
QList<Routine> officeNodeRoutines(const Office::State &state, int node)
{
    using enum VerbKind;
    const Verb on{.node = nodeName(node)};
    const QStringList containers{u"guest 2"_s}; // a container cannot move live
    QStringList away = containers + QStringList{u"node %1"_s.arg(node), u"replica"_s};
    bool hasHaGuest = false;
    for (const auto &[id, process] : state.node(node).memory.guests) {
        away << u"guest %1"_s.arg(id);
        hasHaGuest = hasHaGuest || state.shared.resources.contains(id);
    }
    QList<Routine> routines{routineOf(on, {Maintenance, EndMaintenance}, containers),
                            routineOf(on, {Maintenance, RebootNode, EndMaintenance}, away),
                            routineOf(on, {RebootNode}, away),
                            routineOf(on, {ShutDownNode, node == 1 ? PowerOn : RestoreNode}, away),
                            routineOf(on, {Fence}, away),
                            routineOf(on, {StopBoth, ColdStart}, {u""_s}),
                            routineOf(on, {DisarmHa, ArmHa}),
                            routineOf(on, {DrillQuorumLoss}, {u"vote"_s})};
    // A drill rightly refuses to reset a node during the hourly backup.
    const Office::Memory &memory = state.node(node).memory;
    if (hasHaGuest && !memory.backup && memory.backupsCheckedAt % 3600 < 2800)
        routines << routineOf(on, {DrillPowerLoss}, away)
                 << routineOf(on, {DrillNetworkLoss}, away);
    if (node == 2 && !state.node(node).memory.guests.empty()) // node1 has the bind mount
        routines << routineOf(on, {EmptyNode}, containers);
    if (std::ranges::count(state.nodes, Office::Packages::Pending, &Office::NodeState::packages)
        == 2)
        routines << routineOf(on, {RefreshPackages, UpdateNodes},
                              containers + QStringList{u"node"_s, u"replica"_s});
    return routines;
}

QList<Routine> officeGuestRoutines(const Office::State &state, int haGuest)
{
    using enum VerbKind;
    const auto moved = [&state](int id) {
        return Verb{.target = nodeName(Lab::World::peerOf(state.shared.guests.at(id).node)),
                    .vmid = id};
    };
    const auto down = [](int id) { return QStringList{u"guest %1"_s.arg(id)}; };
    const int container = haGuest + 100;
    QList<Routine> routines{
        routineOf(moved(haGuest), {Migrate}),
        routineOf(moved(104), {Migrate}),
        routineOf(moved(105), {Migrate}),
        routineOf(moved(204), {Migrate}, down(204)),
        routineOf(moved(container), {Relocate}, down(container)),
        routineOf({.vmid = haGuest}, {Replicate}),
        routineOf({.vmid = haGuest}, {DisableService, EnableService}, down(haGuest)),
        routineOf({.vmid = 203}, {ShutdownGuest, StartGuest}, down(203))};
    if (state.shared.guests.at(105).lock.empty())
        routines << routineOf({.vmid = 105}, {StopGuest, StartGuest}, down(105))
                 << routineOf({.vmid = 105}, {ResetGuest});
    if (state.shared.resources.contains(103))
        routines << routineOf({.vmid = 103}, {ReleaseGuest, ManageGuest});
    if (!state.shared.jobs.contains(104))
        routines << routineOf({.vmid = 104}, {ProtectGuest, UnprotectGuest}, {u"replica 104"_s});
    return routines;
}
} // namespace

QList<Routine> OfficeCluster::routines(int node, int haGuest) const
{
    return officeNodeRoutines(state(), node) + officeGuestRoutines(state(), haGuest);
}

QMap<VerbKind, const char *> OfficeCluster::verbsWithoutRoutine() const
{
    using enum VerbKind;
    QMap<VerbKind, const char *> reasons{{ActivateConfig, "needs an edited corosync.conf"},
                                         {RestartDaemons, "needs an edited corosync.conf"},
                                         {Identify, "changes nothing that can be observed"}};
    for (const VerbKind kind :
         {PowerOff, PowerCycle, PowerReset, LowerVotes, RestoreVotes, TakeOverGuest, RecoverService,
          AbandonUpdate, PauseReplication, DiscardWrites, ReplaceDisk})
        reasons.insert(kind, "needs a particular fault, which tst_verbfaults prepares");
    for (const VerbEntry &entry : allVerbs()) {
        if (entry.place == VerbPlace::DrbdSide)
            reasons.insert(entry.kind, "needs DRBD");
    }
    return reasons;
}
} // namespace Faults
