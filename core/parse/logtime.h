// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>

#include <chrono>
#include <optional>

namespace Core
{
class Cursor;

// 1 to 12 for an abbreviated month name, else 0. Programs use the machine's locale; English, French
// and German are recognized.
int monthOf(QByteArrayView word);

// The length of the timestamp that starts a log line, including the space after it, or 0. Accepts
// "2026-03-02 10:00:00", "2026-03-02T10:00:00.123+01:00", "Mar  2 10:00:00" and "10:00:00", each
// also in brackets.
qsizetype leadingTimestampLength(QByteArrayView line);

// Reads a duration such as "0:04:08", with any number of digits for the hours. Returns nullopt if
// there is no duration.
std::optional<std::chrono::seconds> durationAt(Cursor &cursor);
} // namespace Core
