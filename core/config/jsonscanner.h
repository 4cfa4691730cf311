// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <QHash>

// The structure of a hand-written JSON object. QJsonDocument still reads the values, but it accepts
// no comments, and reports neither the positions of keys nor duplicates.
namespace Core
{
struct JsonRemark {
    qsizetype offset = 0;
    Message text;
};

struct JsonScan {
    QByteArray strictText; // with spaces in place of comments and trailing commas
    QHash<QString, qsizetype> offsets; // of each key and list item, by its path
    QList<JsonRemark> warnings; // at most 20
};

// `text` is UTF-8 with LF. Objects and lists may be nested 100 deep.
tl::expected<JsonScan, JsonRemark> scanJson(const QByteArray &text);
} // namespace Core
