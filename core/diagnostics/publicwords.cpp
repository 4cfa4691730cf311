// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/diagnostics/publicwords.h"

#include <QFile>
#include <QRegularExpression>
#include <QSet>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
QSet<QString> readPublicWords()
{
    QSet<QString> words;
    for (const QString &name : {u":/vocabulary/binome.words"_s, u":/vocabulary/tools.words"_s}) {
        QFile file(name);
        if (!file.open(QIODevice::ReadOnly))
            continue;
        while (!file.atEnd()) {
            const QString line = QString::fromUtf8(file.readLine()).simplified();
            if (line.startsWith(u'#'))
                continue;
            for (const QString &word : line.split(u' ', Qt::SkipEmptyParts))
                words << word;
        }
    }
    return words;
}
} // namespace

bool isPublicWord(const QString &word)
{
    static const QSet<QString> words = readPublicWords();
    static const QRegularExpression disk(uR"(\A(?:sd|hd|vd|xvd)[a-z]\d{0,2}\z)"_s);
    // A longer number after a letter is more likely a serial number than an index.
    static const QRegularExpression number(uR"(\A\d+|(?<!\d)\d{1,4}(?!\d))"_s);
    QString lower = word.toLower();
    return words.contains(lower) || lower.contains(disk)
        || words.contains(lower.replace(number, u"N"_s));
}
} // namespace Core
