// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/articlewrites.h"

#include <algorithm>

namespace Faults
{
using Histories::Mark;

ArticleWrites::ArticleWrites(Lab::Simulation &simulation, const Histories::VirtualFiles &files)
    : m_world(simulation.world()), m_files(files)
{
    simulation.replication().onWrite = [this](const Lab::VolumeWrite &write) { record(write); };
    observe();
}

const Lab::Guest &ArticleWrites::ownerOf(const std::string &volume) const
{
    return *std::ranges::find_if(m_world.guests, [&volume](const Lab::Guest &guest) {
        return volume.ends_with(guest.disks.front().volume);
    });
}

const Lab::DrbdSide &ArticleWrites::sideOf(const Lab::Guest &guest, int node) const
{
    return m_world.resource(guest.disks.front().resource)->side(node);
}

void ArticleWrites::record(const Lab::VolumeWrite &write)
{
    const Lab::Guest &guest = ownerOf(write.volume);
    const auto copy = std::ranges::find_if(write.copies, [&](const Lab::VolumeWrite::Copy &made) {
        return sideOf(guest, made.node).disk == Lab::Disk::UpToDate;
    });
    if (copy == write.copies.end())
        return;
    const auto last = m_lastWrites.find(guest.vmid);
    if (last != m_lastWrites.end() && !m_book.includes(copy->before, last->second))
        m_losses << LostWrites{LostWrites::Kind::RolledBack, guest.vmid};
    m_book.record(write.volume, write.writer, copy->before, copy->after);
    m_lastWrites[guest.vmid] = copy->after;
}

// The target of a resync has no usable content.
std::optional<Mark> ArticleWrites::contentOn(int node, const Lab::Guest &guest) const
{
    const Lab::DrbdSide &side = sideOf(guest, node);
    const bool isAttached
        = side.connection != Lab::Connection::Unconfigured && side.disk > Lab::Disk::Negotiating;
    if (side.backing != Lab::Backing::Good || side.connection == Lab::Connection::WFBitMapT
        || (isAttached ? side.disk : side.metaDisk) <= Lab::Disk::Inconsistent)
        return std::nullopt;
    return side.group.find(guest.disks.front().volume)->mark;
}

bool ArticleWrites::isKept(Mark write, const Lab::Guest &guest) const
{
    const auto includesWrite = [&](Mark content) { return m_book.includes(content, write); };
    return std::ranges::any_of(std::array{1, 2}, [&](int node) {
        const std::optional<Mark> content = contentOn(node, guest);
        return (content && includesWrite(*content))
            || std::ranges::any_of(m_files.savedContents(node), includesWrite);
    });
}

void ArticleWrites::observe()
{
    for (const Lab::Guest &guest : m_world.guests) {
        for (const int node : {1, 2}) {
            if (const std::optional<Mark> content = contentOn(node, guest))
                m_lastContents[{guest.vmid, node}] = *content;
        }
    }
    for (const Histories::WriteBook::Branch &branch : m_book.branches()) {
        const Lab::Guest &guest = ownerOf(branch.volume);
        if (m_gone.contains(branch.tip) || isKept(branch.tip, guest))
            continue;
        m_gone.insert(branch.tip);
        const bool hasBothDisks = m_damagedDisks.size() < 2
            && sideOf(guest, 1).backing == Lab::Backing::Good
            && sideOf(guest, 2).backing == Lab::Backing::Good;
        m_losses << LostWrites{hasBothDisks ? LostWrites::Kind::Destroyed
                                            : LostWrites::Kind::GoneWithDisk,
                               guest.vmid};
    }
}

bool ArticleWrites::isExclusiveOn(int node, const Lab::Guest &guest) const
{
    const std::optional<Mark> own = contentOn(node, guest);
    const int peer = Lab::World::peerOf(node);
    const Mark other = contentOn(peer, guest).value_or(m_lastContents.at({guest.vmid, peer}));
    if (!own || (m_givenUp.contains(guest.vmid) && *own != m_lastWrites.at(guest.vmid)))
        return false;
    const auto includesOwn = [&](Mark content) { return m_book.includes(content, *own); };
    return !includesOwn(other) && std::ranges::none_of(m_files.savedContents(node), includesOwn);
}

bool ArticleWrites::hasCopyOf(const Lab::Guest &guest) const
{
    return contentOn(1, guest) || contentOn(2, guest);
}
} // namespace Faults
