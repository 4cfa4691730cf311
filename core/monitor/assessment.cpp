// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/monitor/assessment.h"

#include "core/incidents/failoverproofs.h"
#include "core/incidents/loggedproblems.h"

#include <utility>

namespace Core
{
namespace
{
constexpr qint64 firstPollsEndWithin = 30; // seconds
} // namespace

Assessment Assessment::next(const AssessmentInput &input) const
{
    Assessment next = *this;
    next.m_time = input.now;
    next.m_acceptances = input.acceptances;
    next.m_failoverEvent.reset();
    if (input.isNewSnapshot)
        next.takeSnapshot(input);
    next.m_view.snapshot = input.snapshot;
    next.findProblems(input);
    if (input.isNewSnapshot)
        next.m_failoverEvent = next.m_outlook.record(next.m_view.health.failures);
    return next;
}

Assessment Assessment::withoutPast() const
{
    Assessment fresh;
    fresh.m_configuration = m_configuration; // saves checking the same file again
    return fresh;
}

void Assessment::takeSnapshot(const AssessmentInput &input)
{
    const ClusterSnapshot &snapshot = *input.snapshot;
    if (m_view.snapshot)
        m_health.advance(*m_view.snapshot, snapshot);
    else
        m_health = HealthAssessment(snapshot);
    m_view.guests = m_health.guests();
    m_view.replication = m_health.replication();
    m_view.apart = m_health.apart();
    m_fenceLoop.record(snapshot, m_view.guests, input.now);
    m_failures.record(snapshot, input.now);
    m_configuration.update(snapshot, input.output);
}

void Assessment::findProblems(const AssessmentInput &input)
{
    const QDateTime &now = input.now;
    const Problems untested = input.hasStoredIncidents
        ? untestedFailoverProblems(input.incidents, m_view, now)
        : Problems();
    QStringList announced;
    for (const IncidentRecord &record : input.incidents) {
        if (!record.until.isValid() && record.origin != IncidentOrigin::Logs)
            announced << record.problems;
    }
    const Problems remembered = m_fenceLoop.problems(now) + m_failures.problems(now)
        + m_configuration.problems() + input.setupProblems + untested
        + loggedFaultProblems(input.incidents, now);
    m_view.health = m_health.health(*m_view.snapshot,
                                    {.age = input.age,
                                     .now = now,
                                     .remembered = remembered,
                                     .acceptances = input.acceptances,
                                     .announced = announced});
    m_laterFaults.detachFromEarlierCause(m_view.health.problems, now);
    m_problemRows = problemRowsOf(m_view.health.problems);

    const QHash<QString, Since> earlier = std::exchange(m_problemAges, {});
    const Since fresh{now, input.opened.secsTo(now) <= firstPollsEndWithin};
    for (const Problem &problem : std::as_const(m_view.health.problems)) {
        const QString topic = problemTopicOf(problem.id());
        m_problemAges.insert(topic, earlier.value(topic, fresh));
    }
}
} // namespace Core
