// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"
#include "core/model/facts/clustersnapshot.h"

#include <QSet>

namespace Core
{
// The facts about a cluster that its logs do not contain.
struct LogContext {
    struct Guest {
        bool shouldRun = false;
        NodeName downOn = {}; // the guest's node, if it is unreachable and the guest runs nowhere
        QMap<NodeName, QDateTime> replicas = {}; // the time of each node's replication snapshots
        bool isReplicated = false; // a ZFS replication job covers the guest
        bool isReplicationFailing = false;
        NodeName host = {}; // where it runs now
        QStringList drbdResources = {};
        VmName name = {}; // set only if the guest's key is a numeric ID
    };

    QDateTime now;
    QList<NodeName> nodes;
    std::chrono::milliseconds token{0}; // the token timeout, for log lines that do not state it
    std::optional<std::chrono::milliseconds> diskVoteTimeout = {}; // defaults to the token timeout
    bool fencesByWatchdog = false;
    bool hasQuorumServer = false;
    QMap<QString, Guest> guests = {}; // by shortGuestName(), which the logs use too
    QList<NodeName> otherMachines = {};
    std::optional<ConfiguredNode> quorumNode = {};
    QMap<QString, QString> drbdResources = {}; // by device: "drbd1"

    // The current cluster state, used to end an incident whose end is not in the logs.
    bool nodesTogether = false;
    bool quorumServerVotes = false;
    QSet<QString> connectedResources = {};

    // Clock offset of each node whose logs were read.
    QMap<NodeName, std::chrono::milliseconds> clocksAhead = {};
    // When each node's log was last read. A node without an entry was read now, or never.
    QMap<NodeName, QDateTime> readAt = {};
    // ClusterLog::sentReplicas of the nodes that were read just now.
    QMap<NodeName, QMap<QString, QDateTime>> sentReplicas = {};

    NodeName peerOf(const NodeName &node) const;
    bool isGuest(const QString &name) const { return guests.contains(name) || name.toInt() > 0; }
    QString titleOfGuest(const QString &guest) const; // "100 web"
    bool wasRead(const NodeName &node) const { return clocksAhead.contains(node); }
    bool isLogKnownAt(const NodeName &node, const QDateTime &time) const
    {
        return wasRead(node) && time <= readAt.value(node, time);
    }
};

LogContext logContextOf(const ClusterSnapshot &snapshot, const QDateTime &now);
// The logs have only IDs, so the guests with an outage get their current names.
void addGuestNames(IncidentRecord &record, const LogContext &context);
} // namespace Core
