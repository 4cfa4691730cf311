// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"
#include "core/model/facts/uncheckedsetting.h"

#include <QList>
#include <QStringList>

#include <chrono>
#include <optional>

// The contents of cluster.conf or corosync.conf, without secrets. The schema of cluster.conf is
// cluster.rng from cluster 3.2.
namespace Core
{
struct FenceDeviceUse {
    QString name;
    QString action; // the `action` of <device>; empty means the agent's default, reboot
    std::optional<int> delay = {}; // in seconds; the delay of the FenceDevice takes precedence
    friend bool operator==(const FenceDeviceUse &, const FenceDeviceUse &) = default;
};
struct FenceMethod {
    QString name;
    QList<FenceDeviceUse> devices; // all must succeed, in order
    friend bool operator==(const FenceMethod &, const FenceMethod &) = default;
};
struct ConfiguredNode {
    NodeName name;
    int id = 0;
    int votes = 1;
    QList<FenceMethod> methods; // tried in order
    QString address = {}; // the address on the first link; not set by cluster.conf
    QStringList otherAddresses = {}; // the addresses on the other links
    friend bool operator==(const ConfiguredNode &, const ConfiguredNode &) = default;
};
struct FenceDevice {
    QString name;
    QString agent;
    QString address; // empty if the agent takes no address
    std::optional<int> port; // ipport; unset means the agent's default
    QString login;
    bool lanplus = false; // IPMI 2.0
    QString privilege; // privlvl, in lower case; empty means the agent's default
    std::optional<int> delay; // seconds
    QString method; // "onoff" or "cycle"; empty means the default
    QString action;
    std::optional<int> cipher; // IPMI 2.0 cipher suite; unset means ipmitool's default
    friend bool operator==(const FenceDevice &, const FenceDevice &) = default;
};
struct QuorumDisk {
    QString label;
    QString device;
    std::optional<int> interval; // seconds
    std::optional<int> tko;
    std::optional<int> votes;
    std::optional<bool> allowKill;
    std::optional<bool> masterWins;
    int heuristics = 0;
    // quorum_dev_poll: how long a node keeps the vote after it has lost the disk. Defaults to the
    // token timeout.
    std::optional<std::chrono::milliseconds> voteTimeout = {};
    friend bool operator==(const QuorumDisk &, const QuorumDisk &) = default;
};
// The QDevice of corosync 3 (corosync-qdevice), whose vote comes from another machine.
struct QuorumServer {
    QString host;
    QString algorithm; // "ffsplit", "lms"
    int votes = 1;
    std::chrono::milliseconds timeout{10'000};
    friend bool operator==(const QuorumServer &, const QuorumServer &) = default;
};
struct HaGuest {
    int vmid = 0;
    bool autostart = true;
    std::optional<QList<NodeName>> onlyOn = {}; // nodes of its restricted failover domain
    bool exclusive = false; // does not share a node with other services
    friend bool operator==(const HaGuest &, const HaGuest &) = default;
};
struct ClusterConfig {
    QString name;
    // config_version; unset if it is not a number, in which case pmxcfs ignores the file.
    std::optional<quint32> version;
    bool twoNode = false;
    std::optional<bool> waitForAll; // corosync.conf only
    std::optional<int> expectedVotes;
    std::optional<std::chrono::milliseconds> totemToken;
    std::optional<QuorumDisk> quorumDisk;
    QList<ConfiguredNode> nodes;
    QList<FenceDevice> fenceDevices;
    QList<HaGuest> haGuests;
    std::optional<QuorumServer> quorumServer;
    bool haManager = true; // has HA resources; the manager does not start without any
    std::optional<std::chrono::milliseconds> totemConsensus = {};
    std::chrono::seconds postFailDelay{0}; // before any fencing; cluster.conf only
    UncheckedSettings unchecked = {}; // corosync.conf only
    friend bool operator==(const ClusterConfig &, const ClusterConfig &) = default;
};
} // namespace Core
