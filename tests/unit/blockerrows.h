// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/stack/stacks.h"

#include <QTest>

#include <functional>
#include <type_traits>

// Tables of blockers. A row has two neighbouring plans: one may run, and the other is refused with
// the row's blocker. A data function adds the rows, and its test calls verifyBlockerRow().
namespace Testing
{
inline void addBlockerColumns()
{
    QTest::addColumn<QString>("id");
    QTest::addColumn<QStringList>("allowed");
    QTest::addColumn<QStringList>("refused");
}

inline QStringList blockerLinesOf(const Core::ActionPlan &plan)
{
    QStringList lines;
    for (const Core::Finding &finding : plan.findings) {
        if (finding.severity == Core::Severity::Blocker)
            lines << finding.id + u' ' + logText(finding.text);
    }
    if (lines.isEmpty() && plan.steps.empty() && !plan.query)
        lines << QStringLiteral("The plan has neither a blocker nor a step");
    return lines;
}

inline void addBlockerRow(const char *id, const char *when, const Core::ActionPlan &allowed,
                          const Core::ActionPlan &refused)
{
    QTest::addRow("%s: %s", id, when)
        << QString::fromLatin1(id) << blockerLinesOf(allowed) << blockerLinesOf(refused);
}

inline void verifyBlockerRow()
{
    QFETCH(QString, id);
    QFETCH(QStringList, allowed);
    QFETCH(QStringList, refused);
    QVERIFY2(allowed.isEmpty(), qPrintable(allowed.join(u'\n')));
    const auto isExpected = [&id](const QString &line) { return line.startsWith(id + u' '); };
    QVERIFY2(std::ranges::any_of(refused, isExpected), qPrintable(refused.join(u'\n')));
}

// The rows of one request. `Cluster` is a snapshot, or a sample that has snapshot().
template <typename Cluster> class BlockerRows
{
public:
    BlockerRows(Cluster base, Core::Planner planner)
        : m_base(std::move(base)), m_planner(std::move(planner)), m_allowed(planOn(m_base))
    {
    }
    BlockerRows(Cluster base, const Core::Verb &verb)
        : BlockerRows(std::move(base), Core::Planner(std::bind_front(Core::planVerb, verb)))
    {
    }

    void add(const char *id, const char *when, const std::function<void(Cluster &)> &change) const
    {
        Cluster changed = m_base;
        change(changed);
        addBlockerRow(id, when, m_allowed, planOn(changed));
    }
    // The cluster stays the same, and the request changes.
    void add(const char *id, const char *when, const Core::Verb &verb) const
    {
        addBlockerRow(id, when, m_allowed, planVerb(verb, snapshotOf(m_base)));
    }

private:
    static Core::ClusterSnapshot snapshotOf(const Cluster &cluster)
    {
        if constexpr (std::is_same_v<Cluster, Core::ClusterSnapshot>)
            return cluster;
        else
            return cluster.snapshot();
    }
    Core::ActionPlan planOn(const Cluster &cluster) const { return m_planner(snapshotOf(cluster)); }

    Cluster m_base;
    Core::Planner m_planner;
    Core::ActionPlan m_allowed;
};

// The probe's last run has failed. Its last value is kept.
template <typename T>
void failProbe(Core::Observed<T> &fact, Core::ErrorKind kind = Core::ErrorKind::Timeout)
{
    fact.error = Core::Error{kind, Core::message("the probe failed"), {}};
}
} // namespace Testing
