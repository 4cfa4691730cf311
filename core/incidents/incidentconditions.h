// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentmerge.h"
#include "core/model/health/clusterview.h"

// Maps the problems of one snapshot to incident conditions, with a type, cause and delay. Pure.
namespace Core
{
struct CauseEvidence {
    Message text;
    EvidenceRef output;
    QString keyword = {}; // selects the lines to quote from a long output
};

enum class CauseDetail : quint8 {
    Generic,
    UnlessRebooted, // a rebooting node shows the same symptoms
    Specific,
    Stated // reported by the cluster itself
};

struct LikelyCause {
    Message text;
    QList<CauseEvidence> evidence = {};
    CauseDetail detail = CauseDetail::Generic;
};

enum class Departure : quint8 { Unknown, Clean, Unclean };

struct IncidentCondition {
    IncidentType type = IncidentType::NodeFailure;
    QString subject = {};
    VerdictState severity = VerdictState::Bad;
    std::chrono::seconds delay{0}; // a condition that ends sooner is considered transient
    QDateTime since = {}; // if invalid, the time when it was first seen is used
    LikelyCause cause = {};
    bool planned = false;
    bool mayBeSideEffect = false; // may be caused by a lost node or by maintenance
    int guest = 0;
    Message dataAtRisk = {};
    bool losesData = false; // data is lost unless a repair saves it
    QString problem = {}; // the problem's id
    Message title = {}; // if empty, the title of the incident type is used
    Message nextStep = {};
    QStringList guests = {}; // the guests whose problems this condition explains
    bool isExplained = false; // another problem explains it
    bool isAccepted = false;
    bool isHaGuest = false;
    bool removesOnlyMargin = false;
    bool isUnknown = false; // a fact is missing
    bool leavesGuestsDown = false; // a node left cleanly, but its guests are down
    Departure departure = Departure::Unknown; // of a lost node
    QList<int> dependents = {}; // the resources that are stopped because they need its subject
    bool isNodeDown = false; // the lost node is unreachable, not only out of the cluster
    const Problem *source = nullptr; // its problem, in the view that was given to conditionsOf()
};

// Context from earlier snapshots.
struct ConditionContext {
    bool isDraining = false; // a moment ago, guests were leaving a node in maintenance
    bool wereSeparated = false; // a moment ago, both nodes were running without a link
    // When all nodes were last seen as members; invalid if that never happened.
    QDateTime allJoinedAt = {};

    QStringList leftCleanly = {}; // the nodes that were seen to, since then
    // Refers to the current session only.
    bool sawAllNodesJoined() const { return allJoinedAt.isValid(); }
};

// Returns a condition for each problem that can open an incident.
QList<IncidentCondition> conditionsOf(const ClusterView &view, const ConditionContext &context);
} // namespace Core
