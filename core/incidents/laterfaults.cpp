// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/laterfaults.h"

#include <algorithm>
#include <utility>

namespace Core
{
namespace
{
constexpr qint64 sameFaultWindow = 60; // seconds
}

void LaterFaults::detachFromEarlierCause(Problems &problems, const QDateTime &now)
{
    const QHash<QString, QDateTime> earlier = std::exchange(m_since, {});
    QStringList blocked;
    QDateTime lastBlocked;
    for (const Problem &problem : std::as_const(problems)) {
        const bool isBlocked
            = problem.kind == ProblemKind::NoFailover && problem.explainedBy.isEmpty();
        if (!isBlocked && (!isCheckResult(problem.kind) || problem.isAdvice()))
            continue;
        const QDateTime since = earlier.value(problem.id(), now);
        m_since.insert(problem.id(), since);
        if (isBlocked) {
            blocked << problem.id();
            lastBlocked = std::max(lastBlocked, since);
        }
    }
    for (Problem &problem : problems) {
        if (blocked.contains(problem.explainedBy)
            && lastBlocked.secsTo(m_since.value(problem.id())) > sameFaultWindow)
            problem.explainedBy.clear();
    }
}
} // namespace Core
