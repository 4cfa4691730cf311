// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/plan/plan.h"

namespace Core
{
// Changes the facts to those that the nodes will report after a verb that acts on guests, their
// replicas or the HA manager. `guests` are already placed where they will run. Pure.
void applyPlannedVerb(const Verb &verb, ClusterSnapshot &snapshot, QList<GuestView> &guests);
} // namespace Core
