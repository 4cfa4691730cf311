// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "eventqueue.h"

#include <cstdint>

namespace Lab
{

// The random source for everything that depends on when a daemon happens to wake up, so that a seed
// determines the whole run. The generator is SplitMix64 (G. Steele et al., OOPSLA 2014).
class Chance
{
public:
    explicit Chance(std::uint64_t seed = 1) : m_state(seed) { }

    std::uint64_t next();
    // Returns a random duration in [0, span).
    Time below(Time span);

private:
    std::uint64_t m_state;
};

} // namespace Lab
