// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/slowmachines.h"

#include "core/action/steps/forwardingshell.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr std::chrono::seconds slowMachineLimit{120};

Command withSlowMachineLimit(Command command)
{
    if (command.timeout >= Command().timeout) // a shorter limit is deliberate
        command.timeout = std::max<std::chrono::milliseconds>(command.timeout, slowMachineLimit);
    return command;
}

class SlowMachineShell : public ForwardingShell
{
public:
    using ForwardingShell::ForwardingShell;

    Expected<CommandOutput> run(const NodeName &on, const Command &command) override
    {
        return inner().run(on, withSlowMachineLimit(command));
    }
    Expected<CommandOutput> follow(const NodeName &on, const Command &command,
                                   const OutputHandler &onOutput) override
    {
        return inner().follow(on, withSlowMachineLimit(command), onOutput);
    }
};
} // namespace

void allowForSlowMachines(ActionPlan &plan)
{
    if (plan.verb) // a migration or a drill has the limits of that action
        return;
    for (Step &step : plan.steps) {
        step.info.timeout = std::max(step.info.timeout, slowMachineLimit);
        // A command to a node that has lost power must not use up the time of its step.
        if (plan.changes.nodes.isEmpty())
            adaptShellOf<SlowMachineShell>(step);
    }
}
} // namespace Core
