// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/drbd/drbddraft.h"

namespace Core
{
void planAttach(DrbdDraft &draft);
void planDetach(DrbdDraft &draft);
void planAdjust(DrbdDraft &draft);

// Blocks the plan if adjusting would connect copies that have not been checked.
void checkAdjust(DrbdDraft &draft, const DrbdSide &side);
// Refuses if adjusting would disconnect the resource or detach the disk (rule 14).
Step dryAdjustStep(const DrbdDraft &draft, const NodeName &on);
} // namespace Core
