// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/machine.h"

namespace Core
{
Machine::Machine() = default;
Machine::Machine(const Machine &other) = default;
Machine::Machine(Machine &&other) noexcept = default;
Machine &Machine::operator=(const Machine &other) = default;
Machine &Machine::operator=(Machine &&other) noexcept = default;
Machine::~Machine() = default;
bool Machine::operator==(const Machine &other) const = default;

EvidenceRef evidenceOf(const Machine &machine, const DrbdResource &side)
{
    EvidenceRef evidence = machine.drbd.evidence;
    evidence.firstLine = side.lines.first;
    evidence.lastLine = side.lines.last;
    return evidence;
}
} // namespace Core
