// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/histories/virtualcluster.h"

#include "core/model/patch.h"
#include "core/parse/clustat.h"
#include "core/parse/drbdlog.h"
#include "core/parse/procdrbd.h"
#include "core/stack/stacks.h"
#include "render/commands.h"
#include "render/files.h"
#include "render/lvmreport.h"
#include "tests/fakecluster/typedcommand.h"

#include <sstream>

namespace Histories
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
constexpr double longestWatch = 900; // s; a resync here takes seconds, a full one some minutes

NodeName nodeNumber(int id)
{
    return NodeName(u"node%1"_s.arg(id));
}

template <typename T> Observed<T> saidBy(int node, T value)
{
    return {std::move(value), std::nullopt, {nodeNumber(node), {}, 0, 0}};
}

template <typename T> Observed<T> readFrom(int node, const Expected<T> &value)
{
    return value ? saidBy(node, *value) : Observed<T>{{}, value.error(), {}};
}

RunningGuests runningOnNode(const Lab::World &world, int node)
{
    RunningGuests running;
    for (const Lab::Guest &guest : world.guests) {
        if (Lab::holdsVolume(guest, node)) // by its process
            running.ids << guest.vmid;
    }
    return running;
}

GuestStorage storageIn(const Lab::World &world)
{
    GuestStorage storage;
    for (const Lab::Resource &resource : world.resources)
        storage.storages << Storage{QString::fromStdString(resource.name), u"lvm"_s,
                                    QString::fromStdString(resource.volumeGroup), true};
    for (const Lab::Guest &guest : world.guests) {
        storage.disks << GuestDisk{guest.vmid, u"virtio0"_s,
                                   QString::fromStdString(guest.disks.front().resource),
                                   u"vm-%1-disk-1"_s.arg(guest.vmid), 0};
        storage.settings[guest.vmid].lock = QString::fromStdString(guest.lock);
    }
    return storage;
}

// LVM opens the device, which only a Primary lets it do.
void tellVolumes(Machine &machine, const Lab::World &world, int node)
{
    VolumeGroups groups;
    PhysicalVolumes devices;
    LogicalVolumes volumes;
    for (const Lab::Resource &resource : world.resources) {
        if (!Lab::lvmReadable(resource, node))
            continue;
        const QString group = QString::fromStdString(resource.volumeGroup);
        const Lab::VolumeGroup &seen = Lab::groupSeen(resource, node);
        const Bytes size = fromKiB(qint64(resource.sizeKiB));
        groups << VolumeGroup{group, size, {}, {}, quint64(seen.seqno)};
        devices << PhysicalVolume{u"/dev/drbd%1"_s.arg(resource.minor), group, size, {}, {}};
        for (const Lab::LogicalVolume &one : seen.volumes)
            volumes << LogicalVolume{
                QString::fromStdString(one.name), group, fromKiB(qint64(one.sizeKiB)),
                resource.side(node).active.count(one.name) ? u"-wi-a---"_s : u"-wi-----"_s};
    }
    machine.volumeGroups = saidBy(node, groups);
    machine.physicalVolumes = saidBy(node, devices);
    machine.logicalVolumes = saidBy(node, volumes);
}

ClusterConfig configIn(const Lab::World &world)
{
    ClusterConfig config;
    config.name = QString::fromStdString(world.settings.clusterName);
    config.version = 5;
    for (const Lab::ServiceConf &service : world.settings.services)
        config.haGuests << HaGuest{service.vmid, true};
    return config;
}
} // namespace

VirtualCluster::VirtualCluster()
    : m_simulation(Lab::healthyWorld("127.99.1"), m_fence), m_files(m_simulation)
{
    m_fence.bind(m_simulation);
    m_simulation.changeWorld().settings.guestBootTime = Lab::Time{3000};
    m_simulation.replication().onWrite
        = [this](const Lab::VolumeWrite &write) { m_book.write(write, now()); };
}

tl::unexpected<Error> VirtualCluster::unasked()
{
    return failure(ErrorKind::Internal, message("a repair asks no BMC"));
}

void VirtualCluster::pass(double seconds)
{
    const auto time = Lab::Time{static_cast<Lab::Time::rep>(seconds * 1000)};
    m_simulation.runUntil(m_simulation.queue().now() + time);
}

bool VirtualCluster::event(const QString &words)
{
    std::vector<std::string> list;
    for (const QString &word : words.split(u' '))
        list.push_back(word.toStdString());
    return !m_simulation.apply(list);
}

void VirtualCluster::giveTime(std::chrono::seconds limit)
{
    m_deadline = now() + std::min(double(limit.count()), longestWatch);
}

bool VirtualCluster::sleepFor(std::chrono::milliseconds time)
{
    if (now() >= m_deadline)
        return false;
    pass(double(time.count()) / 1000);
    return true;
}

CommandOutput VirtualCluster::obeyed(int node, const Command &command)
{
    CommandOutput output;
    if (VirtualFiles::knows(command.program)) {
        output = m_files.run(node, command);
    } else {
        std::vector<std::string> words{command.program.toStdString()};
        for (const QString &word : command.arguments)
            words.push_back(word.toStdString());
        Lab::Answer answer = Lab::runCommand(m_simulation, world().nameOf(node), words);
        for (const double end = now() + 300; answer.next && now() < end;) {
            pass(0.1);
            Lab::Answer more = answer.next({});
            more.out = answer.out + more.out;
            more.err = answer.err + more.err;
            answer = std::move(more);
        }
        output.exitCode = answer.next ? -1 : answer.exit;
        output.out = QByteArray::fromStdString(answer.out);
        output.err = QByteArray::fromStdString(answer.err);
    }
    return output;
}

Expected<CommandOutput> VirtualCluster::run(const NodeName &on, const Command &asked)
{
    const Command command = Testing::typed(asked);
    const QString key = Testing::taskKey(asked);
    if (command.program.isEmpty())
        return m_ended.value(key, {75, {}, {}, {}}); // it never began
    const QString line = QString::fromUtf8(shellLine(command));
    const Mishap what = mishap ? mishap(on, line) : Mishap::None;
    if (what == Mishap::NotSent)
        return failure(ErrorKind::Unreachable, message("the link was lost before"));
    if (what == Mishap::Refused)
        return CommandOutput{1, {}, "no\n", {}};
    sent << on.text() + u"# "_s + line;
    const CommandOutput output = obeyed(on == nodeNumber(1) ? 1 : 2, command);
    if (Testing::isNodeTask(asked))
        m_ended.insert(key, output);
    if (what == Mishap::AnswerLost)
        return failure(ErrorKind::Unreachable, message("the link was lost behind it"));
    return output;
}

std::string VirtualCluster::out(int node, const std::vector<std::string> &words)
{
    return Lab::runCommand(m_simulation, world().nameOf(node), words).out;
}

DrbdLog VirtualCluster::logOf(int node)
{
    const Lab::Node &self = world().node(node);
    const auto up = (m_simulation.queue().now() - self.upSince).count() / 1000;
    std::ostringstream text;
    text << "now " << world().wall(m_simulation.queue().now()) << " +0000 " << up << ".00\n";
    for (const std::string &line : self.kernelRing) {
        if (line.find("drbd") != std::string::npos)
            text << line << '\n';
    }
    return parseDrbdLog(QByteArray::fromStdString(text.str())).value_or(DrbdLog());
}

void VirtualCluster::tellNode(ClusterSnapshot &snapshot, int node)
{
    Machine machine;
    machine.name = nodeNumber(node);
    machine.contact.state = ContactState::Connected;
    const std::string proc = Lab::procDrbd(world(), node, m_simulation.queue().now());
    machine.drbd = readFrom(node, parseDrbdStatus(QByteArray::fromStdString(proc)));
    DrbdNames names;
    for (const Lab::Resource &resource : world().resources)
        names << DrbdName{ResourceName(QString::fromStdString(resource.name)), resource.minor, {}};
    machine.drbdNames = saidBy(node, names);
    machine.drbdLog = saidBy(node, logOf(node));
    machine.ha = readFrom(
        node, parseClustat(QByteArray::fromStdString(out(node, {"clustat", "-f", "-x"}))));
    machine.running = saidBy(node, runningOnNode(world(), node));
    machine.guestStorage = saidBy(node, storageIn(world()));
    machine.configuration = saidBy(node, configIn(world()));
    VmPlacements placements;
    for (const Lab::Guest &guest : world().guests)
        placements << VmPlacement{guest.vmid, nodeNumber(guest.configNode), false};
    machine.placements = saidBy(node, placements);
    tellVolumes(machine, world(), node);
    snapshot.machines.insert(machine.name, machine);
}

SnapshotPtr VirtualCluster::freshSnapshot()
{
    ClusterSnapshot snapshot = recognised({});
    snapshot.clusterName = u"virtual"_s;
    for (const int node : {1, 2})
        tellNode(snapshot, node);
    ClusterSnapshot seen = applied(snapshot, QList<Patch>());
    for (Doubled &guest : seen.doubled) // every answer in it is new
        guest.awaited.clear();
    return std::make_shared<const ClusterSnapshot>(seen);
}
} // namespace Histories
