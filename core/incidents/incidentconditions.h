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
    UnlessRebooted, // a node that starts again looks the same
    Specific,
    Stated // by the cluster itself
};

struct LikelyCause {
    Message text;
    QList<CauseEvidence> evidence = {};
    CauseDetail detail = CauseDetail::Generic;
};

struct IncidentCondition {
    IncidentType type = IncidentType::NodeFailure;
    QString subject = {};
    VerdictState severity = VerdictState::Bad;
    std::chrono::seconds delay{0}; // anything shorter is transient
    QDateTime since = {}; // invalid: since it was first seen
    LikelyCause cause = {};
    bool planned = false;
    bool mayBeSideEffect = false; // of a lost node, or of maintenance
    int guest = 0;
    Message dataAtRisk = {};
    bool losesData = false; // unless a repair saves it
    QString problem = {}; // its id
    Message title = {}; // empty: that of its type
    Message nextStep = {};
    QStringList guests = {}; // whose problems it explains
    bool isExplained = false; // by another problem
    bool isAccepted = false;
    bool isHaGuest = false;
    bool removesOnlyMargin = false;
    bool isUnknown = false; // a fact is missing
    bool leavesGuestsDown = false; // a node that has left cleanly
};

// Context from earlier snapshots.
struct ConditionContext {
    bool isDraining = false; // a moment ago, guests were leaving a node in maintenance
    bool wereSeparated = false; // a moment ago, both nodes were running without a link
    QDateTime allJoinedAt = {}; // when all nodes were last seen as members; invalid: never

    bool sawAllNodesJoined() const { return allJoinedAt.isValid(); } // in this session
};

// One for each problem that can open an incident.
QList<IncidentCondition> conditionsOf(const ClusterView &view, const ConditionContext &context);
// No action of Binôme is meant to cause the problem, so none holds back its alert.
bool isNeverIntended(const QString &problem);
} // namespace Core
