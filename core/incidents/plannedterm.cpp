// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/plannedterm.h"

#include "core/model/facts/firstof.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr qint64 effectOutlastsCauseBy = 60; // seconds
constexpr qint64 nodeReconnectsWithin = 30;

bool isNodeMeantToBeDown(const QString &node, const QList<QDateTime> &times,
                         const QList<JournalEntry> &actions)
{
    return std::ranges::any_of(times, [&](const QDateTime &time) {
        return expectationOf(QStringLiteral("node.down:") + node, 0, time, actions).has_value();
    });
}
} // namespace

PlannedTerm::PlannedTerm(const IncidentCondition &first, const QDateTime &from) : m_from(from)
{
    m_problems.insert(problemTopicOf(first.problem), {from});
}

PlannedTerm::PlannedTerm(const IncidentRecord &stored)
    : m_from(stored.from),
      m_deadline(stored.plannedUntil.isValid() ? stored.plannedUntil
                                               : stored.from.addDuration(plannedStateLasts))
{
    for (const QString &problem : stored.problems)
        m_problems.insert(problemTopicOf(problem), {});
    if (stored.type == IncidentType::NodeFailure) // a record from the logs lists no problem
        m_problems.insert(problemTopicOf(Problem{ProblemKind::NodeLost, stored.subject}.id()), {});
}

PlannedTerm::Ruling PlannedTerm::judge(const IncidentCondition &condition,
                                       const QList<JournalEntry> &actions, const QDateTime &now)
{
    if (condition.planned) {
        m_deadline = m_from.addDuration(plannedStateLasts);
        return now < m_deadline ? Ruling::Planned : Ruling::Forgotten;
    }
    const QString topic = problemTopicOf(condition.problem);
    Followed &problem = *m_problems.insert(topic, m_problems.value(topic, {now}));
    if (condition.isExplained)
        problem.explainedAt = now;
    if (problem.explainedAt.isValid() && problem.explainedAt.secsTo(now) <= effectOutlastsCauseBy)
        return Ruling::Planned;

    if (condition.isNodeDown != m_nodeDownSince.isValid())
        m_nodeDownSince = condition.isNodeDown ? now : QDateTime();
    const QDateTime since = problem.since.isValid() ? problem.since : now;
    if (const auto expected = expectationOf(condition.problem, condition.guest, since, actions)) {
        problem.since = since;
        m_deadline = expected->until;
        m_action = expected->action->id;
        m_actionTitle = expected->action->title;
        // Leaving the cluster does not explain that the machine, with its copy of the data, is
        // gone.
        if (condition.isNodeDown && m_nodeDownSince.secsTo(now) > nodeReconnectsWithin
            && !isNodeMeantToBeDown(condition.subject, {since, m_nodeDownSince}, actions))
            return Ruling::Unexpected;
        if (now < m_deadline)
            return Ruling::Planned;
        if (hasGoneWrong(*expected->action))
            return Ruling::ActionFailed;
        return expected->isResult && expected->action->outcome ? Ruling::Forgotten
                                                               : Ruling::Overdue;
    }
    // The deadline outlives the knowledge of its action, as after a restart.
    const bool isActionUnknown = !problem.since.isValid()
        || (since == m_from && !firstWith(actions, &JournalEntry::id, m_action));
    if (!isActionUnknown)
        return Ruling::Unexpected;
    if (now < m_deadline)
        return Ruling::Planned;
    return m_deadline >= m_from.addDuration(plannedStateLasts) ? Ruling::Forgotten
                                                               : Ruling::Overdue;
}
} // namespace Core
