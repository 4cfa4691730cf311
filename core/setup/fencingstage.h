// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/setupsteps.h"
#include "core/setup/stage.h"

namespace Core
{
// Creates an IPMI fence device for each node, then fences each node once. Each test is a plan
// of its own, with its own confirmation.
Stage fencingStage();
QList<Package> fencePackages(const MachineSurvey &survey);
bool hasPassedFenceTest(const SetupState &state, const SetupNode &node);
bool isSetupFenceDevice(const SetupState &state, const NodeName &victim); // created by setup
// The confirmation and the pre-checks of a test that cuts the node's power.
void prepareFenceTest(const SetupState &state, const NodeName &victim, ActionPlan &plan);
} // namespace Core
