// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/problemverdict.h"

#include "core/model/health/verdicts.h"

namespace Core
{
Verdict worstProblemVerdict(const Problems &problems, VerdictKind kind, const Verdict &good)
{
    const Problem *worst = nullptr;
    for (const Problem &problem : problems) {
        if (problem.verdict == kind && (!worst || rank(problem.state) > rank(worst->state)))
            worst = &problem;
    }
    if (!worst)
        return good;
    Verdict verdict = worst->wording.value_or(Verdict{
        .headline = worst->title, .reason = worst->consequence, .evidence = worst->evidence});
    verdict.state = worst->state;
    return verdict;
}
} // namespace Core
