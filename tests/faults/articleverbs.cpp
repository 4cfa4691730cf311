// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/articlecluster.h"

#include <algorithm>

namespace Faults
{
using namespace Core;
using namespace Qt::StringLiterals;
using enum VerbKind;

namespace
{
bool guestVerbHolds(const Verb &verb, const Lab::World &before, const Lab::World &now)
{
    const Lab::Guest &guest = *now.guest(verb.vmid);
    const auto service = std::ranges::find(now.services, verb.vmid, &Lab::Service::vmid);
    switch (verb.kind) {
    case Migrate:
    case Relocate:
        return Lab::hostOf(guest) == nodeNumber(verb.target);
    case ShutdownGuest:
    case StopGuest:
    case DisableService:
        return Lab::hostOf(guest) == 0;
    case ResetGuest:
    case RestartService:
        return Lab::hostOf(guest) != 0 && guest.life > before.guest(verb.vmid)->life;
    case FreezeService:
    case ThawService:
        return service->frozen == (verb.kind == FreezeService);
    default:
        return Lab::hostOf(guest) != 0;
    }
}

bool drbdVerbHolds(const Verb &verb, const Lab::World &now)
{
    const Lab::DrbdSide &side
        = now.resource(verb.resource.text().toStdString())->side(nodeNumber(verb.node));
    switch (verb.kind) {
    case Connect:
    case Adjust:
        return side.connection != Lab::Connection::StandAlone;
    case Disconnect:
        return side.connection == Lab::Connection::StandAlone;
    case PauseSync:
    case ResumeSync:
        return side.userPaused == (verb.kind == PauseSync);
    case Primary:
    case Secondary:
        return (side.role == Lab::Role::Primary) == (verb.kind == Primary);
    case Attach:
    case Detach:
        return (side.disk == Lab::Disk::Diskless) == (verb.kind == Detach);
    case SetRate:
        return side.running.syncer.rateKiBps == int(verb.rate.bytesPerSecond / 1024);
    default:
        return side.connection == Lab::Connection::Connected && side.disk == Lab::Disk::UpToDate
            && side.outOfSyncKiB == 0;
    }
}

bool nodeVerbHolds(const Verb &verb, const Lab::World &before, const Lab::World &now)
{
    const Lab::Node &node = now.node(nodeNumber(verb.node));
    const Lab::Node &peer = now.node(Lab::World::peerOf(node.id));
    const bool isMember = node.running() && node.cman && node.view.quorate;
    const bool isEmpty = std::ranges::none_of(
        now.guests, [&](const Lab::Guest &guest) { return Lab::runsOn(guest, node.id); });
    switch (verb.kind) {
    case EmptyNode:
        return isEmpty;
    case Maintenance:
        return isEmpty && !node.cman;
    case StopHa:
        return !node.rgmanager;
    case LeaveCluster:
        return !node.cman;
    case RestoreNode:
        return isMember && node.rgmanager && node.fence.joined
            && std::ranges::all_of(now.resources, [&node](const auto &resource) {
                   return resource.side(node.id).disk == Lab::Disk::UpToDate;
               });
    case EndMaintenance:
    case StartHa:
        return isMember && node.rgmanager && node.fence.joined;
    case RestartDaemons:
        return isMember && node.rgmanager && node.qdiskConf.masterWins;
    case JoinCluster:
        return isMember && node.fence.joined;
    case PowerOn:
    case LowerVotes:
        return isMember;
    case PowerOff:
    case PowerSoft:
    case ShutDownNode:
        return node.stage == Lab::Stage::Off;
    case StopBoth:
        return node.stage == Lab::Stage::Off && peer.stage == Lab::Stage::Off;
    case ColdStart:
        return isMember && node.rgmanager && peer.rgmanager;
    case DrillQuorumLoss:
        return node.qdiskd && peer.qdiskd && node.qdiskdStart > before.node(node.id).qdiskdStart;
    case AckFence:
        return peer.fence.victims.empty();
    case ActivateConfig:
        return std::min(node.view.configVersion, peer.view.configVersion)
            > before.settings.configVersion;
    default:
        return isMember && node.boots > before.node(node.id).boots;
    }
}

QList<VerbCase> drbdCases()
{
    const auto drbd = [](VerbKind kind) {
        return Verb{.kind = kind,
                    .node = nodeName(2),
                    .resource = ResourceName(u"r1"_s),
                    .rate = {kind == SetRate ? 20.0 * 1024 * 1024 : 0}};
    };
    const QString secondary = u"drbd-secondary node2 r1; wait 2; "_s;
    const QString syncing = secondary + u"drbd-invalidate node2 r1; wait 5; "_s;
    return {{drbd(Connect), secondary + u"drbd-disconnect node2 r1; wait 5"_s},
            {drbd(Disconnect), secondary},
            {drbd(PauseSync), syncing},
            {drbd(ResumeSync), syncing + u"drbd-pause node2 r1"_s},
            {drbd(Verify)},
            {drbd(Repair), secondary + u"drbd-hidden r1 64; drbd-verify node2 r1; wait 3000"_s},
            {drbd(Invalidate), secondary},
            {drbd(Primary), secondary},
            {drbd(Secondary)},
            {drbd(Attach), secondary + u"disk-detach node2 r1; wait 5"_s},
            {drbd(Detach), secondary},
            {drbd(Adjust)},
            {drbd(SetRate), syncing}};
}
} // namespace

QList<VerbCase> ArticleCluster::verbCases() const
{
    const auto node = [](VerbKind kind) { return Verb{kind, nodeName(2)}; };
    const auto guest = [](VerbKind kind, int id) { return Verb{.kind = kind, .vmid = id}; };
    const auto move = [](VerbKind kind, int id) {
        return Verb{.kind = kind, .target = nodeName(1), .vmid = id};
    };
    const QString noManager = u"rgmanager-stop node2; wait 60; "_s;
    const QString left = noManager + u"fence-leave node2; cman-stop node2; wait 30; "_s;
    const QString off = u"shutdown node2; wait 200; "_s;
    const QList<VerbCase> cases{
        {node(Fence)},
        {node(PowerOn), off},
        {node(RestoreNode), off},
        {node(PowerOff), left},
        {node(PowerCycle), left},
        {node(PowerReset), left},
        {node(PowerSoft)},
        {node(Identify)},
        {node(EmptyNode)},
        {node(Maintenance)},
        {node(EndMaintenance), left},
        {node(RestartDaemons), u"conf-new node1 master-wins 1; conf-activate node1; wait 20"_s},
        {node(StopHa)},
        {node(StartHa), noManager},
        {node(LeaveCluster)},
        {node(JoinCluster), left},
        {node(RebootNode)},
        {node(ShutDownNode)},
        {node(StopBoth)},
        {{ColdStart, nodeName(1)}, off + u"shutdown node1; wait 200"_s},
        {node(AckFence), u"power-cut node2 --with-bmc; wait 90"_s},
        {node(LowerVotes), u"power-cut quorum; power-off node1; wait 200"_s},
        {node(DrillPowerLoss)},
        {node(DrillNetworkLoss)},
        {node(DrillQuorumLoss)},
        {node(ActivateConfig)},
        {move(Migrate, 102)},
        {move(Migrate, 103)},
        {move(Relocate, 102)},
        {guest(StartGuest, 103), u"guest-stop 103"_s},
        {guest(ShutdownGuest, 103)},
        {guest(StopGuest, 103)},
        {guest(ResetGuest, 103)},
        {guest(EnableService, 102), u"service-disable 102; wait 30"_s},
        {guest(DisableService, 102)},
        {guest(RestartService, 102)},
        {guest(FreezeService, 102)},
        {guest(ThawService, 102), u"service-freeze 102"_s},
        {guest(RecoverService, 102), u"service-stop-fails 102; guest-stop 102; wait 60"_s}};
    return cases + drbdCases();
}

std::function<bool(const Verb &)> ArticleCluster::effectTest() const
{
    return [this, before = world()](const Verb &verb) {
        if (verb.vmid != 0)
            return guestVerbHolds(verb, before, world());
        return verb.resource.isEmpty() ? nodeVerbHolds(verb, before, world())
                                       : drbdVerbHolds(verb, world());
    };
}
} // namespace Faults
