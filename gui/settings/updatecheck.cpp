// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/settings/updatecheck.h"

#include "core/base/whendone.h"

#include <QNetworkProxy>
#include <QNetworkReply>
#include <QSslSocket>
#include <QThreadPool>

namespace Gui
{
namespace
{
using Core::ErrorKind;

constexpr int maxUpdateRedirects = 3;

// Runs on a worker thread: the lookup can take seconds, for example to fetch a proxy script.
QFuture<QNetworkProxy> systemProxy(const QUrl &address)
{
    return QtFuture::makeReadyFuture().then(QThreadPool::globalInstance(), [address] {
        const auto proxies = QNetworkProxyFactory::systemProxyForQuery(QNetworkProxyQuery(address));
        return proxies.value(0, QNetworkProxy::NoProxy);
    });
}

QNetworkRequest requestFor(const QUrl &address)
{
    QNetworkRequest request(address);
    request.setRawHeader("User-Agent", "Binome");
    request.setRawHeader("Accept-Language", "*"); // or Qt sends the desktop's language
    request.setRawHeader("Accept-Encoding", "identity"); // so that the size limit is exact
    for (const auto attribute :
         {QNetworkRequest::CookieLoadControlAttribute, QNetworkRequest::CookieSaveControlAttribute,
          QNetworkRequest::AuthenticationReuseAttribute})
        request.setAttribute(attribute, QNetworkRequest::Manual);
    request.setAttribute(QNetworkRequest::RedirectPolicyAttribute,
                         QNetworkRequest::ManualRedirectPolicy);
    return request;
}

const char *networkErrorReason(QNetworkReply::NetworkError error)
{
    if (error == QNetworkReply::SslHandshakeFailedError) // rejected by either side
        return QT_TRANSLATE_NOOP("Core", "The connection to %1 is not secure: TLS failed.");
    const bool proxy = error >= QNetworkReply::ProxyConnectionRefusedError
        && error <= QNetworkReply::UnknownProxyError;
    return proxy ? QT_TRANSLATE_NOOP("Core", "Cannot reach %1 through the system proxy.")
                 : QT_TRANSLATE_NOOP("Core", "%1 is unreachable. Check the network connection.");
}
} // namespace

UpdateCheck::UpdateCheck(std::chrono::milliseconds timeout, QObject *parent) : QObject(parent)
{
    m_patience.setSingleShot(true);
    m_patience.setInterval(timeout);
    connect(&m_patience, &QTimer::timeout, this, [this] {
        fail(ErrorKind::Timeout, QT_TRANSLATE_NOOP("Core", "The request to %1 timed out."));
    });
}

void UpdateCheck::requestLatestVersion(const QUrl &address)
{
    if (m_asking)
        return;
    m_asking = true;
    ++m_serial;
    m_address = address;
    m_body.clear();
    m_redirections = 0;
    m_patience.start();
    if (address.scheme() == QStringLiteral("https") && !QSslSocket::supportsSsl())
        return QTimer::singleShot(0, this, [this] {
            fail(ErrorKind::Internal,
                 QT_TRANSLATE_NOOP("Core",
                                   "Cannot query %1: Qt has no TLS support on this system."));
        });
    requestThroughProxy();
}

void UpdateCheck::requestThroughProxy()
{
    if (Core::isLoopbackUrl(m_address))
        return send(QNetworkProxy::NoProxy);
    Core::whenDone(systemProxy(m_address), this,
                   [this, serial = m_serial](const QNetworkProxy &proxy) {
                       if (m_asking && serial == m_serial)
                           send(proxy);
                   });
}

void UpdateCheck::send(const QNetworkProxy &proxy)
{
    m_network.setProxy(proxy);
    m_reply = m_network.get(requestFor(m_address));
    m_secured = false;
    connect(m_reply, &QNetworkReply::encrypted, this, [this] { m_secured = true; });
    m_reply->setReadBufferSize(Core::largestReleaseNotice.value);
    connect(m_reply, &QNetworkReply::readyRead, this, [this] {
        m_body += m_reply->readAll();
        if (m_body.size() > Core::largestReleaseNotice.value)
            finish(Core::readReleaseNotice(m_body)); // reports the size error
    });
    connect(m_reply, &QNetworkReply::finished, this, &UpdateCheck::onReplyFinished);
}

// Follows the redirect manually, because Qt 6.4's redirect policies were seen to follow one
// redirect too many.
void UpdateCheck::follow(const QUrl &target)
{
    if (!Core::mayFollow(m_address, target) || ++m_redirections > maxUpdateRedirects)
        return fail(
            ErrorKind::Refused,
            QT_TRANSLATE_NOOP(
                "Core", "The redirect from %1 was refused: only https to https is followed."));
    dropReply();
    m_address = target;
    m_body.clear();
    requestThroughProxy();
}

void UpdateCheck::onReplyFinished()
{
    const QUrl target = m_reply->attribute(QNetworkRequest::RedirectionTargetAttribute).toUrl();
    if (!target.isEmpty())
        return follow(m_address.resolved(target));
    const int status = m_reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    if (status != 0 && status != 200)
        return finish(Core::failure(
            ErrorKind::Refused,
            Core::Message::tr("%1 returned HTTP status %2.",
                              {m_address.host(QUrl::FullyEncoded), QString::number(status)})));
    if (m_reply->error() != QNetworkReply::NoError) {
        // On Windows, a server without TLS is only reported as a closed connection.
        const bool noTls = m_reply->error() == QNetworkReply::RemoteHostClosedError
            && m_address.scheme() == QStringLiteral("https") && !m_secured;
        return fail(
            ErrorKind::Unreachable,
            networkErrorReason(noTls ? QNetworkReply::SslHandshakeFailedError : m_reply->error()),
            m_reply->errorString());
    }
    m_body += m_reply->readAll();
    finish(Core::readReleaseNotice(m_body));
}

void UpdateCheck::fail(ErrorKind kind, const char *what, const QString &detail)
{
    const QString host = m_address.host(QUrl::FullyEncoded);
    finish(Core::failure(kind, Core::message(what, {host}), detail));
}

void UpdateCheck::finish(const Core::Expected<Core::ReleaseNotice> &notice)
{
    m_asking = false;
    m_patience.stop();
    dropReply();
    emit answered(notice);
}

void UpdateCheck::dropReply()
{
    QNetworkReply *reply = std::exchange(m_reply, nullptr);
    if (!reply)
        return;
    reply->disconnect(this);
    reply->abort();
    reply->deleteLater();
}
} // namespace Gui
