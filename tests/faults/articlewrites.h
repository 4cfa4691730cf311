// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/faults/pairsite.h"
#include "tests/histories/virtualfiles.h"

namespace Faults
{
// Follows every acknowledged write of the guests to the disks and the saved copies that hold it.
class ArticleWrites
{
public:
    ArticleWrites(Lab::Simulation &simulation, const Histories::VirtualFiles &files);

    void observe(); // call after each change of the simulation
    QList<LostWrites> takeLosses() { return std::exchange(m_losses, {}); }
    void giveUp(int guest) { m_givenUp.insert(guest); }
    bool isExclusiveOn(int node, const Lab::Guest &guest) const; // its peer never had them
    void noteWriteErrors(int node) { m_damagedDisks.insert(node); }
    bool hasCopyOf(const Lab::Guest &guest) const;

private:
    void record(const Lab::VolumeWrite &write);
    const Lab::DrbdSide &sideOf(const Lab::Guest &guest, int node) const;
    std::optional<Histories::Mark> contentOn(int node, const Lab::Guest &guest) const;
    bool isKept(Histories::Mark write, const Lab::Guest &guest) const;
    const Lab::Guest &ownerOf(const std::string &volume) const;

    const Lab::World &m_world;
    const Histories::VirtualFiles &m_files;
    Histories::WriteBook m_book;
    std::map<int, Histories::Mark> m_lastWrites; // by guest
    std::map<std::pair<int, int>, Histories::Mark> m_lastContents; // by guest and node
    std::set<Histories::Mark> m_gone; // the last writes of the branches that no copy holds
    std::set<int> m_damagedDisks; // by node; errors on both leave no complete copy
    std::set<int> m_givenUp;
    QList<LostWrites> m_losses;
};
} // namespace Faults
