// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/textfile.h"

#include "core/base/wideencoding.h"
#include "core/config/safefile.h"

#include <algorithm>

namespace Core
{
namespace
{
// wideEncoding() requires an ASCII start, which a password may lack. UTF-8 text has no zero byte.
std::optional<QStringConverter::Encoding> unmarkedUtf16(const QByteArray &bytes)
{
    if (bytes.size() < 4 || bytes.size() % 2 != 0)
        return std::nullopt;
    if (bytes.at(1) == '\0' && bytes.endsWith('\0'))
        return QStringConverter::Utf16LE;
    if (bytes.startsWith('\0') && bytes.at(bytes.size() - 2) == '\0')
        return QStringConverter::Utf16BE;
    return std::nullopt;
}
} // namespace

QByteArray normalizedText(const QByteArray &bytes)
{
    const QByteArray utf8Mark = "\xEF\xBB\xBF";
    std::optional<QStringConverter::Encoding> wide = wideEncoding(bytes);
    if (!wide)
        wide = unmarkedUtf16(bytes);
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
    // Earlier releases accepted any bytes, and an upgrade must not stop a watcher.
    const QString text
        = content->isValidUtf8() ? QString::fromUtf8(*content) : QString::fromLatin1(*content);
    QStringList lines = text.split(u'\n', Qt::SkipEmptyParts);
    // A line that only looks empty must not become the password of the second node.
    if (!text.trimmed().isEmpty())
        lines.removeIf([](const QString &line) { return line.trimmed().isEmpty(); });
    const QString secrets = lines.join(QString());
    const auto isControl
        = [](QChar character) { return character.category() == QChar::Other_Control; };
    if (std::ranges::any_of(secrets, isControl))
        return failure(ErrorKind::ParseFailed,
                       Message::tr("%1 contains a control character.", {path}));
    return lines;
}
} // namespace Core
