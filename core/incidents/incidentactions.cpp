// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentactions.h"

#include "core/incidents/expectation.h"
#include "core/incidents/olderactions.h"
#include "core/plan/verbs.h"

#include <algorithm>
#include <initializer_list>

namespace Core
{
namespace
{
// In seconds.
constexpr qint64 lastContactLeadTime = 3; // up to one poll before the failure
constexpr qint64 actionEffectLag = 60;
constexpr qint64 longestAction = 3600; // applies if the console died before the action ended
constexpr qint64 maxSetupPause = 1800; // the longest pause between two stages

bool isSetupAction(const JournalEntry &action)
{
    return intentOf(action).kind == JobKind::Setup;
}

bool formsCluster(const JournalEntry &action)
{
    return intentOf(action).formsCluster
        && (!action.outcome || action.outcome->kind != OutcomeKind::Refused);
}

// An incident from the logs has a type, but no problem.
QString problemIdOf(const IncidentCondition &condition)
{
    if (!condition.problem.isEmpty())
        return condition.problem;
    if (condition.type == IncidentType::NodeFailure)
        return Problem{.kind = ProblemKind::NodeLost, .subject = condition.subject}.id();
    return condition.type == IncidentType::QuorumServerLost
        ? Problem{.kind = ProblemKind::QuorumServerLost}.id()
        : QString();
}

// The end of the last stage of a setup that formed the cluster; invalid if there was none.
QDateTime lastActivityOfSetup(const QList<JournalEntry> &actions, const QDateTime &now)
{
    QDateTime last;
    for (auto action = actions.crbegin(); action != actions.crend(); ++action) {
        const bool continues
            = isSetupAction(*action) && last.isValid() && last.secsTo(action->at) <= maxSetupPause;
        if (!continues && !formsCluster(*action))
            continue;
        if (!action->outcome)
            last = std::min(now, action->at.addSecs(longestAction));
        else
            last = action->foundAtStart ? action->at : action->endedAt;
    }
    return last;
}

bool wasActiveAt(const JournalEntry &action, const QDateTime &time)
{
    if (action.outcome
        && (action.outcome->kind == OutcomeKind::Refused
            || action.outcome->kind == OutcomeKind::Cancelled))
        return false;
    const QDateTime end = action.outcome && !action.foundAtStart
        ? action.endedAt.addSecs(actionEffectLag)
        : action.at.addSecs(longestAction);
    return time >= action.at.addSecs(-lastContactLeadTime) && time <= end;
}

Message actionResultMessage(OutcomeKind outcome, const Message &title)
{
    const QList<Argument> arguments{MessageList{title}};
    switch (outcome) {
    case OutcomeKind::Done:
        return Message::tr("Action completed: %1", arguments);
    case OutcomeKind::NotConfirmed:
        return Message::tr("Action not confirmed: %1", arguments);
    case OutcomeKind::Failed:
        return Message::tr("Action failed: %1", arguments);
    case OutcomeKind::Cancelled:
        return Message::tr("Action cancelled: %1", arguments);
    case OutcomeKind::Refused:
        return Message::tr("Action refused: %1", arguments);
    case OutcomeKind::Unknown:
        break;
    }
    return Message::tr("Action interrupted: %1", arguments);
}

QStringList previewsOfStartedSteps(const JournalEntry &action)
{
    QStringList commands;
    for (const JournalLine &line : action.lines) {
        const QString command = action.steps.value(line.step).preview;
        if (line.event == JournalEvent::StepBegan && !command.isEmpty())
            commands << command;
    }
    return commands;
}
} // namespace

const JournalEntry *findPlannedActionFor(const QList<JournalEntry> &actions,
                                         const IncidentCondition &condition, const QDateTime &since)
{
    const auto expected = expectationOf(problemIdOf(condition), condition.guest, since, actions);
    return expected ? expected->action : nullptr;
}

bool awaitsSetup(const IncidentCondition &condition, const QList<JournalEntry> &actions,
                 const QDateTime &failoverReadyAt, const QDateTime &now)
{
    if (familyOf(condition.type) == IncidentFamily::Membership)
        return std::ranges::any_of(actions, [&now](const JournalEntry &action) {
            return wasActiveAt(action, now) && formsCluster(action);
        });
    if (!condition.problem.startsWith(u"failover."))
        return false;
    const QDateTime last = lastActivityOfSetup(actions, now);
    const bool wasFailoverReady
        = failoverReadyAt.isValid() && last.secsTo(failoverReadyAt) > actionEffectLag;
    return last.isValid() && !wasFailoverReady && last.secsTo(now) <= maxSetupPause;
}

ClusterStop::Intent clusterStopIntent(const QList<JournalEntry> &actions,
                                      const QDateTime &healthyAt, const QDateTime &now)
{
    if (const auto stop = expectationOf(clusterStopId(), 0, now, actions)) {
        const bool isOver = stop->action->outcome
            && stop->action->endedAt.secsTo(healthyAt) > lastContactLeadTime;
        return isOver ? ClusterStop::Intent::None : ClusterStop::Intent::Requested;
    }
    const bool hasFailed = std::ranges::any_of(actions, [&now](const JournalEntry &action) {
        // On battery, the nodes complete the stop themselves.
        return hasGoneWrong(action) && action.endedAt.secsTo(now) <= actionEffectLag
            && action.outcome->step >= 0 && intentOf(action).kind == JobKind::ClusterStop;
    });
    return hasFailed ? ClusterStop::Intent::Failed : ClusterStop::Intent::None;
}

Message plannedCause(const JournalEntry &action)
{
    return Message::tr("Action by %1: %2", {action.user, MessageList{action.title}});
}

QList<TimelineEntry> timelineOf(const JournalEntry &action)
{
    QList<TimelineEntry> entries{
        {.at = action.at,
         .actor = Actor::Person,
         .text = Message::tr("Action started: %1", {MessageList{action.title}}),
         .source = action.user,
         .machine = action.host,
         .quote = action.reason}};
    if (action.outcome)
        entries << TimelineEntry{.at = action.endedAt,
                                 .actor = Actor::Person,
                                 .text = actionResultMessage(action.outcome->kind, action.title),
                                 .source = action.user,
                                 .machine = action.host,
                                 .commands = previewsOfStartedSteps(action)};
    return entries;
}

QString drillCodeOf(const JournalEntry &action)
{
    const std::optional<Verb> verb = requestFromJson(action.userRequest);
    return verb && isDrill(verb->kind) ? QString::fromLatin1(entryOf(verb->kind).word) : QString();
}
} // namespace Core
