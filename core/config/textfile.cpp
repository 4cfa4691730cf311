// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/textfile.h"

#include "core/base/wideencoding.h"
#include "core/config/safefile.h"

#include <algorithm>

namespace Core
{
QByteArray normalizedText(const QByteArray &bytes)
{
    const QByteArray utf8Mark = "\xEF\xBB\xBF";
    const std::optional<QStringConverter::Encoding> wide = wideEncoding(bytes);
    QByteArray text = wide ? convertedToUtf8(bytes, *wide) : bytes;
    if (text.startsWith(utf8Mark))
        text.remove(0, utf8Mark.size());
    return text.replace("\r\n", "\n").replace('\r', '\n');
}

Expected<QStringList> readSecretLines(const QString &path)
{
    const Expected<QByteArray> content = readSmallFile(path).map(normalizedText);
    if (!content)
        return tl::unexpected(content.error());
    if (!content->isValidUtf8())
        return failure(ErrorKind::ParseFailed,
                       Message::tr("%1 is neither UTF-8 nor UTF-16. Save it as UTF-8.", {path}));
    const QString text = QString::fromUtf8(*content);
    const auto isControl
        = [](QChar one) { return one != u'\n' && one.category() == QChar::Other_Control; };
    if (std::ranges::any_of(text, isControl))
        return failure(ErrorKind::ParseFailed,
                       Message::tr("%1 contains a control character.", {path}));
    return text.split(u'\n', Qt::SkipEmptyParts);
}
} // namespace Core
