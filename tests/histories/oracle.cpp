// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/histories/oracle.h"

#include "core/model/health/health.h"
#include "core/model/health/statusfindings.h"

#include <algorithm>

// The oracle's inputs and lookups. The rules are in oraclerules.cpp.
namespace Histories
{
using namespace Qt::StringLiterals;

namespace
{
std::string nameOf(const std::string &volume)
{
    return volume.substr(volume.find('/') + 1);
}

bool mentions(const Core::Finding &finding, const std::string &name)
{
    return (logText(finding.text) + logText(finding.reason)).contains(QString::fromStdString(name));
}
} // namespace

Oracle::Oracle(VirtualCluster &cluster) : m_cluster(cluster), m_world(cluster.world())
{
    cluster.replication().onWrite = [this](const Lab::VolumeWrite &write) { recordWrite(write); };
    cluster.files().onRestore
        = [this](const std::string &volume, Mark content) { recordRestore(volume, content); };
    followGuests();
}

void Oracle::actionBegins(const Choice &choice)
{
    Action &action = m_action.emplace(Action{.choice = choice});
    const Lab::Resource *const resource = m_world.resource(choice.resource.toStdString());
    if (choice.kind == Choice::Kind::Repair) {
        ResourceState &state = m_resources[resource->name];
        const bool resumesDiscard = state.discardedNode == choice.node
            && resource->side(choice.node).disk != Lab::Disk::UpToDate;
        state.givenUp = resumesDiscard ? state.givenUp + choice.givenUp : choice.givenUp;
        state.discardedNode = choice.node;
        const Lab::DrbdSide &kept = resource->side(Lab::World::peerOf(choice.node));
        for (const Lab::LogicalVolume &volume : kept.group.volumes)
            action.keptContents[resource->volumeGroup + '/' + volume.name] = volume.mark;
    } else if (choice.kind == Choice::Kind::Drop) {
        recordDrop(choice);
    } else if (choice.kind == Choice::Kind::Acknowledge) {
        std::erase_if(m_policyLosses,
                      [resource](const auto &loss) { return loss.first == resource->name; });
    }
}

// A copy can be dropped before its side is discarded. The choice then covers the later loss.
void Oracle::recordDrop(const Choice &choice)
{
    const QList<Mark> dropped = m_cluster.files().savedContents(choice.node);
    for (auto &[volume, last] : m_lastWrites) {
        const bool wholeDisk
            = !guestOf(volume) && choice.owner.toStdString() == resourceOf(volume).name;
        if (ownerOf(volume) == choice.owner || wholeDisk)
            last.dropped = last.dropped || includesAny(dropped, last.mark);
    }
}

void Oracle::recordBinomeCommand(const Core::Command &command)
{
    const QStringList &words = command.arguments;
    if (command.program == u"qm" && words.first() == u"start")
        m_starters[words.value(1).toInt()] = Starter::Binome;
    if (command.program == u"clusvcadm" && words.first() == u"-e")
        m_starters[words.value(1).section(u':', -1).toInt()] = Starter::Binome;
    if (command.program == u"drbdadm" && words.first() != u"get-gi"
        && words.first() != u"disconnect")
        m_resources[words.last().toStdString()].touchedByBinome = true;
}

void Oracle::recordManualStart(int guest)
{
    check();
    m_starters[guest] = Starter::Person;
    if (m_action)
        m_action->startedByHand.insert(guest);
}

// Only a started service migrates, so its next process is not the result of an earlier start
// command that found the guest running. The rules for a start by the cluster apply.
void Oracle::recordManualMigration(int guest)
{
    m_starters[guest] = Starter::Cluster;
}

void Oracle::recordManualConnect(const QString &resource)
{
    m_resources[resource.toStdString()].touchedByBinome = false;
}

// A sync target receives the write too, but on top of content that is being replaced.
void Oracle::recordWrite(const Lab::VolumeWrite &write)
{
    const Lab::Resource &resource = resourceOf(write.volume);
    const auto good = std::ranges::find_if(write.copies, [&](const Lab::VolumeWrite::Copy &copy) {
        return resource.side(copy.node).disk == Lab::Disk::UpToDate;
    });
    if (good == write.copies.end())
        return;
    m_book.record(write.volume, write.writer, good->before, good->after);
    followGuests(); // this may be the first write of a new process
    m_lastWrites[write.volume] = {.mark = good->after};
    const Lab::Guest *const guest = guestOf(write.volume);
    const auto process = m_processes.find({guest ? guest->vmid : 0, write.writer});
    if (process == m_processes.end())
        return;
    const auto previous = process->second.written.find(write.volume);
    if (previous == process->second.written.end()
        || m_book.includes(good->before, previous->second))
        process->second.written[write.volume] = good->after; // else judgeRunningGuests() fails
}

const Lab::Resource &Oracle::resourceOf(const std::string &volume) const
{
    return *std::ranges::find_if(m_world.resources, [&volume](const Lab::Resource &resource) {
        return volume.starts_with(resource.volumeGroup);
    });
}

const Lab::Guest *Oracle::guestOf(const std::string &volume) const
{
    for (const Lab::Guest &guest : m_world.guests) {
        for (const Lab::GuestDisk &disk : guest.disks) {
            if (volume.ends_with(disk.volume))
                return &guest;
        }
    }
    return nullptr;
}

QString Oracle::ownerOf(const std::string &volume) const
{
    const Lab::Guest *const guest = guestOf(volume);
    return guest ? QString::number(guest->vmid) : QString::fromStdString(volume);
}

Mark Oracle::visibleContent(const std::string &volume, int node) const
{
    const Lab::LogicalVolume *const seen
        = Lab::visibleVolumeGroup(resourceOf(volume), node).find(nameOf(volume));
    return seen ? seen->mark : 0;
}

bool Oracle::isOnADisk(const std::string &volume, Mark write) const
{
    const std::string name = nameOf(volume);
    return std::ranges::any_of(resourceOf(volume).sides, [&](const Lab::DrbdSide &side) {
        const Lab::LogicalVolume *const there = side.group.find(name);
        return there && side.disk >= Lab::Disk::Outdated && m_book.includes(there->mark, write);
    });
}

bool Oracle::includesAny(const QList<Mark> &contents, Mark write) const
{
    return std::ranges::any_of(contents,
                               [&](Mark content) { return m_book.includes(content, write); });
}

bool Oracle::isInACopy(Mark write) const
{
    const VirtualFiles &files = m_cluster.files();
    return includesAny(files.savedContents(1) + files.savedContents(2), write);
}

bool Oracle::isGivenUp(const std::string &volume, Mark write)
{
    const Lab::Resource &resource = resourceOf(volume);
    const ResourceState &state = m_resources[resource.name];
    return m_book.writerOf(write) != Lab::World::peerOf(state.discardedNode)
        && (state.givenUp.contains(QString::fromStdString(volume))
            || state.givenUp.contains(u"drbd%1"_s.arg(resource.minor)));
}

bool Oracle::isOutsideRepair(const std::string &volume)
{
    return !m_resources[resourceOf(volume).name].touchedByBinome
        && !(m_action && m_action->restored.contains(volume));
}

const QList<Core::Finding> &Oracle::findings()
{
    if (!m_findings)
        m_findings = Core::statusFindingsOf(*m_cluster.snapshot());
    return *m_findings;
}

bool Oracle::showsNoticeFor(const std::string &volume)
{
    const Lab::Guest *const guest = guestOf(volume);
    return std::ranges::any_of(findings(), [&](const Core::Finding &finding) {
        if (finding.id != u"repair.copy" || finding.severity < Core::Severity::Warning)
            return false;
        if (guest)
            return finding.guest == guest->vmid;
        return mentions(finding, volume) || mentions(finding, resourceOf(volume).name);
    });
}

bool Oracle::showsPolicyWarning(const std::string &resource, int node)
{
    return std::ranges::any_of(findings(), [&](const Core::Finding &finding) {
        return finding.id == u"drbd.autoDiscard" && finding.about == nodeName(node)
            && finding.severity >= Core::Severity::Warning && mentions(finding, resource);
    });
}

void Oracle::fail(const QString &fault)
{
    if (m_faults.filter(fault).isEmpty())
        m_faults << u"%1 s: %2"_s.arg(m_cluster.now(), 0, 'f', 1).arg(fault);
}
} // namespace Histories
