// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/replace/newnode.h"

// The steps that make a new system a node. On the survivor, they change only the CIB and the
// migration key.
namespace Core
{
Step copySharedFilesStep(const NewNode &node);
// Holds the node, gives it the survivor's packages and files, and joins it in standby.
std::vector<Step> prepareAndJoinSteps(const NewNode &node, const StageRequest &request);
Step endStandbyUnderHoldStep(const NewNode &node);
// Turns the hold of a new system into that of a returning node, which lets Pacemaker probe it.
Step relaxHoldStep(const NewNode &node);
Step finishRestorationStep(const NodeName &node);
} // namespace Core
