// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/parse/cursor.h"

#include <QJsonDocument>

// Parses a tool's JSON. Errors include a line number, although Qt's JSON values have none.
namespace Core
{
QJsonDocument readJson(QByteArrayView text); // throws a failure
// Returns a ParseFailed error at the first occurrence of `key`, or else at the start of the text.
tl::unexpected<Error> failureAtKey(QByteArrayView text, const QString &key, Message expected);
Message expectedObjectMessage(const char *key); // a text for `expected`
} // namespace Core
