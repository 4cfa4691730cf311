// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/articlepairs.h"

#include <QRegularExpression>

#include <algorithm>

namespace Faults
{
using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// A disk that fails for good cannot store DRBD's metadata either, so DRBD detaches it.
Lab::World worldWithSmallDisks()
{
    Lab::World world = Lab::healthyWorld("127.99.1");
    for (Lab::Resource &resource : world.resources) {
        resource.sizeKiB = 4 << 20;
        for (const int node : {1, 2})
            resource.file(node).disk.onIoError = resource.side(node).running.disk.onIoError
                = "detach";
    }
    for (Lab::Guest &guest : world.guests) {
        Lab::GuestDisk &disk = guest.disks.front();
        disk.sizeGiB = 1;
        for (Lab::DrbdSide &side : world.resource(disk.resource)->sides)
            *side.group.find(disk.volume) = Lab::guestVolume(guest.vmid, disk.volume, disk.sizeGiB);
    }
    return world;
}

bool isMigrating(const Lab::World &world, int guest)
{
    const auto migration = world.migrations.find(guest);
    const auto service = std::ranges::find(world.services, guest, &Lab::Service::vmid);
    return (migration != world.migrations.end()
            && migration->second.end == Lab::MigrationEnd::Running)
        || (service != world.services.end() && service->state == Lab::ServiceState::Migrating);
}

// On a healthy cluster the migration is typed, so that the second fault strikes during it.
PairFault migrationFrom(const Lab::World &world, int node, bool isHealthy)
{
    PairFault fault{.kind = u"migrate"_s, .node = node, .settles = 4s};
    const auto guest = std::ranges::find_if(world.guests, [&](const Lab::Guest &candidate) {
        return Lab::runsOn(candidate, node) && !isMigrating(world, candidate.vmid);
    });
    if (guest == world.guests.end())
        return fault;
    const NodeName target = nodeName(Lab::World::peerOf(node));
    if (isHealthy && std::ranges::count(world.services, guest->vmid, &Lab::Service::vmid) > 0)
        fault.begins = u"service-migrate %1 %2"_s.arg(guest->vmid).arg(target.text());
    else
        fault.verb = Verb{.kind = VerbKind::Migrate, .target = target, .vmid = guest->vmid};
    return fault;
}

QList<PairFault> faultsOfNode(const Lab::World &world, int node)
{
    const QString name = nodeName(node).text();
    const QString peer = nodeName(Lab::World::peerOf(node)).text();
    int ownMiB = 0;
    for (const Lab::Guest &guest : world.guests)
        ownMiB += Lab::holdsVolume(guest, node) || guest.homeNode == node ? guest.memoryMiB : 0;
    QStringList shutdowns;
    for (const int id : {node, Lab::World::peerOf(node)}) {
        if (world.node(id).running())
            shutdowns << u"shutdown "_s + nodeName(id).text();
    }
    return {{u"power"_s, node, u"power-cut "_s + name, u"boot "_s + name},
            {u"bmc"_s, node, u"power-cut %1 --with-bmc"_s.arg(name), u"boot "_s + name},
            {u"disk"_s, node, u"disk-fail %1 r1; disk-fail %1 r2"_s.arg(name)},
            {u"errors"_s, node, u"write-errors "_s + name},
            {u"wipe"_s, node, u"wipe "_s + name},
            {u"memory"_s, node, u"memory %1 %2"_s.arg(name).arg(ownMiB + 256),
             u"memory %1 %2"_s.arg(name).arg(Lab::Node().memoryMiB)},
            {u"stop"_s, node, shutdowns.join(u"; "),
             u"power-on %1; wait 20; power-on %2"_s.arg(peer, name),
             Verb{VerbKind::StopBoth, nodeName(node)}}};
}
} // namespace

ArticlePairs::ArticlePairs() : ArticleCluster(worldWithSmallDisks(), 1)
{
}

// With DRBD's default policy, a disk that fails some writes stays attached, and is Inconsistent.
std::optional<std::string> ArticlePairs::apply(const std::vector<std::string> &event)
{
    if (event.front() != "write-errors")
        return ArticleCluster::apply(event);
    const int node = nodeNumber(NodeName(QString::fromStdString(event.at(1))));
    m_guestWrites.noteWriteErrors(node);
    for (Lab::Resource &resource : simulation().changeWorld().resources) {
        Lab::DrbdSide &side = resource.side(node);
        const Lab::Backing backing = side.backing;
        const std::string policy = std::exchange(side.running.disk.onIoError, "pass_on");
        simulation().replication().failDisk(resource, node);
        side.backing = backing;
        side.running.disk.onIoError = policy;
    }
    return std::nullopt;
}

QList<PairFault> ArticlePairs::pairFaults() const
{
    QList<PairFault> all{{u"lan"_s, 0, u"cut lan"_s, u"heal lan"_s},
                         {u"drbd"_s, 0, u"cut drbd"_s, u"heal drbd"_s},
                         {u"quorum"_s, 0, u"power-cut quorum"_s, u"boot quorum"_s}};
    const bool isHealthy = troubles().isEmpty() && world().cut.empty();
    for (const int node : {1, 2})
        all << faultsOfNode(world(), node) << migrationFrom(world(), node, isHealthy);
    std::ranges::stable_sort(all, {}, &PairFault::kind);
    return all;
}

QString ArticlePairs::whyImpossible(const PairFault &fault) const
{
    const QString present = u"the fault is already present"_s;
    if (fault.kind == u"quorum")
        return world().quorum.mains ? QString() : present;
    if (fault.node == 0)
        return world().cut.contains(fault.kind.toStdString()) ? present : QString();
    if (fault.begins.isEmpty() && !fault.verb)
        return u"no guest runs on that node"_s;
    if (fault.kind == u"stop" && fault.begins.isEmpty())
        return u"no node is running"_s;
    const Lab::Node &node = world().node(fault.node);
    const bool isPresent = (fault.kind == u"power" && !node.mains)
        || (fault.kind == u"bmc" && !node.bmc.powered)
        || (fault.kind == u"wipe" && node.installed.wiped)
        || (fault.kind == u"memory" && node.memoryMiB < Lab::Node().memoryMiB)
        || (fault.kind == u"errors"
            && world().resources.front().side(node.id).disk == Lab::Disk::Inconsistent)
        || (fault.kind == u"disk"
            && world().resources.front().side(node.id).backing == Lab::Backing::Broken);
    return isPresent ? present : QString();
}

QString ArticlePairs::migrationTo(int node) const
{
    return u"service-migrate %1 node%2"_s.arg(node == 2 ? 100 : 102).arg(node);
}

std::string ArticlePairs::stateDigest()
{
    std::string digest = ArticleCluster::stateDigest();
    for (const Lab::Node &node : world().nodes) {
        digest += std::to_string(int(node.stage)) + std::to_string(node.memoryMiB)
            + (node.bmc.powered ? 'b' : '-') + m_files.recordsOn(node.id).toStdString();
        for (const Lab::Resource &resource : world().resources)
            digest += resource.side(node.id).outOfSyncKiB > 0 ? 'o' : '-';
    }
    return digest;
}

QList<int> ArticlePairs::guestsNamedIn(const QString &text) const
{
    QList<int> guests;
    for (const Lab::Guest &guest : world().guests) {
        const QRegularExpression name(
            u"\\b(%1|%2)\\b(?![.,]\\d|\\s\\w*B)"_s.arg(guest.vmid)
                .arg(QString::fromStdString(guest.disks.front().resource)));
        if (text.contains(name))
            guests << guest.vmid;
    }
    return guests;
}

// The nodes still fence each other in turn, without anyone having started one.
bool ArticlePairs::hasFailedOverByItself(int) const
{
    return world().cut.contains("lan") && !m_hasNodeStayedOff;
}

bool ArticlePairs::hasExclusiveWrites(int node, const QString &subject) const
{
    const auto isNamed = [&subject](const Lab::Guest &guest) {
        return guest.hasDiskOn(subject.toStdString()) || guest.vmid == subject.toInt();
    };
    const bool namesData = std::ranges::any_of(world().guests, isNamed);
    return std::ranges::any_of(world().guests, [&](const Lab::Guest &guest) {
        return (!namesData || isNamed(guest)) && m_guestWrites.isExclusiveOn(node, guest);
    });
}

bool ArticlePairs::hasCopyOfEveryGuest() const
{
    return std::ranges::all_of(
        world().guests, [this](const Lab::Guest &guest) { return m_guestWrites.hasCopyOf(guest); });
}

Lab::Answer ArticlePairs::start(int node, const Command &command)
{
    const std::optional<CommandOutput> output = m_files.run(node, command);
    if (!output)
        return ArticleCluster::start(node, command);
    return {output->exitCode, output->out.toStdString(), output->err.toStdString()};
}

ProbeOutputs ArticlePairs::probeOutputs(int node)
{
    ProbeOutputs outputs = ArticleCluster::probeOutputs(node);
    m_copyProbes.addTo(outputs, simulation(), node);
    if (!world().node(node).installed.clustered) {
        for (const char *probe : {"clusterconf", "clusterconf-sum"})
            outputs[probe] = {1, {}, "/etc/pve/cluster.conf: No such file or directory\n"};
    }
    outputs["repair-records"].out = m_files.recordsOn(node).toStdString();
    return outputs;
}

void ArticlePairs::observe()
{
    ArticleCluster::observe();
    m_guestWrites.observe();
    if (world().node(1).stage != Lab::Stage::Off && world().node(2).stage != Lab::Stage::Off)
        m_bothPoweredAt = now();
    m_hasNodeStayedOff = m_hasNodeStayedOff || now() - m_bothPoweredAt > 30s;
}
} // namespace Faults
