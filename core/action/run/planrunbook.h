// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// Plans as Markdown in the current language, to be kept or followed by hand. Main thread.
namespace Core
{
QString stepsAsMarkdown(const std::vector<Step> &steps);
QString planRunbook(const ActionPlan &plan, const QString &cluster);
} // namespace Core
