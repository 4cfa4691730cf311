// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/calendarevent.h"

#include <QHash>
#include <QRegularExpression>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
constexpr int daysSearched = 4 * 366;

QString expandedSchedule(const QString &text)
{
    static const QHash<QString, QString> aliases{
        {u"minutely"_s, u"*:*"_s},       {u"hourly"_s, u"*:0"_s},
        {u"daily"_s, u"0:0"_s},          {u"weekly"_s, u"mon"_s},
        {u"monthly"_s, u"*-1"_s},        {u"quarterly"_s, u"1/3-1"_s},
        {u"semiannually"_s, u"1/6-1"_s}, {u"semi-annually"_s, u"1/6-1"_s},
        {u"yearly"_s, u"1-1"_s},         {u"annually"_s, u"1-1"_s}};
    return aliases.value(text, text);
}

// Parses "*", "*/15", "5", "5/10", "8..18" and "8..18/2", separated by commas. Returns an empty set
// for invalid text.
QSet<int> calendarValues(const QString &text, int lowest, int highest)
{
    static const QRegularExpression form(
        uR"(^(?:\*|(\d{1,4})(?:\.\.(\d{1,4}))?)(?:/(\d{1,4}))?$)"_s);
    QSet<int> values;
    for (const QString &item : text.split(u',')) {
        const QRegularExpressionMatch match = form.match(item);
        const auto numberOr = [&match](int group, int otherwise) {
            return match.hasCaptured(group) ? match.captured(group).toInt() : otherwise;
        };
        const bool isSingle = match.hasCaptured(1) && !match.hasCaptured(3);
        const int first = numberOr(1, lowest);
        const int last = numberOr(2, isSingle ? first : highest);
        const int step = numberOr(3, 1);
        if (!match.hasMatch() || first < lowest || last > highest || first > last || step == 0)
            return {};
        for (int value = first; value <= last; value += step)
            values << value;
    }
    return values;
}

// Returns 0 if the word is not a weekday.
int weekdayNumber(const QString &word)
{
    static const QStringList names{u"monday"_s, u"tuesday"_s,  u"wednesday"_s, u"thursday"_s,
                                   u"friday"_s, u"saturday"_s, u"sunday"_s};
    for (int day = 0; day < names.size(); ++day) {
        if (word == names[day] || word == names[day].first(3))
            return day + 1;
    }
    return 0;
}

// Parses lists such as "mon..fri,sun"; a range may wrap around the week. Returns an empty set for
// invalid text.
QSet<int> calendarWeekdays(const QString &text)
{
    QSet<int> days;
    for (const QString &item : text.split(u',')) {
        const QStringList ends = item.split(u".."_s);
        const int last = weekdayNumber(ends.last());
        int day = weekdayNumber(ends.first());
        if (ends.size() > 2 || day == 0 || last == 0)
            return {};
        for (; day != last; day = day % 7 + 1)
            days << day;
        days << last;
    }
    return days;
}
} // namespace

std::optional<CalendarEvent> CalendarEvent::parse(const QString &text)
{
    CalendarEvent event;
    QString rest = text.simplified().toLower();
    event.m_utc = rest.endsWith(u"utc");
    if (event.m_utc)
        rest = rest.chopped(3).trimmed();
    QStringList parts = expandedSchedule(rest).split(u' ', Qt::SkipEmptyParts);
    if (parts.isEmpty())
        return std::nullopt;
    if (parts.first().front().isLetter()) {
        event.m_weekdays = calendarWeekdays(parts.takeFirst());
        if (event.m_weekdays.isEmpty())
            return std::nullopt;
    }
    if (parts.value(0).contains(u'-') && !event.readDate(parts.takeFirst()))
        return std::nullopt;
    if (!parts.isEmpty() && !event.readTime(parts.takeFirst()))
        return std::nullopt;
    return parts.isEmpty() ? std::optional(event) : std::nullopt;
}

bool CalendarEvent::readDate(const QString &text)
{
    QStringList fields = text.split(u'-');
    if (fields.size() == 2)
        fields.prepend(u"*"_s);
    if (fields.size() != 3)
        return false;
    const bool everyYear = fields[0] == u"*";
    if (!everyYear)
        m_years = calendarValues(fields[0], 0, 2199);
    m_months = calendarValues(fields[1], 1, 12);
    m_days = calendarValues(fields[2], 1, 31);
    return (everyYear || !m_years.isEmpty()) && !m_months.isEmpty() && !m_days.isEmpty();
}

bool CalendarEvent::readTime(const QString &text)
{
    QStringList fields = text.split(u':');
    if (fields.size() == 1)
        fields.prepend(u"*"_s);
    if (fields.size() > 3 || (fields.size() == 3 && calendarValues(fields[2], 0, 59).isEmpty()))
        return false;
    QList<int> hours = calendarValues(fields[0], 0, 23).values();
    QList<int> minutes = calendarValues(fields[1], 0, 59).values();
    std::sort(hours.begin(), hours.end());
    std::sort(minutes.begin(), minutes.end());
    m_times.resize(hours.size() * minutes.size());
    QTime *time = m_times.data();
    for (const int hour : std::as_const(hours)) {
        for (const int minute : std::as_const(minutes))
            *time++ = QTime(hour, minute);
    }
    return !m_times.isEmpty();
}

bool CalendarEvent::runsOn(QDate date) const
{
    const auto allows = [](const QSet<int> &values, int candidate) {
        return values.isEmpty() || values.contains(candidate);
    };
    return allows(m_weekdays, date.dayOfWeek()) && allows(m_years, date.year())
        && allows(m_months, date.month()) && allows(m_days, date.day());
}

QDateTime CalendarEvent::nextRunAfter(const QDateTime &time) const
{
    const QDateTime from = time.toOffsetFromUtc(m_utc ? 0 : time.offsetFromUtc());
    for (int days = 0; days < daysSearched; ++days) {
        const QDate date = from.date().addDays(days);
        const auto run = days == 0 ? std::upper_bound(m_times.begin(), m_times.end(), from.time())
                                   : m_times.begin();
        if (run != m_times.end() && runsOn(date))
            return {date, *run, Qt::OffsetFromUTC, from.offsetFromUtc()};
    }
    return {};
}

QDateTime CalendarEvent::lastRunUntil(const QDateTime &time) const
{
    const QDateTime from = time.toOffsetFromUtc(m_utc ? 0 : time.offsetFromUtc());
    for (int days = 0; days < daysSearched; ++days) {
        const QDate date = from.date().addDays(-days);
        const auto later = days == 0 ? std::upper_bound(m_times.begin(), m_times.end(), from.time())
                                     : m_times.end();
        if (later != m_times.begin() && runsOn(date))
            return {date, *std::prev(later), Qt::OffsetFromUTC, from.offsetFromUtc()};
    }
    return {};
}
} // namespace Core
