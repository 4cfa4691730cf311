// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/stack/stack.h"

namespace Core
{
// What it tells on that node; null: nothing, or it does not run there.
const PacemakerStatus *pacemakerOn(const NodeName &node, const ClusterSnapshot &snapshot);

// What moves by command left behind, by the first node that tells.
PacemakerPins pinsIn(const ClusterSnapshot &snapshot, EvidenceRef *evidence = nullptr);

// corosync 3 with Pacemaker 2 and 3: fence devices cut a lost node before anything starts
// elsewhere.
const Stack &pacemakerStack();
} // namespace Core
