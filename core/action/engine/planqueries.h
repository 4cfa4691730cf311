// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/engine/actionrunner.h"

namespace Core
{
// Runs the query of a provisional plan, and of each plan that results, then calls `done` with the
// final plan. Nothing is called once `context` is gone. Main thread.
void completePlan(ActionSource &source, const ActionPlan &plan, QObject *context,
                  const std::function<void(const ActionPlan &)> &done);
} // namespace Core
