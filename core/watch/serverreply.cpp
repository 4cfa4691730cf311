// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/serverreply.h"

#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

namespace Watch
{
namespace
{
using namespace Qt::StringLiterals;

constexpr qsizetype longestExcerpt = 300;
constexpr qsizetype examinedReplyBytes = 16 * 1024;
constexpr qsizetype recognizedSecretPrefix = 12; // a server may shorten the text that it quotes

QStringList secretsInUrl(const QUrl &url)
{
    QStringList secrets{url.password(), url.query(QUrl::FullyEncoded)};
    if (url.path().size() > 1)
        secrets << url.path() << url.path(QUrl::FullyEncoded);
    // Masking words such as "message" or "v2" would garble the explanation.
    static const QRegularExpression separator(u"[/&=]"_s);
    static const QRegularExpression plainWord(uR"(\A([a-z]{0,11}|.{0,3})\z)"_s);
    for (const QString &part :
         QString(url.path() + u'/' + url.query(QUrl::FullyDecoded)).split(separator)) {
        if (!plainWord.match(part).hasMatch())
            secrets << part;
    }
    return secrets;
}

// Every form in which a secret is sent or may be quoted.
QStringList secretFormsOf(const Server &server)
{
    const QUrl url(server.url);
    QStringList secrets = server.otherSecrets + QStringList{server.password, server.token};
    secrets << secretsInUrl(url);
    QStringList logins{server.password, url.userInfo()};
    if (!server.password.isEmpty())
        logins << server.user + u':' + server.password
               << QChar(u'\0') + server.user + QChar(u'\0') + server.password;
    if (!server.token.isEmpty())
        logins << u"user=%1\1auth=Bearer %2\1\1"_s.arg(server.user, server.token);
    QStringList forms;
    for (const QString &login : std::as_const(logins))
        forms << QString::fromLatin1(login.toUtf8().toBase64());
    for (const QString &secret : std::as_const(secrets)) {
        QString inJson = secret;
        inJson.replace(u'\\', u"\\\\"_s).replace(u'"', u"\\\""_s);
        forms << secret << secret.toHtmlEscaped() << inJson
              << QString(inJson).replace(u'/', u"\\/"_s)
              << QString::fromLatin1(QUrl::toPercentEncoding(secret));
    }
    forms.removeAll(QString());
    forms.removeDuplicates();
    return forms;
}

// Secrets can overlap, so all of them are located before the text changes.
QString withSecretsMasked(const QString &text, const QStringList &secrets)
{
    QList<bool> isSecret(text.size(), false);
    for (const QString &secret : secrets) {
        const QString prefix = secret.left(recognizedSecretPrefix);
        for (qsizetype at = text.indexOf(prefix); at >= 0; at = text.indexOf(prefix, at + 1)) {
            const qsizetype length = std::min(secret.size(), text.size() - at);
            for (qsizetype i = 0; i < length && text.at(at + i) == secret.at(i); ++i)
                isSecret[at + i] = true;
        }
    }
    QString masked;
    for (qsizetype i = 0; i < text.size(); ++i) {
        if (!isSecret.at(i))
            masked += text.at(i);
        else if (i == 0 || !isSecret.at(i - 1))
            masked += u"***"_s;
    }
    return masked;
}
} // namespace

QString replyExcerpt(const QByteArray &reply, const Server &server)
{
    QString text = withSecretsMasked(QString::fromUtf8(reply.left(examinedReplyBytes)),
                                     secretFormsOf(server));
    static const QRegularExpression markup(u"<(style|script)[^<]*|<[^<>]*>"_s);
    if (text.trimmed().startsWith(u'<')) // the error page of a web server or a proxy
        text.replace(markup, u" "_s);
    std::ranges::replace_if(
        text, [](QChar character) { return !character.isPrint(); }, QChar(u' '));
    return text.simplified().left(longestExcerpt);
}
} // namespace Watch
