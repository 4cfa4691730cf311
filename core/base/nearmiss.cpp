// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/nearmiss.h"

#include <algorithm>
#include <numeric>
#include <utility>
#include <vector>

namespace Core
{
namespace
{
QString comparableWord(const QString &word)
{
    return word.toLower().removeIf([](QChar character) { return !character.isLetterOrNumber(); });
}

// Insertions, deletions, replacements, and swaps of two neighbours.
qsizetype editDistance(const QString &from, const QString &to)
{
    std::vector<qsizetype> row(to.size() + 1);
    std::iota(row.begin(), row.end(), 0);
    std::vector<qsizetype> previous = row;
    for (qsizetype i = 1; i <= from.size(); ++i) {
        const std::vector<qsizetype> beforePrevious = std::exchange(previous, row);
        row[0] = i;
        for (qsizetype j = 1; j <= to.size(); ++j) {
            const qsizetype replaced = previous[j - 1] + (from[i - 1] == to[j - 1] ? 0 : 1);
            row[j] = std::min({replaced, previous[j] + 1, row[j - 1] + 1});
            if (i > 1 && j > 1 && from[i - 1] == to[j - 2] && from[i - 2] == to[j - 1])
                row[j] = std::min(row[j], beforePrevious[j - 2] + 1);
        }
    }
    return row.back();
}
} // namespace

QString closestSpelling(const QString &word, const QStringList &candidates)
{
    constexpr qsizetype longestWord = 64;
    constexpr qsizetype shortestPrefix = 4;
    const QString typed = comparableWord(word.left(longestWord));
    QString best;
    qsizetype bestDistance = longestWord;
    for (const QString &candidate : candidates) {
        const QString known = comparableWord(candidate);
        const qsizetype distance = editDistance(typed, known);
        const qsizetype shorter = std::min(typed.size(), known.size());
        const bool isPrefix
            = shorter >= shortestPrefix && typed.first(shorter) == known.first(shorter);
        const bool isClose = distance <= std::min<qsizetype>(2, known.size() / 3);
        if ((isClose || isPrefix) && distance < bestDistance) {
            best = candidate;
            bestDistance = distance;
        }
    }
    return best;
}

bool resemblesJumpHost(const QString &key)
{
    static const QStringList names{QStringLiteral("jumpHost"),    QStringLiteral("proxyJump"),
                                   QStringLiteral("sshJumpHost"), QStringLiteral("jumpServer"),
                                   QStringLiteral("bastionHost"), QStringLiteral("proxyCommand")};
    const QString word = comparableWord(key);
    if ((word.contains(u"jump") && !word.contains(u"jumper")) || word.contains(u"bastion"))
        return true;
    // Two edits that include the first letter make another word, such as "snmpHost".
    const QString meant = comparableWord(closestSpelling(key, names));
    return !meant.isEmpty() && (word.startsWith(meant.front()) || editDistance(word, meant) <= 1);
}
} // namespace Core
