// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// The base of a shell that alters some requests, and passes everything else on to another shell.
class ForwardingShell : public Shell
{
public:
    explicit ForwardingShell(Shell &shell) : m_shell(shell) { }

    Expected<CommandOutput> run(const NodeName &on, const Command &command) override
    {
        return m_shell.run(on, command);
    }
    Expected<CommandOutput> follow(const NodeName &on, const Command &command,
                                   const OutputHandler &onOutput) override
    {
        return m_shell.follow(on, command, onOutput);
    }
    bool sent() const override { return m_shell.sent(); }
    Expected<PowerState> power(const BmcRoute &of) override { return m_shell.power(of); }
    Expected<void> setPower(const BmcRoute &of, PowerState targetState) override
    {
        return m_shell.setPower(of, targetState);
    }
    Expected<void> order(const BmcRoute &of, BmcOperation order) override
    {
        return m_shell.order(of, order);
    }
    SnapshotPtr freshSnapshot() override { return m_shell.freshSnapshot(); }
    void relistVolumes() override { m_shell.relistVolumes(); }
    SnapshotPtr latestSnapshot() override { return m_shell.latestSnapshot(); }
    bool sleepFor(std::chrono::milliseconds time) override { return m_shell.sleepFor(time); }
    bool isAbortRequested() const override { return m_shell.isAbortRequested(); }
    void allowNextStep() override { m_shell.allowNextStep(); }
    void reportProgress(const StepProgress &progress) override { m_shell.reportProgress(progress); }
    void reportFinding(const Finding &finding) override { m_shell.reportFinding(finding); }
    const Clock &clock() const override { return m_shell.clock(); }
    Expected<void> beginNestedStep(const StepInfo &step) override
    {
        return m_shell.beginNestedStep(step);
    }
    void endNestedStep() override { m_shell.endNestedStep(); }

protected:
    Shell &inner() const { return m_shell; }

private:
    Shell &m_shell;
};

// Runs each part of the step in an `Adapter(shell, arguments...)`.
template <typename Adapter, typename... Arguments>
void adaptShellOf(Step &step, const Arguments &...arguments)
{
    for (auto *part : {&step.execute, &step.verify, &step.recover}) {
        if (!*part)
            continue;
        *part = [work = *part, arguments...](Shell &shell) {
            Adapter adapter(shell, arguments...);
            return work(adapter);
        };
    }
}
} // namespace Core
