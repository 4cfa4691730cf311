// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/watch/transfer.h"

#include <QDeadlineTimer>

#include <mutex>

namespace Watch
{
struct OAuthConfig {
    QString tokenUrl;
    QString clientId;
    QString clientSecret;
    QString scope;
    QString caFile = {};
};

struct AccessToken {
    QString value;
    std::chrono::seconds lifetime{0}; // 0 if the server states none
};

// Parses the reply of a token endpoint (RFC 6749, 5.1). The error never quotes the reply.
Core::Expected<AccessToken> parseAccessToken(const QByteArray &json);

// Obtains access tokens with the client credentials grant (RFC 6749, 4.4). Any thread.
class OAuthClient
{
public:
    explicit OAuthClient(OAuthConfig config);

    // Blocks, unless a recent token can be reused.
    tl::expected<QString, SendError> token(const SendLimits &limits);
    void forgetToken();

private:
    const OAuthConfig m_config;
    std::mutex m_mutex;
    QString m_token;
    QDeadlineTimer m_reusableUntil;
};
} // namespace Watch
