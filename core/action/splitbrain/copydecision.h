// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/recordsteps.h"
#include "core/action/splitbrain/restart.h"
#include "core/model/health/savedcopies.h"

// Code shared by the plans that restore or drop a saved copy.
namespace Core
{
struct CopyRequest {
    CopyOwner owner;
    NodeName from = {}; // the node that holds the copy; if empty, any node that has it
    bool force = false; // proceed although it is not recommended
    // Where a restore saves the version that it replaces. Defaults to the folder of the copy.
    QString folder = {};
    friend bool operator==(const CopyRequest &, const CopyRequest &) = default;
};

struct CopyDecision {
    CopyOwner owner;
    QList<SavedVersion> versions = {}; // the versions to restore or drop
    QList<NodeName> nodes = {}; // the nodes that store the records
    QList<SharedRecord> records = {}; // the records that mention the owner
    std::optional<StoppedGuest> restart = {};
    const HaTool *tool = nullptr;
    bool staysListed = false; // the peer cannot receive the restored data yet
};

CopyDecision makeCopyDecision(const CopyRequest &request, const ClusterSnapshot &snapshot);
// Blocked if there is no saved copy.
ActionPlan beginDecisionPlan(VerbKind kind, const CopyDecision &decision, Message title,
                             const ClusterSnapshot &snapshot);
// Plans a restart if a repair stopped the guest and nothing else prevents its start.
void chooseRestart(ActionPlan &plan, CopyDecision &decision, const PlannedRoles &roles,
                   const ClusterSnapshot &snapshot);
// Applies `change` to the owner's entries in the records of the decided versions.
void changeCopies(const CopyDecision &decision, const std::function<void(SavedCopy &)> &change);
// Removes the versions from the records, and restarts the guest. `update` runs before the records
// are stored.
std::vector<Step> concludingSteps(const CopyDecision &decision, Message title,
                                  const std::function<Expected<void>(Shell &)> &update);
// Adds a check result that names the owner, as required for a choice that loses data.
void addOwnerFinding(ActionPlan &plan, Severity severity, const char *id, const CopyOwner &owner,
                     Message text);
} // namespace Core
