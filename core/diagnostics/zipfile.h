// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <QDateTime>
#include <QList>

namespace Core
{
struct ArchiveFile {
    QString name; // a path with '/', relative
    QByteArray bytes;
};

// Builds a portable .zip: deflate, UTF-8 names, and one timestamp for all files. Fails with Refused
// for more than 65535 files or 4 GiB, the limits of the basic format. Any thread. Source: PKWARE,
// APPNOTE 6.3, sections 4.3 and 4.4.
Expected<QByteArray> buildZipArchive(const QList<ArchiveFile> &files, const QDateTime &at);

quint32 crc32(QByteArrayView bytes); // as in zip and gzip (ISO 3309)
} // namespace Core
