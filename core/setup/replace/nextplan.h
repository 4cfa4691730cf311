// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stages.h"

namespace Core
{
// What follows a finished plan of a node replacement: the stage's next plan or, on Proxmox VE, the
// restoration of the node that has joined. Empty if nothing follows, or the user must enter
// something first. Pure; any thread.
Planner plannerAfterReplacementPlan(const SetupState &state, const ClusterSnapshot &snapshot);
} // namespace Core
