// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/engine/actionrecord.h"
#include "core/action/engine/actionrunner.h"
#include "core/action/engine/actionshell.h"
#include "core/action/engine/cancellation.h"
#include "core/action/engine/clusterlock.h"
#include "core/action/engine/stepthread.h"

#include <QPointer>

#include <mutex>

namespace Core
{
// What an action's thread does, from the fresh plan to the outcome. Speaks to the run by calls
// posted to the main thread, in their order. Each step runs on a thread of its own, and the next
// one begins at its end, or before when both allow it; never more than two are on their way.
class ActionWork
{
public:
    ActionWork(ActionRun &run, QObject &main, ActionReach &reach, const ActionSetup &setup);

    Outcome outcome(); // runs it all
    QFuture<bool> released() const { return m_released; } // after outcome()
    void refreshLock(ActionReach &reach) { m_lock.refresh(reach); } // main thread

private:
    ActionPlan plannedAgain(); // sets m_plannedOn
    Outcome lockedOutcome();
    Outcome approvedOutcome(const ActionPlan &plan);
    void note(const Finding &finding);
    bool recalled(int step); // noted the first time
    void reportRun(int step, const CommandTrace &trace);
    void reportProgress(int step, const StepProgress &progress);
    Message result(const ActionPlan &plan); // of one that is done
    std::optional<Error> refusal(const ActionPlan &now);
    Outcome runSteps(const ActionPlan &plan);
    Outcome withEndStateChecked(const ActionPlan &plan, Outcome done);
    void goBack(const ActionPlan &plan, int after); // what is left of the way back
    std::optional<Outcome> stoppedByLease(int index); // none: the lease allows the step
    // Why the step does not begin; none: it was told that it does.
    std::optional<Outcome> unbegun(int index, const ActionPlan &plan);
    StepThread begun(int index, const ActionPlan &plan);
    // On the step's own thread, to the end. None: verified.
    std::optional<Outcome> runStep(int index, const Step &step,
                                   const std::function<void()> &letNext);
    ActionShell shellOf(int index, std::stop_token stop, const std::function<void()> &letNext);
    // watching: for what can only be looked at any more.
    std::optional<Outcome> executed(ActionShell &shell, ActionShell &watching, int index,
                                    const Step &step);
    std::optional<Outcome> verified(ActionShell &shell, int index, const Step &step);
    template <typename Call> void post(Call call);

    ActionRun &m_run;
    QObject &m_main; // of the main thread
    ActionReach &m_reach;
    const std::shared_ptr<Cancellation> m_gate;
    const QPointer<ActionRun> m_link; // for what a command prints after its step was left
    std::atomic<int> m_recallTold = -1;
    std::mutex m_summaryMutex;
    Message m_summary; // what the last step that was complete told of itself
    SnapshotPtr m_plannedOn;
    ClusterLock m_lock;
    QFuture<bool> m_released;
    ActionRecord m_record;
    ActionShell m_shell; // of the plan
    ActionShell m_lockShell; // not stopped by a cancel
};

// A step that may be left out follows the one that runs.
bool hasGapAfter(const ActionPlan &plan, int step);
} // namespace Core
