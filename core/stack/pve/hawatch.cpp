// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/hawatch.h"

#include "core/action/steps/guestplan.h"
#include "core/model/facts/firstof.h"
#include "core/stack/corosync/hamanager.h"
#include "core/stack/pve/guestlocks.h"
#include "core/stack/pve/halogs.h"
#include "core/stack/pve/haservices.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
// The manager runs every ten seconds, and the round in progress may have missed the command.
constexpr int roundsToReact = 2;
constexpr qint64 secondsToReact = 15;
constexpr auto moveFailureTimeout = 40s; // time for the manager to detect a failed move
constexpr qsizetype maxLockWarnings = 1000; // every guest of a node can be locked

// Rebalancing before a start has a target too, but may end on the same node without a fault.
bool isMoving(const PveHaService &service)
{
    return service.state == PveServiceState::Migrate || service.state == PveServiceState::Relocate;
}

tl::unexpected<Error> serviceStateError(const PveHaService &service)
{
    if (isMoving(service))
        return conditionNotMetError(
            Message::tr("%1 is moving from %2 to %3",
                        {service.name.text(), service.node.text(), service.target.text()}));
    return conditionNotMetError(
        Message::tr("%1 is in state “%2” on %3",
                    {service.name.text(), word(service.state), service.node.text()}));
}

Expected<void> checkServiceGoal(const HaServiceGoal &goal, const PveHaStatus &status,
                                const QList<GuestView> &guests, const ClusterSnapshot &now)
{
    const QString name = goal.service.text();
    const PveHaService *service = firstWith(status.services, &PveHaService::name, goal.service);
    if (goal.state == HaGoalState::Removed)
        return service ? serviceStateError(*service) : Expected<void>();
    if (!service)
        return conditionNotMetError(Message::tr("%1 is not under HA", {name}));
    const bool runs = goal.state == HaGoalState::Running;
    if (service->state != (runs ? PveServiceState::Started : PveServiceState::Stopped)
        || (!goal.node.isEmpty() && service->node != goal.node))
        return serviceStateError(*service);
    const GuestView *guest = firstWith(guests, &GuestView::id, guestOfHaService(goal.service));
    if (!guest || !freshFact(now, service->node, &Machine::running))
        return undeterminedError(Message::tr("the location of guest %1 is unknown", {name}));
    if (guest->hosts.isEmpty() && runs)
        return conditionNotMetError(Message::tr("guest %1 is not running on any node", {name}));
    if (guest->hosts != (runs ? QList<NodeName>{service->node} : QList<NodeName>()))
        return conditionNotMetError(Message::tr("guest %1 is running on %2",
                                                {name, listOf(guest->hosts, &NodeName::text)}));
    // A guest whose start fails also has a process for a moment.
    if (runs && !goal.staysUp && !service->running)
        return conditionNotMetError(
            Message::tr("%1 is starting on %2", {name, service->node.text()}));
    return {};
}

bool isInTransition(const PveHaService &service, const PveHaStatus &status)
{
    using enum PveServiceState;
    const PveHaNode *node = firstWith(status.nodes, &PveHaNode::name, service.node);
    if (node && node->state != PveNodeState::Online && node->state != PveNodeState::Maintenance)
        return true; // it is about to be fenced and recovered
    if (service.state == Started)
        return !service.running;
    return service.state != Stopped && service.state != Error && service.state != Freeze;
}

// A migration waits only ten seconds for a replication's lock, and not at all for a backup's.
// Returns an empty message if the move failed for another reason.
Message lockWaitText(const PveHaService &move, const QString &reason, const ClusterSnapshot &now)
{
    const QString lock = QStringLiteral("/pve-migrate-%1' - got timeout");
    if (reason.contains(lock.arg(guestOfHaService(move.name))))
        return Message::tr("%1 is locked by its replication; HA retries the move",
                           {move.name.text()});
    if (!reason.contains(u"is locked (backup)"))
        return {};
    const std::optional<GuestView> guest = guestWithId(guestOfHaService(move.name), now);
    const QString unlock = guest ? unlockAfterKilledBackup(*guest, now) : QString();
    if (unlock.isEmpty())
        return Message::tr("%1 is locked by its backup; HA retries the move", {move.name.text()});
    return Message::tr("%1 has a backup lock, but no backup is running. Run “%2” on %3; HA retries "
                       "the move",
                       {move.name.text(), unlock, move.node.text()});
}

// Keeps the results of earlier polls, since the manager keeps no record of a failed attempt.
class HaWatch
{
public:
    HaWatch(HaGoal goal, const Shell &shell) : m_goal(std::move(goal)), m_begun(shell.clock().now())
    {
    }

    void begin(Shell &shell); // before the command is sent
    // Fails with CommandFailed if the manager gave up. Any other error means that the end state was
    // not seen.
    Expected<void> await(Shell &shell);

private:
    struct Failure {
        Message what;
        std::optional<PveHaService> move = {}; // the attempt that failed
    };
    Expected<void> check(const ClusterSnapshot &now) const;
    std::optional<Failure> failureOf(const HaServiceGoal &goal, const PveHaService &service);
    std::optional<Failure> failureIn(const ClusterSnapshot &now, const Error &missing);
    std::optional<Failure> followTask(Shell &shell);
    bool isStalled(const PveHaStatus &status, const Error &missing);
    Message daemonFault(const ClusterSnapshot &now) const;
    tl::unexpected<Error> failureWithReason(Shell &shell, const Failure &failure) const;
    Message awaitedLockText(Shell &shell, const Failure &failure) const;

    HaGoal m_goal;
    QDateTime m_begun;
    QHash<ServiceName, PveHaService> m_moves; // as last seen while moving
    QHash<ServiceName, qsizetype> m_failedStarts; // at the first poll
    QList<QDateTime> m_quietRounds; // manager rounds with no work on the goal
    // The first service's last migration task before this command.
    std::optional<QString> m_earlierTask;
    QString m_lastLogLine;
};

void HaWatch::begin(Shell &shell)
{
    if (m_goal.services.isEmpty() || m_goal.services.first().node.isEmpty())
        return;
    const HaServiceGoal &first = m_goal.services.first();
    const SnapshotPtr now = shell.latestSnapshot();
    const PveHaStatus *status = currentHaStatus(*now);
    const PveHaService *service
        = status ? firstWith(status->services, &PveHaService::name, first.service) : nullptr;
    if (!service || service->node == first.node)
        return;
    if (const std::optional<MigrationTask> task = lastMigrationTask(shell, *service))
        m_earlierTask = task->name;
}

Expected<void> HaWatch::check(const ClusterSnapshot &now) const
{
    const PveHaStatus *status = currentHaStatus(now);
    if (!status)
        return undeterminedError(Message::tr("the HA manager status is unknown"));
    if (m_goal.cluster) {
        if (Expected<void> seen = m_goal.cluster(now); !seen)
            return seen;
    }
    const QList<GuestView> guests = guestsOf(now);
    for (const HaServiceGoal &goal : m_goal.services) {
        if (Expected<void> seen = checkServiceGoal(goal, *status, guests, now); !seen)
            return seen;
    }
    return {};
}

// After a failed move the service is back on its source. During maintenance the manager retries in
// the same round, which shows only as a new ID of the move.
std::optional<HaWatch::Failure> HaWatch::failureOf(const HaServiceGoal &goal,
                                                   const PveHaService &service)
{
    const QString name = service.name.text();
    if (m_moves.contains(service.name)) {
        const PveHaService move = m_moves.take(service.name);
        if (service.node == move.node && (!isMoving(service) || service.moveId != move.moveId))
            return Failure{Message::tr("Moving %1 to %2 failed", {name, move.target.text()}), move};
    }
    if (isMoving(service))
        m_moves.insert(service.name, service);
    if (goal.state == HaGoalState::ErrorCleared || goal.state == HaGoalState::Removed)
        return std::nullopt;
    if (!m_failedStarts.contains(service.name))
        m_failedStarts.insert(service.name, service.failedNodes.size());
    if (service.failedNodes.size() > m_failedStarts.value(service.name))
        return Failure{
            Message::tr("%1 failed to start on %2", {name, service.failedNodes.last().text()})};
    if (service.state == PveServiceState::Error)
        return Failure{serviceStateError(service).value().what};
    return std::nullopt;
}

bool HaWatch::isStalled(const PveHaStatus &status, const Error &missing)
{
    const auto isBusy = [&status](const HaServiceGoal &goal) {
        const PveHaService *service = firstWith(status.services, &PveHaService::name, goal.service);
        return service && isInTransition(*service, status);
    };
    if (missing.kind == ErrorKind::Unreachable || std::ranges::any_of(m_goal.services, isBusy)
        || (m_goal.isUnderWay && m_goal.isUnderWay(status))) {
        m_quietRounds.clear();
        return false;
    }
    if (status.at.isValid() && (m_quietRounds.isEmpty() || m_quietRounds.last() < status.at))
        m_quietRounds << status.at;
    return m_quietRounds.size() > roundsToReact
        && m_quietRounds.first().secsTo(m_quietRounds.last()) >= secondsToReact;
}

std::optional<HaWatch::Failure> HaWatch::failureIn(const ClusterSnapshot &now, const Error &missing)
{
    const PveHaStatus *status = currentHaStatus(now);
    if (!status)
        return std::nullopt;
    for (const HaServiceGoal &goal : std::as_const(m_goal.services)) {
        const PveHaService *service
            = firstWith(status->services, &PveHaService::name, goal.service);
        if (std::optional<Failure> failure = service ? failureOf(goal, *service) : std::nullopt)
            return failure;
    }
    if (!isStalled(*status, missing))
        return std::nullopt;
    return Failure{Message::tr("The HA manager has not reached the expected state (%1)",
                               {MessageList{missing.what}})};
}

// The task reports a failure up to two rounds before the manager does. A task may also end with an
// error after the guest has moved, so the guest's node is checked afterwards.
std::optional<HaWatch::Failure> HaWatch::followTask(Shell &shell)
{
    if (!m_earlierTask || !m_moves.contains(m_goal.services.first().service))
        return std::nullopt;
    const PveHaService move = m_moves.value(m_goal.services.first().service);
    const std::optional<MigrationTask> task = lastMigrationTask(shell, move);
    if (!task || task->name == *m_earlierTask)
        return std::nullopt;
    if (task->lastLine != m_lastLogLine)
        shell.reportProgress({message("%1", {m_lastLogLine = task->lastLine}), {}});
    if (task->error.isEmpty())
        return std::nullopt;
    const std::optional<GuestView> guest
        = guestWithId(guestOfHaService(move.name), *shell.freshSnapshot());
    if (!guest || guest->home != move.node)
        return std::nullopt;
    return Failure{Message::tr("Moving %1 to %2 failed", {move.name.text(), move.target.text()}),
                   move};
}

Message HaWatch::daemonFault(const ClusterSnapshot &now) const
{
    const PveHaStatus *status = currentHaStatus(now);
    if (status ? status->idle : !reportsOfFact(now, &Machine::pveHa).empty())
        return Message::tr("no pve-ha-crm instance is the HA master");
    for (const NodeName &node : m_goal.workers) {
        if (Message fault = lrmFaultOf(node, now); !fault.isEmpty())
            return fault;
    }
    return {};
}

tl::unexpected<Error> HaWatch::failureWithReason(Shell &shell, const Failure &failure) const
{
    QString reason;
    if (failure.move) {
        const std::optional<MigrationTask> task = lastMigrationTask(shell, *failure.move);
        if (task && task->name != m_earlierTask)
            reason = task->error;
    }
    if (reason.isEmpty())
        reason = recentHaWarnings(
            shell,
            std::chrono::seconds(std::max<qint64>(m_begun.secsTo(shell.clock().now()), 0) + 1));
    if (reason.isEmpty())
        return Core::failure(ErrorKind::CommandFailed, failure.what);
    return Core::failure(ErrorKind::CommandFailed,
                         Message::tr("%1: %2", {MessageList{failure.what}, reason}), reason);
}

Message HaWatch::awaitedLockText(Shell &shell, const Failure &failure) const
{
    if (!m_goal.managerRetriesMoves || !failure.move)
        return {};
    // A locked guest fails before a task is started, and a retry may have started a new task.
    const std::optional<MigrationTask> task = lastMigrationTask(shell, *failure.move);
    const bool hasOwnError = task && task->name != m_earlierTask && !task->error.isEmpty();
    const QString reason
        = hasOwnError ? task->error : recentHaWarnings(shell, moveFailureTimeout, maxLockWarnings);
    return lockWaitText(*failure.move, reason, *shell.latestSnapshot());
}

Expected<void> HaWatch::await(Shell &shell)
{
    Message reported;
    Message reportedLock;
    std::chrono::milliseconds faultLasts{0};
    for (int polls = 0;; ++polls) {
        const std::chrono::milliseconds pause = polls < 8 ? 500ms : 2s;
        const SnapshotPtr now = shell.freshSnapshot();
        const Expected<void> seen = check(*now);
        if (seen)
            return seen;
        if (!(seen.error().what == reported))
            shell.reportProgress({reported = seen.error().what, {}});
        std::optional<Failure> failure = failureIn(*now, seen.error());
        if (!failure)
            failure = followTask(shell);
        if (failure) {
            const Message lock = awaitedLockText(shell, *failure);
            if (lock.isEmpty())
                return failureWithReason(shell, *failure);
            if (!(lock == reportedLock))
                shell.reportProgress({reportedLock = lock, {}});
        }
        const Message fault = daemonFault(*now);
        faultLasts = fault.isEmpty() ? 0ms : faultLasts + pause;
        if (faultLasts > m_goal.reactionTimeout)
            return conditionNotMetError(
                Message::tr("HA cannot continue until the following problem is fixed: %1",
                            {MessageList{fault}}));
        if (!shell.sleepFor(pause))
            return seen;
    }
}
} // namespace

// The wait is in execute(), because only its errors count as failures. verify() reports the other
// results of the wait, and waits by itself if the command's reply was lost.
Step haCommandStep(const NodeName &on, Message title, const CopyEffects &copies,
                   const QStringList &args, const HaGoal &goal, std::chrono::seconds timeout)
{
    const Command command{.program = QStringLiteral("ha-manager"),
                          .arguments = args,
                          .timeout = 30s}; // Perl starts in 0.5 s, then writes a file
    Step step = managerStep(on, std::move(title), copies, command, {}, timeout);
    step.info.runsUnattended = true;
    const auto result = std::make_shared<std::optional<Expected<void>>>();
    step.execute = [=, send = step.execute](Shell &shell) -> Expected<void> {
        result->reset();
        HaWatch watch(goal, shell);
        watch.begin(shell);
        if (Expected<void> sent = send(shell); !sent)
            return sent;
        const Expected<void> seen = watch.await(shell);
        *result = seen;
        return !seen && seen.error().kind == ErrorKind::CommandFailed ? seen : Expected<void>();
    };
    step.verify = [=](Shell &shell) {
        return result->has_value() ? **result : HaWatch(goal, shell).await(shell);
    };
    return step;
}

Step haWatchStep(Message title, const HaGoal &goal, std::chrono::seconds timeout)
{
    return watchStep({.title = std::move(title),
                      .copies = CopyEffects::none(),
                      .preview = QStringLiteral("ha-manager status"),
                      .timeout = timeout,
                      .mayStopWatching = true},
                     [goal](Shell &shell) { return HaWatch(goal, shell).await(shell); });
}
} // namespace Core
