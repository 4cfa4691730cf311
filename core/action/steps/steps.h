// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/freshfacts.h"
#include "core/plan/plan.h"

#include <concepts>

// Building blocks for all planners.
namespace Core
{
// Creates the initial plan for a verb. The default confirmation is one click.
ActionPlan planFor(const Verb &verb, const ClusterSnapshot &snapshot, Message title = {});

// Passes the plan that a provisional plan's query returns through `amend`.
ActionPlan withCompletion(ActionPlan plan,
                          const std::function<ActionPlan(const ActionPlan &)> &amend);
// Keeps the check results sorted by severity, the most severe first.
void addFinding(ActionPlan &plan, Finding finding);
// Skips the check results whose text is already in the plan.
void addFindingsOnce(ActionPlan &plan, const QList<Finding> &findings);
// `rule` is the ID of the rule behind the check.
void addFinding(ActionPlan &plan, Severity severity, const char *id, Message text,
                const char *rule = "", const QList<EvidenceRef> &evidence = {});
void block(ActionPlan &plan, const char *id, Message text, const char *rule = "",
           const QList<EvidenceRef> &evidence = {});
void warn(ActionPlan &plan, const char *id, Message text, const char *rule = "",
          const QList<EvidenceRef> &evidence = {});
void note(ActionPlan &plan, const char *id, Message text, const char *rule = "",
          const QList<EvidenceRef> &evidence = {});
// Requires an administrator if a non-blocking error concerns the only good copy (rule 8).
void requireAdministratorForOnlyCopy(ActionPlan &plan);

// Joins word(item) for all items: "a, b, c".
template <typename List, std::invocable<const typename List::value_type &> Word>
QString listOf(const List &list, Word word)
{
    QStringList words;
    for (const auto &item : list)
        words << std::invoke(word, item);
    return words.join(QStringLiteral(", "));
}

QString joinedIds(const QList<int> &ids); // "100, 101"

// A condition on a fresh snapshot. The error describes the state found instead.
using Condition = std::function<Expected<void>(const ClusterSnapshot &)>;
tl::unexpected<Error> conditionNotMetError(Message what); // the error of an unmet condition
// The error of a condition that cannot be evaluated because facts are missing.
tl::unexpected<Error> undeterminedError(Message what);
// Returns a refusal. No command is sent after it.
tl::unexpected<Error> refused(Message what, const QString &detail = {});
Condition conditionFrom(std::function<bool(const ClusterSnapshot &)> holdsIn, Message otherwise);
Condition both(Condition first, Condition second);

// Polls until the condition holds or the step times out, then returns the last error. Returns
// Cancelled if stopped.
Expected<void> awaitCondition(Shell &shell, const Condition &condition);
// For a condition that must already hold: a contrary result fails at once. A missing result (the
// condition returns Unreachable) proves nothing, so polling continues until the step times out.
Expected<void> confirmCondition(Shell &shell, const Condition &condition);

QString previewOf(const Command &command); // as it would be typed on the node
// An sh script with its arguments. Values are never inserted into the script text.
Command shellCommand(const char *script, const QStringList &arguments = {},
                     const QByteArray &input = {});
// Succeeds if the command ran and exited with 0; otherwise CommandFailed with its output.
Expected<CommandOutput> runChecked(Shell &shell, const NodeName &on, const Command &command);
Expected<void> runExpectingSuccess(Shell &shell, const NodeName &on, const Command &command);
// The same check for an output that was obtained another way.
Expected<CommandOutput> checkExitStatus(const NodeName &on, const Command &command,
                                        Expected<CommandOutput> output);
// The preview shows the command. Without a condition, the exit status verifies the step.
Step commandStep(StepInfo info, const NodeName &on, const Command &command,
                 Condition condition = {});
void append(std::vector<Step> &steps, std::vector<Step> more);
// A read-only check that may fail. It needs no verification.
Step readOnlyStep(StepInfo info, std::function<Expected<void>(Shell &)> readOnlyCheck);
// Sends nothing, and waits for a change that happens by itself.
Step watchStep(StepInfo info, std::function<Expected<void>(Shell &)> observe);
Step withEffect(StepEffect effect, Step step);
// Checks the condition again right before the step's command, and sends nothing if it fails.
Step onlyIf(Condition condition, Step step);
// Marks a step whose verification would also pass before its command, and so proves nothing if the
// reply is lost.
Step requireReply(Step step);
} // namespace Core
