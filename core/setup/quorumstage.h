// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/corosyncchange.h"
#include "core/setup/stage.h"

namespace Core
{
// Adds a QDevice to a running pair, without a restart or a loss of quorum.
Stage quorumStage();
// The steps of this stage, for the runbook.
std::vector<Step> allQuorumSteps(const SetupSpec &spec, CorosyncHome home);
// Returns true if both nodes have the quorum server's vote.
bool hasQuorumServerVote(const SetupState &state);
} // namespace Core
