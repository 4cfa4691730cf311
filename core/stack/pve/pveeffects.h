// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/plan/plan.h"

namespace Core
{
// Updates the replication jobs and the HA daemons to their expected state after the action.
void applyPveEffects(const Verb &verb, const QList<GuestView> &guests, ClusterSnapshot &snapshot);
} // namespace Core
