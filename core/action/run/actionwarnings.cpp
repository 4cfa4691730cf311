// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/run/actionwarnings.h"

namespace Core::ActionWarnings
{
Finding warningFromError(const QString &id, const Error &error)
{
    return {.id = id, .severity = Severity::Warning, .text = error.what};
}

Finding unconfirmedResultWarning(const Error &error)
{
    return {.id = QStringLiteral("action.unseen"),
            .severity = Severity::Warning,
            .text = Message::tr("The command was sent, but its completion was not confirmed (%1). "
                                "The following checks show whether it succeeded",
                                {MessageList{error.what}})};
}

Finding writeWarning(const Error &error)
{
    return warningFromError(QStringLiteral("action.unwritten"), error);
}

bool isWriteWarning(const Finding &finding)
{
    return finding.id == u"action.unwritten";
}

Finding recoverySkippedWarning(const Message &stepTitle)
{
    return {.id = QStringLiteral("action.waybackSkipped"),
            .severity = Severity::Warning,
            .text = Message::tr("The recovery step “%1” was skipped because the action lock was "
                                "lost. Run it manually if it is still needed.",
                                {MessageList{stepTitle}})};
}

StopPoint stopPointOf(const Outcome &outcome, int lastBegunStep)
{
    return {outcome.step, lastBegunStep >= outcome.step && outcome.kind != OutcomeKind::Failed};
}

QList<Finding> leftoverWarnings(const ActionPlan &plan, const Outcome &outcome, int lastBegunStep)
{
    const StopPoint stop = stopPointOf(outcome, lastBegunStep);
    QList<Message> leftovers;
    if (outcome.kind == OutcomeKind::Cancelled)
        leftovers = leftoversOfCancelAt(plan, stop);
    else if (outcome.kind != OutcomeKind::Done && outcome.step >= 0)
        leftovers = temporaryChangesAt(plan, stop);
    QList<Finding> warnings;
    for (const Message &text : std::as_const(leftovers))
        warnings << Finding{
            .id = QStringLiteral("action.leftover"), .severity = Severity::Warning, .text = text};
    return warnings;
}
} // namespace Core::ActionWarnings
