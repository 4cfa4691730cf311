// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/document.h"

#include <chrono>

namespace Core
{
// quorum_dev_poll: how long cman keeps the quorum disk's vote without an update from qdiskd.
struct VoteTimeout {
    std::chrono::milliseconds configured{0}; // by default, the token timeout
    // Up to this value, an isolated node loses the vote before it detects the loss of its peer.
    std::chrono::milliseconds longest{0};
    // At most `longest`, and longer than a master election where the token allows it.
    std::chrono::milliseconds advised{0};
};
// Requires a file with a <quorumd>.
VoteTimeout voteTimeoutOf(const Document &document);
} // namespace Core
