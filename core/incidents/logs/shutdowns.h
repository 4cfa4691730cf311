// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/logs/separations.h"

#include <optional>

// Finds the shutdown of a node in the chronologically sorted logs of both nodes.
namespace Core
{
LogEvents eventsBetween(const LogEvents &events, const QDateTime &from, const QDateTime &until);

// A shutdown begins with its request, or with the first guest that it stops.
QDateTime startOfShutdown(const Separation &separation, const LogEvents &events,
                          const QDateTime &notBefore);
// The line which shows that the lost node was being stopped.
std::optional<LogEvent> unfinishedShutdownOf(const Separation &separation, const LogEvents &events,
                                             const QDateTime &notBefore);
// Whether the node was asked to shut down before `time`, and its peer then saw it leave in order.
// The node's own log may end before its cluster service does.
bool hasLeftOnRequest(const NodeName &node, const QDateTime &time, const LogEvents &events);

bool hasShutdownAround(const QDateTime &time, const LogEvents &events); // checks both nodes
// Whether a departure without a lost token was nevertheless a failure: no shutdown was logged, and
// the node reported a fatal fault just before, or the cluster tried to fence it afterwards.
bool contradictsOrderlyLeave(const NodeName &node, const QDateTime &left, const LogEvents &events);
} // namespace Core
