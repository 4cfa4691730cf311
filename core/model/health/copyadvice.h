// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/model/health/problem.h"

namespace Core
{
// Advice is a step that the operator runs, so it passes the same check as a plan. Where it would
// lose writes on DRBD, the protective action replaces it. A guest that waits for its only current
// copy says so, and offers a way out. Pure.
void guardAdvice(Problems &problems, const QList<GuestView> &guests,
                 const ClusterSnapshot &snapshot);
} // namespace Core
