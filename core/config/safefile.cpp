// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/safefile.h"

#include "core/base/privatefile.h"
#include "core/base/wholefile.h"

#include <QDir>
#include <QFileInfo>

namespace Core
{
namespace
{
constexpr qint64 largest = 4 * 1024 * 1024;
} // namespace

QString backupOf(const QString &path)
{
    return path + QStringLiteral(".bak");
}

Expected<QByteArray> readSmallFile(const QString &path)
{
    QFile file(path);
    const QByteArray content
        = file.open(QIODevice::ReadOnly) ? file.read(largest + 1) : QByteArray();
    if (file.error() == QFileDevice::NoError && content.size() <= largest)
        return content;
    if (content.size() > largest)
        return failure(ErrorKind::Storage,
                       Message::tr("%1 is larger than the limit of %2.", {path, Bytes{largest}}));
    return failure(ErrorKind::Storage, Message::tr("%1 cannot be read.", {path}),
                   file.errorString());
}

Expected<void> replaceFile(const QString &path, const QByteArray &content, const Valid &valid)
{
    QDir().mkpath(QFileInfo(path).absolutePath()); // the write reports any failure
    const Expected<QByteArray> before = readSmallFile(path);
    if (before && *before == content)
        return {};
    if (before && valid(*before)) {
        if (Expected<void> kept = writeAtomically(backupOf(path), *before, ownerOnly); !kept)
            return kept;
    }
    return writeAtomically(path, content, ownerOnly);
}
} // namespace Core
