// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/splitbrain/legacyrepair.h"
#include "core/plan/plan.h"

namespace Core
{
struct RepairRequest {
    ResourceName resource;
    // The node whose changes are discarded. If empty, the resource's unfinished repair is resumed.
    NodeName victim = {};
    QString folder = {}; // folder on the victim for the saved copies
    QStringList save = {}; // "GROUP/VOLUME", in addition to those that must be saved
    QStringList giveUp = {}; // volumes to discard without a copy, although they would be saved
    SplitBrainPast past = {}; // from this workstation's audit log
    friend bool operator==(const RepairRequest &, const RepairRequest &) = default;
};

// A repair saves the victim's data, discards it, and proves that the kept side did not change. It
// never writes a copy back: see planRestore(). If an earlier repair was interrupted, the plan
// continues from its record. Pure.
ActionPlan planRepair(const RepairRequest &request, const ClusterSnapshot &snapshot);
} // namespace Core
