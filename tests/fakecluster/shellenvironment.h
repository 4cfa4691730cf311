// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/run/runplan.h"
#include "core/action/steps/forwardingshell.h"

namespace Testing
{
// Lets the engine run on a fake shell, which has its own time limits. The lease is never lost.
class ShellEnvironment : public Core::Environment
{
public:
    explicit ShellEnvironment(Core::Shell &shell) : m_shell(shell) { }

    std::unique_ptr<Core::Shell> openShell(const Core::ShellRequest &) override
    {
        return std::make_unique<Core::ForwardingShell>(m_shell);
    }
    Core::Expected<void> confirmLease(int index, const Core::StepInfo &) override
    {
        if (index >= 0 && index == cancelAt)
            cancellation.cancel();
        return {};
    }
    Core::Expected<void> stepBegan(int, const Core::StepInfo &) override { return {}; }
    void note(const Core::Finding &finding) override { notes << finding; }

    Core::Outcome runSteps(const Core::ActionPlan &plan)
    {
        return Core::runSteps(plan.steps, *this, cancellation);
    }

    QList<Core::Finding> notes;
    Core::Cancellation cancellation;
    int cancelAt = -1; // the user cancels before this step

private:
    Core::Shell &m_shell;
};

// Reads the time of a simulation, which starts at `epoch`.
class VirtualClock final : public Core::Clock
{
public:
    static constexpr qint64 epoch = 1'400'000'000;

    explicit VirtualClock(std::function<std::chrono::milliseconds()> read) : m_read(std::move(read))
    {
    }
    std::chrono::milliseconds elapsed() const override { return m_read(); }
    QDateTime now() const override
    {
        return QDateTime::fromSecsSinceEpoch(epoch, Qt::UTC).addMSecs(elapsed().count());
    }

private:
    std::function<std::chrono::milliseconds()> m_read;
};
} // namespace Testing
