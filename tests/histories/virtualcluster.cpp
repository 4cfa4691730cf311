// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/histories/virtualcluster.h"

#include "render/commands.h"
#include "tests/fakecluster/typedcommand.h"
#include "tests/faults/articleprobes.h"

#include <string>
#include <utility>
#include <vector>

namespace Histories
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
constexpr int unknownTask = 75; // the exit status of core's task script

std::vector<std::string> toStdStrings(const QStringList &words)
{
    std::vector<std::string> list;
    for (const QString &word : words)
        list.push_back(word.toStdString());
    return list;
}

Lab::World smallWorld(quint64 seed)
{
    Lab::World world = Lab::healthyWorld("127.99.1");
    world.chance = Lab::Chance(seed);
    world.wallStart = 1'400'000'000;
    world.settings.guestBootTime = Lab::Time{3000};
    world.settings.migrationKiBps = 1 << 20;
    for (Lab::Resource &resource : world.resources)
        resource.sizeKiB = 12 << 20;
    for (Lab::Guest &guest : world.guests) {
        Lab::GuestDisk &disk = guest.disks.front();
        disk.sizeGiB = 1 + guest.vmid % 2;
        for (Lab::DrbdSide &side : world.resource(disk.resource)->sides)
            *side.group.find(disk.volume) = Lab::guestVolume(guest.vmid, disk.volume, disk.sizeGiB);
    }
    return world;
}
} // namespace

VirtualCluster::VirtualCluster(quint64 seed)
    : m_simulation(smallWorld(seed), m_fence), m_files(m_simulation),
      m_probes(m_simulation, [this](int node) { return probeOutputs(node); })
{
    m_fence.bind(m_simulation);
    apply(u"set resync-rate 1048576"_s);
}

void VirtualCluster::pass(double seconds)
{
    m_snapshot.reset();
    const auto time = Lab::Time{static_cast<Lab::Time::rep>(seconds * 1000)};
    m_simulation.runUntil(m_simulation.queue().now() + time);
}

bool VirtualCluster::apply(const QString &event)
{
    m_snapshot.reset();
    return !m_simulation.apply(toStdStrings(event.split(u' ')));
}

CommandOutput VirtualCluster::execute(int node, const Command &command)
{
    m_snapshot.reset();
    if (std::optional<CommandOutput> output = m_files.run(node, command))
        return *output;
    const Lab::Answer answer = Lab::runToEnd(
        m_simulation, world().nameOf(node),
        toStdStrings(QStringList{command.program} + command.arguments), Lab::Time{300'000});
    if (answer.exit == 127)
        qFatal("The virtual cluster cannot run: %s", shellLine(command).constData());
    return {answer.next ? -1 : answer.exit,
            QByteArray::fromStdString(answer.out),
            QByteArray::fromStdString(answer.err),
            {}};
}

CommandOutput VirtualCluster::run(int node, const Command &command)
{
    if (!Testing::isNodeTask(command))
        return execute(node, command);
    const Command order = Testing::typed(command);
    if (!order.program.isEmpty())
        m_taskResults.insert(Testing::taskKey(command), execute(node, order));
    return m_taskResults.value(Testing::taskKey(command), {unknownTask, {}, {}, {}});
}

void VirtualCluster::setActionRunning(bool running)
{
    m_snapshot.reset();
    m_isActionRunning = running;
}

Faults::ProbeOutputs VirtualCluster::probeOutputs(int node)
{
    Faults::ProbeOutputs outputs = Faults::articleOutputs(m_simulation, node);
    m_copyProbes.addTo(outputs, m_simulation, node);
    outputs["repair-records"].out = m_files.recordsOn(node).toStdString();
    // A console runs no LVM probes during an action, because they hold the device open.
    if (m_isActionRunning) {
        for (const char *probe : {"pvs", "vgs", "lvs"})
            outputs.erase(probe);
    }
    return outputs;
}

SnapshotPtr VirtualCluster::snapshot()
{
    if (!m_snapshot)
        m_snapshot = m_probes.poll();
    return m_snapshot;
}
} // namespace Histories
