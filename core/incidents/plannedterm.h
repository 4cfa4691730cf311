// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/expectation.h"
#include "core/incidents/incidentconditions.h"

#include <QHash>

namespace Core
{
// Decides for how long one incident counts as planned: while an action or a mode explains each of
// its problems.
class PlannedTerm
{
public:
    enum class Ruling : quint8 {
        Planned,
        Unexpected, // nothing was meant to cause this problem
        ActionFailed,
        Overdue, // it should have ended by now
        Forgotten, // it was meant to last, but not this long
    };

    PlannedTerm(const IncidentCondition &first, const QDateTime &from);
    explicit PlannedTerm(const IncidentRecord &stored);

    Ruling judge(const IncidentCondition &condition, const QList<JournalEntry> &actions,
                 const QDateTime &now);
    void forgetProblems() { m_problems.clear(); } // they were over, so a recurrence is judged anew
    const QDateTime &deadline() const { return m_deadline; } // invalid until it was judged
    Message actionTitle() const { return m_actionTitle; }

private:
    struct Followed {
        QDateTime since; // invalid if an earlier session saw it begin
        QDateTime explainedAt = {}; // when another problem last explained it
    };

    QDateTime m_from;
    QDateTime m_nodeDownSince;
    QDateTime m_deadline;
    QHash<QString, Followed> m_problems; // by topic
    qint64 m_action = 0;
    Message m_actionTitle;
};
} // namespace Core
