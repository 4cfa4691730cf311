// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/engine/actionrunner.h"

#include "core/action/engine/actionwork.h"
#include "core/action/engine/approval.h"
#include "core/action/verbs/aftermath.h"
#include "core/base/lockfile.h"
#include "core/base/sleepinhibitor.h"
#include "core/base/whendone.h"
#include "core/plan/verbs.h"

#include <QTimer>

#include <thread>

namespace Core
{
namespace
{
Outcome interruptedOutcome(const JournalEntry &entry)
{
    Outcome outcome{OutcomeKind::Unknown, -1, {}};
    for (const JournalLine &line : entry.lines) {
        if (line.event == JournalEvent::StepBegan)
            outcome.step = line.step;
    }
    outcome.error = Error{ErrorKind::Internal,
                          Message::tr("Binôme exited during this action (detected at startup). "
                                      "Check the state of the cluster"),
                          {}};
    return outcome;
}

ActionSetup setupForApproval(ActionSetup setup, const Approval &approval)
{
    setup.needsLocalFiles = approval.needsLocalFiles;
    if (approval.bypassesLock) {
        setup.lockFolder.clear();
        setup.leases = false;
    }
    return setup;
}
} // namespace

ActionRun::ActionRun(ActionPlan plan, Planner planner, QString reason)
    : m_plan(std::move(plan)), m_planner(std::move(planner)), m_reason(std::move(reason)),
      m_cancellation(std::make_shared<Cancellation>())
{
}

ActionRun::~ActionRun() = default;

bool ActionRun::cancellable() const
{
    return !m_outcome
        && (m_cancellation->open()
            || (m_cancellation->mayStopBetweenSteps() && hasSkippableStepAfter(m_plan, m_step))
            || (m_plan.isMonitoringStep(m_step) && !m_cancellation->watchToken().stop_requested()));
}

void ActionRun::cancel()
{
    if (m_outcome)
        return;
    if (m_plan.isMonitoringStep(m_step))
        return m_cancellation->stopWatching();
    if (m_cancellation->mayStopBetweenSteps())
        m_cancellation->requestStopBetweenSteps();
    m_cancellation->cancel();
}

bool ActionRun::recallable() const
{
    return !m_outcome && m_step >= 0 && m_step < int(m_plan.steps.size())
        && (!m_plan.steps[size_t(m_step)].info.abortCommand.isEmpty()
            || m_cancellation->isNestedStepAbortable())
        && !m_cancellation->isStepAbortRequested(m_step);
}

void ActionRun::recall()
{
    if (recallable())
        m_cancellation->recall(m_step);
}

struct ActionRunner::Running {
    SleepInhibitor sleepInhibitor;
    ActionRunPtr run;
    std::unique_ptr<ActionWork> work;
    QTimer refresher; // renews the lease on the nodes
    std::jthread thread;
    ~Running()
    {
        run->m_cancellation->abandon();
        if (thread.joinable())
            thread.join();
    }
};

ActionRunner::ActionRunner(ActionReach &reach, ActionSetup setup, QObject *parent)
    : ActionSource(parent), m_reach(reach), m_setup(std::move(setup))
{
}

ActionRunner::~ActionRunner() = default;

std::optional<Error> ActionRunner::refusal(const ActionPlan &shown, const Approval &approval) const
{
    const auto refused = [](Message text) {
        return Error{ErrorKind::Refused, std::move(text), {}};
    };
    if (m_running)
        return refused(Message::tr("Another action is running on this cluster: %1",
                                   {MessageList{m_running->run->plan().title}}));
    if (m_setup.role == UserRole::Viewer)
        return refused(Message::tr("Not allowed in read-only mode"));
    if (m_setup.role < shown.needs)
        return refused(Message::tr("This action requires the administrator role"));
    return approvalError(requiredConfirmation(shown), approval);
}

ActionRunPtr ActionRunner::run(Planner planner, ActionPlan shown, Approval approval)
{
    const auto run
        = std::make_shared<ActionRun>(std::move(shown), std::move(planner), approval.reason);
    if (const std::optional<Error> refused = refusal(run->plan(), approval)) {
        finishLater(run, *refused);
        return run;
    }
    m_reach.suspendDeviceProbes(run->plan().touches);
    m_running = std::make_unique<Running>();
    m_running->run = run;
    m_running->work
        = std::make_unique<ActionWork>(*run, *this, m_reach, setupForApproval(m_setup, approval));
    ActionWork *const work = m_running->work.get();
    connect(&m_running->refresher, &QTimer::timeout, this,
            [this, work] { work->refreshLock(m_reach); });
    m_running->refresher.start(ClusterLock::leaseRefreshInterval);
    m_running->thread = std::jthread([this, run = run.get(), work] {
        const Outcome outcome = work->outcome();
        QMetaObject::invokeMethod(
            this, [this, run, outcome] { finish(run, outcome); }, Qt::QueuedConnection);
    });
    emit began(run);
    return run;
}

QFuture<Expected<CommandOutput>> ActionSource::answer(const PlanQuery &query)
{
    return QtFuture::makeReadyFuture(Expected<CommandOutput>(
        failure(ErrorKind::Unreachable, Message::tr("%1 is not connected", {query.on.text()}))));
}

QFuture<Expected<CommandOutput>> ActionRunner::answer(const PlanQuery &query)
{
    Transport *transport = m_reach.transport(query.on);
    if (!transport || transport->state() != TransportState::Ready)
        return ActionSource::answer(query);
    return transport->run(
        wrappedForTransport(query.command, m_reach.context(query.on), m_reach.sudo(query.on)));
}

void ActionRunner::concludeUnfinished()
{
    if (!m_setup.journal)
        return;
    auto lock = std::make_shared<QLockFile>(lockFileOf(m_setup.lockFolder, m_setup.cluster));
    lock->setStaleLockTime(0);
    if (!m_setup.lockFolder.isEmpty() && !acquireLockFile(*lock))
        return;
    whenDone(m_setup.journal->unfinished(m_setup.cluster), this,
             [this, lock](const Expected<QList<JournalEntry>> &entries) {
                 if (!entries || entries->isEmpty())
                     return;
                 QList<JournalEntry> found = *entries;
                 for (JournalEntry &entry : found) {
                     entry.outcome = interruptedOutcome(entry);
                     entry.endedAt = m_setup.clock->now();
                     entry.foundAtStart = true;
                     m_setup.journal->recordFinalOutcome(entry.id, *entry.outcome, entry.endedAt,
                                                         true);
                 }
                 m_unfinished = found;
                 emit unfinishedFound(found);
             });
}

void ActionRunner::checkUnfinishedActions(const ClusterSnapshot &snapshot)
{
    QList<JournalEntry> entries = std::exchange(m_unfinished, {});
    for (JournalEntry &entry : entries) {
        const std::optional<Verb> verb = requestFromJson(entry.userRequest);
        JournalLine line;
        line.event = JournalEvent::Note;
        line.at = m_setup.clock->now();
        line.message = verb ? describeStateAfterAction(*verb, snapshot)
                            : Message::tr("Check the result on the cluster");
        const Message interruptionAdvice = entry.steps.value(entry.outcome->step).ifInterrupted;
        if (!interruptionAdvice.isEmpty())
            line.message = Message::tr(
                "%1. %2", {MessageList{line.message}, MessageList{interruptionAdvice}});
        entry.lines << line;
        m_setup.journal->add(entry.id, line);
    }
    if (!entries.isEmpty())
        emit unfinishedChecked(entries);
}

void ActionRunner::finishLater(const ActionRunPtr &run, const Error &error)
{
    QMetaObject::invokeMethod(
        this,
        [run, error] {
            run->m_outcome = Outcome{OutcomeKind::Refused, -1, error};
            emit run->finished(*run->m_outcome);
        },
        Qt::QueuedConnection);
}

void ActionRunner::finish(ActionRun *run, const Outcome &outcome)
{
    const std::unique_ptr<Running> ended = std::move(m_running); // joined when this returns
    m_released = ended->work->released();
    m_reach.suspendDeviceProbes({});
    run->m_outcome = outcome;
    emit run->finished(outcome);
}
} // namespace Core
