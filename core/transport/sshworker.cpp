// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshworker.h"

#include "core/base/log.h"
#include "core/transport/sshconnect.h"
#include "core/transport/sshproxy.h"
#include "core/transport/sshsettings.h"

#include <libssh/server.h>

namespace Core
{
namespace
{
Error nameLookupError(const SshEndpoint &endpoint, const QString &detail)
{
    return sshError(endpoint, ErrorKind::Unreachable, Message::tr("The name %1 cannot be resolved"),
                    detail);
}
} // namespace

SshWorker::SshWorker(SshEndpoint endpoint, std::shared_ptr<SshControl> control,
                     std::shared_ptr<SshTraffic> traffic)
    : m_endpoint(std::move(endpoint)), m_control(std::move(control)), m_traffic(std::move(traffic)),
      m_keepalive(this)
{
    connect(&m_keepalive, &QTimer::timeout, this, &SshWorker::keepAlive);
}

SshWorker::~SshWorker()
{
    closeSshConnection();
}

bool SshWorker::askToTrustHostKey(HostKeyQuestion question)
{
    question.id = SshControl::nextPromptId();
    emit hostKeyAsked(question);
    const auto answer = m_control->waitFor(question.id);
    emit answered();
    const bool *trusted = answer ? std::get_if<bool>(&*answer) : nullptr;
    return trusted && *trusted;
}

std::optional<QByteArray> SshWorker::secret(SecretQuestion question)
{
    question.id = SshControl::nextPromptId();
    emit secretAsked(question);
    auto answer = m_control->waitFor(question.id);
    emit answered();
    auto *text = answer ? std::get_if<std::optional<QByteArray>>(&*answer) : nullptr;
    return text ? std::move(*text) : std::nullopt;
}

void SshWorker::connectDirect()
{
    if (m_endpoint.settings && !m_endpoint.settings->proxyCommand.isEmpty())
        return connectByProxy(m_endpoint.settings->proxyCommand);
    const QHostAddress literal(m_endpoint.host);
    if (!literal.isNull())
        return connectToAddresses({literal});
    // getaddrinfo is not used, because its wait for a dead name server cannot be interrupted. The
    // slot is not a functor: if the application quits while one runs, Qt 6.4 frees it and calls it
    // again.
    m_lookup = QHostInfo::lookupHost(m_endpoint.host, this, SLOT(takeLookup(QHostInfo)));
    QTimer::singleShot(m_endpoint.times.connect, this, [this] {
        if (!m_lookup)
            return;
        QHostInfo::abortHostLookup(*std::exchange(m_lookup, std::nullopt));
        failConnection(nameLookupError(m_endpoint, QStringLiteral("no answer")));
    });
}

void SshWorker::takeLookup(const QHostInfo &info)
{
    m_lookup.reset();
    if (info.addresses().isEmpty())
        failConnection(nameLookupError(m_endpoint, info.errorString()));
    else
        connectToAddresses(info.addresses());
}

void SshWorker::connectByProxy(const QString &command)
{
    m_proxy = std::make_unique<SshProxy>(command);
    Expected<OwnedSocket> socket = m_proxy->open();
    if (!socket)
        return failConnection(socket.error());
    auto session = establishSshSession(m_endpoint, std::move(*socket), *m_control, *this);
    if (!session)
        return failConnection(m_proxy->refineProxyError(session.error(), m_endpoint.host));
    startEventHandling(std::move(*session));
}

void SshWorker::connectToAddresses(const QList<QHostAddress> &addresses)
{
    auto socket = connectToFirstAddress(m_endpoint, addresses, *m_control);
    if (socket)
        establish(std::move(*socket));
    else
        failConnection(socket.error());
}

// Without a socket, libssh would connect to the machine directly and bypass the jump host.
void SshWorker::connectOver(const std::shared_ptr<OwnedSocket> &socket)
{
    if (!socket->isOpen())
        return failConnection(sshError(
            m_endpoint, ErrorKind::Unreachable,
            Message::tr("No local socket is available to reach %1 through its jump host")));
    establish(std::move(*socket));
}

void SshWorker::establish(OwnedSocket socket)
{
    auto session = establishSshSession(m_endpoint, std::move(socket), *m_control, *this);
    if (session)
        startEventHandling(std::move(*session));
    else
        failConnection(session.error());
}

void SshWorker::pumpSoon()
{
    QMetaObject::invokeMethod(this, &SshWorker::pump, Qt::QueuedConnection);
}

void SshWorker::end(quint64 id, const Expected<int> &exitCode)
{
    postUpdates();
    emit ended(id, exitCode);
}

// The socket stays guarded: libssh has made it blocking, and a write to a machine that vanished
// would hold this thread until TCP gives up.
void SshWorker::startEventHandling(SshHandle session)
{
    m_session = std::move(session);
    ssh_set_blocking(m_session.get(), 0);
    ssh_set_counters(m_session.get(), &m_bytes, &m_packets);
    m_jobs = std::make_unique<SshJobs>(m_session.get(), m_endpoint, *this);
    m_event = ssh_event_new();
    ssh_event_add_session(m_event, m_session.get());
    const auto fd = static_cast<qintptr>(ssh_get_fd(m_session.get()));
    m_readable = std::make_unique<QSocketNotifier>(fd, QSocketNotifier::Read);
    m_writable = std::make_unique<QSocketNotifier>(fd, QSocketNotifier::Write);
    m_writable->setEnabled(false);
    connect(m_readable.get(), &QSocketNotifier::activated, this, &SshWorker::pump);
    connect(m_writable.get(), &QSocketNotifier::activated, this, &SshWorker::pump);
    m_sinceLastData.start();
    m_keepalive.start(m_endpoint.times.keepalive);
    emit ready();
    pump();
}

// Does nothing without a session: failed() is already queued, and closes every stream.
void SshWorker::dispatchToJobs(const std::function<void(SshJobs &)> &what)
{
    if (m_jobs)
        what(*m_jobs);
    pump();
}

void SshWorker::pump()
{
    if (!m_session || std::exchange(m_pumping, true))
        return;
    applyBackpressure();
    int polled = SSH_OK;
    do {
        polled = ssh_event_dopoll(m_event, 0);
    } while (polled != SSH_ERROR && m_jobs->advance());
    m_jobs->deliver();
    postUpdates();
    m_pumping = false;
    if (polled != SSH_ERROR && !isConnectionLost())
        m_jobs->reap(); // its writes may find the connection closed
    if (polled == SSH_ERROR || isConnectionLost())
        return failConnection(sshError(m_endpoint, ErrorKind::Unreachable,
                                       Message::tr("The connection to %1 was lost"),
                                       libraryError(m_session.get())));
    m_writable->setEnabled((ssh_get_poll_flags(m_session.get()) & SSH_WRITE_PENDING) != 0);
}

// libssh closes the socket whenever a read or a write fails, and does not always report it.
bool SshWorker::isConnectionLost() const
{
    return !ssh_is_connected(m_session.get()) || ssh_get_fd(m_session.get()) == SSH_INVALID_SOCKET;
}

// Backpressure: a flooding log would otherwise be queued without limit while the window is busy.
void SshWorker::applyBackpressure()
{
    const bool hasLargeBacklog = m_traffic->backlogBytes > SshTraffic::maxBacklogBytes;
    if (std::exchange(m_waitingForOwner, hasLargeBacklog) != hasLargeBacklog)
        m_jobs->pause(hasLargeBacklog);
}

void SshWorker::postUpdates()
{
    const auto received = static_cast<qint64>(m_bytes.in_bytes);
    const bool grew = m_traffic->received.exchange(received) != received;
    m_traffic->sent = static_cast<qint64>(m_bytes.out_bytes);
    if (grew)
        m_sinceLastData.restart();
    if (!m_jobs->hasPendingOutput() && (!grew || m_traffic->updatesPosted.exchange(true)))
        return;
    const QList<SshJobUpdate> jobUpdates = m_jobs->takePendingOutput();
    m_traffic->backlogBytes += sizeOf(jobUpdates);
    emit updatesPosted(jobUpdates, grew);
}

// Sends a request that every server answers, if only to decline it. libssh waits for one reply at a
// time, and the call after a reply only consumes it, so a second call is needed to send.
void SshWorker::keepAlive()
{
    if (m_sinceLastData.hasExpired(m_endpoint.times.silence.count())) {
        return failConnection({ErrorKind::Unreachable,
                               Message::tr("%1 has not responded for %2",
                                           {m_endpoint.host, m_endpoint.times.silence}),
                               {}});
    }
    if (!m_sinceLastData.hasExpired(m_endpoint.times.keepalive.count() * 9 / 10))
        return;
    const uint64_t before = m_packets.out_packets;
    ssh_send_keepalive(m_session.get());
    if (m_packets.out_packets == before)
        ssh_send_keepalive(m_session.get());
    pump();
}

void SshWorker::failConnection(const Error &error)
{
    if (error.kind != ErrorKind::Cancelled && !stopped()) {
        qCInfo(lcSsh, "%s: %s %s", qUtf8Printable(m_endpoint.machine.text()),
               qUtf8Printable(logText(error.what)), qUtf8Printable(error.detail));
    }
    closeSshConnection();
    emit failed(error);
}

void SshWorker::closeSshConnection()
{
    m_control->unguard();
    m_keepalive.stop();
    m_readable.reset();
    m_writable.reset();
    m_jobs.reset();
    if (!m_session)
        return;
    ssh_event_remove_session(m_event, m_session.get());
    ssh_event_free(std::exchange(m_event, nullptr));
    // ssh_disconnect alone is not enough: it leaves a socket that was passed to the session open.
    const auto fd = static_cast<SocketFd>(ssh_get_fd(m_session.get()));
    const quint64 socket = socketIdentity(fd);
    ssh_silent_disconnect(m_session.get());
    m_session.reset();
    closeIfSameSocket(fd, socket);
}
} // namespace Core
