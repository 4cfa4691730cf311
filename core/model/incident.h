// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health.h"

// The one sentence of an incident, by the same rules as the verdicts: what happened, what the
// cluster waits for, what comes next and when, and the deed that helps.
namespace Core
{
enum class IncidentKind : quint8 { // the gravest first: only one is told
    RunsTwice,
    QuorumLost,
    FencingFails, // nobody can fence the lost node, so nothing starts again
    Fencing, // under way
    SplitBrain,
    Drifting, // both sides write without a replication link
    GuestFailed, // its HA manager gave up
    Starting, // after a fencing
    NodeSilent, // the cluster has not noticed yet
    NodeLost, // fenced or gone; the other one carries all alone
    SwitchedOff, // by a person, from here
    RepairPending, // a split-brain repair or a restore needs a person
};

// What a person can do about it; the node, guest or resource it is done to stands beside it.
enum class Remedy : quint8 { None, AckFence, LowerVotes, PowerOn, RepairSplitBrain, ResetService };

struct Incident {
    IncidentKind kind = IncidentKind::NodeLost;
    VerdictState state = VerdictState::Bad; // Warning: nothing stands still
    Message what; // "node2 cannot fence node1: 3 guests stay down (100, 101, 102) until ..."
    Message next = {}; // what comes next, or what to look at first; may be empty
    Remedy remedy = Remedy::None;
    NodeName node = {}; // of the remedy, else the one it is about
    ResourceName resource = {};
    int guest = 0;
    friend bool operator==(const Incident &, const Incident &) = default;
};
// None: nothing happened. now: UTC, workstation's clock; ages decide whether something is late.
std::optional<Incident> incidentOf(const ClusterSnapshot &snapshot, const QDateTime &now);
} // namespace Core
