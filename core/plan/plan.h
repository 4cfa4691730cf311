// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/clock.h"
#include "core/base/command.h"
#include "core/model/facts/bmcorder.h"
#include "core/model/facts/clustersnapshot.h"
#include "core/model/facts/copyeffects.h"
#include "core/model/facts/stepeffect.h"
#include "core/model/health/finding.h"
#include "core/model/health/writeloss.h"
#include "core/plan/plannedchanges.h"
#include "core/plan/userrole.h"
#include "core/plan/verbs.h"

#include <functional>
#include <vector>

// A disruptive action as data, shown in full before anything runs. Steps are sequential code that
// runs on the action's own thread and uses Shell.
namespace Core
{
// A step's progress, as reported by the machines.
struct StepProgress {
    Message text; // "12.0 MiB of 64.0 MiB, 3.1 MiB/s"
    std::optional<double> fraction; // 0 to 1; unset if unknown
};

struct StepInfo;

// Blocking; action threads only.
class Shell
{
public:
    virtual ~Shell() = default;
    virtual Expected<CommandOutput> run(const NodeName &on, const Command &command) = 0;
    // Receives stdout and stderr as they arrive, on the caller's thread.
    using OutputHandler = std::function<void(const QByteArray &bytes)>;
    virtual Expected<CommandOutput> follow(const NodeName &on, const Command &command,
                                           const OutputHandler &onOutput)
    {
        Expected<CommandOutput> output = run(on, command);
        if (output)
            onOutput(output->out + output->err);
        return output;
    }
    // Whether this step has sent anything to a machine, whatever the result.
    virtual bool sent() const { return true; }
    virtual Expected<PowerState> power(const BmcRoute &of) = 0;
    virtual Expected<void> setPower(const BmcRoute &of, PowerState targetState) = 0;
    virtual Expected<void> order(const BmcRoute &of, BmcOperation order)
        = 0; // success only means that the command was accepted
    virtual SnapshotPtr freshSnapshot() = 0; // from probes sent after this call began
    // Makes the next freshSnapshot() list the ZFS volumes too, which is slow on a large node.
    virtual void relistVolumes() { }
    // The result of regular polling; sends no extra probes. Meant for long waits, after one
    // freshSnapshot().
    virtual SnapshotPtr latestSnapshot() { return freshSnapshot(); }
    // Returns false if a stop was requested.
    virtual bool sleepFor(std::chrono::milliseconds time) = 0;
    // Whether the user asked to abort the running step, which has StepInfo::abortCommand. follow()
    // then signals this by calling its output handler with no data.
    virtual bool isAbortRequested() const { return false; }
    // Declares that the rest of this step does not conflict with the next, which may start if
    // StepInfo::mayBeginEarly allows it. This step is still completed and verified.
    virtual void allowNextStep() { }
    virtual void reportProgress(const StepProgress &progress) = 0; // shown and logged, at 1 Hz
    virtual void reportFinding(const Finding &) { } // stays visible in the action's result
    virtual const Clock &clock() const; // the only source of time for a step

    // A nested plan calls these around each of its steps. The first fails if the action was
    // stopped, or has lost its lease.
    virtual Expected<void> beginNestedStep(const StepInfo &) { return {}; }
    virtual void endNestedStep() { }
};

// The state to which the cluster must return if a step fails. Required for each step of a
// multi-step plan.
struct SafeState {
    Message text; // the state, such as "node1 runs its guests again"
    // The command that reaches this state; empty if the failure already leaves the cluster in it.
    // CLUSTER is a placeholder for the cluster's name. Never translated.
    QString command = {};
    std::optional<Verb> verb = {}; // the request equivalent to `command`, if there is one
    friend bool operator==(const SafeState &, const SafeState &) = default;
};

// The guests that a step can start, directly or through the HA manager.
struct GuestStarts {
    QList<int> guests = {};
    bool haGuests = false; // any guest under HA
    NodeName on = {}; // empty if the HA manager chooses
    friend bool operator==(const GuestStarts &, const GuestStarts &) = default;
};

struct StepInfo {
    Message title;
    CopyEffects copies; // checked against fresh facts just before the step; see copyguard.h
    QString preview = {}; // the exact command, never translated
    std::chrono::seconds timeout{30};
    bool pointOfNoReturn = false; // the action cannot be cancelled from this step on
    // After the point of no return, a cancel may still end the action before this step, because the
    // earlier steps are complete in themselves (for example, one migrated guest).
    bool isSkippable = false;
    // The command that the user can send to abort the running step; empty if there is none. Never
    // translated.
    QString abortCommand = {};
    Message notAbortableReason = {}; // why it cannot be aborted, if users would expect that
    // May start before the previous step ends, once that step calls Shell::allowNextStep().
    bool mayBeginEarly = false;
    // verify() waits a long time for a change that needs no further command. The user may stop the
    // wait, even after the point of no return, to free the cluster for other actions.
    bool mayStopWatching = false;
    // The node completes the step by itself, however long it takes. execute() only follows it and
    // can be stopped in the same way.
    bool runsUnattended = false;
    // A recovery step that undoes a failure that an earlier step caused on purpose. Once anything
    // was sent, it runs even if the steps in between fail.
    bool isRecoveryStep = false;
    StepEffect effect = {};
    // A warning about the state that this step leaves if the action stops during or after it.
    Message leftOnCancel = {};
    SafeState safeState = {};
    GuestStarts starts = {};
    QList<AcceptedLoss> acceptedLosses = {}; // named by the plan and its confirmation
    Message stage = {}; // the stage of the job; if empty, the step is a stage by itself
    // The warning that holds until this step is done, from an earlier step or an earlier run.
    Message undoes = {};
    friend bool operator==(const StepInfo &, const StepInfo &) = default;
};
// Every step must be verifiable: execute and verify are required.
struct Step {
    StepInfo info;
    std::function<Expected<void>(Shell &)> execute;
    std::function<Expected<void>(Shell &)> verify;
    // Takes the cluster to StepInfo::safeState after this step has failed, and verifies that state.
    // Runs once. If it is missing or fails, the result names SafeState::command instead.
    std::function<Expected<void>(Shell &)> recover = {};
};

enum class ConfirmationKind : quint8 { OneClick, TypeName };
struct Confirmation {
    ConfirmationKind kind = ConfirmationKind::TypeName;
    QString expected; // the text that the user must type
    bool reason = false; // also asks for a reason for the audit log, as something can be lost
    // The action stops a service as a side effect, so a script must pass `expected` too.
    bool stopsService = false;
    friend bool operator==(const Confirmation &, const Confirmation &) = default;
};

// Details that are too long for a check result, such as a list of packages.
struct PlanTable {
    QString id; // stable, for JSON
    Message title;
    QList<Message> columns;
    QList<QList<Message>> rows;
    friend bool operator==(const PlanTable &, const PlanTable &) = default;
};

struct ActionPlan;

// A read-only command whose output completes a plan, such as a simulation of the planned change.
struct PlanQuery {
    NodeName on;
    Command command;
    std::function<ActionPlan(const Expected<CommandOutput> &output)> complete;
};

struct ActionPlan {
    Message title;
    PlannedChanges changes; // the source of the impact and the expected end state
    QList<NodeName> touches;
    QList<Finding> findings;
    QList<PlanTable> tables = {};
    Confirmation confirmation;
    UserRole needs = UserRole::Operator; // Administrator if the plan overrides an interlock
    quint64 madeFromRevision = 0;
    std::optional<Verb> verb; // the request, used to look up its result later
    std::vector<Step> steps;
    // Set while the plan is provisional. It is good enough for a menu, but is completed before it
    // is confirmed and again before it runs.
    std::optional<PlanQuery> query;
    // Returns the longest failover, or nullopt if it was not measured. Used by the steps that are
    // added to a drill.
    std::function<std::optional<std::chrono::seconds>()> measuredOutage = {};
    JobIntent job = {};
    QStringList finishesJobs = {}; // the ids of other jobs that are over once this plan is done
    QList<Message> laterStages = {}; // of the same job, which other plans will run

    bool blocked() const;
    Impact impact() const { return impactOf(changes); }
    // The first step with an effect that a cancel cannot undo, or -1 if there is none, as with
    // one-click actions. An earlier step may already rule out a cancel; see
    // StepInfo::pointOfNoReturn.
    int pointOfNoReturnStep() const;
    // Whether the step only monitors a command that was already sent. Stopping it undoes nothing.
    bool isMonitoringStep(int step) const;
    // Whether changes, check results, confirmation and steps are equal, so that an approval remains
    // valid. Evidence, the revision and the figures in a note may differ.
    bool sameAs(const ActionPlan &other) const;
};

// Builds a request's plan from a snapshot. Pure; may be called from any thread.
using Planner = std::function<ActionPlan(const ClusterSnapshot &)>;
} // namespace Core
