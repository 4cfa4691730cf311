// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/histories/virtualconsole.h"

#include "tests/fakecluster/typedcommand.h"

#include <algorithm>

namespace Histories
{
using namespace Core;

namespace
{
constexpr double longestWait = 240; // seconds; a full resync of the small disks takes 40
constexpr double commandTime = 0.05; // seconds, in which running guests write

tl::unexpected<Error> noBmc()
{
    return failure(ErrorKind::Internal, message("a repair uses no BMC"));
}

tl::unexpected<Error> connectionLost()
{
    return failure(ErrorKind::Unreachable, message("the connection was lost"));
}

} // namespace

Outcome VirtualConsole::runPlan(const ActionPlan &plan)
{
    const FreshPlan fresh{plan, freshSnapshot()};
    m_cluster.setActionRunning(true);
    Outcome outcome = Core::runPlan(fresh, *this, cancellation);
    m_cluster.setActionRunning(false);
    return outcome;
}

std::unique_ptr<Shell> VirtualConsole::openShell(const ShellRequest &request)
{
    m_began = m_cluster.now();
    m_deadline = m_began + std::min(double(request.limit.count()) / 1000, longestWait);
    m_sent = false;
    return ShellEnvironment::openShell(request);
}

Expected<void> VirtualConsole::stepBegan(int index, const StepInfo &step)
{
    if (cancellation.abandoned())
        return connectionLost();
    if (beforeStep)
        beforeStep(index, step);
    return {};
}

Expected<CommandOutput> VirtualConsole::run(const NodeName &on, const Command &command)
{
    const Command typed = Testing::typed(command);
    const CommandFault commandFault
        = cancellation.abandoned() ? CommandFault::Killed : beforeCommand(typed);
    if (commandFault == CommandFault::Killed)
        cancellation.abandon();
    if (cancellation.abandoned() || commandFault == CommandFault::NotSent
        || !m_cluster.world().node(nodeNumber(on)).running())
        return connectionLost();
    m_sent = true;
    if (commandFault == CommandFault::Fails)
        return CommandOutput{1, {}, "injected failure\n", {}};
    onCommand(nodeNumber(on), typed);
    const CommandOutput output = m_cluster.run(nodeNumber(on), command);
    m_cluster.pass(commandTime);
    afterChange();
    if (commandFault == CommandFault::ReplyLost)
        return connectionLost();
    return output;
}

// A long wait is polled less often than requested, to keep the histories fast.
bool VirtualConsole::sleepFor(std::chrono::milliseconds time)
{
    if (cancellation.abandoned() || m_cluster.now() >= m_deadline)
        return false;
    m_cluster.pass(std::max(double(time.count()) / 1000, (m_cluster.now() - m_began) / 2));
    afterChange();
    return true;
}

Expected<PowerState> VirtualConsole::power(const BmcRoute &)
{
    return noBmc();
}

Expected<void> VirtualConsole::setPower(const BmcRoute &, PowerState)
{
    return noBmc();
}

Expected<void> VirtualConsole::order(const BmcRoute &, BmcOperation)
{
    return noBmc();
}
} // namespace Histories
