// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/risingfailures.h"

#include "core/model/facts/firstof.h"
#include "core/model/health/raised.h"

namespace Core
{
namespace
{
// In seconds.
constexpr qint64 repeatsJoinWithin = 300;
constexpr qint64 countReappearsWithin = 30; // a fail count disappears while a new DC is elected

constexpr int infiniteFailCount = 1'000'000; // after a failed start or stop
} // namespace

void RisingFailures::record(const ClusterSnapshot &snapshot, const QDateTime &now)
{
    const std::optional<QList<FailureCount>> reported = kindOf(snapshot).failureCounts(snapshot);
    if (!reported)
        return;
    m_counts.removeIf([&now](const auto &entry) {
        return entry.value().clearedAt.secsTo(now) > countReappearsWithin;
    });
    for (Count &count : m_counts) {
        if (!count.clearedAt.isValid())
            count.clearedAt = now;
    }
    for (const FailureCount &current : *reported) {
        Count &count = m_counts[{current.name, current.node}];
        if (m_hasBaseline && current.count > count.last.count)
            count.roseAt = now;
        count.last = current;
        count.clearedAt = {};
    }
    m_hasBaseline = true;
}

Problems RisingFailures::problems(const QDateTime &now) const
{
    Problems problems;
    for (const Count &count : m_counts) {
        const FailureCount &last = count.last;
        const bool isRecent
            = count.roseAt.isValid() && count.roseAt.secsTo(now) <= repeatsJoinWithin;
        if (!isRecent || count.clearedAt.isValid()
            || firstWith(problems, &Problem::subject, last.name))
            continue;
        problems << Problem{
            .kind = ProblemKind::GuestRestarted,
            .subject = last.name,
            .title = problemTitle(ProblemKind::GuestRestarted, {last.name, last.node.text()}),
            .consequence = last.count >= infiniteFailCount
                ? Message::tr("it may no longer run on that node")
                : Message::tr("its fail count has risen to %1", {qint64(last.count)}),
            .evidence = {last.evidence},
            .nextStep = Message::tr("Find the cause in its log, then clean up its failures"),
            .remedy = VerbKind::RecoverService,
            .node = last.node,
            .guest = idFromGuestName(last.name)};
        if (last.count >= infiniteFailCount)
            problems.last().unmet = {RequirementKind::Placement};
    }
    return raiseProblems(problems);
}
} // namespace Core
