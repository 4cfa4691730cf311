// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/problemverdict.h"

#include "core/base/shortlist.h"
#include "core/model/health/verdicts.h"

namespace Core
{
namespace
{
// A headline covers every subject that has the same problem.
Message titleWithOthers(const Problem &first, const Problems &problems)
{
    constexpr qsizetype maxNamed = 4;
    QStringList others;
    for (const Problem &other : problems) {
        if (other.kind == first.kind && other.specificCode == first.specificCode
            && other.state == first.state && other.verdict == first.verdict
            && other.subject != first.subject && !other.subject.isEmpty()
            && other.title != first.title)
            others << other.subject;
    }
    if (others.isEmpty())
        return first.title;
    return Message::tr("%1 (also %2)", {MessageList{first.title}, shortList(others, maxNamed)});
}
} // namespace

Verdict worstProblemVerdict(const Problems &problems, VerdictKind kind, const Verdict &good)
{
    const Problem *worst = nullptr;
    for (const Problem &problem : problems) {
        if (problem.verdict == kind && (!worst || rank(problem.state) > rank(worst->state)))
            worst = &problem;
    }
    if (!worst)
        return good;
    Verdict verdict = worst->wording ? *worst->wording
                                     : Verdict{.headline = titleWithOthers(*worst, problems),
                                               .reason = worst->detail(),
                                               .evidence = worst->evidence};
    verdict.state = worst->state;
    return verdict;
}
} // namespace Core
