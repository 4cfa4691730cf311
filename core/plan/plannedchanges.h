// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clusterconfig.h"
#include "core/model/facts/copyeffects.h"
#include "core/model/prediction/prediction.h"

#include <QMap>

// The changes that a plan makes. Anything not listed is expected to stay as it is.
namespace Core
{
enum class GuestChangeKind : quint8 { Unpredicted, Starts, Migrates, Restarts, Stops };
enum class StoppedUntil : quint8 { Started, NodeReturns, ClusterStarts, CopyDecision, NodeFenced };

struct GuestChange {
    GuestChangeKind kind = GuestChangeKind::Unpredicted;
    QString name;
    NodeName to = {}; // empty if the HA manager chooses or the guest stops
    StoppedUntil until = StoppedUntil::Started;
    bool disabled = false; // its HA service is disabled on request
    bool uncertain = false; // the worse of two possible outcomes, so it is not verified
    friend bool operator==(const GuestChange &, const GuestChange &) = default;
};

enum class NodeChange : quint8 {
    Unpredicted, // it goes down, and the plan does not wait for its return
    Leaves,
    Joins, // joins for the first time, or again after a restart
    StopsServing, // it stays a member, but HA starts nothing there
    ServesAgain,
};

struct PlannedChanges {
    QMap<int, GuestChange> guests;
    QMap<NodeName, NodeChange> nodes;
    std::optional<TimeRange> outage; // the estimated outage of each guest that restarts, if known
    bool othersUnpredicted = false; // the HA guests that are not listed may change too
    bool stopsAllGuests = false; // stops all guests that run on the leaving nodes at that time
    bool dataUnpredicted = false; // the plan repairs the replication
    bool recovers = false; // HA resumes its work and starts stopped guests
    bool failoverUnpredicted = false;
    std::optional<ClusterConfig> configuration = {}; // the configuration that the plan activates
    std::optional<Verdict> failover = {}; // the verdict afterwards, for a plan without a verb
    friend bool operator==(const PlannedChanges &, const PlannedChanges &) = default;
};

// The declaration of a step that lets the HA manager make these changes.
CopyEffects plannedStarts(const PlannedChanges &changes);

// The impact on the users of the guests.
enum class Harm : quint8 {
    None,
    Pause, // less than a second
    Outage, // guests stop, and start again by themselves
    Down, // guests stop and stay stopped
};
struct Impact {
    Harm harm = Harm::None; // the worst for any guest
    Message text; // describes every change, worst first
};
Impact impactOf(const PlannedChanges &changes);
} // namespace Core
