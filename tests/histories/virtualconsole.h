// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"
#include "core/store/outcome.h"
#include "tests/fakecluster/shellenvironment.h"
#include "tests/histories/virtualcluster.h"

#include <chrono>
#include <cstdint>
#include <functional>

namespace Histories
{
enum class CommandFault : std::uint8_t {
    None,
    NotSent, // the connection is lost before the command leaves
    ReplyLost, // the command runs, and the connection is lost before its reply
    Fails, // the command exits with an error and changes nothing
    Killed, // the console's process ends before the command
};

// The engine's environment for one plan, in virtual time. It keeps no state afterwards, so each
// action in a history behaves as if run from another console.
class VirtualConsole : public Core::Shell, private Testing::ShellEnvironment
{
public:
    explicit VirtualConsole(VirtualCluster &cluster)
        : ShellEnvironment(static_cast<Shell &>(*this)), m_cluster(cluster)
    {
    }

    Core::Outcome runPlan(const Core::ActionPlan &plan);
    using ShellEnvironment::notes;

    std::function<void(int index, const Core::StepInfo &)> beforeStep; // optional
    std::function<CommandFault(const Core::Command &)> beforeCommand;
    // Called for each command that runs. A detached task appears as a user would type it.
    std::function<void(int node, const Core::Command &)> onCommand;
    std::function<void()> afterChange; // a command has run, or time has passed

    Core::Expected<Core::CommandOutput> run(const Core::NodeName &on,
                                            const Core::Command &command) override;
    bool sent() const override { return m_sent; }
    Core::Expected<Core::PowerState> power(const Core::BmcRoute &) override;
    Core::Expected<void> setPower(const Core::BmcRoute &, Core::PowerState) override;
    Core::Expected<void> order(const Core::BmcRoute &, Core::BmcOperation) override;
    Core::SnapshotPtr freshSnapshot() override { return m_cluster.snapshot(); }
    bool sleepFor(std::chrono::milliseconds time) override;
    const Core::Clock &clock() const override { return m_clock; }
    void reportProgress(const Core::StepProgress &) override { }

private:
    std::unique_ptr<Core::Shell> openShell(const Core::ShellRequest &request) override;
    Core::Expected<void> stepBegan(int index, const Core::StepInfo &step) override;

    VirtualCluster &m_cluster;
    double m_began = 0; // seconds of virtual time
    double m_deadline = 0;
    bool m_sent = false;
    Testing::VirtualClock m_clock{
        [this] { return std::chrono::milliseconds(qint64(1000 * m_cluster.now())); }};
};
} // namespace Histories
