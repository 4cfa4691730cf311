// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/actioncall.h"
#include "core/setup/setupchecks.h"
#include "core/setup/stages.h"

namespace Ctl
{
struct CheckedSetup {
    QList<Core::StageStatus> stages; // at least one
    Core::SetupState state;
};

// The stages of the setup, as one invocation checks and runs them. An int is an exit code.
struct SetupCall {
    Core::ClusterProfile profile;
    Core::SetupSpec spec;
    QString stage; // empty for all stages
    ActionOptions options;
    QStringList hostKeys;
    Core::BmcPasswords bmcPasswords;
    Core::BmcPasswords pduPasswords;

    // `argument` is NODE:DEVICE. The disk applies to this run only, and is never saved.
    std::optional<int> useNewDisk(const std::optional<QString> &argument);
    tl::expected<CheckedSetup, int> checkSetupStages() const;
    int report(const QList<Core::StageStatus> &stages) const;
    int runStage(const Core::Stage &planned, Core::StageDirection direction) const;
    int runPlan(const Core::Stage &planned, const Core::Planner &planner) const;
};

int wrongNewDiskUsage(); // prints the error
bool isDoneOrSkipped(const Core::StageStatus &status);
Core::BmcPasswords toBmcPasswords(const QMap<Core::NodeName, QString> &lines);
} // namespace Ctl
