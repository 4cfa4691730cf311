// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/engine/actionrecord.h"
#include "core/action/engine/actionrunner.h"
#include "core/action/engine/actionshell.h"
#include "core/action/engine/clusterlock.h"
#include "core/action/engine/nodeboard.h"

#include <QHash>
#include <QPointer>

#include <mutex>

namespace Core
{
// The work of an action's thread, from the lock to the outcome, and the engine's environment on a
// real cluster. Reports to the ActionRun through ordered calls posted to the main thread.
class ActionWork final : private Environment
{
public:
    ActionWork(ActionRun &run, QObject &main, ActionReach &reach, const ActionSetup &setup);

    Outcome outcome(); // runs the whole action
    QFuture<bool> released() const { return m_released; } // valid after outcome()
    // Call in the main thread.
    void refreshLock(ActionReach &reach) { m_lock.refresh(reach); }

private:
    std::unique_ptr<Shell> openShell(const ShellRequest &request) override;
    bool allowsOverlap() const override { return true; }
    Expected<void> confirmLease(int index, const StepInfo &next) override;
    std::optional<Error> leaseLostError() const override { return m_lock.leaseLostError(); }
    Expected<void> stepBegan(int index, const StepInfo &step) override;
    void stepEnded(int index) override;
    void note(const Finding &finding) override;

    Outcome runUnderLock();
    Outcome runApprovedPlan(const FreshPlan &fresh);
    // Whether an abort was requested. Logs the request the first time.
    bool isStepAbortRequested(int step);
    void reportRun(int step, const CommandTrace &trace);
    void reportProgress(int step, const StepProgress &progress);
    Message result(const ActionPlan &plan); // the final message of a completed action
    template <typename Call> void post(Call call);

    ActionRun &m_run;
    QObject &m_main; // lives in the main thread
    ActionReach &m_reach;
    const std::shared_ptr<Cancellation> m_cancellation;
    // Used to deliver output that arrives after its step has ended.
    const QPointer<ActionRun> m_link;
    std::atomic<int> m_recallReported = -1;
    std::mutex m_progressMutex; // guards the next two
    QHash<int, StepProgress> m_shownProgress; // by step
    Message m_summary; // reported by the last completed step
    ClusterLock m_lock;
    QFuture<bool> m_released;
    ActionRecord m_record;
    ActionShell m_shell; // used for planning
    ActionShell m_lockShell; // not stopped by a cancel
    NodeBoard m_board{m_lock, m_lockShell};
    const JobOrigin m_origin;
    const SnapshotPtr m_shownOn;
};

// Whether a step that may be skipped follows the running one.
bool hasSkippableStepAfter(const ActionPlan &plan, int step);
} // namespace Core
