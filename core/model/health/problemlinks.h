// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problem.h"

namespace Core
{
// Sets `explainedBy`. One problem explains another only through a rule that links their subjects;
// being open at the same time is not enough.
void linkProblems(Problems &problems);

// Sets `acceptance` where one applies: it has not expired, and the problem is no worse.
void applyAcceptances(Problems &problems, const QList<Acceptance> &acceptances,
                      const QDateTime &now);

// If `now` is invalid, no acceptance counts as expired.
bool isInForce(const Acceptance &acceptance, const QDateTime &now);
} // namespace Core
