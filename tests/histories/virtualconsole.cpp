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

bool leavesOutcomeUnknown(const Error &error)
{
    return error.kind == ErrorKind::Unreachable || error.kind == ErrorKind::Timeout
        || error.kind == ErrorKind::Cancelled;
}
} // namespace

Outcome VirtualConsole::runPlan(const ActionPlan &plan)
{
    m_cluster.setActionRunning(true);
    Outcome outcome{OutcomeKind::Done, -1, {}};
    bool committed = false;
    for (int index = 0; index < int(plan.steps.size()) && !m_killed; ++index) {
        const Step &step = plan.steps[size_t(index)];
        if (outcome.kind == OutcomeKind::Done) {
            committed = committed || step.info.pointOfNoReturn;
            outcome = runStep(step, index);
        } else if (committed && step.info.isRecoveryStep) {
            runStep(step, index);
        }
    }
    m_cluster.setActionRunning(false);
    return m_killed ? Outcome{OutcomeKind::Unknown, outcome.step, {}} : outcome;
}

void VirtualConsole::begin(const StepInfo &step)
{
    m_began = m_cluster.now();
    m_deadline = m_began + std::min(double(step.timeout.count()), longestWait);
    m_sent = false;
}

Outcome VirtualConsole::runStep(const Step &step, int index)
{
    if (beforeStep)
        beforeStep(index, step.info);
    begin(step.info);
    const Expected<void> executed = step.execute(*this);
    if (!executed && (!m_sent || !leavesOutcomeUnknown(executed.error())))
        return {OutcomeKind::Failed, index, executed.error()};
    begin(step.info);
    if (const Expected<void> verified = step.verify(*this); !verified)
        return {OutcomeKind::NotConfirmed, index, verified.error()};
    return {OutcomeKind::Done, index, {}};
}

Expected<CommandOutput> VirtualConsole::run(const NodeName &on, const Command &command)
{
    const Command typed = Testing::typed(command);
    const CommandFault commandFault = m_killed ? CommandFault::Killed : beforeCommand(typed);
    m_killed = commandFault == CommandFault::Killed;
    if (m_killed || commandFault == CommandFault::NotSent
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

// Core's polling backoff uses the real clock, which does not advance here.
bool VirtualConsole::sleepFor(std::chrono::milliseconds time)
{
    if (m_killed || m_cluster.now() >= m_deadline)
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
