// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/statewords.h"

#include <QStringList>

#include <chrono>
#include <limits>

// What a plan tells other consoles and the audit log about itself.
namespace Core
{
// Every kind but Action leaves a record on the nodes until it is finished.
enum class JobKind : quint8 {
    Action,
    Repair,
    Update,
    ClusterStop,
    PowerFailure,
    Drill,
    Setup,
    DiskReplacement,
    Restore
};
// Stored, so these values must never change.
template <>
inline constexpr auto enumWords<JobKind> = std::array{
    "action", "repair", "update",           "cluster-stop", "power-failure",
    "drill",  "setup",  "disk-replacement", "restore"};

enum class EffectEnd : quint8 {
    WithAction, // the action verifies that it is over
    AfterAction, // it ends by itself, possibly after the action
    Lasting, // it is the action's result, and should not be forgotten
    Permanent, // it is the action's result for as long as the user likes
};
template <>
inline constexpr auto enumWords<EffectEnd> = std::array{"withAction", "afterAction", "lasting",
                                                        "permanent"};

// Problems that a plan is meant to cause. Without subjects and guests, any subject matches.
struct ExpectedEffect {
    QStringList codes; // a code that ends with a dot matches its whole family
    QStringList subjects = {};
    QList<int> guests = {};
    EffectEnd end = EffectEnd::AfterAction;
    // Counted from the start of the problem, by the observer's clock. With 0, the effect may last
    // for as long as the action makes progress.
    std::chrono::seconds limit{0};
    int firstStep = 0;
    int lastStep = std::numeric_limits<int>::max();

    bool matches(const QString &problemId, int guest) const;
    friend bool operator==(const ExpectedEffect &, const ExpectedEffect &) = default;
};
using ExpectedEffects = QList<ExpectedEffect>;

struct JobIntent {
    JobKind kind = JobKind::Action;
    QString subject = {}; // a stage of the setup, or the resource of a repair
    bool undoesStage = false;
    bool formsCluster = false;
    QString newDisk = {}; // NODE:DEVICE
    // In a plan, only the effects that do not follow from its verb and its changes.
    ExpectedEffects effects = {};
    QString run = {}; // identifies one run; set by the engine

    QString jobId() const; // "update", "setup-fencing"
    friend bool operator==(const JobIntent &, const JobIntent &) = default;
};

constexpr std::chrono::minutes nodeReturnsWithin{15};

// The node is out of the cluster. This does not include a fence.
ExpectedEffect nodeAbsenceEffect(const QString &node, EffectEnd end);
ExpectedEffect nodeFenceEffect(const QString &node);
ExpectedEffect clusterStopEffect();
ExpectedEffect setupEffect(); // a stage restarts the services that it configures
} // namespace Core
