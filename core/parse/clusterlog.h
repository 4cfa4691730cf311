// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/logevent.h"

#include <QByteArrayView>
#include <QMap>

namespace Core
{
// Two readings of the workstation's clock. The node read its own clock between them.
struct LogReadTimes {
    QDateTime sent;
    QDateTime answered;
};

constexpr qsizetype mostLogEvents = 50'000; // per node

struct ClusterLog {
    LogEvents events;
    std::chrono::milliseconds clockAhead{0}; // already subtracted from all times
    // The last replica of each guest that reached its target.
    QMap<QString, QDateTime> sentReplicas = {};
};

// Parses a node's logs. The first line is "now EPOCH OFFSET [ZONE]". Each source then begins with a
// line "==", the most trusted first; a later source only adds the periods that the earlier ones do
// not cover. A line may be prefixed with "+" (similar lines were omitted before it) or "~" (only
// its time is given), or "!" (it is only considered as a possible symptom). "replica SNAPSHOT"
// gives an entry of `sentReplicas`. Other lines are ignored. Fails with ParseFailed if the first
// line is missing.
Expected<ClusterLog> parseClusterLog(QByteArrayView text, const NodeName &machine,
                                     const LogReadTimes &times);

// An unclassified log line of any program.
struct LogLine {
    QDateTime at; // UTC, by the node's clock
    QString program = {};
    QString text = {}; // untrusted; empty if further lines of that minute were omitted
    bool hasWarningPriority = false;
};

// Parses the same first line, then log lines. "^" before a line marks a priority of warning or
// worse, and "~" a time at which lines were omitted. The result is in chronological order.
Expected<QList<LogLine>> parseLogLines(QByteArrayView text);
} // namespace Core
