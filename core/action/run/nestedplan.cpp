// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/run/nestedplan.h"

#include "core/action/safety/safeguards.h"
#include "core/action/steps/limitedshell.h"
#include "core/model/facts/firstof.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
// A step of the outer plan, as the environment of the nested one.
class EnclosingStep final : public Environment
{
public:
    explicit EnclosingStep(Shell &shell) : m_shell(shell) { }

    std::unique_ptr<Shell> openShell(const ShellRequest &request) override
    {
        return std::make_unique<LimitedShell>(m_shell, request.limit);
    }
    Expected<void> confirmLease(int /*index*/, const StepInfo &next) override
    {
        // An abort that came too late for its step stays in force for the whole enclosing step.
        if (m_shell.isAbortRequested() && !next.abortCommand.isEmpty())
            m_cancellation.requestStopBetweenSteps();
        return m_shell.beginNestedStep(next);
    }
    Expected<void> stepBegan(int /*index*/, const StepInfo &step) override
    {
        m_shell.reportProgress({step.title, {}});
        return {};
    }
    void stepEnded(int /*index*/) override { m_shell.endNestedStep(); }
    // The outer plan has the last word on the safe state and on the guests that are down.
    void note(const Finding &finding) override
    {
        if (finding.id.startsWith(u"action.safeState"))
            m_shell.reportProgress({finding.text, {}});
        else if (finding.id != u"action.guestsDown")
            m_shell.reportFinding(finding);
    }

    Cancellation &cancellation() { return m_cancellation; }
    Expected<void> conclude(const Outcome &outcome)
    {
        m_shell.endNestedStep();
        if (outcome.kind == OutcomeKind::Done)
            return {};
        return tl::unexpected(
            outcome.error.value_or(Error{ErrorKind::Cancelled, Message::tr("Cancelled")}));
    }

private:
    Shell &m_shell;
    Cancellation m_cancellation; // a stop request arrives through the shell
};
} // namespace

Expected<FreshPlan> planNested(Shell &shell, const Planner &planner)
{
    for (LimitedShell limited(shell, 1min);;) {
        const SnapshotPtr now = shell.freshSnapshot();
        ActionPlan plan = withSafeguards(planner(*now), *now);
        while (const std::optional<PlanQuery> query = plan.query)
            plan = query->complete(shell.run(query->on, query->command));
        const Finding *problem = firstOf(plan.findings, [](const Finding &finding) {
            return finding.severity >= Severity::Error;
        });
        if (!problem)
            return FreshPlan{plan, now};
        if (!limited.sleepFor(3s))
            return refused(
                Message::tr("%1: %2", {MessageList{plan.title}, MessageList{problem->text}}));
    }
}

Expected<void> runNested(Shell &shell, const FreshPlan &fresh)
{
    EnclosingStep environment(shell);
    return environment.conclude(runPlan(fresh, environment, environment.cancellation()));
}

Expected<void> runNested(Shell &shell, const Planner &planner)
{
    return planNested(shell, planner).and_then([&shell](const FreshPlan &fresh) {
        return runNested(shell, fresh);
    });
}

Expected<void> runNestedStep(Shell &shell, const Step &step)
{
    EnclosingStep environment(shell);
    return environment.conclude(runSteps({step}, environment, environment.cancellation()));
}
} // namespace Core
