// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/drbd/drbddraft.h"

namespace Core
{
void planAttach(DrbdDraft &draft);
void planDetach(DrbdDraft &draft);
void planAdjust(DrbdDraft &draft);

// Blocks where adjusting would connect copies that nobody has looked at.
void judgeAdjust(DrbdDraft &draft, const DrbdSide &side);
// Refuses when adjusting would take the connection or the disk away (rule 14).
Step dryAdjustStep(const DrbdDraft &draft, const NodeName &on);
} // namespace Core
