// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/faultyconsole.h"

#include "core/action/safety/safestate.h"
#include "core/action/safety/startguard.h"
#include "core/action/verbs/endstatecheck.h"

namespace Faults
{
using namespace Core;
using namespace std::chrono_literals;

namespace
{
tl::unexpected<Error> connectionLost()
{
    return failure(ErrorKind::Unreachable, message("the connection was lost"));
}
} // namespace

QString ActionResult::text() const
{
    QStringList lines{outcome.error ? logText(outcome.error->what) : QString()};
    for (const std::optional<Finding> &note : {safeState, guestsDown}) {
        if (note)
            lines << logText(note->text);
    }
    return lines.join(QStringLiteral(" | "));
}

FaultyConsole::FaultyConsole(FaultyCluster &cluster, Fault fault)
    : m_cluster(cluster), m_fault(std::move(fault))
{
}

ActionResult FaultyConsole::runPlan(const ActionPlan &plan)
{
    const SnapshotPtr before = freshSnapshot();
    Outcome outcome{OutcomeKind::Done};
    bool committed = false;
    for (int index = 0; index < int(plan.steps.size()) && !m_killed; ++index) {
        const Step &step = plan.steps[size_t(index)];
        if (outcome.kind == OutcomeKind::Done) {
            committed = committed || step.info.pointOfNoReturn;
            outcome = runStep(step, index);
        } else if (committed && step.info.isRecoveryStep) {
            runStep(step, index);
        }
        injectFault();
    }
    if (m_killed)
        return {{OutcomeKind::Unknown, outcome.step}};
    begin(endStateTimeout);
    if (outcome.kind == OutcomeKind::Done) {
        const Expected<void> reached = awaitEndState(*this, predictEndState(plan, *before));
        if (reached)
            return {outcome};
        outcome = {OutcomeKind::NotConfirmed, -1, reached.error()};
    }
    ActionResult result{outcome};
    if (outcome.step >= 0)
        result.safeState = enterSafeState(*this, plan.steps[size_t(outcome.step)], Recovery::Run);
    result.guestsDown = reportGuestsDown(*before, *freshSnapshot());
    return result;
}

Outcome FaultyConsole::runStep(const Step &step, int index)
{
    m_faultIsDue = index == m_fault.step;
    if (!m_fault.midway)
        injectFault();
    begin(60s);
    if (const Expected<void> safe = checkGuestStarts(*this, step.info); !safe)
        return {OutcomeKind::Failed, index, safe.error()};
    begin(step.info.timeout);
    if (const Expected<void> done = step.execute(*this); !done) {
        const bool replyLost = m_sent && step.info.effect.kind != EffectKind::Check
            && (done.error().kind == ErrorKind::Unreachable
                || done.error().kind == ErrorKind::Timeout);
        if (!replyLost)
            return {OutcomeKind::Failed, index, done.error()};
    }
    injectFault();
    begin(step.info.timeout);
    if (const Expected<void> seen = step.verify(*this); !seen)
        return {OutcomeKind::NotConfirmed, index, seen.error()};
    return {OutcomeKind::Done, index};
}

void FaultyConsole::begin(Lab::Time allowed)
{
    m_began = m_cluster.now();
    m_deadline = m_began + std::min<Lab::Time>(allowed, 1h);
    m_sent = false;
}

void FaultyConsole::injectFault()
{
    if (!std::exchange(m_faultIsDue, false))
        return;
    m_nextCommandFails = m_fault.kind == FaultKind::FailingCommand;
    m_killed = m_fault.kind == FaultKind::KilledConsole;
    m_cluster.play(m_fault.events); // refused if it cannot happen now, such as a write while off
}

Expected<CommandOutput> FaultyConsole::run(const NodeName &on, const Command &command)
{
    if (m_killed || !isReachable(m_cluster.world(), nodeNumber(on)))
        return connectionLost();
    m_sent = true;
    if (std::exchange(m_nextCommandFails, false))
        return CommandOutput{.exitCode = 1, .err = "injected failure\n"};
    if (const auto output = m_cluster.run(nodeNumber(on), command, [this] { injectFault(); }))
        return *output;
    return connectionLost();
}

// The product's polling backoff uses the real clock, which does not advance here.
bool FaultyConsole::sleepFor(std::chrono::milliseconds time)
{
    if (m_killed || m_cluster.now() >= m_deadline)
        return false;
    m_cluster.pass(std::max(time, (m_cluster.now() - m_began) / 2));
    return true;
}

Expected<PowerState> FaultyConsole::power(const BmcRoute &of)
{
    const Lab::World &world = m_cluster.world();
    const Lab::Node &node = world.node(nodeNumber(of.of));
    const bool hasPath = of.through.isEmpty()
        || (isReachable(world, nodeNumber(of.through))
            && Lab::bmcPath(world, nodeNumber(of.through), node.id));
    if (m_killed || !node.bmc.powered || !hasPath)
        return connectionLost();
    return node.stage == Lab::Stage::Off ? PowerState::Off : PowerState::On;
}

Expected<void> FaultyConsole::sendToBmc(const BmcRoute &of,
                                        const std::function<void(int node)> &command)
{
    if (!power(of))
        return connectionLost();
    m_sent = true;
    if (std::exchange(m_nextCommandFails, false))
        return failure(ErrorKind::CommandFailed, message("injected failure"));
    command(nodeNumber(of.of));
    m_cluster.simulation().settle();
    return {};
}

Expected<void> FaultyConsole::setPower(const BmcRoute &of, PowerState wanted)
{
    return sendToBmc(of, [&](int node) {
        if (wanted != PowerState::On)
            m_cluster.simulation().setPower(node, false);
        if (wanted != PowerState::Off)
            m_cluster.simulation().setPower(node, true);
    });
}

Expected<void> FaultyConsole::order(const BmcRoute &of, BmcOperation order)
{
    return sendToBmc(of, [&](int node) {
        if (order == BmcOperation::Reset)
            m_cluster.simulation().chassisReset(node);
        else if (order == BmcOperation::SoftOff)
            m_cluster.simulation().chassisShutdown(node);
    });
}
} // namespace Faults
