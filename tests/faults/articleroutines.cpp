// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/articlecluster.h"

#include "tests/faults/labprobes.h"

namespace Faults
{
using namespace Core;
using namespace Qt::StringLiterals;
using enum VerbKind;

namespace
{
constexpr int guestOutsideHa = 103;

QList<Routine> nodeRoutines(const Lab::World &world, int node)
{
    const Verb on{.node = nodeName(node)};
    const QStringList drained{u"node %1"_s.arg(node), u"copy"_s};
    QStringList withGuests = drained;
    for (const Lab::Guest &guest : world.guests) {
        if (Lab::hostOf(guest) == node)
            withGuests << u"guest %1"_s.arg(guest.vmid);
    }
    Routine stop = routineOf(on, {StopBoth, ColdStart}, {u""_s});
    stop.verbs.last().node = nodeName(Lab::World::peerOf(node));
    return {routineOf(on, {Maintenance, EndMaintenance}, drained.first(1)),
            routineOf(on, {Maintenance, PowerOff, PowerOn}, drained),
            routineOf(on, {Maintenance, PowerCycle}, drained),
            routineOf(on, {Maintenance, PowerReset}, drained),
            withGuests == drained ? routineOf(on, {StopHa, StartHa})
                                  : routineOf(on, {EmptyNode, StopHa, StartHa}),
            routineOf(on, {LeaveCluster, JoinCluster, StartHa}, withGuests),
            routineOf(on, {RebootNode}, withGuests),
            routineOf(on, {ShutDownNode, PowerOn}, withGuests),
            routineOf(on, {PowerSoft, RestoreNode}, withGuests),
            routineOf(on, {Fence}, withGuests),
            routineOf(on, {DrillPowerLoss}, withGuests),
            routineOf(on, {DrillNetworkLoss}, withGuests),
            routineOf(on, {DrillQuorumLoss}, {u"vote"_s}),
            stop};
}

QList<Routine> guestRoutines(const Lab::World &world, int haGuest)
{
    const auto moved = [&world](int id) {
        return Verb{.target = nodeName(Lab::World::peerOf(Lab::hostOf(*world.guest(id)))),
                    .vmid = id};
    };
    const Verb service{.vmid = haGuest};
    const Verb plain{.vmid = guestOutsideHa};
    const QStringList serviceDown{u"guest %1"_s.arg(haGuest)};
    const QStringList plainDown{u"guest %1"_s.arg(guestOutsideHa)};
    return {routineOf(moved(haGuest), {Migrate}),
            routineOf(moved(guestOutsideHa), {Migrate}),
            routineOf(moved(haGuest), {Relocate}, serviceDown),
            routineOf(service, {RestartService}, serviceDown),
            routineOf(service, {DisableService, EnableService}, serviceDown),
            routineOf(service, {FreezeService, ThawService}),
            routineOf(plain, {ShutdownGuest, StartGuest}, plainDown),
            routineOf(plain, {StopGuest, StartGuest}, plainDown),
            routineOf(plain, {ResetGuest}, plainDown)};
}

QList<Routine> drbdRoutines(const Lab::World &world, int node)
{
    const Verb on{.node = nodeName(node), .resource = ResourceName(u"r1"_s)};
    QList<Routine> routines{routineOf(on, {Adjust}), routineOf(on, {Verify})};
    if (!world.resource("r1")->side(node).active.empty()) // a volume holds the device open
        return routines;
    const QStringList copy{u"copy r1"_s};
    return routines << routineOf(on, {Secondary, Disconnect, Connect, Primary}, copy)
                    << routineOf(on, {Secondary, Detach, Attach, Primary}, copy)
                    << routineOf(on, {Secondary, Invalidate, Primary}, copy);
}
} // namespace

QList<Routine> ArticleCluster::routines(int node, int haGuest) const
{
    return nodeRoutines(world(), node) + guestRoutines(world(), haGuest)
        + drbdRoutines(world(), node);
}

QMap<VerbKind, const char *> ArticleCluster::verbsWithoutRoutine() const
{
    const char *const afterFault = "needs a particular fault, which tst_verbfaults prepares";
    const char *const duringResync = "needs a resync that is still running";
    const char *const editedFile = "needs an edited cluster.conf";
    return {{AckFence, afterFault},       {LowerVotes, afterFault},
            {RecoverService, afterFault}, {Repair, afterFault},
            {PauseSync, duringResync},    {ResumeSync, duringResync},
            {SetRate, duringResync},      {ActivateConfig, editedFile},
            {RestartDaemons, editedFile}, {Identify, "changes nothing that can be observed"}};
}
} // namespace Faults
