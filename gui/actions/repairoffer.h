// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/actions/actionoffers.h"

namespace Gui
{
// Returns true for a split-brain repair, and for restoring or deleting a saved copy.
bool isPartOfRepair(const Core::ActionPlan &plan);
// The next action: finishing an interrupted repair, or else a recommended restore. Returns none if
// there is no such action, or if it requires a choice in the assistant.
std::optional<ActionOffer> nextRepairOffer(const Core::ClusterSnapshot &snapshot);
} // namespace Gui
