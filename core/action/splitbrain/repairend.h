// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/repair.h"

// Decides the state in which a repair leaves the cluster.
namespace Core
{
// Fills `promoted` with the demoted nodes that may become Primary again.
void choosePromotions(Repair &repair, const ClusterSnapshot &snapshot);
// Sorts the stopped guests into `restarted`, `waiting` and `stranded`. Reads `promoted`.
void chooseRestarts(Repair &repair, const ClusterSnapshot &snapshot);
} // namespace Core
