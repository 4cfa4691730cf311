// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/message.h"

#include <QByteArray>
#include <QHash>
#include <QString>

namespace Core
{
// Maps sentences to the stable codes under which they are stored, so that stored data survives a
// change of wording. See "Stored messages" in docs/architecture.md. Immutable; any thread.
class MessageCatalog
{
public:
    // `jsonLines` has the format of translations/messages.jsonl. Invalid lines are ignored.
    explicit MessageCatalog(const QByteArray &jsonLines);
    static const MessageCatalog &builtIn();

    // The code of a current, former or retired sentence. Empty if the sentence has none.
    QString codeOf(const QByteArray &sentence) const;
    // The latest wording of a stored message. Data from older releases has no code and is matched
    // by its sentence. Null if both are unknown; otherwise valid as long as the catalog.
    const char *latestSentence(const QString &code, const QByteArray &storedSentence) const;

private:
    QHash<QString, QByteArray> m_sentenceByCode;
    QHash<QByteArray, QString> m_codeBySentence;
};

// Empty for a message that is not translated, such as message("%1", ...).
QString codeOf(const Message &message);
} // namespace Core
