// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/bmc/directhttps.h"

#include "core/bmc/lastrequest.h"
#include "core/bmc/redfisherrors.h"

#include <QNetworkProxy>
#include <QSslSocket>

namespace Core
{
DirectHttps::DirectHttps(BmcAddress address, CertificateCheck check, HttpsTiming timing)
    : m_address(std::move(address)), m_check(std::move(check)), m_timing(timing)
{
    m_deadline.setSingleShot(true);
    connect(&m_deadline, &QTimer::timeout, this, &DirectHttps::onTimeout);
}

DirectHttps::~DirectHttps()
{
    if (m_socket)
        m_socket->disconnect(this);
}

void DirectHttps::send(const HttpRequest &request, Handler done)
{
    m_request = request;
    m_done = std::move(done);
    m_reusesConnection = m_stage == Stage::Idle;
    if (!m_reusesConnection)
        return open();
    m_deadline.start(m_timing.response);
    write();
}

void DirectHttps::closeWith(const HttpRequest &request)
{
    // The BMC may have closed the persistent connection, and no event loop runs at exit to detect
    // that.
    drop();
    if (!m_trustedCertificate.isEmpty())
        sendLastRequest(m_address, m_trustedCertificate, request);
}

void DirectHttps::closeAfterResponse(std::unique_ptr<HttpsChannel> &self,
                                     const LastRequestFor &lastRequestFor)
{
    if (m_stage == Stage::Connecting || m_stage == Stage::Handshake) // nothing was sent
        return;
    self.release()->setParent(&lastRequestOwner());
    m_done = [this, lastRequestFor](const Result &result) {
        if (const std::optional<HttpRequest> last = result ? lastRequestFor(*result) : std::nullopt)
            closeWith(*last);
        deleteLater();
    };
}

void DirectHttps::open()
{
    m_stage = Stage::Connecting;
    m_socket = new QSslSocket(this);
    m_socket->setProxy(QNetworkProxy::NoProxy);
    // BMC certificates are self-signed. onEncrypted() checks the pin instead of a chain.
    m_socket->setPeerVerifyMode(QSslSocket::QueryPeer);
    connect(m_socket, &QSslSocket::connected, this, [this] {
        m_socket->setSocketOption(QAbstractSocket::LowDelayOption, 1);
        m_stage = Stage::Handshake;
        m_deadline.start(m_timing.response);
    });
    connect(m_socket, &QSslSocket::encrypted, this, &DirectHttps::onEncrypted);
    connect(m_socket, &QSslSocket::readyRead, this, [this] { onData(HttpInput::MoreMayFollow); });
    connect(m_socket, &QSslSocket::errorOccurred, this, &DirectHttps::onSocketError);
    m_deadline.start(m_timing.connect);
    m_socket->connectToHostEncrypted(m_address.host, quint16(m_address.port));
}

void DirectHttps::drop()
{
    m_stage = Stage::Closed;
    if (!m_socket)
        return;
    m_socket->disconnect(this);
    std::exchange(m_socket, nullptr)->deleteLater();
}

void DirectHttps::onEncrypted()
{
    if (m_stage != Stage::Handshake)
        return;
    const QByteArray certificate = m_socket->peerCertificate().toDer();
    if (certificate.isEmpty())
        return fail(tlsFailed(m_address));
    if (const Expected<void> trusted = m_check(certificate); !trusted)
        return fail(trusted.error());
    m_trustedCertificate = certificate;
    write();
}

void DirectHttps::write()
{
    m_stage = Stage::Waiting;
    m_received.clear();
    m_socket->write(serializedRequest(m_request, httpAuthority(m_address.host, m_address.port)));
}

void DirectHttps::onData(HttpInput input)
{
    if (m_stage == Stage::Idle) // unrequested data would be mistaken for the next response
        return drop();
    if (m_stage != Stage::Waiting)
        return;
    // The timer cannot fire while the socket keeps delivering data.
    if (m_deadline.remainingTime() == 0)
        return onTimeout();
    m_received += m_socket->readAll();
    const Expected<std::optional<HttpResponse>> parsed = parseHttpResponse(m_received, input);
    if (!parsed)
        return fail(unreadableResponse(m_address, parsed.error()));
    const std::optional<HttpResponse> &response = *parsed;
    if (!response)
        return;
    m_stage = Stage::Idle;
    if (!response->keepsConnection || input == HttpInput::Ended)
        drop();
    finish(*response);
}

void DirectHttps::onSocketError()
{
    const QString detail = m_socket->errorString();
    if (m_stage == Stage::Idle)
        return drop();
    if (m_stage == Stage::Handshake)
        return fail(tlsFailed(m_address, detail));
    if (m_socket->error() == QAbstractSocket::HostNotFoundError)
        return fail(unknownHost(m_address, detail));
    if (m_socket->error() == QAbstractSocket::ConnectionRefusedError)
        return fail(httpsRefused(m_address, detail));
    if (m_stage == Stage::Connecting)
        return fail(silentBmc(m_address, detail));
    if (!m_received.isEmpty() || m_socket->bytesAvailable() > 0)
        return onData(HttpInput::Ended);
    // A BMC may close a persistent connection just as a request is sent.
    const bool isRepeatable = m_request.method == "GET" || m_request.method == "DELETE";
    if (std::exchange(m_reusesConnection, false) && isRepeatable) {
        drop();
        return open();
    }
    fail(connectionClosed(m_address, detail));
}

void DirectHttps::onTimeout()
{
    fail(m_stage == Stage::Connecting ? silentBmc(m_address)
                                      : bmcResponseTimeoutError(m_address, m_timing.response));
}

void DirectHttps::fail(const Error &error)
{
    const bool sent = m_stage == Stage::Waiting;
    drop();
    finish(tl::unexpected(Failure{error, sent}));
}

// Queued, so that the handler can send or delete without being inside a signal of the socket.
void DirectHttps::finish(const Result &result)
{
    m_deadline.stop();
    m_request = {};
    QMetaObject::invokeMethod(
        this, [this, result] { std::exchange(m_done, {})(result); }, Qt::QueuedConnection);
}
} // namespace Core
