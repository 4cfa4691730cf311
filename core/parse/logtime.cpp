// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/logtime.h"

#include "core/parse/cursor.h"

#include <algorithm>
#include <array>

namespace Core
{
namespace
{
constexpr std::array<QByteArrayView, 12> months{
    "Jan|janv", "Feb|févr",      "Mar|mars|Mär", "Apr|avril|avr", "May|mai|Mai", "Jun|juin",
    "Jul|juil", "Aug|août|aout", "Sep|sept",     "Oct|oct|Okt",   "Nov|nov",     "Dec|déc|Dez"};

bool skipDate(Cursor &cursor)
{
    Cursor date = cursor;
    const bool day = date.digits().size() == 4 && date.skip('-') && date.digits().size() == 2
        && date.skip('-') && date.digits().size() == 2 && (date.skip(' ') || date.skip('T'));
    if (day)
        cursor = date;
    return day;
}

// "Mar  2 ", or "2 mars " in a French locale.
bool skipMonthAndDay(Cursor &cursor)
{
    Cursor date = cursor;
    const bool dayFirst = !date.digits().isEmpty() && date.skip(' ');
    const QByteArrayView month = date.word();
    date.skipBlanks();
    const bool day = dayFirst || (!date.digits().isEmpty() && date.skip(' '));
    if (!day || monthOf(month) == 0) // checked last: few lines get this far
        return false;
    cursor = date;
    return true;
}

bool skipClock(Cursor &cursor)
{
    for (int part = 0; part < 3; ++part) {
        if ((part > 0 && !cursor.skip(':')) || cursor.digits().size() != 2)
            return false;
    }
    if (cursor.skip('.') || cursor.skip(','))
        cursor.digits();
    if (cursor.skip('+') || cursor.skip('-')) { // "+0100" or "+01:00"
        cursor.digits();
        if (cursor.skip(':'))
            cursor.digits();
    }
    cursor.skip('Z');
    return true;
}
} // namespace

int monthOf(QByteArrayView word)
{
    if (word.endsWith('.'))
        word.chop(1);
    const auto month = std::find_if(months.begin(), months.end(),
                                    [word](QByteArrayView names) { return isOneOf(word, names); });
    return month == months.end() ? 0 : int(month - months.begin()) + 1;
}

qsizetype leadingTimestampLength(QByteArrayView line)
{
    Cursor cursor(line);
    const bool bracket = cursor.skip('[');
    if (!skipDate(cursor))
        skipMonthAndDay(cursor);
    const bool ends = skipClock(cursor) && (!bracket || cursor.skip(']'))
        && (cursor.atEnd() || cursor.skip(' '));
    return ends ? cursor.column() - 1 : 0;
}

std::optional<std::chrono::seconds> durationAt(Cursor &cursor)
{
    const std::optional<quint32> hours = cursor.number<quint32>();
    const bool first = cursor.skip(':');
    const std::optional<quint16> minutes = cursor.number<quint16>();
    const bool second = cursor.skip(':');
    const std::optional<quint16> seconds = cursor.number<quint16>();
    if (!hours || !first || !minutes || !second || !seconds || *minutes > 59 || *seconds > 59)
        return std::nullopt;
    return std::chrono::hours(*hours) + std::chrono::minutes(*minutes)
        + std::chrono::seconds(*seconds);
}
} // namespace Core
