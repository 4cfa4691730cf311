// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/steps.h"

// Follows the HA manager of Proxmox VE until it has carried out a command, or has given up.
namespace Core
{
enum class HaGoalState : quint8 {
    Running, // started, with a process on its node and nowhere else
    Stopped,
    ErrorCleared, // stopped, coming from the state `error`
    Removed,
};

struct HaServiceGoal {
    ServiceName service;
    HaGoalState state = HaGoalState::Running;
    NodeName node = {}; // the required node; if empty, the manager chooses
    bool staysUp = false; // moves by live migration, so there is no start to confirm
};

// The end state of a command.
struct HaGoal {
    QList<HaServiceGoal> services = {};
    Condition cluster = {}; // a condition on nodes or the whole manager; may be null
    // Whether the manager has accepted the `cluster` goal and is working on it. May be null.
    std::function<bool(const PveHaStatus &)> isUnderWay = {};
    QList<NodeName> workers = {}; // the command fails without pve-ha-lrm on these nodes
    // How long to wait for a daemon that does not react; an idle manager has to wake up first.
    std::chrono::seconds reactionTimeout{30};
    bool managerRetriesMoves = false; // only when draining a node for maintenance
};

// Runs `ha-manager` with the given arguments and waits for the goal. Fails with the cluster's
// reason when a start, stop or move fails, or when the manager drops the command.
Step haCommandStep(const NodeName &on, Message title, const CopyEffects &copies,
                   const QStringList &args, const HaGoal &goal, std::chrono::seconds timeout);
// Waits likewise for a goal that the manager reaches without a command.
Step haWatchStep(Message title, const HaGoal &goal, std::chrono::seconds timeout);
} // namespace Core
