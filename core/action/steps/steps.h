// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/freshfacts.h"
#include "core/plan/plan.h"

#include <concepts>

// What the planners of every kind build with.
namespace Core
{
// The beginning of every plan. One click is enough until somebody asks for more.
ActionPlan planFor(const Verb &verb, const ClusterSnapshot &snapshot, Message title = {});

// In the order of their weight, the heaviest first.
void addFinding(ActionPlan &plan, Finding finding);
// Skips those whose text the plan already has.
void addFindingsOnce(ActionPlan &plan, const QList<Finding> &findings);
// `rule`: where it comes from.
void addFinding(ActionPlan &plan, Severity severity, const char *id, Message text,
                const char *rule = "", const QList<EvidenceRef> &evidence = {});
void block(ActionPlan &plan, const char *id, Message text, const char *rule = "",
           const QList<EvidenceRef> &evidence = {});
void warn(ActionPlan &plan, const char *id, Message text, const char *rule = "",
          const QList<EvidenceRef> &evidence = {});
void note(ActionPlan &plan, const char *id, Message text, const char *rule = "",
          const QList<EvidenceRef> &evidence = {});
// What speaks of the only good copy and yet does not block is an administrator's to decide (rule
// 8).
void askAdministrator(ActionPlan &plan);

// "a, b, c": the word for each of them.
template <typename List, std::invocable<const typename List::value_type &> Word>
QString listOf(const List &list, Word word)
{
    QStringList words;
    for (const auto &one : list)
        words << std::invoke(word, one);
    return words.join(QStringLiteral(", "));
}

QString numbersOf(const QList<int> &ids); // "100, 101"

// What a fresh picture must show. The error says what it shows instead.
using Condition = std::function<Expected<void>(const ClusterSnapshot &)>;
tl::unexpected<Error> unseen(Message what); // what a sight says then
// An answer that is missing says nothing.
tl::unexpected<Error> untold(Message what);
// What nothing is sent after.
tl::unexpected<Error> refused(Message what, const QString &detail = {});
Condition seesThat(std::function<bool(const ClusterSnapshot &)> isSo, Message otherwise);
Condition both(Condition first, Condition second);

// Asks until it is so, or the step's time is over; the last error then. Cancelled when stopped.
Expected<void> awaitCondition(Shell &shell, const Condition &condition);
// What must be so already: an answer that says otherwise ends it at once. One that is missing (the
// sight says Unreachable) says nothing, and is asked for again until the step's time is over.
Expected<void> confirmCondition(Shell &shell, const Condition &condition);

QString previewOf(const Command &command); // as it would be typed on the node
// A script for sh with its arguments; no value is ever part of it.
Command shellCommand(const char *script, const QStringList &arguments = {},
                     const QByteArray &input = {});
// The command ran and said 0; CommandFailed with its words otherwise.
Expected<CommandOutput> ran(Shell &shell, const NodeName &on, const Command &command);
Expected<void> executed(Shell &shell, const NodeName &on, const Command &command);
// The same of an output that came another way.
Expected<CommandOutput> unlessRefused(const NodeName &on, const Command &command,
                                      Expected<CommandOutput> output);
// Its preview is the command. Without a condition its exit status is the proof.
Step commandStep(StepInfo info, const NodeName &on, const Command &command,
                 Condition condition = {});
Step commandStep(Message title, const NodeName &on, const Command &command,
                 Condition condition = {});
void append(std::vector<Step> &steps, std::vector<Step> more);
// Changes nothing and may say no: what it saw needs no proof.
Step lookStep(StepInfo info, std::function<Expected<void>(Shell &)> look);
// Sends nothing: what comes about by itself is seen.
Step watchStep(StepInfo info, std::function<Expected<void>(Shell &)> see);
Step withEffect(StepEffect effect, Step step);
// Confirmed once more in the same breath as its command: where it is not so, nothing is sent.
Step onlyIf(Condition condition, Step step);
// What it is verified by was so before, too: where its answer is lost, that proves nothing.
Step provenByAnswer(Step step);
} // namespace Core
