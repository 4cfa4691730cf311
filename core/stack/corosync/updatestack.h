// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/verbtable.h"
#include "core/stack/corosync/faileddrain.h"

namespace Core
{
// Predicts where the HA manager itself places each guest after both nodes were drained in turn.
struct PlacementSimulation {
    Command (*command)(const NodeName &first, const NodeName &second);
    // Returns nothing if the output cannot be read.
    std::optional<QMap<int, NodeName>> (*placementIn)(const QByteArray &output);
};

// The parts of a rolling update that depend on the cluster type.
struct UpdateStack {
    PlanOfVerb (*planOf)(VerbKind kind);
    // Whether the HA manager currently offers a maintenance mode for nodes.
    bool (*hasMaintenance)(const ClusterSnapshot &snapshot);
    // Succeeds once the HA manager has moved everything that it manages off the node.
    Expected<void> (*checkVacated)(const NodeName &node, const ClusterSnapshot &snapshot);
    // Whether the HA manager works on the node, in maintenance or not.
    bool (*runsManager)(const NodeName &node, const ClusterSnapshot &snapshot);
    UndoDrain undoDrain;
    bool replicatesInMaintenance = false; // false if the HA manager runs the replication
    TimeRange restart; // the estimated outage of a guest that moves with a restart
    QString enterMaintenance; // a command for display, with %1 for the node
    QString leaveMaintenance;
    QString moveGuest;
    // Unset if the HA manager never rebalances.
    std::optional<PlacementSimulation> rebalancing = {};
    // The running guests that cannot move to the other node, each with the reason.
    QMap<int, Message> (*immovableGuests)(const ClusterSnapshot &snapshot)
        = [](const ClusterSnapshot &) { return QMap<int, Message>(); };
    // Whether a backup is running on the node. The backup of a stopped guest continues on a drained
    // node.
    bool (*runsBackup)(const NodeName &node, const ClusterSnapshot &snapshot)
        = [](const NodeName &, const ClusterSnapshot &) { return false; };
    // The guests that the HA manager moves according to the load. The update does not place them.
    QList<GuestView> (*balancedGuests)(const ClusterSnapshot &snapshot)
        = [](const ClusterSnapshot &) { return QList<GuestView>(); };
};
} // namespace Core
