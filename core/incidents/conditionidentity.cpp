// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/conditionidentity.h"

#include "core/incidents/incidentidentity.h"

namespace Core
{
namespace
{
bool isPerSubject(IncidentFamily family)
{
    return family == IncidentFamily::Membership || family == IncidentFamily::Guest
        || family == IncidentFamily::GuestRunsTwice || family == IncidentFamily::Maintenance;
}
} // namespace

bool belongsTo(const IncidentCondition &condition, const IncidentRecord &record)
{
    const IncidentFamily family = familyOf(condition.type);
    if (family != familyOf(record.type)
        || (isPerSubject(family) && condition.subject != record.subject))
        return false;
    return !isTrackedByProblem(record.type, record.subject)
        || haveProblemInCommon({condition.problem}, record.problems);
}

QString delayKeyOf(const IncidentCondition &condition)
{
    if (isTrackedByProblem(condition.type, condition.subject))
        return problemTopicOf(condition.problem);
    if (condition.type == IncidentType::GuestFailure && condition.severity == VerdictState::Warning)
        return condition.problem;
    return isPerSubject(familyOf(condition.type)) ? condition.subject : QString();
}

QString problemCodeOf(const QString &id)
{
    return id.left(id.indexOf(u':'));
}
} // namespace Core
