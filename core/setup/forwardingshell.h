// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// The base of a shell that alters commands, and passes everything else on to another shell.
class ForwardingShell : public Shell
{
public:
    explicit ForwardingShell(Shell &shell) : m_shell(shell) { }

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
    SnapshotPtr latestSnapshot() override { return m_shell.latestSnapshot(); }
    bool sleepFor(std::chrono::milliseconds time) override { return m_shell.sleepFor(time); }
    bool isAbortRequested() const override { return m_shell.isAbortRequested(); }
    void allowNextStep() override { m_shell.allowNextStep(); }
    void reportProgress(const StepProgress &progress) override { m_shell.reportProgress(progress); }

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
