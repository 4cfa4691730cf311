// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/diagnostics/addressmap.h"
#include "core/diagnostics/outputspans.h"

#include <QMap>
#include <QSet>
#include <QStringList>

namespace Core
{
// Anonymizes the output of any tool, without knowing the names in it: every word that is not public
// (isPublicWord) is replaced. Punctuation and plain numbers are kept.
//
// A word gets the same replacement everywhere, so "web" and "web-clone" stay related. The case and
// the alphabetical order of the replaced words are kept. Use it from one thread.
class Pseudonyms
{
public:
    // Pass every text through replaced() or replacedName() once, and then call this function. Only
    // later results are usable.
    // `keptName` is a name of public words. The replaced words stay on their side of it in
    // alphabetical order. May be empty.
    void assign(const QString &keptName = {});
    void replaceNumber(qint64 number, qint64 replacement); // for a number derived from a name

    QString replaced(const QString &text);
    QString replacedName(const QString &name); // also replaces public words, except "root"

private:
    QString replacedSpans(QString text, SpanKind other);
    QString replacedSpan(const OutputSpan &span);
    QString replacedWords(const OutputSpan &span);
    QString replacedCompound(const QString &compound, SpanKind kind);
    QString replacedDigits(const QString &digits, qsizetype shortestPrivate);
    QString replacedWord(const QString &word);
    QString replacedIpv4(const QString &text);
    QString replacedIdentifier(const QString &identifier);
    qsizetype serialOf(const QString &value); // from 1, equal for equal values

    QMap<QString, QString> m_words; // by lower-case word; the values are empty before assign()
    QHash<QString, QString> m_numbers;
    QHash<QString, qsizetype> m_serials;
    QSet<QString> m_generations; // without the last digit, which holds the role
    AddressMap m_addresses;
};
} // namespace Core
