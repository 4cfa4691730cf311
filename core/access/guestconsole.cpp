// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/access/guestconsole.h"

#include "core/access/vnctrouble.h"
#include "core/base/log.h"
#include "core/transport/sshcontrol.h"

#include <QRandomGenerator>
#include <QTcpSocket>

namespace Core
{
namespace
{
// The limit for data in flight to the node. The socket buffers the same amount.
constexpr qint64 maxBytesToNode = 128 * 1024;
constexpr qint64 viewerHighWatermark = 1024 * 1024; // above this, reading from the node is paused
constexpr qint64 viewerLowWatermark = 256 * 1024; // below this, reading is resumed
constexpr qint64 piece = 32 * 1024;
constexpr qsizetype maxConsoleStderr = 4096;
// The viewer's protocol version and its choice of a security type (RFC 6143, 7.1).
constexpr qint64 bytesBeforePassword = 12 + 1;
} // namespace

Command vncProxyCommand(int guest)
{
    Command command = scriptCommand(QStringLiteral("IFS= read -r LC_PVE_TICKET || exit 1; export "
                                                   "LC_PVE_TICKET; exec qm vncproxy \"$1\""),
                                    {QString::number(guest)});
    command.timeout = std::chrono::milliseconds(0);
    command.claim = Claim::Opened;
    return command;
}

QByteArray oneTimePassword()
{
    constexpr QByteArrayView letters("23456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz");
    QByteArray password;
    for (int i = 0; i < 8; ++i)
        password += letters[QRandomGenerator::system()->bounded(int(letters.size()))];
    return password;
}

GuestConsole::GuestConsole(Start start, Place place, std::chrono::milliseconds viewerTimeout)
    : m_start(std::move(start)), m_place(std::move(place))
{
    connect(&m_server, &QTcpServer::newConnection, this, &GuestConsole::accept);
    connect(&m_viewerTimer, &QTimer::timeout, this, [this, viewerTimeout] {
        end(Error{
            ErrorKind::Timeout, Message::tr("No viewer connected within %1", {viewerTimeout}), {}});
    });
    m_server.setMaxPendingConnections(1);
    if (!m_server.listen(QHostAddress::LocalHost)) {
        const Error noPort{ErrorKind::Internal,
                           Message::tr("Could not open a local port for the console"),
                           m_server.errorString()};
        QTimer::singleShot(0, this, [this, noPort] { end(noPort); });
        return;
    }
    m_port = m_server.serverPort();
    m_password = oneTimePassword();
    m_viewerTimer.setSingleShot(true);
    m_viewerTimer.start(viewerTimeout);
}

GuestConsole::GuestConsole(const Error &error, Place place) : m_place(std::move(place))
{
    QTimer::singleShot(0, this, [this, error] { end(error); });
}

GuestConsole::~GuestConsole()
{
    m_stream.reset();
    if (m_viewer)
        m_viewer->disconnect(this);
    wipe(m_password);
}

void GuestConsole::accept()
{
    QTcpSocket *viewer = m_server.nextPendingConnection();
    if (!viewer || m_viewer || m_state != State::Waiting)
        return delete viewer;
    m_server.close(); // accept only one connection
    m_viewerTimer.stop();
    m_viewer = viewer;
    viewer->setParent(this);
    viewer->setReadBufferSize(maxBytesToNode);
    connect(viewer, &QTcpSocket::readyRead, this, &GuestConsole::forwardToNode);
    connect(viewer, &QTcpSocket::bytesWritten, this, &GuestConsole::updateFlowControl);
    connect(viewer, &QTcpSocket::disconnected, this, [this] { end(std::nullopt); });
    m_stream = m_start();
    connect(m_stream.get(), &Stream::data, this, &GuestConsole::forwardToViewer);
    connect(m_stream.get(), &Stream::written, this, &GuestConsole::forwardToNode);
    connect(m_stream.get(), &Stream::closed, this, [this](const Expected<int> &exitCode) {
        m_stderrTail.replace(m_password, "***");
        end(vncProxyError(exitCode, m_stderrTail, m_place.guest, m_place.node));
    });
    connect(m_stream.get(), &Stream::errorData, this, [this](const QByteArray &bytes) {
        m_stderrTail = (m_stderrTail + bytes).right(maxConsoleStderr);
    });
    m_stream->write(m_password + '\n');
    m_state = State::Open;
    m_since = QDateTime::currentDateTimeUtc();
    emit opened();
    if (m_state == State::Open)
        forwardToNode();
}

bool GuestConsole::needsPassword() const
{
    return !m_password.isEmpty() && m_bytesFromViewer <= bytesBeforePassword;
}

void GuestConsole::forwardToNode()
{
    const bool neededPassword = needsPassword();
    while (m_stream && m_viewer && m_viewer->bytesAvailable() > 0
           && m_stream->bytesToWrite() < maxBytesToNode) {
        const QByteArray bytes = m_viewer->read(piece);
        m_bytesFromViewer += bytes.size();
        m_stream->write(bytes);
    }
    if (neededPassword && m_bytesFromViewer > bytesBeforePassword)
        emit passwordSent();
}

void GuestConsole::forwardToViewer(const QByteArray &bytes)
{
    if (!m_viewer || m_state != State::Open)
        return;
    m_viewer->write(bytes);
    updateFlowControl();
    const auto security = m_greeting.take(bytes);
    if (security && *security != RfbGreeting::Security::Password
        && *security != RfbGreeting::Security::Refused)
        end(vncAuthError(*security, m_place.guest, m_place.node));
}

void GuestConsole::updateFlowControl()
{
    if (!m_stream || !m_viewer)
        return;
    const qint64 waiting = m_viewer->bytesToWrite();
    if (!m_isStreamPaused && waiting > viewerHighWatermark)
        m_stream->hold(m_isStreamPaused = true);
    else if (m_isStreamPaused && waiting < viewerLowWatermark)
        m_stream->hold(m_isStreamPaused = false);
}

void GuestConsole::close()
{
    end(std::nullopt);
}

void GuestConsole::end(const std::optional<Error> &reason)
{
    if (std::exchange(m_state, State::Ended) == State::Ended)
        return;
    m_viewerTimer.stop();
    m_server.close();
    wipe(m_password);
    if (m_stream) {
        m_stream->disconnect(this);
        m_stream.release()->deleteLater(); // we may be inside one of its signals
    }
    if (m_viewer) {
        m_viewer->disconnect(this);
        m_viewer->disconnectFromHost(); // sends pending data first
    }
    if (reason)
        qCInfo(lcSsh, "console of guest %d: %s", m_place.guest,
               qUtf8Printable(logText(reason->what)));
    emit ended(reason);
}
} // namespace Core
