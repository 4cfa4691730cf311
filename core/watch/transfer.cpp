// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/transfer.h"

#include "core/watch/curlrequest.h"
#include "core/watch/serverreply.h"

#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

namespace Watch
{
namespace
{
using namespace Core;

// A wrong header must not silence a target for days.
constexpr std::chrono::seconds longestRetryAfter = std::chrono::hours(1);

SendError httpStatusError(const CurlRequest &request, const Server &server)
{
    const qint64 status = request.status();
    const bool hasLogin = !server.user.isEmpty() || !server.token.isEmpty()
        || !QUrl(server.url).userName().isEmpty();
    const bool isLoginRefused = status == 401 || status == 407 || (status == 403 && hasLogin);
    const QString excerpt = replyExcerpt(request.reply(), server);
    SendError error(
        Error{.kind = isLoginRefused ? ErrorKind::AuthRefused : ErrorKind::Refused,
              .what = excerpt.isEmpty()
                  ? Message::tr("the server replied with status %1", {status})
                  : Message::tr("the server replied with status %1 (%2)", {status, excerpt}),
              .detail = QString::number(status)});
    error.retryAfter = std::clamp(request.retryAfter(), {}, longestRetryAfter);
    return error;
}

SendResult performHttp(CurlRequest &request, const Server &server, QStringList headers)
{
    if (!server.token.isEmpty())
        headers << QStringLiteral("Authorization: Bearer ") + server.token;
    request.setList(CURLOPT_HTTPHEADER, headers);
    if (SendResult done = request.perform(); !done)
        return done;
    if (request.status() / 100 == 2)
        return {};
    return tl::unexpected(httpStatusError(request, server));
}
} // namespace

SendResult httpGet(const Server &server, const SendLimits &limits)
{
    CurlRequest request(server, limits);
    return performHttp(request, server, {});
}

SendResult httpPostJson(Server server, const QByteArray &json, const SendLimits &limits)
{
    // A template can contain a key, such as PagerDuty's routing key.
    static const QRegularExpression key(QStringLiteral("[A-Za-z0-9-]{20,}"));
    const QString body = QString::fromUtf8(json);
    for (const QRegularExpressionMatch &match : key.globalMatch(body))
        server.otherSecrets << match.captured();
    CurlRequest request(server, limits);
    request.set(CURLOPT_POSTFIELDSIZE, long(json.size()));
    request.set(CURLOPT_POSTFIELDS, json.constData());
    return performHttp(request, server, {QStringLiteral("Content-Type: application/json")});
}

tl::expected<QByteArray, SendError>
httpPostForm(const Server &server, const QMap<QString, QString> &fields, const SendLimits &limits)
{
    QByteArrayList pairs;
    for (auto field = fields.cbegin(); field != fields.cend(); ++field)
        pairs << QUrl::toPercentEncoding(field.key()) + '=' + QUrl::toPercentEncoding(*field);
    const QByteArray form = pairs.join('&');
    CurlRequest request(server, limits);
    request.set(CURLOPT_POSTFIELDS, form.constData());
    return performHttp(request, server, {}).map([&request] { return request.reply(); });
}
} // namespace Watch
