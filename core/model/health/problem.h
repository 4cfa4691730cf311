// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/outage.h"
#include "core/model/health/problemtypes.h"
#include "core/model/prediction/requirement.h"

#include <QDateTime>

#include <optional>

namespace Core
{
// A user's decision to accept a problem. It silences the alerts. It changes a verdict only for a
// guest's unchecked setting and for the count of design risks, through the snapshot.
struct Acceptance {
    QString problem; // the problem's id
    VerdictState state = VerdictState::Ok; // the problem's state when it was accepted
    QDateTime at = {}; // the latest decision about a problem takes precedence
    QDateTime until = {}; // invalid if it never expires
    QString author = {};
    QString reason = {};

    friend bool operator==(const Acceptance &, const Acceptance &) = default;
};

// How the `findings` key of `binomectl status` lists a problem.
struct StatusEntry {
    QString id;
    Severity severity = Severity::Warning;
    QString source = {};
    friend bool operator==(const StatusEntry &, const StatusEntry &) = default;
};

// A single problem of a cluster. The verdicts, the banner, the incidents and the metrics are all
// derived from the list of problems.
struct Problem {
    ProblemKind kind = ProblemKind::None;
    QString subject = {}; // the node, guest, resource or pool; empty for the cluster
    QString name = subject; // as users know the subject: "101 mail"
    VerdictKind verdict = problemTypeOf(kind).verdict; // the verdict that the problem affects
    VerdictState state = problemTypeOf(kind).severity; // Ok means that the problem is only advice
    Message title = problemTitle(kind, {name});
    Message consequence = {};
    QList<EvidenceRef> evidence = {};
    Message summary = {}; // for the banner; empty unless it needs attention at once
    Message nextStep = {}; // the next expected event, or the first thing to check
    Remedy remedy = Remedy::None;
    NodeName node = {}; // the remedy's target, or else the affected node
    ResourceName resource = {};
    int guest = 0;
    bool isPassing = false; // the cluster is making progress on it, so it raises no alert
    std::optional<Since> since = {};
    QString explainedBy = {}; // the id of another problem
    std::optional<Acceptance> acceptance = {};
    QList<RequirementKind> unmet = {}; // for NoFailover: quorum, fencing or the HA manager

    QStringList needs = {}; // the Pacemaker resources that its subject waits for
    QString formerSubject = {}; // the subject in release 1.0, if that was another one
    std::optional<StatusEntry> statusEntry = {};
    // The deciding fact, such as an agent's exit reason or a ban. Empty unless it was read.
    Message cause = {};
    Outage outage = {}; // for a problem of a node

    const QString &code() const { return problemCode(kind); } // stable: "pool.degraded"
    QString id() const; // "CODE:SUBJECT", or the code alone
    bool hasId(const QString &candidate) const; // also accepts its id of release 1.0
    const Message &detail() const { return cause.isEmpty() ? consequence : cause; }
    const Message &headline() const { return summary.isEmpty() ? title : summary; }
    const Message &lineBelowHeadline() const; // the deciding fact, or else what to do
    bool isAdvice() const { return state == VerdictState::Ok; }

    friend bool operator==(const Problem &, const Problem &) = default;
};

using Problems = QList<Problem>;

// Also gives the problem the entry in `findings` that its type declares.
Problem makeProblem(ProblemKind kind, const QString &subject, const Message &consequence,
                    const EvidenceRef &evidence = {});

// Collects the problems that one probe's output reveals.
struct ProblemCollector {
    const EvidenceRef &evidence;
    Problems all = {};

    Problem &add(ProblemKind kind, const QString &subject, const Message &consequence);
};

// "advice", "unknown", "warning" or "critical", for scripts.
QString severityWord(VerdictState state);

// A key that stays the same when a problem's id changes, for example when a degraded pool becomes
// suspended.
QString problemTopicOf(const QString &id);

// The worst problem that the banner shows at once, unless it is accepted.
std::optional<Problem> urgentProblem(const Problems &problems);

// Follows `explainedBy` to the root cause. Returns the problem itself if nothing explains it.
const Problem &rootCauseOf(const Problem &problem, const Problems &problems);
} // namespace Core
