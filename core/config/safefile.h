// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <functional>

// Small files that must survive a crash or a full disk during a write. QSaveFile replaces them
// atomically, and the previous version is kept as .bak.
namespace Core
{
using Valid = std::function<bool(const QByteArray &content)>;

// Fails with Storage if the file cannot be read or is larger than 4 MiB.
Expected<QByteArray> readSmallFile(const QString &path);

// Fails with Storage if the file cannot be written; it and its .bak are then unchanged. The old
// content becomes the .bak only if it is valid, so a damaged file never replaces a good backup.
Expected<void> replaceFile(const QString &path, const QByteArray &content, const Valid &valid);

QString backupOf(const QString &path);
} // namespace Core
