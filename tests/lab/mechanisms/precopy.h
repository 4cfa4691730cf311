// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "eventqueue.h"

namespace Lab
{

// QEMU's pre-copy of a running guest's memory. The first pass sends the used pages and each later
// pass sends the dirtied ones, until the rest fits in the allowed downtime. It never converges if
// the guest writes faster than the link. Amounts are in bytes and rates in bytes per second.
struct PreCopy {
    double total = 0;
    double used = 0; // empty pages are skipped, though `remaining` counts them
    double dirtyRate = 0;
    double downtimeLimit = 0.1; // seconds
    double transferred = 0;

    // Starts the first pass.
    void start(Time now);
    // Advances to `now`, at the rate that has applied since the last call.
    void advance(Time now, double rate);
    // The remaining time of this pass. The rate must not be zero.
    Time remainingPassTime(double rate) const;
    // Ends the pass. Returns true if the rest fits in the downtime limit; the guest then pauses.
    bool endPass(double rate);
    double remaining() const;
    // Valid after endPass() has returned true.
    Time downtime(double rate) const;

private:
    double m_passBytes = 0;
    double m_passPages = 0;
    double m_sent = 0;
    double m_dirtied = 0;
    Time m_at{0};
};

} // namespace Lab
