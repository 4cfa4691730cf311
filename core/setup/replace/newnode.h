// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/setupsteps.h"
#include "core/setup/stage.h"

// Compares a reinstalled node with the survivor, from their surveys. Pure; any thread.
namespace Core
{
struct SharedFile {
    QString path;
    QString mode;
};

struct NewNode {
    const SetupState &state;
    NodeName name; // empty if neither node is being replaced
    NodeName survivor = {};

    const MachineSurvey &survey() const { return state.of(name); }
    const MachineSurvey &source() const { return state.of(survivor); }
    PacemakerStatus status() const { return source().crmMon.value_or(PacemakerStatus()); }
    bool isInStandby() const;
    bool usesQdevice() const;
    QList<Package> missingPackages() const;
    QList<SharedFile> missingFiles() const; // absent or different
    // The agents, units, files and bridges that resources use, and only the survivor has.
    QStringList missingNeeds() const;
};

// The node that is absent, lacks the cluster of its peer, or is held as a new system.
NewNode newNodeOf(const SetupState &state);
StageReport absentNodeReport(const NewNode &node);
void confirmOldSystemIsGone(const NewNode &node, ActionPlan &plan);
// Blocks unless the survivor is sound, the old system is gone, and the new one matches.
void checkReplacementIsSafe(const NewNode &node, StageReport &report);
} // namespace Core
