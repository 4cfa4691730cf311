// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "world.h"

namespace Lab
{

// The session state in the initiator's kernel. A ping every 5 s, with a 5 s timeout, detects a
// silent path. The session is then in recovery until the replacement timeout expires. The times are
// open-iscsi's defaults.
enum class SessionPhase { None, LoggedIn, Recovery, GivenUp };
constexpr Time noopNotices{10000};
constexpr Time replacementTimeout{120000};

SessionPhase sessionPhase(const Node &node, Time now);
// Whether the portal is reachable, regardless of any session.
bool iscsiReachable(const World &world, int node);
// Records when each path was cut, and logs in again when a node starts.
void reviewSessions(World &world, Time now);

} // namespace Lab
