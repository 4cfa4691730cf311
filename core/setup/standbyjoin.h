// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

// A new or reinstalled node has neither the storage nor the applications of its cluster's
// resources, so it joins Pacemaker in standby. Only the user ends that standby.
namespace Core
{
// The node whose CIB lacks the resources that its peer has; empty if there is none.
NodeName nodeJoiningInStandby(const SetupState &state);
// These steps run once corosync has both members, and before Pacemaker starts on `joining`.
std::vector<Step> standbyBeforeJoinSteps(const SetupState &state, const NodeName &joining);
bool isSurveyedInStandby(const SetupState &state, const NodeName &node);
Message endStandbyAdvice(const NodeName &node);
} // namespace Core
