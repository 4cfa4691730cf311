// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/messagecatalog.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace Core
{
namespace
{
QByteArray builtInCatalogText()
{
    QFile file(QStringLiteral(":/messages/messages.jsonl"));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}
} // namespace

MessageCatalog::MessageCatalog(const QByteArray &jsonLines)
{
    for (const QByteArray &line : jsonLines.split('\n')) {
        const QJsonObject entry = QJsonDocument::fromJson(line).object();
        const QString code = entry.value(u"code").toString();
        if (code.isEmpty())
            continue;
        const QByteArray sentence = entry.value(u"text").toString().toUtf8();
        m_sentenceByCode.insert(code, sentence);
        m_codeBySentence.insert(sentence, code);
        for (const QJsonValue value : entry.value(u"former").toArray()) {
            // A former sentence can be in use again under another code, which takes precedence.
            const QByteArray former = value.toString().toUtf8();
            if (!m_codeBySentence.contains(former))
                m_codeBySentence.insert(former, code);
        }
    }
}

const MessageCatalog &MessageCatalog::builtIn()
{
    static const MessageCatalog catalog(builtInCatalogText());
    return catalog;
}

QString MessageCatalog::codeOf(const QByteArray &sentence) const
{
    return m_codeBySentence.value(sentence);
}

const char *MessageCatalog::latestSentence(const QString &code,
                                           const QByteArray &storedSentence) const
{
    auto found = m_sentenceByCode.constFind(code);
    if (found == m_sentenceByCode.cend())
        found = m_sentenceByCode.constFind(codeOf(storedSentence));
    return found == m_sentenceByCode.cend() ? nullptr : found->constData();
}

QString codeOf(const Message &message)
{
    return MessageCatalog::builtIn().codeOf(message.source);
}
} // namespace Core
