// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/bmc/redfishredirects.h"

#include "core/bmc/redfishjson.h"

#include <QUrl>

namespace Core
{
namespace
{
constexpr int maxRedirects = 3;

// Empty if the response is not a redirect to a Redfish path of this BMC.
QByteArray redirectPath(const HttpResponse &response, const QByteArray &from, const BmcAddress &bmc)
{
    const QByteArray location = response.headers.value("location");
    if (!QList{301, 302, 303, 307, 308}.contains(response.status) || location.isEmpty())
        return {};
    const QUrl base = QUrl::fromEncoded("https://" + httpAuthority(bmc.host, bmc.port) + from);
    const QUrl target = base.resolved(QUrl::fromEncoded(location));
    // The port is not compared: behind a port forward, the BMC redirects to its internal port. The
    // request still goes to the pinned address.
    if (target.host() != base.host() || target.scheme() != base.scheme())
        return {};
    return redfishPath(
        QString::fromLatin1(target.toEncoded(QUrl::RemoveScheme | QUrl::RemoveAuthority)));
}

struct RedirectedRequest {
    HttpsChannel *channel;
    BmcAddress bmc;
    HttpRequest request;
    HttpsChannel::Handler done;
    RequestEffect effect;
    int redirectsLeft = maxRedirects;

    bool mayFollow(int status, const QByteArray &path) const
    {
        if (path.isEmpty() || path == request.path || redirectsLeft == 0)
            return false;
        if (effect == RequestEffect::Harmless)
            return request.method == "GET" || status != 303;
        return status >= 307 && (path == request.path + '/' || request.path == path + '/');
    }

    void send() const
    {
        channel->send(request, [next = *this](const HttpsChannel::Result &result) mutable {
            if (!result)
                return next.done(result);
            const QByteArray path = redirectPath(*result, next.request.path, next.bmc);
            if (!next.mayFollow(result->status, path))
                return next.done(result);
            next.request.path = path;
            --next.redirectsLeft;
            next.send();
        });
    }
};
} // namespace

void sendFollowingRedirects(HttpsChannel &channel, const BmcAddress &bmc,
                            const HttpRequest &request, const HttpsChannel::Handler &done,
                            RequestEffect effect)
{
    RedirectedRequest{&channel, bmc, request, done, effect}.send();
}
} // namespace Core
