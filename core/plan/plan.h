// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/command.h"
#include "core/model/bmcorder.h"
#include "core/model/clustersnapshot.h"
#include "core/model/finding.h"
#include "core/model/stepeffect.h"
#include "core/plan/plannedchanges.h"
#include "core/plan/userrole.h"
#include "core/plan/verbs.h"

#include <functional>
#include <vector>

// A disruptive action as data: shown whole before anything runs. Steps are plain sequential code
// that runs on the action's own thread against Shell.
namespace Core
{
// How far a step is, by what the machines say.
struct StepProgress {
    Message text; // "12.0 MiB of 64.0 MiB, 3.1 MiB/s"
    std::optional<double> fraction; // 0 to 1; none: not known
};

class Shell // blocking; action threads only
{
public:
    virtual ~Shell() = default;
    virtual Expected<CommandOutput> run(const NodeName &on, const Command &command) = 0;
    // What the command prints on both streams as it comes, on the thread of the caller.
    using Heard = std::function<void(const QByteArray &bytes)>;
    virtual Expected<CommandOutput> follow(const NodeName &on, const Command &command,
                                           const Heard &heard)
    {
        Expected<CommandOutput> output = run(on, command);
        if (output)
            heard(output->out + output->err);
        return output;
    }
    // Something of this step left for a machine, whatever became of it there.
    virtual bool sent() const { return true; }
    virtual Expected<PowerState> power(const BmcWay &of) = 0;
    virtual Expected<void> setPower(const BmcWay &of, PowerState wanted) = 0;
    virtual Expected<void> order(const BmcWay &of, BmcOrder order) = 0; // it was accepted
    virtual SnapshotPtr freshSnapshot() = 0; // asked and answered after this call began
    // As the console's own beat brought it: the machines are asked nothing more. For what goes on
    // for long, after one fresh look.
    virtual SnapshotPtr latestSnapshot() { return freshSnapshot(); }
    virtual bool sleepFor(std::chrono::milliseconds time) = 0; // false: stop requested
    // The person wants the running step called back, which has StepInfo::recall. What it follows is
    // then told so by an empty `heard`.
    virtual bool recallAsked() const { return false; }
    // What is left of this step needs nothing that the next one needs: that one may begin, when
    // StepInfo::mayBeginEarly allows it. The action goes on to end and verify this one.
    virtual void letNextBegin() { }
    virtual void tell(const StepProgress &progress) = 0; // shown and kept in the journal, at 1 Hz
};

struct StepInfo {
    Message title;
    QString preview; // the exact command, never translated
    std::chrono::seconds timeout{30};
    bool pointOfNoReturn = false; // from here on a cancel comes too late
    // Beyond that point a cancel may still end the action before this step: what ran until then is
    // whole by itself, as one guest that moved is.
    bool mayBeLeftOut = false;
    // While it runs a person may have this sent, which calls it back; empty: nothing can. Never
    // translated.
    QString recall = {};
    Message noRecall = {}; // why nothing can, where one would look for it
    // It need not wait for the end of the step before, once that says so (Shell::letNextBegin).
    bool mayBeginEarly = false;
    // Its verify() waits long for what comes about by itself: beyond the point of no return, too, a
    // person may stop that, so that the cluster is free for other actions.
    bool mayStopWatching = false;
    // Its node carries it out by itself, however long that takes: then execute() only follows it,
    // and may be stopped just so.
    bool goesOnAlone = false;
    // It mends what a step before it broke on purpose: once anything was sent it runs whatever
    // became of the steps between.
    bool wayBack = false;
    StepEffect effect = {};
    friend bool operator==(const StepInfo &, const StepInfo &) = default;
};
// A step that cannot say how it is verified is no step: both functions are set.
struct Step {
    StepInfo info;
    std::function<Expected<void>(Shell &)> execute;
    std::function<Expected<void>(Shell &)> verify;
};

enum class ConfirmationKind : quint8 { OneClick, TypeName };
struct Confirmation {
    ConfirmationKind kind = ConfirmationKind::TypeName;
    QString expected; // what must be typed
    bool reason = false; // why is asked too, for the journal: something can be lost
    friend bool operator==(const Confirmation &, const Confirmation &) = default;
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
    PlannedChanges changes; // the impact and the expected end state are derived from them
    QList<NodeName> touches;
    QList<Finding> findings;
    Confirmation confirmation;
    UserRole needs = UserRole::Operator; // Administrator: it overrides an interlock
    quint64 madeFromRevision = 0;
    std::optional<Verb> verb; // the wish, by which what became of it is looked up later
    std::vector<Step> steps;
    // Set while the plan is provisional. It is good enough for a menu, but is completed before it
    // is confirmed and again before it runs.
    std::optional<PlanQuery> query;
    bool blocked() const;
    Impact impact() const { return impactOf(changes); }
    // The step from which on something ends that no cancel brings back; -1: nothing does, as where
    // one click is enough. A cancel may be too late before, see StepInfo::pointOfNoReturn.
    int noReturn() const;
    // That step follows what was sent: who stops it stops the watching, and takes nothing back.
    bool watches(int step) const;
    // Same changes, findings, confirmation and steps: what a person approved still stands.
    // Evidence, the revision and the figures of a note may differ.
    bool sameAs(const ActionPlan &other) const;
};

// The plan of a wish on this picture. Pure; any thread calls it.
using Planner = std::function<ActionPlan(const ClusterSnapshot &)>;
} // namespace Core
