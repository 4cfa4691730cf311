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
        NodeName downOn = {}; // its node, if that is unreachable and the guest runs nowhere
        QMap<NodeName, QDateTime> replicas = {}; // known only while a node is offline
        bool isReplicated = false; // by a ZFS job
        bool isReplicationFailing = false;
        VmName name = {}; // only if its key is an ID
    };

    QDateTime now;
    QList<NodeName> nodes;
    std::chrono::milliseconds token{0}; // for log lines that do not state it
    std::optional<std::chrono::milliseconds> diskVoteTimeout = {}; // none: the token timeout
    bool fencesByWatchdog = false;
    bool hasQuorumServer = false;
    QMap<QString, Guest> guests = {}; // by shortGuestName(), which the logs use too
    QList<NodeName> otherMachines = {};
    QMap<QString, QString> drbdResources = {}; // by device: "drbd1"

    // The current state ends an incident whose end is not in the logs.
    bool nodesTogether = false;
    bool quorumServerVotes = false;
    QSet<QString> connectedResources = {};

    QMap<NodeName, std::chrono::milliseconds> clocksAhead = {}; // of the nodes whose logs were read
    // ClusterLog::sentReplicas of the nodes that were read just now.
    QMap<NodeName, QMap<QString, QDateTime>> sentReplicas = {};

    NodeName peerOf(const NodeName &node) const;
    bool isGuest(const QString &name) const { return guests.contains(name) || name.toInt() > 0; }
    QString titleOfGuest(const QString &guest) const; // "100 web"
    bool wasRead(const NodeName &node) const { return clocksAhead.contains(node); }
};

LogContext logContextOf(const ClusterSnapshot &snapshot, const QDateTime &now);
// The logs have only IDs, so the guests with an outage get their current names.
void addGuestNames(IncidentRecord &record, const LogContext &context);
} // namespace Core
