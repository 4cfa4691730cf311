// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/drbdconf.h"

#include "core/parse/cursor.h"
#include "core/parse/drbdconfreader.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr QByteArrayView marker("#binome-file ");
constexpr qsizetype mostFiles = 512;

QList<DrbdConfFile> filesIn(QByteArrayView text)
{
    Lines lines(text);
    qsizetype from = 0;
    QList<DrbdConfFile> files{{QStringLiteral("drbd.conf"), text, 0, false}};
    while (lines.next() && files.size() < mostFiles) {
        const QByteArrayView line = withoutBlanks(lines.line());
        const qsizetype at = line.data() ? line.data() - text.data() : from;
        if (!line.startsWith(marker))
            continue;
        files.last().text = text.sliced(from, at - from);
        from = at;
        const DrbdConfFile file{QString::fromUtf8(line.sliced(marker.size())), text.sliced(from),
                                lines.number(), false};
        const QByteArrayView before = files.last().text;
        const bool blank = std::all_of(before.begin(), before.end(),
                                       [](char c) { return isBlank(c) || c == '\n' || c == '\r'; });
        if (files.size() == 1 && blank)
            files.last() = file;
        else
            files << file;
    }
    return files;
}
} // namespace

Expected<DrbdConfig> parseDrbdConf(QByteArrayView text)
{
    return parsed([&] { return DrbdConfReader(filesIn(text)).read(); });
}
} // namespace Core
