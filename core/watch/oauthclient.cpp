// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/oauthclient.h"

#include <QJsonDocument>
#include <QRegularExpression>

#include <algorithm>

namespace Watch
{
namespace
{
using namespace Core;
using namespace Qt::StringLiterals;

// Enough for a burst of alerts. An older token may have been revoked, and its refusal would pause
// the target.
constexpr std::chrono::seconds longestTokenReuse{120};

tl::unexpected<SendError> tokenFailure(SendError error)
{
    if (error.detail == u"400") // also the status for an unknown client (RFC 6749, 5.2)
        error.kind = ErrorKind::AuthRefused;
    error.what = Message::tr("the OAuth token request failed: %1", {MessageList{error.what}});
    return tl::unexpected(std::move(error));
}
} // namespace

Expected<AccessToken> parseAccessToken(const QByteArray &json)
{
    const QJsonObject reply = QJsonDocument::fromJson(json).object();
    const QString token = reply[u"access_token"].toString();
    const QString type = reply[u"token_type"].toString(u"bearer"_s);
    static const QRegularExpression visibleAscii(uR"(\A[!-~]{1,16384}\z)"_s);
    if (!visibleAscii.match(token).hasMatch() || type.toLower() != u"bearer")
        return failure(ErrorKind::ParseFailed, Message::tr("the reply has no valid bearer token"));
    const QJsonValue lifetime = reply[u"expires_in"]; // some servers send a string
    const int seconds = lifetime.isString() ? lifetime.toString().toInt() : lifetime.toInt();
    return AccessToken{.value = token, .lifetime = std::chrono::seconds(std::max(0, seconds))};
}

OAuthClient::OAuthClient(OAuthConfig config) : m_config(std::move(config))
{
}

tl::expected<QString, SendError> OAuthClient::token(const SendLimits &limits)
{
    const std::lock_guard lock(m_mutex);
    if (!m_reusableUntil.hasExpired())
        return m_token;
    const QMap<QString, QString> form{{u"grant_type"_s, u"client_credentials"_s},
                                      {u"client_id"_s, m_config.clientId},
                                      {u"client_secret"_s, m_config.clientSecret},
                                      {u"scope"_s, m_config.scope}};
    const Server endpoint{.url = m_config.tokenUrl,
                          .caFile = m_config.caFile,
                          .otherSecrets = {m_config.clientSecret}};
    const auto reply = httpPostForm(endpoint, form, limits);
    if (!reply)
        return tokenFailure(reply.error());
    const Expected<AccessToken> issued = parseAccessToken(*reply);
    if (!issued)
        return tokenFailure(issued.error());
    m_token = issued->value;
    m_reusableUntil = QDeadlineTimer(std::min(issued->lifetime / 2, longestTokenReuse));
    return m_token;
}

void OAuthClient::forgetToken()
{
    const std::lock_guard lock(m_mutex);
    m_reusableUntil = {};
}
} // namespace Watch
