// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/steps/serviceorder.h"

#include "core/model/prediction/clusterkind.h"

#include <algorithm>

namespace Core
{
namespace
{
void noteOnce(ActionPlan &plan, const char *id, const Consequence &notedConsequence)
{
    const bool known = std::ranges::any_of(plan.findings, [id](const Finding &finding) {
        return finding.id == QLatin1StringView(id);
    });
    if (!known && !notedConsequence.text.isEmpty())
        addFinding(plan, Severity::Note, id, notedConsequence.text,
                   notedConsequence.rule.toLatin1().constData());
}
} // namespace

Step haToolStep(Message title, const CopyEffects &copies, const NodeName &on, const HaTool &tool,
                const Command &command, Condition condition)
{
    Step step = commandStep({.title = std::move(title), .copies = copies}, on, command,
                            std::move(condition));
    step.info.timeout = std::chrono::duration_cast<std::chrono::seconds>(command.timeout);
    step.execute = [on, &tool, command](Shell &shell) -> Expected<void> {
        const Expected<CommandOutput> output = shell.run(on, command);
        if (!output)
            return tl::unexpected(output.error());
        const HaToolReply answer = tool.answer(*output);
        if (!answer.done)
            return failure(ErrorKind::CommandFailed,
                           Message::tr("Refused on %1: %2", {on.text(), MessageList{answer.words}}),
                           QString::fromUtf8(output->out + output->err));
        if (!answer.words.isEmpty())
            shell.reportProgress({answer.words, {}});
        return {};
    };
    return step;
}

void noteForcedStop(ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    noteOnce(plan, "service.killed", kindOf(snapshot).hardStop());
}

void reportHowToKeepGuestStopped(ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    noteOnce(
        plan, "services.disable",
        {VerdictState::Ok, kindOf(snapshot).keepStoppedAdvice(), QStringLiteral("rule 13"), {}});
}
} // namespace Core
