// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/verbs/endstate.h"
#include "gui/base/statusstyle.h"

// The impact of a plan in translated text.
namespace Gui::PlanText
{
// Summarizes the effect of the plan in a sentence or two. Empty for a blocked plan.
QString summary(const Core::ActionPlan &plan, const Core::ClusterSnapshot &snapshot);

struct ImpactRow {
    QString guests;
    QString impact;
    Tone tone = Tone::Unknown;
};
// The affected guests, worst first. If there are many, those with the same impact share a row.
QList<ImpactRow> impactRows(const Core::ActionPlan &plan, const Core::EndState &end);
} // namespace Gui::PlanText
