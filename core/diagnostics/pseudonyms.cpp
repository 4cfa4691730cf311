// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/diagnostics/pseudonyms.h"

#include "core/diagnostics/publicwords.h"

#include <QHostAddress>
#include <QRegularExpression>
#include <QtEndian>

#include <algorithm>
#include <limits>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
constexpr qsizetype generationDigits = 16;
constexpr int alphabetSize = 26;

const QRegularExpression &wordPattern()
{
    static const QRegularExpression pattern(uR"([0-9A-Za-z\x{80}-\x{10ffff}]+)"_s);
    return pattern;
}

template <typename Replace>
QString withMatchesReplaced(const QString &text, const QRegularExpression &pattern, Replace replace)
{
    QString result;
    qsizetype done = 0;
    for (const QRegularExpressionMatch &match : pattern.globalMatch(text)) {
        result += text.mid(done, match.capturedStart() - done);
        result += replace(match.captured());
        done = match.capturedEnd();
    }
    return result + text.mid(done);
}

bool isDecimalWord(const QString &word)
{
    return std::ranges::all_of(word, [](QChar c) { return c >= u'0' && c <= u'9'; });
}

bool hasPrivateWord(const QString &text)
{
    for (auto matches = wordPattern().globalMatch(text); matches.hasNext();) {
        const QString word = matches.next().captured();
        if (!isDecimalWord(word) && !isPublicWord(word))
            return true;
    }
    return false;
}

QString lettersOfRank(qsizetype rank, qsizetype count)
{
    QString letters;
    for (qsizetype capacity = 1; capacity < count || letters.size() < 2; capacity *= alphabetSize) {
        letters.prepend(QChar(u'a' + int(rank % alphabetSize)));
        rank /= alphabetSize;
    }
    return letters;
}

// "node" for "node1" and "node02", whose numbers are kept. Words such as "node100" or "node1a" are
// replaced as a whole, and then so are the others with those letters, to keep them in order.
QMap<QString, QString> stemsOfWords(const QStringList &words)
{
    static const QRegularExpression parts(uR"(\A(\D*)(\d{0,2}\z)?)"_s);
    QSet<QString> irregular;
    for (const QString &word : words) {
        const QRegularExpressionMatch match = parts.match(word);
        if (match.capturedEnd() < word.size())
            irregular << match.captured(1);
    }
    QMap<QString, QString> stems;
    for (const QString &word : words) {
        const QString letters = parts.match(word).captured(1);
        stems.insert(word, irregular.contains(letters) ? word : letters);
    }
    return stems;
}
} // namespace

void Pseudonyms::assign(const QString &keptName)
{
    const QMap<QString, QString> stems = stemsOfWords(m_words.keys());
    QStringList order = stems.values();
    order.removeDuplicates();
    order.sort();
    for (const auto &[word, stem] : stems.asKeyValueRange()) {
        const qsizetype rank = std::ranges::lower_bound(order, stem) - order.begin();
        const QString prefix = stem < keptName.toLower() ? u"aq"_s : u"zq"_s;
        m_words[word] = prefix + lettersOfRank(rank, order.size()) + word.mid(stem.size());
    }
}

void Pseudonyms::replaceNumber(qint64 number, qint64 replacement)
{
    m_numbers.insert(QString::number(number), QString::number(replacement));
}

QString Pseudonyms::replaced(const QString &text)
{
    return replacedSpans(text, SpanKind::Words);
}

QString Pseudonyms::replacedName(const QString &name)
{
    return replacedSpans(name, SpanKind::Name);
}

QString Pseudonyms::replacedSpans(QString text, SpanKind other)
{
    // An escaped letter is part of its word. Replacing only its digits would break the JSON or XML.
    static const QRegularExpression escapedLetter(
        uR"(\\u[0-9A-Fa-f]{4}|&#(?:\d{3,}|x[0-9A-Fa-f]+);)"_s);
    QString result;
    for (const OutputSpan &span : spansOf(text.replace(escapedLetter, u"\u00e9"_s), other))
        result += replacedSpan(span);
    return result;
}

QString Pseudonyms::replacedSpan(const OutputSpan &span)
{
    switch (span.kind) {
    case SpanKind::Words:
    case SpanKind::Name:
        return replacedWords(span);
    case SpanKind::FreeText: // numbered, so that files that differ in a comment still differ
        return u"omitted"_s + QString::number(serialOf(span.text));
    case SpanKind::Technical:
        return span.text;
    case SpanKind::Generations:
        for (const QString &generation : span.text.split(u':'))
            m_generations << generation.left(generationDigits - 1);
        return span.text;
    case SpanKind::Uuid:
    case SpanKind::Mac:
        return replacedIdentifier(span.text);
    case SpanKind::Ipv4:
        return replacedIpv4(span.text);
    case SpanKind::Ipv6:
        return m_addresses.ipv6(span.text);
    }
    return {};
}

QString Pseudonyms::replacedWords(const OutputSpan &span)
{
    static const QRegularExpression compound(uR"([-_0-9A-Za-z\x{80}-\x{10ffff}]+)"_s);
    return withMatchesReplaced(span.text, compound, [this, &span](const QString &text) {
        return replacedCompound(text, span.kind);
    });
}

// A number is private only as part of a name, such as "customer-48213".
QString Pseudonyms::replacedCompound(const QString &compound, SpanKind kind)
{
    const bool isName = kind == SpanKind::Name;
    qsizetype shortestPrivate = std::numeric_limits<qsizetype>::max();
    if (isName || hasPrivateWord(compound))
        shortestPrivate = isName && isDecimalWord(compound) ? 4 : 5;
    return withMatchesReplaced(compound, wordPattern(), [&](const QString &word) {
        if (isDecimalWord(word))
            return replacedDigits(word, shortestPrivate);
        const bool isKept = isName ? word == u"root" : isPublicWord(word);
        return isKept ? word : replacedWord(word);
    });
}

QString Pseudonyms::replacedDigits(const QString &digits, qsizetype shortestPrivate)
{
    if (m_numbers.contains(digits) || digits.size() < shortestPrivate)
        return m_numbers.value(digits, digits);
    return replacedIdentifier(digits);
}

QString Pseudonyms::replacedWord(const QString &word)
{
    static const QRegularExpression checksum(uR"(\A[0-9A-Fa-f]{12,}\z)"_s);
    if (word.size() == generationDigits && m_generations.contains(word.chopped(1).toUpper()))
        return word;
    if (word.contains(checksum))
        return replacedIdentifier(word);
    QString replacement = m_words[word.toLower()];
    if (replacement.isEmpty()) // not learned
        return u"zq"_s;
    if (word.front().isUpper())
        replacement[0] = replacement[0].toUpper();
    if (word.sliced(1) != word.sliced(1).toLower())
        replacement[1] = replacement[1].toUpper();
    return replacement;
}

QString Pseudonyms::replacedIpv4(const QString &text)
{
    static const QRegularExpression separator(u"[._-]"_s);
    constexpr quint32 highBit = 0x80000000;
    quint32 address = 0;
    for (const QString &octet : text.split(separator))
        address = address << 8 | octet.toUInt();
    const quint32 moved = m_addresses.ipv4(address);
    if (moved == address)
        return text;
    // corosync derives a missing node id from the address, and may clear its highest bit. The
    // number of a network such as 10.0.0.0 could be any size or duration.
    if ((address & 0xff) != 0 && (address & 0x7f000000) != 0) {
        replaceNumber(address, (moved & ~highBit) | (address & highBit));
        replaceNumber(address & ~highBit, moved & ~highBit);
        replaceNumber(qbswap(address), qbswap(moved));
    }
    return QHostAddress(moved).toString().replace(u'.', text.at(text.indexOf(separator)));
}

// Keeps the length and the separators, which parsers check.
QString Pseudonyms::replacedIdentifier(const QString &identifier)
{
    if (std::ranges::none_of(identifier, [](QChar c) { return c.isLetterOrNumber() && c != u'0'; }))
        return identifier;
    qsizetype serial = serialOf(identifier.toLower());
    QString result = identifier;
    for (qsizetype i = result.size() - 1; i > 0; --i) {
        if (!result.at(i).isLetterOrNumber())
            continue;
        result[i] = QChar(u'0' + int(serial % 10));
        serial /= 10;
    }
    result[0] = u'1';
    return result;
}

qsizetype Pseudonyms::serialOf(const QString &value)
{
    if (!m_serials.contains(value))
        m_serials.insert(value, m_serials.size() + 1);
    return m_serials.value(value);
}
} // namespace Core
