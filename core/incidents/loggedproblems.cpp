// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/loggedproblems.h"

#include "core/model/facts/firstof.h"
#include "core/model/health/problemtypes.h"
#include "core/model/health/raised.h"

namespace Core
{
using namespace Qt::StringLiterals;

Problems loggedFaultProblems(const QList<IncidentRecord> &records, const QDateTime &now)
{
    constexpr qint64 recentFor = 86'400; // seconds
    Problems problems;
    for (const IncidentRecord &record : records) {
        if (record.type != IncidentType::Problem || record.acknowledgement
            || !record.problems.value(0).startsWith(problemCode(ProblemKind::LoggedFault)))
            continue;
        // A resource that is still in trouble has its own problem.
        const bool isAboutNode = record.subject == record.causeEvidence.value(0).machine;
        const bool isNew = record.origin == IncidentOrigin::Logs && isAboutNode
            && record.until.secsTo(now) <= recentFor;
        if ((!isNew && record.until.isValid())
            || firstWith(problems, &Problem::subject, record.subject))
            continue;
        Problem problem = makeProblem(ProblemKind::LoggedFault, record.subject, record.cause);
        problem.nextStep
            = Message::tr("Check that the fault is gone, then acknowledge its incident");
        problem.since = Since{record.from};
        problems << problem;
    }
    return raiseProblems(problems);
}
} // namespace Core
