// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/actions/actionoffers.h"

namespace Gui
{
// A split-brain repair, or the restore or drop of a saved copy.
bool isPartOfRepair(const Core::ActionPlan &plan);
// What comes next: finishing an interrupted repair, or else a recommended restore. None: nothing
// does, or it needs a choice in the assistant.
std::optional<ActionOffer> nextRepairOffer(const Core::ClusterSnapshot &snapshot);
} // namespace Gui
