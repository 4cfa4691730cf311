// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"

#include <QList>
#include <QMap>
#include <QStringList>

#include <chrono>
#include <optional>

// The state that corosync 3 reports on one node, under Proxmox VE 5 to 9 or Pacemaker.
namespace Core
{
// A node's QDevice state. The daemon, corosync-qdevice, runs on each node.
struct QdeviceFlags {
    // If false, the daemon is not running and the other flags are meaningless.
    bool registered = false;
    bool alive = false;
    bool votes = false; // the quorum server votes for this node's partition
    bool masterWins = false;
    friend bool operator==(const QdeviceFlags &, const QdeviceFlags &) = default;
};

struct CorosyncNode {
    quint32 id = 0;
    NodeName name; // pvecm prints the address instead
    bool local = false;
    std::optional<quint32> votes; // unset if corosync does not count votes
    std::optional<QdeviceFlags> qdevice; // unset if no member runs corosync-qdevice
    friend bool operator==(const CorosyncNode &, const CorosyncNode &) = default;
};

struct CorosyncQdevice {
    QString name;
    quint32 votes = 0; // the configured votes
    quint32 given = 0; // currently granted to the queried node
    friend bool operator==(const CorosyncQdevice &, const CorosyncQdevice &) = default;
};

struct CorosyncVotes {
    quint32 expected = 0;
    std::optional<quint32> highest = {}; // highest expected votes of any member
    quint32 total = 0;
    quint32 quorum = 0;
    QStringList flags; // as corosync prints them: "2Node", "Quorate", "WaitForAll", "Qdevice"
    friend bool operator==(const CorosyncVotes &, const CorosyncVotes &) = default;
};

struct CorosyncQuorum {
    quint32 nodeId = 0; // the id of the queried node
    bool quorate = false;
    QString provider = {}; // "corosync_votequorum"; empty if not reported
    std::optional<CorosyncVotes> votes; // unset if corosync does not count votes
    QList<CorosyncNode> nodes; // current members only
    std::optional<CorosyncQdevice> qdevice;
    friend bool operator==(const CorosyncQuorum &, const CorosyncQuorum &) = default;
};

struct CorosyncLink {
    int number = 0;
    QString from; // addresses; empty if not reported
    QString to;
    bool enabled = false;
    bool connected = false;
    std::optional<int> mtu;
    friend bool operator==(const CorosyncLink &, const CorosyncLink &) = default;
};

struct CorosyncPeer {
    quint32 id = 0;
    QList<CorosyncLink> links;
    friend bool operator==(const CorosyncPeer &, const CorosyncPeer &) = default;
};

struct CorosyncLinks {
    quint32 nodeId = 0; // the id of the queried node
    QString transport; // "knet"; empty if not reported
    QList<CorosyncPeer> peers; // reachable peers only
    friend bool operator==(const CorosyncLinks &, const CorosyncLinks &) = default;
};

// The running config_version by node id. It may differ from the version in the node's file.
struct CorosyncVersions {
    QMap<quint32, quint32> running;
    // The timeouts that the queried node uses, if it reports them.
    std::optional<std::chrono::milliseconds> token = {};
    std::optional<std::chrono::milliseconds> consensus = {};
    friend bool operator==(const CorosyncVersions &, const CorosyncVersions &) = default;
};

// How the absent members left, according to the journal of the queried node.
struct CorosyncDepartures {
    QMap<quint32, bool> sentLeaveMessage; // by node id; only a clean stop of corosync sends it
    friend bool operator==(const CorosyncDepartures &, const CorosyncDepartures &) = default;
};

// The clusters connected to the quorum server, as reported by corosync-qnetd.
struct QnetdClusters {
    QStringList names;
    friend bool operator==(const QnetdClusters &, const QnetdClusters &) = default;
};
} // namespace Core
