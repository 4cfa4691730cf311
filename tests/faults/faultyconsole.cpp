// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/faultyconsole.h"

#include "core/action/run/jobrecord.h"
#include "core/model/facts/firstof.h"

#include <QRegularExpression>
#include <QUuid>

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

bool ActionResult::reportsSafeState() const
{
    return firstWith(notes, &Finding::id, QStringLiteral("action.safeState")) != nullptr;
}

QString ActionResult::text() const
{
    QStringList lines{outcome.error ? logText(outcome.error->what) : QString()};
    for (const Finding &note : notes)
        lines << logText(note.text);
    return lines.join(QStringLiteral(" | "));
}

bool warnsOfLoss(const QString &text)
{
    static const QRegularExpression loss(QStringLiteral(
        "from (its|their) replica|loses what it writes|newer (writes|data)|Data loss: "));
    return text.contains(loss);
}

QString lossWarningsOf(const ActionPlan &plan)
{
    QString warnings;
    for (const Finding &finding : plan.findings) {
        if (warnsOfLoss(logText(finding.text)))
            warnings += logText(finding.text) + u'\n';
    }
    return warnings;
}

FaultyConsole::FaultyConsole(FaultyCluster &cluster, Fault fault)
    : ShellEnvironment(static_cast<Shell &>(*this)), m_cluster(cluster), m_fault(std::move(fault))
{
}

ActionResult FaultyConsole::runPlan(const ActionPlan &plan)
{
    return resultOf(Core::runPlan({plan, freshSnapshot()}, *this, cancellation));
}

ActionResult FaultyConsole::runJob(const ActionPlan &plan)
{
    const FreshPlan fresh{plan, freshSnapshot()};
    const JobOrigin origin{QUuid::createUuid().toString(QUuid::Id128), QStringLiteral("admin@desk"),
                           clock().now()};
    m_renewedAt = m_cluster.now();
    m_cluster.consoleTick = [this] {
        if (m_cluster.now() - 15s >= m_renewedAt)
            renewLease();
    };
    const Outcome outcome
        = Core::runJob(fresh, jobOfPlan(fresh, origin), *this, m_cluster.board(), cancellation);
    m_cluster.consoleTick = [] {};
    if (!cancellation.abandoned())
        m_cluster.board().releaseLease();
    return resultOf(outcome);
}

void FaultyConsole::renewLease()
{
    if (!m_renewedAt || cancellation.abandoned())
        return;
    m_renewedAt = m_cluster.now();
    m_cluster.board().renewLease();
}

Expected<void> FaultyConsole::confirmLease(int index, const StepInfo & /*next*/)
{
    if (m_fault.kind == FaultKind::Cancel && index == m_fault.step)
        cancellation.cancel();
    renewLease();
    if (index == 0)
        m_cluster.watcherTick();
    return {};
}

ActionResult FaultyConsole::resultOf(const Outcome &outcome)
{
    injectFault();
    if (cancellation.abandoned())
        return {{OutcomeKind::Unknown, m_fault.step}};
    return {outcome, notes};
}

Expected<void> FaultyConsole::stepBegan(int index, const StepInfo & /*step*/)
{
    if (cancellation.abandoned())
        return connectionLost();
    m_faultIsDue = m_faultIsDue || index == m_fault.step;
    m_shellsOfStep = 0;
    if (!m_fault.midway)
        injectFault();
    return {};
}

std::unique_ptr<Shell> FaultyConsole::openShell(const ShellRequest &request)
{
    if (++m_shellsOfStep > 2) // after the start guard and the execution
        injectFault();
    m_began = m_cluster.now();
    m_deadline = m_began + std::min<Lab::Time>(request.limit, 1h);
    m_sent = false;
    return ShellEnvironment::openShell(request);
}

void FaultyConsole::injectFault()
{
    if (!std::exchange(m_faultIsDue, false))
        return;
    beforeFault();
    m_nextReplyIsLost = m_fault.kind == FaultKind::LostReply;
    m_nextCommandFails = m_fault.kind == FaultKind::FailingCommand;
    if (m_fault.kind == FaultKind::KilledConsole)
        cancellation.abandon();
    m_cluster.play(m_fault.events); // refused if it cannot happen now, such as a write while off
}

Expected<CommandOutput> FaultyConsole::run(const NodeName &on, const Command &command)
{
    if (cancellation.abandoned() || !isReachable(m_cluster.world(), nodeNumber(on)))
        return connectionLost();
    m_sent = true;
    if (std::exchange(m_nextCommandFails, false))
        return CommandOutput{.exitCode = 1, .err = "injected failure\n"};
    const QString file = command.arguments.value(3);
    if (file.endsWith(u".json") && command.arguments == storeJobRecordCommand(file, {}).arguments) {
        m_cluster.board().recordsOn(nodeNumber(on)).insert(file, command.input);
        return CommandOutput{.exitCode = 0};
    }
    if (command.arguments == removeJobRecordCommand(file).arguments) {
        m_cluster.board().recordsOn(nodeNumber(on)).remove(file);
        return CommandOutput{.exitCode = 0};
    }
    const auto output = m_cluster.run(nodeNumber(on), command, [this] { injectFault(); });
    if (!output || losesReply())
        return connectionLost();
    return *output;
}

// Only the execution of a step loses a reply, not its start guard.
bool FaultyConsole::losesReply()
{
    return m_shellsOfStep == 2 && std::exchange(m_nextReplyIsLost, false);
}

// A long wait is polled less often than requested, to keep the tests fast.
bool FaultyConsole::sleepFor(std::chrono::milliseconds time)
{
    if (cancellation.abandoned() || m_cluster.now() >= m_deadline)
        return false;
    m_cluster.pass(std::max(
        time,
        std::min<Lab::Time>((m_cluster.now() - m_began) / 2, m_cluster.longestPollInterval())));
    return true;
}

Expected<PowerState> FaultyConsole::power(const BmcRoute &of)
{
    const Lab::World &world = m_cluster.world();
    const Lab::Node &node = world.node(nodeNumber(of.of));
    const bool hasPath = of.through.isEmpty()
        || (isReachable(world, nodeNumber(of.through))
            && Lab::bmcPath(world, nodeNumber(of.through), node.id));
    if (cancellation.abandoned() || !node.bmc.powered || !hasPath)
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
    if (losesReply())
        return connectionLost();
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
