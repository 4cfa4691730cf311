// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/verbs/endstate.h"
#include "core/ctl/output/verbosity.h"

namespace Ctl
{
// In the order of the action sheet: summary, impact, pre-checks and steps. Verbose adds the source
// of each check result, the safe states and the whole end state.
QString planText(const Core::ActionPlan &plan, const Core::EndState &end,
                 const Core::ClusterSnapshot &snapshot, Verbosity verbosity);
} // namespace Ctl
