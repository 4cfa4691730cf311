// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/watch/transfer.h"

#include "core/watch/curlrequest.h"

#include <algorithm>

namespace Watch
{
namespace
{
using namespace Core;

// A wrong header must not silence a target for days.
constexpr std::chrono::seconds longestRetryAfter = std::chrono::hours(1);

SendResult performHttp(CurlRequest &request, const Server &server, QStringList headers)
{
    if (!server.token.isEmpty())
        headers << QStringLiteral("Authorization: Bearer ") + server.token;
    request.setList(CURLOPT_HTTPHEADER, headers);
    if (SendResult done = request.perform(); !done)
        return done;
    if (request.status() / 100 == 2)
        return {};
    SendError error(Error{ErrorKind::Refused,
                          Message::tr("the server replied with status %1", {request.status()}),
                          {}});
    error.retryAfter = std::clamp(request.retryAfter(), {}, longestRetryAfter);
    return tl::unexpected(error);
}
} // namespace

SendResult httpGet(const Server &server, const SendLimits &limits)
{
    CurlRequest request(server, limits);
    return performHttp(request, server, {});
}

SendResult httpPostJson(const Server &server, const QByteArray &json, const SendLimits &limits)
{
    CurlRequest request(server, limits);
    request.set(CURLOPT_POSTFIELDSIZE, long(json.size()));
    request.set(CURLOPT_POSTFIELDS, json.constData());
    return performHttp(request, server, {QStringLiteral("Content-Type: application/json")});
}
} // namespace Watch
