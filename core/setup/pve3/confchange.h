// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/recipes.h"
#include "core/setup/stage.h"

#include <functional>

namespace Core::Pve3
{
using ConfEdit = std::function<Expected<Recipe>(const Document &document)>;

// Activates the edited cluster.conf on both nodes, with the steps of the configuration editor. The
// plan gets the errors of the new file. The preview shows the changed lines without passwords.
std::vector<Step> confChangeSteps(const SetupState &state, const ConfEdit &edit, ActionPlan &plan);
// Returns the state after the edit is activated, for planning a further edit.
SetupState stateAfterConfEdit(const SetupState &state, const ConfEdit &edit);
// Returns the state of a new cluster with the cluster.conf that pvecm writes. Used for the runbook.
SetupState newClusterState(const SetupSpec &spec);
} // namespace Core::Pve3
