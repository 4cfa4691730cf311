// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/logs/logcontext.h"
#include "core/model/facts/logevent.h"

#include <optional>

namespace Core
{
enum class SeparationKind : quint8 {
    Planned, // the node left cleanly
    Silent, // the node stopped responding
    Unresponsive, // it dropped out of the membership but kept running
    Partition, // each node lost the other
    Crash, // it restarted, and no peer logged the loss
};

// The moment at which a node's guests stopped running. Always inferred.
struct NodeStop {
    NodeName node;
    QDateTime at;
    bool certain = true; // false if only the cluster service may have restarted
    // When the node lost its peer but kept running. Invalid if that did not happen.
    QDateTime cutOffAt = {};
};

// A period in which the two nodes were not one cluster. Everything that follows from its cause
// belongs to one incident, however long it lasts.
struct Separation {
    SeparationKind kind = SeparationKind::Silent;
    NodeName node = {}; // the node that was lost
    LogEvent opening = {}; // the first log line that shows the separation
    QDateTime from = {};
    QDateTime until = {}; // invalid if the nodes have not rejoined
    LogEvents events = {}; // includes the events shortly before and after
    QList<NodeStop> stops = {};
    std::optional<LogEvent> shutdown = {}; // set if the node was being stopped when it was lost

    bool covers(const QDateTime &time, std::chrono::seconds before,
                std::chrono::seconds after) const;
    // The scheduler's decision to fence the node while it was still a member, or null.
    const LogEvent *statedFenceReason() const;
    bool hitsBothNodes(LogEventKind eventKind) const;
    LogEvents eventsOf(LogEventKind eventKind) const; // between `from` and `until`
};

// The maximum time between the nodes rejoining and the start of their guests.
constexpr std::chrono::seconds recoveryAfterRejoin{300};

QList<Separation> separationsIn(const LogEvents &events, const LogContext &context);
} // namespace Core
