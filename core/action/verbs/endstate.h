// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/health.h"
#include "core/model/prediction/votes.h"
#include "core/plan/plan.h"

// The state of the whole cluster after a plan has run. Pure.
namespace Core
{
enum class Presence : quint8 { Unpredicted, Present, Absent };

struct GuestEndState {
    int id = 0;
    QString name;
    QList<NodeName> before; // empty: stopped or unknown
    Presence runs = Presence::Unpredicted;
    NodeName on = {}; // empty: any node
    std::optional<GuestChangeKind> change = {}; // none: the plan leaves it alone
};

struct NodeEndState {
    NodeName name;
    Presence member = Presence::Unpredicted;
    std::optional<NodeChange> change = {};
};

struct VerdictEndState {
    Verdict before;
    std::optional<Verdict> after = {}; // none: not predicted
    bool isEventual = false; // it may be reached after the action has ended, so it is not verified
};

struct EndState {
    QList<GuestEndState> guests;
    QList<NodeEndState> nodes;
    NodeName voter; // a node that stays and counts the votes; empty: the votes are not predicted
    VotesLeft votes;
    VerdictEndState service;
    VerdictEndState data;
    VerdictEndState failover;
    bool resources = false; // see usesResourceTerms()
    QList<int> alreadyDoubled = {}; // guests whose second instance is not the plan's doing
};

// `snapshot` is the one from which the plan was made.
EndState predictEndState(const ActionPlan &plan, const ClusterSnapshot &snapshot);
// The verdicts with every proof taken as fresh, because a plan is checked on fresh facts.
Health healthOnFreshFacts(const ClusterSnapshot &snapshot);
} // namespace Core
