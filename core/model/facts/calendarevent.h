// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDateTime>
#include <QSet>

#include <optional>

namespace Core
{
// A schedule of Proxmox VE, "[WEEKDAYS] [[YEARS-]MONTHS-DAYS] [[HOURS:]MINUTES[:SECONDS]] [UTC]" or
// a word such as "daily". Seconds are ignored, since the scheduler wakes once a minute.
class CalendarEvent
{
public:
    static std::optional<CalendarEvent> parse(const QString &text);

    // The schedule is read at the UTC offset of the argument. Returns an invalid time if there is
    // no run within four years.
    QDateTime nextRunAfter(const QDateTime &time) const;
    QDateTime lastRunUntil(const QDateTime &time) const;

private:
    bool readDate(const QString &text);
    bool readTime(const QString &text);
    bool runsOn(QDate date) const;

    // An empty set allows every value.
    QSet<int> m_weekdays; // Monday is 1
    QSet<int> m_years;
    QSet<int> m_months;
    QSet<int> m_days;
    QList<QTime> m_times{QTime(0, 0)}; // ascending
    bool m_utc = false;
};
} // namespace Core
