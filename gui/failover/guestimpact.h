// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/clusterview.h"
#include "gui/base/statusstyle.h"

namespace Gui
{
// The effect of one failure on one guest: a cell of the failover matrix.
enum class GuestImpact : quint8 {
    Unaffected,
    Restarts,
    RestartAtRisk, // the cluster tries, but a requirement is not met
    RestartUnchecked,
    RestartsOnOldData,
    StaysDown,
    NotUnderHa,
    Unreachable, // keeps running on a node without a network
    SplitBrainRisk,
    FenceRace,
    FenceLoop,
    Unknown,
};

// One entry for each of prediction.guests. Pure; any thread.
QList<GuestImpact> guestImpacts(const Core::Prediction &prediction, const ClusterView &view);
Tone impactTone(GuestImpact impact);
QString impactText(GuestImpact impact, const std::optional<Core::TimeRange> &outage = {});
QString rangeText(const Core::TimeRange &range); // "70–120 s"
bool includes(const Core::Prediction &prediction, Core::FailureKind kind);
} // namespace Gui
