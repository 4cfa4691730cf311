// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/engine/actionreach.h"
#include "core/base/clock.h"
#include "core/plan/plan.h"
#include "core/store/journalentry.h"

#include <QFuture>
#include <QObject>

#include <memory>
#include <vector>

namespace Core
{
class Cancellation;
class Journal;

// The text that the user typed to confirm an action.
struct Approval {
    QString typed;
    QString reason;
    bool bypassesLock = false; // only for a shutdown that cannot wait for another console
    bool needsLocalFiles = true; // see ActionSetup
};

// One run of an action. Main thread only. The runner holds a reference until finished() has been
// delivered.
class ActionRun : public QObject
{
    Q_OBJECT
public:
    explicit ActionRun(ActionPlan plan, Planner planner = {}, QString reason = {});
    ~ActionRun() override;

    const ActionPlan &plan() const { return m_plan; }
    const Planner &planner() const { return m_planner; } // used for replanning
    const QString &reason() const { return m_reason; } // typed by the user
    int step() const { return m_step; } // current step, from 0; -1 before the first
    // Returns true while a remaining step can still be skipped or left unmonitored.
    virtual bool cancellable() const;
    std::optional<Outcome> outcome() const { return m_outcome; }
    // Does nothing unless cancellable(). finished() follows with Cancelled, unless the action ended
    // at the same moment, or with NotConfirmed if only watching remained (ActionPlan::watches).
    virtual void cancel();
    // Whether the running step can be aborted and no abort was requested yet. Unlike cancel(), this
    // acts on a command that was already sent. If the cluster shows that the abort came in time,
    // finished() reports Cancelled; otherwise the step runs to its end.
    virtual bool recallable() const;
    virtual void recall(); // does nothing unless recallable()

signals:
    void stepBegan(int step);
    void output(int step, const QString &line); // command output, redacted
    void progressed(int step, const Core::StepProgress &progress);
    void stepEnded(int step); // executed and verified
    void noted(const Core::Finding &note); // for example, a node that could not be locked
    // The new plan differs from the approved one, so nothing was sent. finished(Refused, Stale)
    // follows; ask the user to confirm `now`.
    void changed(const Core::ActionPlan &now);
    void finished(const Core::Outcome &outcome); // emitted once, as the last signal

private:
    friend class ActionRunner;
    friend class ActionWork;

    const ActionPlan m_plan;
    const Planner m_planner;
    const QString m_reason;
    const std::shared_ptr<Cancellation> m_cancellation;
    int m_step = -1;
    std::optional<Outcome> m_outcome;
};
using ActionRunPtr = std::shared_ptr<ActionRun>;

// The interface for running actions on one cluster. Main thread only.
class ActionSource : public QObject
{
    Q_OBJECT
public:
    using QObject::QObject;
    // Never returns null. All results, including a refusal, arrive as signals after the call
    // returns.
    virtual ActionRunPtr run(Planner planner, ActionPlan shown, Approval approval) = 0;
    // Runs the query of a provisional plan. It takes no lock and is not in the audit log.
    virtual QFuture<Expected<CommandOutput>> answer(const PlanQuery &query);
    // The user's role, which is enforced.
    virtual UserRole role() const { return UserRole::Administrator; }
};

// The cluster and user that a runner acts for, and where it logs.
struct ActionSetup {
    QString cluster; // for the audit log and the lock file
    QString user; // user name on this workstation
    QString host; // host name of this workstation
    // Local folder of the lock file. If empty, other local programs are not detected.
    QString lockFolder;
    Journal *journal = nullptr; // must outlive the runner; null disables the audit log
    bool leases = false; // lock out other workstations with a file on every node
    UserRole role = UserRole::Administrator;
    std::shared_ptr<const Clock> clock = std::make_shared<SystemClock>();
    // If false, the action also runs if the audit log or the lock file cannot be written.
    bool needsLocalFiles = true;
};

// Runs plans one at a time, each on its own thread. The plan is rebuilt from a fresh snapshot just
// before the first step, and every step is verified. Nothing is retried. Main thread only.
class ActionRunner : public ActionSource
{
    Q_OBJECT
public:
    explicit ActionRunner(ActionReach &reach, ActionSetup setup = {}, QObject *parent = nullptr);
    // Ends the running action without waiting for the machines. Sent commands are not aborted.
    ~ActionRunner() override;

    ActionRunPtr run(Planner planner, ActionPlan shown, Approval approval) override;
    QFuture<Expected<CommandOutput>> answer(const PlanQuery &query) override;
    void setRole(UserRole role) { m_setup.role = role; } // applies to later actions
    UserRole role() const override { return m_setup.role; }
    // Finishes once the last action's lease has been released, as far as possible. If the program
    // exits earlier, the release is lost and other workstations are locked out until the lease
    // expires.
    QFuture<bool> released() const { return m_released; }
    // Marks as Unknown the actions that the audit log shows as started here but never finished,
    // because the program crashed or was killed. Does nothing while another program acts on this
    // cluster, since they may belong to it. Each action is reported only once, so call this only if
    // the user will see the result.
    void concludeUnfinished();
    // Logs the effect of the unfinished actions as seen in the snapshot, and emits
    // unfinishedChecked().
    void checkUnfinishedActions(const ClusterSnapshot &snapshot);

signals:
    void began(const Core::ActionRunPtr &run);
    // The outcome of these actions is now Unknown; their effect must be checked on the cluster.
    void unfinishedFound(const QList<Core::JournalEntry> &entries);
    // Each entry ends with a note.
    void unfinishedChecked(const QList<Core::JournalEntry> &entries);

private:
    struct Running;
    void finish(ActionRun *run, const Outcome &outcome);
    void finishLater(const ActionRunPtr &run, const Error &error);
    std::optional<Error> refusal(const ActionPlan &shown, const Approval &approval) const;

    ActionReach &m_reach;
    ActionSetup m_setup;
    QList<JournalEntry>
        m_unfinished; // found at startup, not yet passed to checkUnfinishedActions()
    QFuture<bool> m_released = QtFuture::makeReadyFuture(true);
    std::unique_ptr<Running> m_running;
};
} // namespace Core
