// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/articlecluster.h"

#include "render/files.h"
#include "tests/faults/articleprobes.h"

#include <QRegularExpression>

#include <algorithm>
#include <sstream>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace Faults
{
namespace
{
const Lab::Resource &resourceOf(const Lab::World &world, const std::string &volume)
{
    return *std::ranges::find(world.resources, volume.substr(0, volume.find('/')),
                              &Lab::Resource::volumeGroup);
}

// The training cluster's LVM commands take virtual time, but a poll must not advance the clock.
Patch steadyFacts(const Lab::World &world, int node)
{
    PhysicalVolumes devices;
    VolumeGroups groups;
    for (const Lab::Resource &resource : world.resources) {
        const QString group = QString::fromStdString(resource.volumeGroup);
        devices << PhysicalVolume{.device = u"/dev/drbd%1"_s.arg(resource.minor), .group = group};
        groups << VolumeGroup{.name = group};
    }
    BootGuests boot;
    for (const Lab::Guest &guest : world.guests) {
        if (guest.onboot)
            boot.ids << guest.vmid;
    }
    return {nodeName(node),
            nodeName(node),
            {Observed<PhysicalVolumes>{devices}, Observed<VolumeGroups>{groups},
             Observed<BootGuests>{boot}}};
}

QStringList repairsOfNode(const Lab::World &world, const Lab::Node &node)
{
    const QString name = u' ' + nodeName(node.id).text();
    if (node.stage == Lab::Stage::Off || node.hung)
        return {u"power-cut%1; boot%1"_s.arg(name)};
    if (!node.running())
        return {};
    QStringList events;
    for (const Lab::Resource &resource : world.resources) {
        const Lab::DrbdSide &side = resource.side(node.id);
        const QString operands = name + u' ' + QString::fromStdString(resource.name);
        if (side.disk == Lab::Disk::Diskless)
            events << u"disk-attach"_s + operands;
        else if (side.connection == Lab::Connection::StandAlone)
            events << u"drbd-connect"_s + operands;
        else if (side.role != Lab::Role::Primary && side.connection == Lab::Connection::Connected)
            events << u"drbd-primary"_s + operands;
    }
    if (!node.cman)
        events << u"cman-start"_s + name;
    else if (!node.qdiskd)
        events << u"qdiskd-start"_s + name;
    else if (!node.fence.joined)
        events << u"fence-join"_s + name;
    else if (!node.rgmanager)
        events << u"rgmanager-start"_s + name;
    return events;
}

// A resync that was interrupted before it began leaves marked blocks between two UpToDate copies.
QStringList resyncOfDifferingBlocks(const Lab::World &world, const Lab::Resource &resource)
{
    for (const int node : {1, 2}) {
        const Lab::DrbdSide &side = resource.side(node);
        const bool isInUse = std::ranges::any_of(world.guests, [&](const Lab::Guest &guest) {
            return Lab::runsOn(guest, node) && guest.disks.front().resource == resource.name;
        });
        if (side.connection == Lab::Connection::Connected && side.outOfSyncKiB > 0 && !isInUse)
            return {u"drbd-secondary %1; drbd-invalidate %1; wait 200; drbd-primary %1"_s.arg(
                nodeName(node).text() + u' ' + QString::fromStdString(resource.name))};
    }
    return {};
}
} // namespace

ArticleCluster::ArticleCluster(const Lab::World &world, quint64 seed) : FaultyCluster(world, seed)
{
    play(u"set resync-rate 1048576"_s);
}

ArticleCluster::ArticleCluster(quint64 seed) : ArticleCluster(Lab::healthyWorld("127.99.1"), seed)
{
    for (const int node : {1, 2})
        probes().add(steadyFacts(world(), node));
    simulation().replication().onWrite = [this](const Lab::VolumeWrite &write) {
        for (const Lab::VolumeWrite::Copy &copy : write.copies) {
            if (resourceOf(world(), write.volume).side(copy.node).disk == Lab::Disk::UpToDate)
                return m_writes.record(write.volume, write.writer, copy.before, copy.after);
        }
    };
    play(u"volume-create node1 drbd1vg/scratch 1"_s);
    snapshot();
}

std::optional<std::string> ArticleCluster::apply(const std::vector<std::string> &event)
{
    return simulation().apply(event);
}

ProbeOutputs ArticleCluster::probeOutputs(int node)
{
    return articleOutputs(simulation(), node);
}

// Raises the version, and puts guest 103 under HA.
std::pair<QByteArray, QByteArray> ArticleCluster::configurationChange()
{
    const QByteArray running
        = QByteArray::fromStdString(Lab::filesOf(world(), "node1", now())["etc/pve/cluster.conf"]);
    QByteArray next = running;
    next.replace("config_version=\"", "config_version=\"1")
        .replace("</rm>", "<pvevm autostart=\"1\" vmid=\"103\"/></rm>");
    return {running, next};
}

void ArticleCluster::observe()
{
    for (const Lab::Guest &guest : world().guests) {
        if (Lab::runsOn(guest, 1) && Lab::runsOn(guest, 2))
            m_ranTwice.insert(guest.vmid);
    }
}

std::map<int, int> ArticleCluster::hostsOfGuests() const
{
    std::map<int, int> hosts;
    for (const Lab::Guest &guest : world().guests)
        hosts[guest.vmid] = Lab::hostOf(guest);
    return hosts;
}

std::set<int> ArticleCluster::guestsMeantToRun() const
{
    std::set<int> guests;
    for (const Lab::Guest &guest : world().guests) {
        const auto service = std::ranges::find(world().services, guest.vmid, &Lab::Service::vmid);
        if (service == world().services.end() ? guest.onboot
                                              : service->state != Lab::ServiceState::Disabled)
            guests.insert(guest.vmid);
    }
    return guests;
}

std::string ArticleCluster::stateDigest()
{
    const Lab::World &world = simulation().world();
    std::ostringstream digest;
    for (const Lab::Node &node : world.nodes) {
        digest << isReachable(world, node.id) << node.cman << node.rgmanager << node.view.totalVotes
               << node.fence.joined << node.fence.victims.size() << board().probeOutput(node.id);
        for (const Lab::Resource &resource : world.resources) {
            const Lab::DrbdSide &side = resource.side(node.id);
            digest << int(side.connection) << int(side.disk) << int(side.role);
        }
    }
    for (const Lab::Guest &guest : world.guests)
        digest << Lab::hostOf(guest);
    for (const Lab::Service &service : world.services)
        digest << int(service.state) << service.owner;
    return digest.str();
}

QStringList ArticleCluster::volumesWithLostWrites() const
{
    QStringList volumes;
    for (const Histories::WriteBook::Branch &branch : m_writes.branches()) {
        const auto holdsWrite = [&](const Lab::DrbdSide &side) {
            const Lab::LogicalVolume *volume
                = side.group.find(branch.volume.substr(branch.volume.find('/') + 1));
            return volume && m_writes.includes(volume->mark, branch.tip);
        };
        if (std::ranges::none_of(resourceOf(world(), branch.volume).sides, holdsWrite))
            volumes << QString::fromStdString(branch.volume);
    }
    return volumes;
}

QStringList ArticleCluster::troubles() const
{
    QStringList troubles;
    for (const Lab::Guest &guest : world().guests) {
        if (Lab::hostOf(guest) == 0)
            troubles << u"guest %1"_s.arg(guest.vmid);
    }
    for (const Lab::Node &node : world().nodes) {
        if (!node.running() || !node.cman)
            troubles << u"node %1"_s.arg(node.id);
    }
    const auto isLost = [](const Lab::DrbdSide &side) {
        return side.disk == Lab::Disk::Diskless || side.peerDisk == Lab::Disk::DUnknown;
    };
    for (const Lab::Resource &resource : world().resources) {
        if (std::ranges::any_of(resource.sides, isLost))
            troubles << u"copy "_s + QString::fromStdString(resource.name);
    }
    if (!world().quorum.running())
        troubles << u"vote"_s;
    return troubles;
}

// In a life, a cut replication link is left to tests/histories, which can repair the split brain.
FaultMenu ArticleCluster::faults() const
{
    return {
        .atSteps
        = {{u"cut drbd"_s, u"cut lan"_s, u"cut lan:NODE"_s, u"cut ssh:NODE"_s, u"cut iscsi:NODE"_s},
           {u"power-off NODE"_s, u"power-cut NODE"_s, u"kill NODE"_s},
           {u"volume-mount NODE drbd1vg/scratch; volume-write NODE drbd1vg/scratch 1024; volume-unmount NODE drbd1vg/scratch"_s}},
        .inLives = {u"power-cut NODE"_s, u"kill NODE"_s, u"power-cut quorum"_s, u"guest-stop 103"_s,
                    u"service-stop-fails GUEST; guest-stop GUEST"_s, u"disk-detach NODE r2"_s},
        .lasts = 130s};
}

QStringList ArticleCluster::repairs() const
{
    QStringList events;
    if (world().quorum.stage == Lab::Stage::Off)
        events << u"boot quorum"_s;
    for (const Lab::Node &node : world().nodes)
        events << repairsOfNode(world(), node);
    if (!troubles().filter(QRegularExpression(u"^(node|copy)"_s)).isEmpty())
        return events;
    for (const Lab::Resource &resource : world().resources)
        events << resyncOfDifferingBlocks(world(), resource);
    for (const Lab::Service &service : world().services) {
        if (service.frozen)
            events << u"service-unfreeze %1"_s.arg(service.vmid);
        else if (service.state == Lab::ServiceState::Failed)
            events << u"service-disable %1; wait 3; service-enable %1"_s.arg(service.vmid);
        else if (service.state == Lab::ServiceState::Disabled
                 || service.state == Lab::ServiceState::Stopped)
            events << u"service-enable %1"_s.arg(service.vmid);
    }
    if (troubles().contains(u"guest 103"))
        events << u"guest-start 103"_s;
    return events;
}

void ArticleCluster::forgetFaults()
{
    for (Lab::Service &service : simulation().changeWorld().services)
        service.stopFails = false;
    // The node of a migration that dies leaves its lock, which the administrator removes.
    for (Lab::Guest &guest : simulation().changeWorld().guests) {
        const auto migration = world().migrations.find(guest.vmid);
        if (migration != world().migrations.end()
            && migration->second.end != Lab::MigrationEnd::Running && guest.lock == "migrate")
            guest.lock.clear();
    }
}
} // namespace Faults
