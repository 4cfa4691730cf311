// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/pacemaker.h"

#include <QMap>

// Results of crm_simulate.
namespace Core
{
struct PacemakerSimulation {
    PacemakerStatus after; // the state in which the cluster settles
    QStringList restarted; // ids of resources that stop and start on the same node
    QStringList migrated; // ids of resources that migrate live
    // The state after the first transition, if a second one changes it. Pacemaker may stay in it
    // until the next event or cluster-recheck-interval, so either state can be the outcome.
    std::optional<PacemakerStatus> interim = {};

    const PacemakerStatus &initialPlacements() const { return interim ? *interim : after; }
    friend bool operator==(const PacemakerSimulation &, const PacemakerSimulation &) = default;
};

// The actions that one node's scheduler would take if its peer failed.
struct PacemakerPredictions {
    PacemakerStatus basis; // the state from which the simulations start
    QMap<NodeName, PacemakerSimulation> nodeLoss;
    // Only for nodes whose connectivity is monitored by a ping or ethmonitor resource.
    QMap<NodeName, PacemakerSimulation> networkLoss;
    friend bool operator==(const PacemakerPredictions &, const PacemakerPredictions &) = default;
};

// The effect of one command, and of a second one that follows it.
struct PacemakerTrial {
    PacemakerStatus basis;
    PacemakerSimulation change;
    std::optional<PacemakerSimulation> followUp;
};

// Where a resource runs. The node names are sorted.
struct Placement {
    QStringList nodes;
    QStringList promoted;
    friend bool operator==(const Placement &, const Placement &) = default;
};
using Placements = QMap<QString, Placement>;

// The name shown to users: the resource's own, or that of a clone that contains only this resource.
QString displayName(const PacemakerResource &resource);
// By displayName(). Fence devices are left out, and a failed resource runs nowhere.
Placements placementsOf(const PacemakerStatus &status);
// Whether two states agree in everything that crm_mon shows and the scheduler uses.
bool sameSchedulerInput(const PacemakerStatus &a, const PacemakerStatus &b);
} // namespace Core
