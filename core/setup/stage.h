// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/bmc/password.h"
#include "core/plan/plan.h"
#include "core/setup/survey.h"

// One stage of the setup: a read-only check, a plan that makes the check pass, and an undo.
// Pure; any thread.
namespace Core
{
enum class StageState : quint8 {
    Unknown, // a machine could not be read
    Waiting, // an earlier stage must finish first
    Skipped, // optional, and not requested
    Blocked, // the user must fix something first
    Ready, // its plan can run
    Done,
};

struct StageReport {
    StageState state = StageState::Unknown;
    Message summary;
    QList<Finding> findings = {};
    bool needsPasswords = false; // one password for each node; see Stage::passwordLabel

    void block(const char *id, Message text);
    void warn(const char *id, Message text);
    void note(const char *id, Message text);
    bool isBlocked() const;
    // Sets the state and the summary, unless a blocker was found.
    StageReport withConclusion(StageState reached, Message text) const;
};

using BmcPasswords = QMap<NodeName, Password>;

struct StageRequest {
    const SetupState &state;
    const ClusterSnapshot &snapshot;
    BmcPasswords passwords = {};
};

// The texts that the user types to confirm plans.
struct StageConfirmations {
    QStringList texts;
    bool areFenceTests = false; // which an operator may confirm, so "--yes" alone covers them
};

struct Stage {
    const char *id; // used in commands and stored; never changes
    Message title;
    Message purpose;
    // Called only if both nodes were surveyed.
    StageReport (*check)(const SetupState &state);
    // Adds the next steps of a stage that is Ready. A stage may take several plans.
    void (*plan)(const StageRequest &request, ActionPlan &plan);
    void (*undo)(const StageRequest &request, ActionPlan &plan); // null if the stage has no undo
    // Every step that the stage takes on new servers, for the runbook.
    std::vector<Step> (*allSteps)(const SetupSpec &spec);
    QList<Setting> settings = {};
    // lupdate 6.8 finds the wrong context for Message::tr in this initializer.
    Message passwordLabel = message(QT_TRANSLATE_NOOP("Core", "BMC password"));
    bool isRepair = false; // not part of the setup: runs only by name, and is hidden if Skipped
    bool checksAbsentNode = false; // `check` is also called if only one node was surveyed
    bool readsWatcher = false; // its plans need SetupState::watcher
    // What the remaining plans of an unfinished stage can ask for, even while it waits for earlier
    // stages. Null if they need no typed confirmation.
    StageConfirmations (*confirmations)(const SetupState &state) = nullptr;
};

// A plan that is expected to follow another one under the same confirmation. See setupjob.h.
struct JobPart {
    const Stage *stage = nullptr;
    ActionPlan plan;
};

StageReport waitingForClusterReport();
StageConfirmations bothNodesConfirmations(const SetupState &state);
StageConfirmations bothFenceTestsConfirmations(const SetupState &state);
} // namespace Core
