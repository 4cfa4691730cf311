// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshconnect.h"

#include "core/base/log.h"
#include "core/transport/hostrecords.h"
#include "core/transport/loginrefusal.h"
#include "core/transport/sshalgorithms.h"
#include "core/transport/sshlog.h"
#include "core/transport/sshlogin.h"
#include "core/transport/sshworker.h"

#include <QDeadlineTimer>
#include <QFile>

namespace Core
{
namespace
{
using std::chrono::milliseconds;

Error connectionClosedError()
{
    return {ErrorKind::Cancelled, Message::tr("The connection was closed"), {}};
}

Error tcpConnectError(const SshEndpoint &endpoint, const SocketResult &result)
{
    const auto error = [&](ErrorKind kind, const Message &what) {
        return sshError(endpoint, kind, what, result.detail);
    };
    switch (result.failure) {
    case SocketFailure::Refused:
        return error(
            ErrorKind::Unreachable,
            Message::tr(
                "%1 is reachable, but nothing is listening on port %2 (connection refused)"));
    case SocketFailure::NoRoute:
        return error(ErrorKind::Unreachable, Message::tr("No route to %1"));
    case SocketFailure::Timeout:
        return error(ErrorKind::Timeout, Message::tr("No response from %1, port %2"));
    case SocketFailure::Stopped:
        return connectionClosedError();
    case SocketFailure::Other:
        break;
    }
    return error(ErrorKind::Unreachable, Message::tr("%1, port %2 cannot be reached"));
}

bool setPath(ssh_session session, ssh_options_e option, const QString &path)
{
    return ssh_options_set(session, option, QFile::encodeName(path).constData()) == SSH_OK;
}

bool setTimeout(ssh_session session, milliseconds time)
{
    const long seconds = static_cast<long>(time.count() / 1000);
    const long microseconds = static_cast<long>(time.count() % 1000 * 1000);
    return ssh_options_set(session, SSH_OPTIONS_TIMEOUT, &seconds) == SSH_OK
        && ssh_options_set(session, SSH_OPTIONS_TIMEOUT_USEC, &microseconds) == SSH_OK;
}

bool setOptions(ssh_session session, const SshEndpoint &endpoint)
{
    const bool no = false; // the endpoint already has the settings from ssh -G
    const unsigned port = static_cast<unsigned>(endpoint.port);
    // Compression cuts a node's output from 1,810 to 430 B/s. It is off in the other direction,
    // which carries little, because a compressor takes 256 KiB per connection. hostkeys.cpp checks
    // the known hosts. Host and user are placeholders: libssh refuses a host with an underscore or
    // a login with a backslash, and needs neither, as we pass the socket and the login's user.
    return ssh_options_set(session, SSH_OPTIONS_PROCESS_CONFIG, &no) == SSH_OK
        && ssh_options_set(session, SSH_OPTIONS_HOST, "machine") == SSH_OK
        && ssh_options_set(session, SSH_OPTIONS_COMPRESSION_S_C, "zlib@openssh.com,none") == SSH_OK
        && ssh_options_set(session, SSH_OPTIONS_COMPRESSION_C_S, "none") == SSH_OK
        && ssh_options_set(session, SSH_OPTIONS_PORT, &port) == SSH_OK
        && ssh_options_set(session, SSH_OPTIONS_USER, "login") == SSH_OK
        && setPath(session, SSH_OPTIONS_KNOWNHOSTS, endpoint.knownHostsFile)
        && setPath(session, SSH_OPTIONS_GLOBAL_KNOWNHOSTS, endpoint.knownHostsFile)
        && setTimeout(session, endpoint.times.connect);
}

const QString noMatch = QStringLiteral("no match for method");
const QString badSignature = QStringLiteral("verify server hostkey signature");

Message algorithmMismatchMessage(const SshEndpoint &endpoint, const QString &detail)
{
    const AlgorithmMismatch mismatch = algorithmMismatch(detail);
    if (mismatch == AlgorithmMismatch::TooNew)
        return Message::tr("%1 offers only SSH algorithms that are too new for Binôme's SSH "
                           "library. Add curve25519-sha256 to KexAlgorithms in its sshd_config");
    if (mismatch == AlgorithmMismatch::Unsupported || endpoint.legacyAlgorithms)
        return Message::tr("%1 and Binôme have no SSH algorithm in common");
    return onlyLegacyAlgorithmsMessage();
}

Error keyExchangeError(const SshEndpoint &endpoint, ssh_session session, const QByteArray &greeting,
                       const QString &detail)
{
    const auto error = [&](ErrorKind kind, const Message &what) {
        return sshError(endpoint, kind, what, detail);
    };
    const bool named = ssh_get_serverbanner(session) != nullptr;
    if (!named && !greeting.isEmpty())
        return sshError(endpoint, ErrorKind::Unreachable,
                        Message::tr("The service on %1, port %2 is not an SSH server"),
                        QString::fromUtf8(greeting.left(80).simplified()));
    if (detail.startsWith(QLatin1String("Timeout")))
        return error(ErrorKind::Timeout,
                     Message::tr("The SSH server on %1, port %2 is not responding"));
    if (!named)
        return error(
            ErrorKind::Unreachable,
            Message::tr("%1 closed the connection on port %2 before sending the SSH banner"));
    const bool noCommon = detail.contains(noMatch) || detail.contains(QLatin1String("RSA key"));
    if (noCommon)
        return error(ErrorKind::Refused, algorithmMismatchMessage(endpoint, detail));
    if (detail.contains(badSignature))
        return unverifiedHostKeyError(endpoint.host, hasCryptoPolicy(), detail);
    return error(ErrorKind::Unreachable,
                 Message::tr("%1 closed the connection during the key exchange"));
}

Expected<HostKey> serverKey(ssh_session session)
{
    ssh_key raw = nullptr;
    char *text = nullptr;
    const bool got = ssh_get_server_publickey(session, &raw) == SSH_OK;
    const SshKey key(raw);
    if (!got || ssh_pki_export_pubkey_base64(key.get(), &text) != SSH_OK)
        return failure(ErrorKind::Internal, Message::tr("The server's host key cannot be read"),
                       libraryError(session));
    return HostKey{QByteArray::fromBase64(takeSshString(text).toLatin1())};
}

Expected<void> confirmHostKeyWithUser(const SshEndpoint &endpoint, const HostRecords &records,
                                      const HostKey &key, SshWorker &worker)
{
    const HostKeyQuestion question{0,
                                   endpoint.machine,
                                   endpoint.host,
                                   endpoint.port,
                                   QString::fromLatin1(key.type()),
                                   key.sha256(),
                                   key.md5()};
    if (worker.askToTrustHostKey(question)) {
        // A full disk must not prevent the connection. The next one asks about the key again.
        if (const Expected<void> stored = records.add(key); !stored)
            qCWarning(lcSsh).noquote() << logText(stored.error().what);
        return {};
    }
    if (worker.stopped())
        return tl::unexpected(connectionClosedError());
    return tl::unexpected(sshError(endpoint, ErrorKind::HostKeyChanged,
                                   Message::tr("The host key of %1 was not accepted"),
                                   hostKeyFingerprints({key})));
}

Expected<void> verifyServerHostKey(const SshEndpoint &endpoint, const HostRecords &records,
                                   ssh_session session, SshWorker &worker)
{
    const auto key = serverKey(session);
    if (!key)
        return tl::unexpected(key.error());
    const Expected<bool> known = records.verifyKey(*key);
    if (known.value_or(false)
        || (endpoint.confirmedHostKeys.contains(key->sha256()) && records.replace(*key)))
        return {};
    if (!known)
        return tl::unexpected(known.error());
    return confirmHostKeyWithUser(endpoint, records, *key, worker);
}

// Peeks at the server's banner. An SSH server sends it as soon as a client connects.
QByteArray peekServerBanner(SocketFd fd, const SshControl &control, milliseconds limit)
{
    const QDeadlineTimer deadline(limit);
    QByteArray greeting;
    while (greeting.isEmpty() && !deadline.hasExpired() && !control.stopped())
        greeting = peekSocket(fd, 256, milliseconds(100));
    return greeting;
}

struct KeyedSession {
    SshHandle handle;
    QByteArray announcedSignatures; // empty if they have not arrived yet
};

Expected<KeyedSession> exchangeKeys(const SshEndpoint &endpoint, const QByteArrayList &keyTypes,
                                    OwnedSocket socket, SshControl &control)
{
    SshHandle session(ssh_new());
    if (!session || !setOptions(session.get(), endpoint)
        || !setAlgorithms(session.get(), endpoint, keyTypes))
        return failure(ErrorKind::Internal,
                       Message::tr("The SSH library rejected the connection settings"),
                       libraryError(session.get()));
    control.guard(socket.fd());
    const QByteArray greeting = peekServerBanner(socket.fd(), control, endpoint.times.connect / 5);
    const auto fd = static_cast<socket_t>(socket.release()); // ssh_connect owns it, even on failure
    ssh_options_set(session.get(), SSH_OPTIONS_FD, &fd);
    const SshLog log({noMatch, badSignature});
    if (ssh_connect(session.get()) == SSH_OK)
        return KeyedSession{std::move(session), log.announcedSignatures()};
    const Error error = control.stopped()
        ? connectionClosedError()
        : keyExchangeError(endpoint, session.get(), greeting, log.reason(session.get()));
    control.unguard();
    return tl::unexpected(error);
}
} // namespace

Expected<OwnedSocket> connectToFirstAddress(const SshEndpoint &endpoint,
                                            const QList<QHostAddress> &addresses,
                                            const SshControl &control)
{
    const QDeadlineTimer deadline(endpoint.times.connect);
    SocketResult result;
    for (qsizetype i = 0; i < addresses.size(); ++i) {
        // Split the remaining time, so that a dead first address cannot use all of it.
        const milliseconds share(deadline.remainingTime() / (addresses.size() - i));
        result = connectTcpSocket(addresses[i], static_cast<quint16>(endpoint.port), share,
                                  [&control] { return control.stopped(); });
        if (result.socket.isOpen())
            return std::move(result.socket);
        if (result.failure == SocketFailure::Stopped)
            break;
    }
    return tl::unexpected(tcpConnectError(endpoint, result));
}

Expected<SshHandle> establishSshSession(const SshEndpoint &endpoint, OwnedSocket socket,
                                        SshControl &control, SshWorker &worker)
{
    const Expected<HostRecords> records = HostRecords::read(endpoint);
    if (!records)
        return tl::unexpected(records.error());
    auto session = exchangeKeys(endpoint, records->keyTypes(), std::move(socket), control);
    if (!session)
        return tl::unexpected(session.error());
    ssh_session handle = session->handle.get();
    auto result = verifyServerHostKey(endpoint, *records, handle, worker);
    if (result) {
        // Keep it short: libssh 0.10.6 waits for the timeout even after the server disconnects.
        setTimeout(handle, endpoint.times.login / 80);
        result = SshLogin(handle, endpoint, worker, session->announcedSignatures).run();
    }
    if (result)
        return std::move(session->handle);
    control.unguard();
    return tl::unexpected(control.stopped() ? connectionClosedError() : result.error());
}
} // namespace Core
