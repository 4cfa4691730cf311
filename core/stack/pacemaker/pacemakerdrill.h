// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

namespace Core
{
// A power or network loss of one node.
ActionPlan planPacemakerDrill(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core
