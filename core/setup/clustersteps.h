// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"
#include "core/setup/survey.h"

namespace Core
{
// The steps that are still needed to get both nodes online. A node that is already configured
// keeps its file and key, and the other node gets a copy.
std::vector<Step> createClusterSteps(const SetupState &state);
// The parts with which one node joins a running cluster. The files mark it as configured.
std::vector<Step> copyClusterFilesSteps(const SetupState &state, const NodeName &joining);
Step startCorosyncStep(const QList<NodeName> &nodes);
Step startPacemakerStep(const QList<NodeName> &nodes);
// Stops the cluster and moves its configuration aside.
std::vector<Step> removeClusterSteps(const SetupSpec &spec);
} // namespace Core
