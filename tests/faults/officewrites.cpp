// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/officewrites.h"

#include <algorithm>

namespace Faults
{
using namespace Lab::Office;

namespace
{
void addWrites(Writes &all, const Writes &more)
{
    for (const auto &[run, count] : more)
        all[run] = std::max(all[run], count);
}

bool includesWrites(const Writes &all, const Writes &some)
{
    return std::ranges::all_of(some, [&all](const auto &entry) {
        return entry.second == 0
            || (all.contains(entry.first) && all.at(entry.first) >= entry.second);
    });
}

Writes savedWritesOf(const std::string &volume, const Pool &pool)
{
    Writes saved;
    if (!pool.saved)
        return saved;
    for (const auto &[name, copy] : *pool.saved) {
        if (name.ends_with(volume))
            addWrites(saved, copy.writes);
    }
    return saved;
}
} // namespace

Writes OfficeWrites::keptWritesOf(const std::string &volume) const
{
    Writes kept;
    for (const NodeState &node : m_state.nodes) {
        if (const auto found = node.pool.volumes.find(volume); found != node.pool.volumes.end())
            addWrites(kept, found->second.writes);
        addWrites(kept, savedWritesOf(volume, node.pool));
    }
    return kept;
}

void OfficeWrites::giveUpWritesOnItsNode(int guest)
{
    const Pool &before = m_state.node(m_state.shared.guests.at(guest).node).pool;
    for (const std::string &volume : m_state.shared.guests.at(guest).volumes()) {
        if (before.volumes.contains(volume))
            addWrites(m_givenUp[volume], before.volumes.at(volume).writes);
    }
}

void OfficeWrites::observe(LostWrites::Kind kind)
{
    for (const int guest : std::exchange(m_state.rolledBack, {}))
        m_losses << LostWrites{LostWrites::Kind::RolledBack, guest};
    for (const auto &[id, guest] : m_state.shared.guests) {
        for (const std::string &volume : guest.volumes()) {
            const Writes before = std::exchange(m_kept[volume], keptWritesOf(volume));
            Writes accountedFor = m_givenUp[volume];
            addWrites(accountedFor, m_kept[volume]);
            if (!includesWrites(accountedFor, before))
                m_losses << LostWrites{kind, id};
        }
    }
}

bool OfficeWrites::isExclusiveOn(int node, const GuestConfig &guest) const
{
    const Pool &own = m_state.node(node).pool;
    const Pool &peer = m_state.node(Lab::World::peerOf(node)).pool;
    return std::ranges::any_of(guest.volumes(), [&](const std::string &volume) {
        Writes elsewhere = savedWritesOf(volume, own);
        if (peer.volumes.contains(volume))
            addWrites(elsewhere, peer.volumes.at(volume).writes);
        return own.volumes.contains(volume)
            && !includesWrites(elsewhere, own.volumes.at(volume).writes);
    });
}

bool OfficeWrites::hasCopyOf(const GuestConfig &guest) const
{
    return std::ranges::any_of(m_state.nodes, [&guest](const NodeState &node) {
        return std::ranges::all_of(guest.volumes(), [&node](const std::string &volume) {
            return node.pool.volumes.contains(volume);
        });
    });
}
} // namespace Faults
