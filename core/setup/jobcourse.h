// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stages.h"
#include "core/store/outcome.h"

namespace Core
{
struct JobFacts {
    const ClusterSnapshot &snapshot;
    // A survey from after the last plan. Null if none is needed, or if setup is not available.
    const SetupState *setup = nullptr;
    BmcPasswords passwords = {};
};

struct NextPlan {
    Planner planner; // empty if nothing follows
    bool isComplete = false; // nothing follows, because the job has done all that it promised
    const Stage *stage = nullptr; // set if the plan is one of a stage of the setup
    StageReport report = {}; // of that stage
    bool needsInput = false; // the plan is blocked until the user enters a setting or a password
};

// Decides the plans of one job, one after the other. A front end shows each plan, has it confirmed,
// runs it and reports its end. Whatever the job promises is also recorded on the nodes, so that any
// console can continue it. Does no I/O.
class JobCourse
{
public:
    explicit JobCourse(const Verb &restoration) : m_restoration(restoration) { }
    static JobCourse resuming(const QString &id, const ClusterSnapshot &snapshot);
    // The course of a job that a front end has planned by itself. Returns nullopt unless other
    // plans can follow.
    static std::optional<JobCourse> of(const JobIntent &job, const std::optional<Verb> &verb,
                                       const ClusterSnapshot &snapshot);

    // Whether the plan is one that next() may have returned.
    bool includes(const ActionPlan &plan) const;
    // The stage of the setup for which next() needs a survey; empty if it needs none.
    QString stageToSurvey(const ClusterSnapshot &snapshot) const;
    NextPlan next(const JobFacts &facts);
    // `finishedJobs` is needed if the next snapshot may still have their records.
    void noteEnd(OutcomeKind outcome, const QStringList &finishedJobs = {});
    bool mayContinue() const; // if not, the job ends with the last outcome
    NodeName node() const { return m_restoration ? m_restoration->node : NodeName(); }

private:
    enum class Part : quint8 { Replacement, Restoration, Alerts, Last };
    JobCourse() = default;

    QString neededStage(const ClusterSnapshot &snapshot) const;
    bool owesAlerts(const ClusterSnapshot &snapshot) const;
    std::optional<NextPlan> nextOfStage(const QString &id, Part part, const JobFacts &facts);
    NextPlan nextOfRestoration(const JobFacts &facts);
    NextPlan closingPlan(const ClusterSnapshot &snapshot);

    std::optional<Verb> m_restoration;
    QString m_stage; // the replacement that has begun, and is not known to be done
    QStringList m_doneStages;
    QString m_resumedJob; // its id
    bool m_renewsWatcher = false; // the watcher must learn the node's new host key
    bool m_isRestored = false;
    bool m_hasDonePlan = false;
    Part m_part = Part::Restoration; // of the latest plan
    std::optional<OutcomeKind> m_outcome; // of the latest plan
    Message m_summary; // the state of the stage before its latest plan
    QStringList m_finishedJobs;
};
} // namespace Core
