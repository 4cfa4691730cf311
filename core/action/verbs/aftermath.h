// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

// Determines the result of an action that a program crash interrupted, by checking the cluster for
// the verb's effect.
namespace Core
{
// Describes the relevant state in the snapshot: where the guest runs, the membership, the BMC
// reading. Reports facts only, since their cause cannot be known. Pure; any thread.
Message describeStateAfterAction(const Verb &verb, const ClusterSnapshot &snapshot);

// Like describeStateAfterAction(), but returns the final message of a successful action. Empty if
// only a BMC could show the result, because BMCs are polled too rarely.
Message resultOf(const Verb &verb, const ClusterSnapshot &snapshot);
} // namespace Core
