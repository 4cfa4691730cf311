// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/faultycluster.h"

#include "tests/faults/labscripts.h"

#include <algorithm>

namespace Faults
{
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
Lab::World seededWorld(quint64 seed)
{
    Lab::World world = Lab::healthyWorld("127.99.1");
    world.chance = Lab::Chance(seed);
    world.wallStart = Testing::VirtualClock::epoch;
    return world;
}

const Lab::Resource &resourceOf(const Lab::World &world, const std::string &volume)
{
    return *std::ranges::find(world.resources, volume.substr(0, volume.find('/')),
                              &Lab::Resource::volumeGroup);
}
} // namespace

FaultyCluster::FaultyCluster(quint64 seed)
    : m_simulation(seededWorld(seed), m_fence), m_probes(m_simulation, m_board, m_clock)
{
    m_fence.bind(m_simulation);
    m_simulation.replication().onWrite = [this](const Lab::VolumeWrite &write) {
        for (const Lab::VolumeWrite::Copy &copy : write.copies) {
            if (resourceOf(world(), write.volume).side(copy.node).disk == Lab::Disk::UpToDate)
                return m_writes.record(write.volume, write.writer, copy.before, copy.after);
        }
    };
    play(u"set resync-rate 1048576; volume-create node1 drbd1vg/scratch 1"_s);
    snapshot();
}

QString FaultyCluster::play(const QString &events)
{
    for (const QString &event : events.split(u"; "_s, Qt::SkipEmptyParts)) {
        std::vector<std::string> words;
        for (const QString &word : event.split(u' '))
            words.push_back(word.toStdString());
        if (words.front() == "wait")
            pass(std::chrono::seconds(std::stoi(words.back())));
        else if (const auto refusal = m_simulation.apply(words))
            return event + u": "_s + QString::fromStdString(*refusal);
    }
    return {};
}

void FaultyCluster::pass(Lab::Time time)
{
    for (const Lab::Time end = now() + time; now() < end;) {
        if (now() >= m_nextTick) {
            m_nextTick = now() + 3s;
            consoleTick();
            watcherTick();
        }
        m_simulation.runUntil(
            std::min({end, m_nextTick, m_simulation.queue().next().value_or(end)}));
        for (const Lab::Guest &guest : world().guests) {
            if (Lab::runsOn(guest, 1) && Lab::runsOn(guest, 2))
                m_ranTwice.insert(guest.vmid);
        }
    }
}

std::optional<Core::CommandOutput> FaultyCluster::run(int node, const Core::Command &command,
                                                      const std::function<void()> &meanwhile)
{
    const Lab::Time end = now() + command.timeout;
    Core::CommandOutput output;
    for (Lab::Answer answer = startCommand(m_simulation, node, command);;) {
        m_simulation.settle();
        output.out += QByteArray::fromStdString(answer.out);
        output.err += QByteArray::fromStdString(answer.err);
        output.exitCode = answer.exit;
        if (!answer.next)
            return output;
        pass(500ms);
        meanwhile();
        if (!isReachable(world(), node) || now() > end)
            return std::nullopt;
        answer = answer.next(answer.prompt.empty() ? std::string()
                                                   : command.input.trimmed().toStdString());
    }
}

QStringList FaultyCluster::volumesWithLostWrites() const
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
} // namespace Faults
