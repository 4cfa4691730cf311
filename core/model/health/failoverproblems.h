// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/model/health/problem.h"
#include "core/model/prediction/prediction.h"

namespace Core
{
// The problems that the next failure would cause: per guest if the reason is specific to it, else
// per failure. `verdict` is the result of nextFailureVerdict() for these failures.
Problems failoverProblems(const QList<Prediction> &failures, const Verdict &verdict,
                          const QList<GuestView> &guests);

Problems designRiskProblems(const QList<Prediction> &risks);
} // namespace Core
