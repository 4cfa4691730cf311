// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/engine/actionrunner.h"
#include "core/base/clock.h"
#include "core/model/health/problem.h"

namespace Gui
{
enum class StepState : quint8 {
    Waiting,
    Running,
    Done, // executed and verified
    Failed,
    NotConfirmed, // executed, but the verification failed
    Stopped, // cancelled while it ran, or its result is unknown
    Skipped, // the action ended without running it
};

bool changesCluster(const Core::StepEffect &effect); // false for checks and waits

struct StepRecord {
    StepState state = StepState::Waiting;
    std::chrono::milliseconds began{0}; // a value of Core::Clock::elapsed()
    std::chrono::milliseconds took{0}; // set when the step ends
    std::optional<Core::StepProgress> progress;
};

struct OutputLine {
    int step = 0;
    QString text;
};

// Everything that one action has reported so far. It outlives the sheet, which can be closed and
// opened again at any time. Main thread.
class ActionRecord : public QObject
{
    Q_OBJECT
public:
    // The clock must outlive this object.
    ActionRecord(QString cluster, Core::ActionPlan plan, const Core::Clock &clock,
                 QObject *parent = nullptr);
    ~ActionRecord() override;
    void follow(Core::ActionRunPtr run);

    // The problems that the user could see when confirming the plan.
    void setKnownProblems(const Core::Problems &problems) { m_knownProblems = problems; }
    const Core::Problems &knownProblems() const { return m_knownProblems; }
    const QString &cluster() const { return m_cluster; }
    const Core::ActionPlan &plan() const { return m_plan; }
    const QDateTime &beganAt() const { return m_beganAt; } // UTC
    const QDateTime &endedAt() const { return m_endedAt; } // UTC; null while it runs
    const QList<StepRecord> &steps() const { return m_steps; }
    // The index of the current or last step, or -1 before the first step.
    int step() const { return m_step; }
    const QList<OutputLine> &output() const { return m_output; }
    const QList<Core::Finding> &notes() const { return m_notes; } // reported during the run
    const std::optional<Core::Outcome> &outcome() const { return m_outcome; }
    // The new plan if it no longer matches the approved one. In that case, no command was sent.
    const std::optional<Core::ActionPlan> &changedPlan() const { return m_changedPlan; }
    // Returns the duration of the step, or its elapsed time if it is still running.
    std::chrono::milliseconds elapsed(int step) const;

    // Returns true if a step other than a check or a wait has started.
    bool hasChangedCluster() const;

    bool running() const { return m_run && !m_outcome; }
    bool cancellable() const;
    bool wasCancelRequested() const { return m_cancelWasRequested; }
    void cancel();
    bool recallable() const;
    bool isAbortRequested() const { return m_recalledStep >= 0 && m_recalledStep == m_step; }
    // Cancels the command of the running step. Does nothing unless recallable() is true.
    void recall();

signals:
    void changed(); // a step's state or progress
    void outputAdded(const Gui::OutputLine &line);
    void ended();

private:
    void begin(int step);
    void end(int step, StepState state);
    void add(int step, const QString &line);
    void recordOutcome(const Core::Outcome &outcome);

    const QString m_cluster;
    const Core::ActionPlan m_plan;
    const Core::Clock &m_clock;
    const QDateTime m_beganAt;
    QDateTime m_endedAt;
    Core::Problems m_knownProblems;
    QList<StepRecord> m_steps;
    int m_step = -1;
    QList<OutputLine> m_output;
    QList<Core::Finding> m_notes;
    std::optional<Core::Outcome> m_outcome;
    std::optional<Core::ActionPlan> m_changedPlan;
    bool m_cancelWasRequested = false;
    int m_recalledStep = -1; // step index
    Core::ActionRunPtr m_run;
};
} // namespace Gui
