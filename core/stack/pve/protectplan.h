// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// Both plans do only what is still missing, so the same request resumes an interrupted one.
namespace Core
{
// Replicates the guests to the other node, then puts them under HA.
ActionPlan planProtect(const Verb &verb, const ClusterSnapshot &snapshot);
// Removes them from HA, then deletes the replication jobs that Binôme created.
ActionPlan planUnprotect(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core
