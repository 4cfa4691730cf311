// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/trackedincident.h"

#include "core/incidents/incidentidentity.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/affectednode.h"
#include "core/model/health/linkaddresses.h"

namespace Core
{
// The part of TrackedIncident that follows the replication problems that it has caused.
namespace
{
constexpr qint64 replicationCatchesUpWithin = 600; // seconds

// A missing, diverged or disabled replica does not follow from an absence.
bool mayFollowAbsence(const QString &problem)
{
    static const QStringList codes
        = QStringLiteral(
              "data.newerWrites replica.failing replica.overdue replica.unknown replica.first-run")
              .split(u' ');
    return codes.contains(problem.section(u':', 0, 0));
}

bool isCausedBy(const IncidentRecord &record, const Problem &problem, const Problems &all)
{
    if (familyOf(record.type)
        != IncidentFamily::Membership) // the error may arrive after the link is back
        return record.problems.value(0).startsWith(u"corosync.link")
            && namesEndOfLink(problem.consequence, record.cause);
    const Problem &cause = rootCauseOf(problem, all);
    return (isNodeProblem(cause.kind) || cause.kind == ProblemKind::NewerWrites)
        && affectedNodeOf(cause).text() == record.subject;
}
} // namespace

bool TrackedIncident::takeAftermath(const IncidentCondition &condition, const TrackedMoment &moment)
{
    if (!isOpen() || m_record.planned || m_state == State::Interrupted
        || !mayFollowAbsence(condition.problem)
        || m_recoveredAt.secsTo(moment.now) > replicationCatchesUpWithin)
        return false;
    const Problems &problems = moment.view.health.problems;
    const Problem *problem = firstWith(problems, &Problem::id, condition.problem);
    const QString topic = problemTopicOf(condition.problem);
    if (!problem || (!m_aftermath.contains(topic) && !isCausedBy(m_record, *problem, problems)))
        return false;
    m_aftermath << topic;
    m_aftermathSeenAt = moment.now;
    if (problem->kind != ProblemKind::NewerWrites)
        return true;
    m_record.nextStep = condition.nextStep;
    if (!m_record.problems.contains(condition.problem)) {
        m_record.problems << condition.problem;
        m_record.guests << problem->subject;
        append({.at = moment.now, .text = problem->title});
    }
    return true;
}
} // namespace Core
