// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/parse/packagesurvey.h"
#include "core/plan/plan.h"

// Checks the changes that the package manager would make on a node. Pure.
namespace Core
{
bool lacksProxmoxUpdates(const PackageSurvey &survey); // false on other platforms
// The survey in the output of packageSurveyCommand().
Expected<PackageSurvey> packageSurveyIn(const NodeName &node,
                                        const Expected<CommandOutput> &output);

void checkPackageManager(ActionPlan &plan, const NodeName &node, const PackageSurvey &survey);
// Blocks a release upgrade, the removal of cluster software and an upgrade without free space.
void checkPackageChanges(ActionPlan &plan, const NodeName &node, const PackageSurvey &survey);
// For a step that downloads from the package sources. A failed download then names its remedy.
Step withPackageSourceAdvice(Step step);
bool installsKernel(const PackageSurvey &survey);

// Fails if a kernel that may boot next lacks a required module, or has an older major version of
// it, such as the kernel's own DRBD 8 after DRBD 9 failed to build.
Expected<void> checkBootModules(const NodeName &node, const PackageSurvey &survey,
                                const KernelModules &required);

PlanTable packageTable(const QMap<NodeName, PackageSurvey> &surveys);
} // namespace Core
