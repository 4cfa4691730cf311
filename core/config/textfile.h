// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <QStringList>

// Text files as editors save them: UTF-8 or UTF-16, with or without a byte-order mark, and with
// any line ends.
namespace Core
{
QByteArray normalizedText(const QByteArray &bytes); // UTF-8 with LF, without a mark

// The lines of a file of secrets, without the empty ones. Any other encoding is read as Latin-1.
// Fails with ParseFailed if there is a control character. The error never quotes the content.
Expected<QStringList> readSecretLines(const QString &path);
} // namespace Core
