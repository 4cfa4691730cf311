// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/guest/guestdraft.h"
#include "core/parse/takeoverevidence.h"

// The checks before a guest whose node is lost starts on the surviving node. `evidence` is null
// while the plan is provisional.
namespace Core
{
// Prints the evidence when run on the surviving node. Read-only.
Command takeoverEvidenceCommand(const NodeName &lost, int vmid, const ClusterSnapshot &snapshot);

// Blocks unless the node has every storage and device of the guest.
void checkTakeoverFit(GuestDraft &draft, const NodeName &to, const GuestStorage &files);

// Blocks unless the surviving node has every disk and device, and states which data is lost.
void checkTakeoverData(GuestDraft &draft, const NodeName &survivor,
                       const TakeoverEvidence *evidence);

// Requires proof that the guest no longer runs on the lost node: its BMC, a completed fencing or a
// clean shutdown. Without proof, the user has to confirm that the node is off.
void checkLostNodeIsDown(GuestDraft &draft, const NodeName &lost, const TakeoverEvidence *evidence);
} // namespace Core
