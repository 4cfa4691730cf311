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

// What the person typed.
struct Approval {
    QString typed;
    QString reason;
};

// One run of an action. Main thread; kept by the runner until finished() was delivered, and by
// whoever holds the pointer.
class ActionRun : public QObject
{
    Q_OBJECT
public:
    explicit ActionRun(ActionPlan plan, Planner planner = {}, QString reason = {});
    ~ActionRun() override;

    const ActionPlan &plan() const { return m_plan; }
    const Planner &planner() const { return m_planner; } // that it is planned again with
    const QString &reason() const { return m_reason; } // what the person typed
    int step() const { return m_step; } // running now, from 0; -1 before the first
    // False once no step is left that it may end before or stop watching.
    virtual bool cancellable() const;
    std::optional<Outcome> outcome() const { return m_outcome; }
    // No effect when not cancellable. finished() follows: Cancelled, unless it ended otherwise in
    // the same moment; NotConfirmed when all that is left is watched (ActionPlan::watches).
    virtual void cancel();
    // The step that runs can be called back, and nobody has asked for it yet: another deed than a
    // cancel, for something was sent. Whether it came in time is seen on the cluster: finished() is
    // Cancelled then, else the step goes on to its end.
    virtual bool recallable() const;
    virtual void recall(); // no effect when not recallable

signals:
    void stepBegan(int step);
    void output(int step, const QString &line); // what a command printed, redacted
    void progressed(int step, const Core::StepProgress &progress);
    void stepEnded(int step); // executed and verified
    void noted(const Core::Finding &note); // found on the way, for instance a node without lock
    // The fresh plan differs: nothing was sent. finished(Refused, Stale) follows; ask again with
    // `now`.
    void changed(const Core::ActionPlan &now);
    void finished(const Core::Outcome &outcome); // exactly once, the last of all

private:
    friend class ActionRunner;
    friend class ActionWork;

    const ActionPlan m_plan;
    const Planner m_planner;
    const QString m_reason;
    const std::shared_ptr<Cancellation> m_gate;
    int m_step = -1;
    std::optional<Outcome> m_outcome;
};
using ActionRunPtr = std::shared_ptr<ActionRun>;

// What runs the actions of one cluster, as those who ask for them see it. Main thread.
class ActionSource : public QObject
{
    Q_OBJECT
public:
    using QObject::QObject;
    // Never null. Everything comes by its signals and later than the return, a refusal too.
    virtual ActionRunPtr run(Planner planner, ActionPlan shown, Approval approval) = 0;
    // Runs the query of a provisional plan. It takes no lock and is not in the audit log.
    virtual QFuture<Expected<CommandOutput>> answer(const PlanQuery &query);
    virtual UserRole role() const { return UserRole::Administrator; } // of the person, enforced
};

// Whose actions a runner runs, and where it tells of them.
struct ActionSetup {
    QString cluster; // for the journal and the lock file
    QString user; // of this workstation
    QString host; // this workstation
    QString lockFolder; // of this workstation; empty: other programs on it are not looked for
    Journal *journal = nullptr; // outlives the runner; null: none is kept
    bool leases = false; // other workstations are kept out by a file on every node
    UserRole role = UserRole::Administrator;
    std::shared_ptr<const Clock> clock = std::make_shared<SystemClock>();
};

// Runs plans, one at a time: each on a thread of its own, planned again on a fresh picture just
// before the first step, every step verified. Nothing is ever tried a second time. Main thread.
class ActionRunner : public ActionSource
{
    Q_OBJECT
public:
    explicit ActionRunner(ActionReach &reach, ActionSetup setup = {}, QObject *parent = nullptr);
    // Ends what runs without waiting for machines: a command that left is not called back.
    ~ActionRunner() override;

    ActionRunPtr run(Planner planner, ActionPlan shown, Approval approval) override;
    QFuture<Expected<CommandOutput>> answer(const PlanQuery &query) override;
    void setRole(UserRole role) { m_setup.role = role; } // of what begins from now on
    UserRole role() const override { return m_setup.role; }
    // Finished once the nodes have the lease of the last action back, or as good as. A program that
    // ends before takes the words with it, and other workstations are kept out until it is over.
    QFuture<bool> released() const { return m_released; }
    // What the journal says was begun here and never ended, because the program died, is concluded
    // as Unknown. Nothing while another program acts on this cluster: it may be its own. Only for a
    // program whose person is told of it: it is found once.
    void concludeUnfinished();
    // What the picture shows of them goes into their story, and out by lookedUp().
    void lookUp(const ClusterSnapshot &snapshot);

signals:
    void began(const Core::ActionRunPtr &run);
    // Their outcome is Unknown now, and what they did is to be looked up on the cluster.
    void unfinishedFound(const QList<Core::JournalEntry> &entries);
    void lookedUp(const QList<Core::JournalEntry> &entries); // the last line of each is a note

private:
    struct Running;
    void finish(ActionRun *run, const Outcome &outcome);
    void finishLater(const ActionRunPtr &run, const Error &error);
    std::optional<Error> refusal(const ActionPlan &shown, const Approval &approval) const;

    ActionReach &m_reach;
    ActionSetup m_setup;
    QList<JournalEntry> m_unfinished; // found at start, not looked up yet
    QFuture<bool> m_released = QtFuture::makeReadyFuture(true);
    std::unique_ptr<Running> m_running; // one
};
} // namespace Core
