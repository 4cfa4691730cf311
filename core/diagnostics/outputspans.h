// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QString>

namespace Core
{
enum class SpanKind : quint8 {
    Words, // each word is kept only if it is in the vocabulary
    Name, // a name by its position, even if it is in the vocabulary
    FreeText, // a comment or a description
    Technical, // flags, times and counters that look like names
    Generations, // DRBD's random identifiers, whose bits have a meaning
    Uuid,
    Mac,
    Ipv4,
    Ipv6,
};

struct OutputSpan {
    SpanKind kind = SpanKind::Words;
    QString text;
};

// Splits the output of any tool into consecutive spans, for Pseudonyms. Text that is not recognized
// has the kind `other`. Pure; any thread.
QList<OutputSpan> spansOf(const QString &text, SpanKind other);
} // namespace Core
