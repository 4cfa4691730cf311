// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <QHash>
#include <QJsonObject>

namespace Core
{
// A JSON object that may be hand-written. It can have comments, trailing commas, and any encoding
// of textfile.h. No message quotes a value, which may be a secret.
class JsonFile
{
public:
    // Fails with ParseFailed, which gives the line, the column and the reason.
    static Expected<JsonFile> parse(const QByteArray &bytes);

    const QJsonObject &root() const { return m_root; }
    // Duplicate keys and stray backslashes, with their positions.
    const MessageList &warnings() const { return m_warnings; }
    // Adds the line and column of the error's key, or of the nearest object if the key is missing.
    Error withKeyPosition(Error error) const;

private:
    Error withOffsetPosition(Error error, qsizetype offset) const;

    QByteArray m_text;
    QJsonObject m_root;
    QHash<QString, qsizetype> m_offsets; // by path, such as "machines[1].port"
    MessageList m_warnings;
};
} // namespace Core
