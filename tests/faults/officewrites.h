// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "office/state.h"
#include "tests/faults/pairsite.h"

namespace Faults
{
// Follows each write of Office's guests through the volumes, the replicas and the saved copies.
class OfficeWrites
{
public:
    explicit OfficeWrites(Lab::Office::State &state) : m_state(state) { }

    // A write that has vanished since the last call is a loss of this kind.
    void observe(LostWrites::Kind kind = LostWrites::Kind::Destroyed);
    // The guest's owner is about to roll it back, and no longer wants the writes that it has.
    void giveUpWritesOnItsNode(int guest);
    QList<LostWrites> takeLosses() { return std::exchange(m_losses, {}); }
    bool isExclusiveOn(int node, const Lab::Office::GuestConfig &guest) const;
    bool hasCopyOf(const Lab::Office::GuestConfig &guest) const; // all disks, on one node

private:
    Lab::Office::Writes keptWritesOf(const std::string &volume) const;

    Lab::Office::State &m_state;
    std::map<std::string, Lab::Office::Writes> m_kept; // by volume
    std::map<std::string, Lab::Office::Writes> m_givenUp;
    QList<LostWrites> m_losses;
};
} // namespace Faults
