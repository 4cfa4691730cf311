// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/histories/oracle.h"

#include <algorithm>
#include <utility>
#include <vector>

// The rules that oracle.h lists.
namespace Histories
{
using namespace Qt::StringLiterals;

namespace
{
QString text(const std::string &name)
{
    return QString::fromStdString(name);
}

std::string pathOf(const Lab::GuestDisk &disk, const Lab::World &world)
{
    return world.resource(disk.resource)->volumeGroup + '/' + disk.volume;
}

int pidOf(const Lab::Guest &guest, int node)
{
    return Lab::runsOn(guest, node) ? guest.on.at(node).pid : 0;
}

bool isInSync(const Lab::Resource &resource)
{
    return std::ranges::all_of(resource.sides, [](const Lab::DrbdSide &side) {
        return side.connection == Lab::Connection::Connected && side.disk == Lab::Disk::UpToDate;
    });
}
} // namespace

void Oracle::observe()
{
    followLastWrites();
    followGuests();
    judgeRunningGuests();
    judgeBranches();
    for (const Lab::Resource &resource : m_world.resources) {
        if (!isInSync(resource))
            continue;
        m_resources[resource.name] = {};
        if (m_action && m_action->choice.resource == QLatin1String(resource.name.c_str()))
            m_action->sawInSync = true;
    }
}

void Oracle::check()
{
    observe();
    m_findings.reset();
    for (const auto &[volume, last] : std::map(m_lastWrites)) {
        if (last.offDisks)
            judgeLastWrite(volume, last);
    }
    for (const auto &[resource, node] : m_policyLosses) {
        if (!showsPolicyWarning(resource, node))
            fail(u"DRBD's policy discarded writes to %1 on node%2, and no warning says so"_s
                     .arg(text(resource))
                     .arg(node));
    }
}

void Oracle::followGuests()
{
    for (auto process = m_processes.begin(); process != m_processes.end();) {
        const auto [guest, node] = process->first;
        if (pidOf(*m_world.guest(guest), node) == process->second.pid) {
            ++process;
            continue;
        }
        process = m_processes.erase(process);
        // If a guest ran on both nodes, the surviving process represents it.
        const auto twin = m_processes.find({guest, Lab::World::peerOf(node)});
        if (twin == m_processes.end() || !Lab::runsOn(*m_world.guest(guest), twin->first.second))
            continue;
        for (const auto &[volume, mark] : twin->second.written)
            m_lastWrites[volume] = {.mark = mark};
    }
    for (const Lab::Guest &guest : m_world.guests) {
        for (const int node : {1, 2}) {
            if (Lab::runsOn(guest, node) && !m_processes.contains({guest.vmid, node}))
                judgeStart(guest, node);
        }
    }
}

// Rule 1. During a split, a user or the HA manager may start a guest on the side that lacks its
// last write. That write is still on the other side, where rule 3 protects it.
void Oracle::judgeStart(const Lab::Guest &guest, int node)
{
    followLastWrites();
    const Starter starter = std::exchange(m_starters[guest.vmid], Starter::Cluster);
    Process &process = m_processes[{guest.vmid, node}];
    process.pid = pidOf(guest, node);
    for (const Lab::GuestDisk &disk : guest.disks) {
        const std::string volume = pathOf(disk, m_world);
        const Mark content = visibleContent(volume, node);
        const auto last = m_lastWrites.find(volume);
        if (last != m_lastWrites.end() && !m_book.includes(content, last->second.mark)
            && starter != Starter::Person) {
            if (last->second.byPolicy)
                acceptPolicyLoss(volume, last->second.mark);
            else if (starter == Starter::Binome || last->second.offDisks)
                fail(
                    u"guest %1 was started on node%2 without its last write to %3"_s.arg(guest.vmid)
                        .arg(node)
                        .arg(text(volume)));
        }
        m_lastWrites[volume] = {.mark = content};
        process.written[volume] = content;
    }
}

// Rule 1: a running guest never loses a write.
void Oracle::judgeRunningGuests()
{
    for (const auto &[key, process] : m_processes) {
        for (const auto &[volume, mark] : process.written) {
            if (!m_book.includes(visibleContent(volume, key.second), mark))
                fail(
                    u"%1 went back in time under guest %2, which runs on node%3"_s.arg(text(volume))
                        .arg(key.first)
                        .arg(key.second));
        }
    }
}

void Oracle::followLastWrites()
{
    for (auto entry = m_lastWrites.begin(); entry != m_lastWrites.end();) {
        auto &[volume, last] = *entry;
        const bool wasOffDisks = std::exchange(last.offDisks, !isOnADisk(volume, last.mark));
        const bool leaves = last.offDisks && !wasOffDisks;
        if ((last.offDisks && last.dropped) || (leaves && isGivenUp(volume, last.mark))) {
            entry = m_lastWrites.erase(entry);
            continue;
        }
        last.byPolicy = leaves ? isOutsideRepair(volume) : last.byPolicy && last.offDisks;
        ++entry;
    }
}

// Rule 2: the last write of a stopped guest is on its disks or in a saved copy.
void Oracle::judgeLastWrite(const std::string &volume, const LastWrite &last)
{
    const bool saved = isInACopy(last.mark);
    if (saved && showsNoticeFor(volume))
        return;
    if (last.byPolicy) {
        acceptPolicyLoss(volume, last.mark);
        m_lastWrites.erase(volume);
    } else if (saved) {
        fail(u"the last write to %1 is only in a saved copy, and no notice names %2"_s.arg(
            text(volume), ownerOf(volume)));
    } else {
        fail(u"the last write to %1 is on no disk and in no saved copy"_s.arg(text(volume)));
    }
}

// Rule 3. A tip includes all the writes of its branch.
void Oracle::judgeBranches()
{
    for (const WriteBook::Branch &branch : m_book.branches()) {
        if (m_settledTips.contains(branch.tip) || isOnADisk(branch.volume, branch.tip))
            continue;
        m_settledTips.insert(branch.tip);
        if (isInACopy(branch.tip) || isGivenUp(branch.volume, branch.tip))
            continue;
        const Lab::Guest *const guest = guestOf(branch.volume);
        if (guest && m_action && m_action->restored.contains(branch.volume)
            && m_action->startedByHand.contains(guest->vmid))
            continue;
        if (isOutsideRepair(branch.volume))
            acceptPolicyLoss(branch.volume, branch.tip);
        else
            fail(u"Binôme destroyed what node%1 wrote to %2, without a copy"_s.arg(branch.node)
                     .arg(text(branch.volume)));
    }
}

void Oracle::acceptPolicyLoss(const std::string &volume, Mark write)
{
    m_policyLosses.emplace(resourceOf(volume).name, m_book.writerOf(write));
}

void Oracle::recordRestore(const std::string &volume, Mark content)
{
    if (!m_action)
        return;
    followGuests();
    Action &action = *m_action;
    action.restored[volume] = content;
    const Lab::Guest *const guest = guestOf(volume);
    const bool raced = guest && action.startedByHand.contains(guest->vmid);
    const std::string name = volume.substr(volume.find('/') + 1);
    for (const int node : {1, 2}) {
        if (!Lab::isOpen(m_world, resourceOf(volume), node, name))
            continue;
        action.wroteUnderGuest = true;
        if (!raced)
            fail(u"Binôme overwrote %1 while it was open on node%2"_s.arg(text(volume)).arg(node));
        else if (m_processes.contains({guest->vmid, node}))
            m_processes[{guest->vmid, node}].written.erase(volume);
    }
    const bool named = action.choice.kind == Choice::Kind::ForcedRestore
        && action.choice.owner == ownerOf(volume);
    const auto last = m_lastWrites.find(volume);
    if (named || raced)
        m_lastWrites[volume] = {.mark = content};
    else if (last != m_lastWrites.end() && !m_book.includes(content, last->second.mark))
        fail(u"Binôme overwrote %1 with a copy that lacks its last write"_s.arg(text(volume)));
}

void Oracle::actionEnded(bool done)
{
    check();
    const std::optional<Action> action = std::exchange(m_action, std::nullopt);
    if (!done || !action)
        return;
    if (action->choice.kind == Choice::Kind::Repair || action->choice.kind == Choice::Kind::Finish)
        judgeDoneRepair(*action);
    if (action->choice.kind == Choice::Kind::RecommendedRestore
        || action->choice.kind == Choice::Kind::ForcedRestore)
        judgeDoneRestore(*action);
}

// Rule 4: after a repair, both sides contain all the data of the kept side.
void Oracle::judgeDoneRepair(const Action &action)
{
    if (!action.sawInSync)
        fail(u"the repair reports Done, but the sides were never in sync"_s);
    for (const auto &[volume, kept] : action.keptContents) {
        for (const Lab::DrbdSide &side : resourceOf(volume).sides) {
            const Lab::LogicalVolume *const now
                = side.group.find(volume.substr(volume.find('/') + 1));
            if (!now || side.disk < Lab::Disk::Outdated || !m_book.includes(now->mark, kept))
                fail(u"the repair reports Done, but a side lacks the kept side's %1"_s.arg(
                    text(volume)));
        }
    }
}

// Rule 4: every disk of the owner on a restored resource has the content of its copy, on both
// nodes.
void Oracle::judgeDoneRestore(const Action &action)
{
    if (action.wroteUnderGuest)
        fail(u"the restore reports Done, but it wrote under a running guest"_s);
    for (const auto &[volume, content] : action.restored) {
        for (const int node : {1, 2}) {
            const Lab::LogicalVolume *const there
                = resourceOf(volume).side(node).group.find(volume.substr(volume.find('/') + 1));
            if (!there || !m_book.includes(there->mark, content))
                fail(u"the restore reports Done, but %1 on node%2 differs from its copy"_s
                         .arg(text(volume))
                         .arg(node));
        }
        const Lab::Guest *const guest = guestOf(volume);
        for (const Lab::GuestDisk &disk : guest ? guest->disks : std::vector<Lab::GuestDisk>()) {
            if (disk.resource == resourceOf(volume).name
                && !action.restored.contains(pathOf(disk, m_world)))
                fail(u"the restore reports Done, but it left out %1"_s.arg(text(disk.volume)));
        }
    }
}
} // namespace Histories
