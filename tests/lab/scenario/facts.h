// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "mechanisms/world.h"

#include <string>
#include <vector>

namespace Lab
{

// The current state, one line per object, in terms that do not change with time alone. The first
// word names the object: "node1 up quorate votes 3", "r1 node1 Connected Primary/Primary ...", "100
// running node1", "pvevm:100 started node1", "ping 100 answers".
using Facts = std::vector<std::string>;
Facts factsOf(const World &world);

// Evaluates "[not] WORDS [and [not] WORDS]...". WORDS matches a fact that begins with the first
// word and contains the others in order.
bool holds(const Facts &facts, const std::string &condition);

} // namespace Lab
