// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/subject.h"
#include "gui/window/openclusters.h"
#include "gui/window/windowactions.h"

// Where the window offers to replace a disk or the quorum server. Both actions open a stage of the
// Setup page.
namespace Gui
{
// A DRBD resource or the Data verdict.
bool isData(const Subject &subject);
// The replacement that fixes what has failed in the subject; none if nothing has.
std::optional<ActionId> replacementFor(const Subject &subject, const ClusterView &view);
QString whyNoReplacement(ActionId action, const OpenClusters &clusters); // empty: it is available
} // namespace Gui
