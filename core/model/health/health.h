// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/guests.h"
#include "core/model/health/divergence.h"
#include "core/model/health/finding.h"
#include "core/model/health/problem.h"
#include "core/model/health/replication.h"
#include "core/model/health/statejudgement.h"
#include "core/model/prediction/prediction.h"

namespace Core
{
// The problems of a cluster, and the three verdicts that follow from them (rules 13, 16, 19 and
// 21). This is the only place that merges the observers' views.
struct Health {
    Verdict service;
    Verdict data;
    Verdict nextFailure;
    QList<Prediction> failures; // the possible failures behind `nextFailure`
    // Open and accepted risks; they do not change a verdict's state.
    QList<Prediction> designRisks = {};
    Problems problems = {}; // worst first

    friend bool operator==(const Health &, const Health &) = default;
};

// The inputs that are not part of a snapshot.
struct HealthContext {
    AgeOf age = {}; // without it no evidence counts as fresh, so Failover is never Ok
    QDateTime now = {}; // UTC; if it is invalid, nothing is overdue
    Problems remembered = {}; // problems that only a series of snapshots reveals
    QList<Acceptance> acceptances = {};
    QStringList announced = {}; // the ids of the problems that have an open incident
};

Health healthOf(const ClusterSnapshot &snapshot, const AgeOf &age = {});
Health healthWithContext(const HealthContext &context, const ClusterSnapshot &snapshot);

// The problem that the banner shows immediately.
std::optional<Problem> urgentProblem(const ClusterSnapshot &snapshot, const QDateTime &now);

// The part of the Service verdict that depends on the guests, which may be predicted ones.
Verdict guestsVerdict(const QList<GuestView> &guests, const ClusterSnapshot &snapshot);
} // namespace Core
