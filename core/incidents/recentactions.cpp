// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/recentactions.h"

#include "core/base/whendone.h"
#include "core/store/journal.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr std::chrono::milliseconds auditLogPatience{1000};
}

void RecentActions::follow(Journal &journal, const QString &cluster)
{
    m_journal = &journal;
    m_cluster = cluster;
}

void RecentActions::observe(const ClusterSnapshot &snapshot)
{
    const bool isMilestone = m_observed.update(snapshot, m_now());
    if (const QList<JournalEntry> entries = m_observed.entries();
        std::exchange(m_merged, entries) != entries)
        merge();
    if (isMilestone && m_journal)
        readIfOlderThan(std::chrono::milliseconds(-1));
    else if (isMilestone)
        emit changed();
}

qsizetype RecentActions::indexInAuditLog(const JournalEntry &observed) const
{
    const auto logged = std::ranges::find_if(m_actions, [&observed](const JournalEntry &entry) {
        return entry.job && observed.job && entry.job->run == observed.job->run;
    });
    return logged == m_actions.cend() ? -1 : logged - m_actions.cbegin();
}

void RecentActions::merge()
{
    m_all = m_actions;
    for (const JournalEntry &observed : std::as_const(m_merged)) {
        const qsizetype index = indexInAuditLog(observed);
        if (index < 0) {
            m_all << observed;
        } else if (JournalEntry &entry = m_all[index]; !entry.outcome) {
            entry.lines.removeIf(
                [](const JournalLine &line) { return line.event == JournalEvent::Progress; });
            entry.lines << observed.lines;
            entry.outcome = observed.outcome;
            entry.endedAt = observed.endedAt;
        }
    }
    std::ranges::stable_sort(m_all, std::greater(), &JournalEntry::at);
}

QList<JournalEntry> RecentActions::forTimelines() const
{
    QList<JournalEntry> others = m_merged;
    others.removeIf([this](const JournalEntry &observed) {
        return observed.lines.isEmpty() || indexInAuditLog(observed) >= 0;
    });
    return others + m_actions;
}

void RecentActions::readIfOlderThan(std::chrono::milliseconds age)
{
    const QDateTime now = m_now();
    if (!m_journal || m_isReading
        || (m_requested.isValid() && m_requested.msecsTo(now) <= age.count()))
        return;
    m_isReading = true;
    m_requested = now;
    whenDone(m_journal->entries(), this, [this](const Expected<QList<JournalEntry>> &entries) {
        m_isReading = false;
        m_requested = m_now();
        m_actions = entries.value_or(m_actions);
        m_actions.removeIf(
            [this](const JournalEntry &entry) { return entry.cluster != m_cluster; });
        merge();
        emit changed();
    });
}

bool RecentActions::awaitFreshRead()
{
    readIfOlderThan(auditLogPatience);
    return m_isReading && m_requested.msecsTo(m_now()) <= auditLogPatience.count();
}
} // namespace Core
