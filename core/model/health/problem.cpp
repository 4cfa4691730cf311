// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/problem.h"

#include "core/model/health/findproblem.h"
#include "core/model/health/verdicts.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
QString Problem::id() const
{
    return subject.isEmpty() ? code() : QString(code() + u':' + subject);
}

const Message &Problem::lineBelowHeadline() const
{
    const bool hasOwnCause = !cause.isEmpty() && cause != consequence;
    const bool isDetailKnown = (!summary.isEmpty() && !hasOwnCause) || detail().isEmpty();
    // The button of a job already offers its next step.
    return isDetailKnown && remedy != Remedy::ResumeJob ? nextStep : detail();
}

Problem makeProblem(ProblemKind kind, const QString &subject, const Message &consequence,
                    const EvidenceRef &evidence)
{
    Problem problem{.kind = kind, .subject = subject, .consequence = consequence};
    if (evidence != EvidenceRef())
        problem.evidence = {evidence};
    if (const std::optional<Severity> listedAs = problemTypeOf(kind).traits.inStatus)
        problem.statusEntry = StatusEntry{problem.code(), *listedAs};
    return problem;
}

Problem &ProblemCollector::add(ProblemKind kind, const QString &subject, const Message &consequence)
{
    return all.emplace_back(makeProblem(kind, subject, consequence, evidence));
}

QString severityWord(VerdictState state)
{
    constexpr std::array names{"unknown", "advice", "warning", "critical"};
    return QString::fromLatin1(names.at(size_t(state)));
}

bool Problem::hasId(const QString &candidate) const
{
    return id() == candidate
        || (!formerSubject.isEmpty() && code() + u':' + formerSubject == candidate);
}

QString problemTopicOf(const QString &id)
{
    // These persist until they are cleared, and must not hide a later fault of the pool.
    if (id.startsWith("pool.corrupted"_L1) || id.startsWith("pool.disk-errors"_L1))
        return id;
    const qsizetype colon = id.indexOf(u':');
    const QString subject = colon < 0 ? QString() : id.mid(colon);
    for (const QLatin1StringView part : {"backup."_L1, "job."_L1, "node."_L1, "pool."_L1,
                                         "replica."_L1, "replication."_L1, "storage."_L1}) {
        if (id.startsWith(part))
            return part + subject;
    }
    return id.startsWith("corosync.flapping"_L1) ? QString("corosync.link"_L1 + subject) : id;
}

std::optional<Problem> urgentProblem(const Problems &problems)
{
    const auto precedes = [](const Problem &a, const Problem &b) {
        return a.state == b.state ? a.kind < b.kind : rank(a.state) > rank(b.state);
    };
    const Problem *urgent = nullptr;
    for (const Problem &problem : problems) {
        const bool isCandidate = !problem.summary.isEmpty() && !problem.acceptance;
        if (isCandidate && (!urgent || precedes(problem, *urgent)))
            urgent = &problem;
    }
    return urgent ? std::optional(*urgent) : std::nullopt;
}

const Problem &rootCauseOf(const Problem &problem, const Problems &problems)
{
    const Problem *root = &problem;
    while (const Problem *cause
           = root->explainedBy.isEmpty() ? nullptr : findProblem(problems, root->explainedBy))
        root = cause;
    return *root;
}
} // namespace Core
