// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/inspector/cardfacts.h"

namespace Gui
{
// Puts the guests of a node in Pacemaker's order, names their groups, and adds a chip for each
// clone. Returns the chips unchanged on other stacks.
QList<ChipFacts> withGroupsAndClones(const QList<ChipFacts> &guests, const Core::NodeName &node,
                                     const Core::ClusterSnapshot &snapshot);
// The subject that a click on the chip selects; none for the row of a folded group.
Subject subjectOf(const ChipFacts &chip);
} // namespace Gui
