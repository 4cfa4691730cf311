// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/plandraft.h"
#include "core/model/facts/nodehold.h"

// The job "Restore redundancy", for a node that returns with its system. Each step reads its
// progress from the cluster, so planning the verb again resumes the job.
namespace Core
{
// How a stack keeps guests off a node.
struct NodeHolding {
    NodeHold (*holdOf)(const NodeName &node, const ClusterSnapshot &snapshot);
    // Returns nullopt if there is nothing to keep off the node.
    std::optional<Step> (*holdStep)(const NodeName &node, const ClusterSnapshot &snapshot);
    // Whether the node can be fenced, and its copy of the data is ready for guests.
    Expected<void> (*checkFit)(const NodeName &node, const ClusterSnapshot &snapshot);
    ActionPlan (*planAdmission)(const Verb &verb, const ClusterSnapshot &snapshot);
    QString fitnessPreview;
    QString admissionPreview;
    // The guests that HA moves back once the node is admitted, if the stack does that.
    QList<GuestView> (*returningGuests)(const NodeName &node, const ClusterSnapshot &snapshot) = {};
};

// For a stack that copies the data with replication jobs. The draft's verb names the node.
struct ReplicaRestoration {
    bool (*isComplete)(const NodeName &node, const ClusterSnapshot &snapshot);
    void (*addPause)(PlanDraft &draft); // before the node returns
    void (*addCopy)(PlanDraft &draft); // once it has rejoined
};

struct RestoreStack {
    ActionPlan (*planMigration)(const Verb &verb, const ClusterSnapshot &snapshot);
    bool (*hasRejoined)(const NodeName &node, const ClusterSnapshot &snapshot);
    // Starts whatever the boot has not started.
    Expected<void> (*rejoin)(Shell &shell, const NodeName &node);
    QString rejoinPreview;
    // Whether the HA manager has failed to start the node's replicated storage. May be null.
    bool (*hasStorageFailure)(const NodeName &node, const ClusterSnapshot &snapshot) = nullptr;
    std::optional<NodeHolding> holding = {};
    std::optional<ReplicaRestoration> replicas = {};
};

// Also moves back the guests that an unfinished run has promised. `stack` must outlive the plan.
ActionPlan planRestoration(const RestoreStack &stack, const Verb &request,
                           const ClusterSnapshot &snapshot);
// The request of the restoration that is running or unfinished.
std::optional<Verb> recordedRestoration(const ClusterSnapshot &snapshot);
QList<int> guestsPromisedTo(const NodeName &node, const ClusterSnapshot &snapshot);

// The stages to which other planners add steps.
Message rejoinStage();
Message dataCopyStage(const NodeName &node);
Message moveBackStage();

// The stage of the setup that must run before this plan can. Empty if there is none.
QString stageBeforeRestoration(const ActionPlan &plan);
bool hasNothingToRestore(const ActionPlan &plan);
} // namespace Core
