// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/clusterconf/secretmask.h"

#include "core/base/secretpatterns.h"

#include <QRegularExpression>

#include <algorithm>
#include <utility>

namespace Core
{
namespace
{
// A secret can contain text that looks like another one.
QList<TextRange> withoutOverlaps(QList<TextRange> ranges)
{
    std::ranges::sort(ranges, {}, &TextRange::start);
    QList<TextRange> merged;
    for (const TextRange &range : std::as_const(ranges)) {
        if (merged.isEmpty() || merged.last().end() <= range.start)
            merged << range;
        else
            merged.last().size = std::max(merged.last().end(), range.end()) - merged.last().start;
    }
    return merged;
}
} // namespace

bool isSecret(QStringView attributeName)
{
    static const QRegularExpression name(secretNamePattern() + u'$',
                                         QRegularExpression::CaseInsensitiveOption);
    return name.match(attributeName.toString()).hasMatch() && !attributeName.endsWith(u"_script");
}

QList<TextRange> secretRanges(QStringView text)
{
    // The quotes are not part of the value. An unclosed value extends to the end of the text.
    static const QRegularExpression pairs(
        QStringLiteral(R"(([\w.-]*%1)\s*=\s*)"
                       R"((?:"([^"]*)|'([^']*)|((?:(?!/?>)[^\s"'])+)))")
            .arg(secretNamePattern()),
        QRegularExpression::CaseInsensitiveOption);
    const QString all = QString::fromRawData(text.data(), text.size());
    QList<TextRange> found;
    for (auto matches = pairs.globalMatch(all); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        const int value = match.lastCapturedIndex();
        if (isSecret(match.capturedView(1)) && match.capturedLength(value) > 0)
            found.append({match.capturedStart(value), match.capturedLength(value)});
    }
    for (const QRegularExpression &form : otherSecretForms()) {
        for (const QRegularExpressionMatch &match : form.globalMatch(all))
            found.append({match.capturedEnd(1), match.capturedEnd() - match.capturedEnd(1)});
    }
    return withoutOverlaps(std::move(found));
}

QString masked(const QString &text)
{
    QString shown;
    qsizetype at = 0;
    for (const TextRange &secret : secretRanges(text)) {
        shown += QStringView(text).sliced(at, secret.start - at);
        shown += QStringLiteral("***");
        shown += QString(QStringView(text).sliced(secret.start, secret.size).count(u'\n'), u'\n');
        at = secret.end();
    }
    shown += QStringView(text).sliced(at);
    return shown;
}
} // namespace Core
