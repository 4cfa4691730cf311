// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/health/verdict.h"

// How HA is configured and running on Proxmox VE 4 to 9, for display. Pure; any thread.
namespace Core
{
enum class HaManagerState : quint8 { Unknown, Active, Idle, Disarming, Disarmed };

// An empty or unset member means that the value is unknown.
struct HaNodeOverview {
    NodeName name;
    QString state; // as reported by the manager: "online", "maintenance", "fence"
    QString lrmState; // "active", "wait_for_agent_lock"
    QString lrmMode;
    std::optional<bool> watchdogArmed;
    std::optional<int> guests; // HA services assigned to the node
    VerdictState verdict = VerdictState::Unknown; // whether it could take over guests
    Message summary;
};

struct HaOverview {
    HaManagerState manager = HaManagerState::Unknown;
    NodeName master; // empty if unknown or the manager is idle
    std::optional<PveShutdownPolicy> shutdownPolicy;
    QList<HaNodeOverview> nodes;
    std::optional<QList<PveHaRule>> rules; // enabled rules and groups
};

HaOverview haOverviewOf(const ClusterSnapshot &snapshot);
// Whether the guest is an HA resource in the state "ignored".
bool isIgnoredByHa(int guest, const ClusterSnapshot &snapshot);

Message textOf(HaManagerState state);
QString nameOf(PveShutdownPolicy policy); // the value used in datacenter.cfg
// Returns the name and the effect of the policy.
Message shutdownPolicyTextOf(const HaOverview &overview);
Message watchdogTextOf(const HaNodeOverview &node); // empty if unknown
Message kindTextOf(const PveHaRule &rule); // "Node affinity, strict"
QString nodesTextOf(const PveHaRule &rule); // "pve1:2, pve2:1", the preferred node first
QString servicesTextOf(const PveHaRule &rule); // "vm:100, ct:200"
} // namespace Core
