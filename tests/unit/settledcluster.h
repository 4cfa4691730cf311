// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace PacemakerPair
{
// A cluster that stays in one state and ignores all commands.
class SettledCluster : public Core::Shell
{
public:
    explicit SettledCluster(const Core::ClusterSnapshot &state)
        : m_state(std::make_shared<const Core::ClusterSnapshot>(state))
    {
    }

    Core::Expected<Core::CommandOutput> run(const Core::NodeName &,
                                            const Core::Command &command) override
    {
        if (command.program == u"crmadmin")
            return Core::CommandOutput{.exitCode = 0,
                                       .out = "Controller on n1 in state " + controller + ": ok\n"};
        sent << command.arguments.join(u' ');
        return Core::CommandOutput{.exitCode = 0};
    }
    Core::Expected<Core::PowerState> power(const Core::BmcRoute &) override
    {
        return Core::PowerState::Unknown;
    }
    Core::Expected<void> setPower(const Core::BmcRoute &, Core::PowerState) override { return {}; }
    Core::Expected<void> order(const Core::BmcRoute &, Core::BmcOperation) override { return {}; }
    Core::SnapshotPtr freshSnapshot() override { return m_state; }
    bool sleepFor(std::chrono::milliseconds time) override
    {
        return (waited += time) < std::chrono::minutes(1);
    }
    void reportProgress(const Core::StepProgress &) override { }

    QByteArray controller = "S_IDLE";
    QStringList sent;
    std::chrono::milliseconds waited{0};

private:
    const Core::SnapshotPtr m_state;
};
} // namespace PacemakerPair
