// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshsocket.h"

#include <QDeadlineTimer>
#include <QHashFunctions>

#include <winsock2.h>
#include <ws2tcpip.h>

#include <cstring>

namespace Core
{
namespace
{
constexpr std::chrono::milliseconds stopCheckInterval{100}; // between two checks of `stopped`

SOCKET handle(SocketFd fd)
{
    return static_cast<SOCKET>(fd);
}

SocketFd number(SOCKET socket)
{
    return socket == INVALID_SOCKET ? noSocket : static_cast<SocketFd>(socket);
}

// Winsock is reference-counted. Call this before creating any socket.
void startWinsock()
{
    static const int started = [] {
        WSADATA data;
        return ::WSAStartup(MAKEWORD(2, 2), &data);
    }();
    Q_UNUSED(started)
}

bool configureSocket(SOCKET socket)
{
    const BOOL on = TRUE;
    u_long nonBlocking = 1;
    // A ProxyCommand or a terminal that inherited the socket would keep the connection open.
    ::SetHandleInformation(reinterpret_cast<HANDLE>(socket), HANDLE_FLAG_INHERIT, 0);
    // Without NODELAY, a probe line waits for the reply to the previous one.
    ::setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, reinterpret_cast<const char *>(&on), sizeof on);
    return ::ioctlsocket(socket, FIONBIO, &nonBlocking) == 0;
}

SocketResult socketFailure(int error)
{
    const QString detail = QStringLiteral("Winsock error %1").arg(error);
    switch (error) {
    case WSAECONNREFUSED:
        return {{}, SocketFailure::Refused, detail};
    case WSAEHOSTUNREACH:
    case WSAENETUNREACH:
    case WSAEHOSTDOWN:
    case WSAENETDOWN:
    case WSAEADDRNOTAVAIL:
        return {{}, SocketFailure::NoRoute, detail};
    case WSAETIMEDOUT:
        return {{}, SocketFailure::Timeout, detail};
    }
    return {{}, SocketFailure::Other, detail};
}

struct SocketAddress {
    sockaddr_storage storage{};
    int size = 0;
};

SocketAddress socketAddress(const QHostAddress &address, quint16 port)
{
    SocketAddress result;
    if (address.protocol() == QAbstractSocket::IPv6Protocol) {
        sockaddr_in6 v6{};
        v6.sin6_family = AF_INET6;
        v6.sin6_port = htons(port);
        v6.sin6_scope_id = address.scopeId().toULong(); // on Windows, Qt returns a numeric scope ID
        const Q_IPV6ADDR bytes = address.toIPv6Address();
        std::memcpy(&v6.sin6_addr, &bytes, sizeof bytes);
        result.size = sizeof v6;
        std::memcpy(&result.storage, &v6, sizeof v6);
    } else {
        sockaddr_in v4{};
        v4.sin_family = AF_INET;
        v4.sin_port = htons(port);
        v4.sin_addr.s_addr = htonl(address.toIPv4Address());
        result.size = sizeof v4;
        std::memcpy(&result.storage, &v4, sizeof v4);
    }
    return result;
}

// Returns 1 if the socket is writable, 0 if not yet, or a negative Winsock error. Uses select(),
// because WSAPoll() does not report a refused connection before Windows 10 2004.
int pollConnectResult(SOCKET socket)
{
    fd_set writable;
    fd_set broken;
    FD_ZERO(&writable);
    FD_ZERO(&broken);
    FD_SET(socket, &writable);
    FD_SET(socket, &broken);
    timeval limit{0, static_cast<long>(stopCheckInterval.count()) * 1000};
    if (::select(0, nullptr, &writable, &broken, &limit) <= 0)
        return 0;
    int error = 0;
    int size = sizeof error;
    ::getsockopt(socket, SOL_SOCKET, SO_ERROR, reinterpret_cast<char *>(&error), &size);
    return error != 0 ? -error : 1;
}

bool waitUntilSocketReady(SOCKET socket, SocketDirection direction, std::chrono::milliseconds limit)
{
    fd_set set;
    FD_ZERO(&set);
    FD_SET(socket, &set);
    timeval time{static_cast<long>(limit.count() / 1000),
                 static_cast<long>(limit.count() % 1000 * 1000)};
    const bool reads = direction == SocketDirection::Read;
    return ::select(0, reads ? &set : nullptr, reads ? nullptr : &set, nullptr, &time) > 0;
}

qint64 transferResult(int result)
{
    if (result == SOCKET_ERROR)
        return ::WSAGetLastError() == WSAEWOULDBLOCK ? -1 : -2;
    return result;
}

SOCKET loopbackListener(sockaddr_in &address)
{
    const SOCKET listener = ::socket(AF_INET, SOCK_STREAM, 0);
    int size = sizeof address;
    address = {};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    const bool listens = ::bind(listener, reinterpret_cast<sockaddr *>(&address), size) == 0
        && ::listen(listener, 1) == 0
        && ::getsockname(listener, reinterpret_cast<sockaddr *>(&address), &size) == 0;
    if (listens)
        return listener;
    ::closesocket(listener);
    return INVALID_SOCKET;
}

// Another process may have connected to the listener in the meantime.
bool areConnectedPair(SOCKET firstSocket, SOCKET other)
{
    sockaddr_in local{};
    sockaddr_in peer{};
    int size = sizeof local;
    int peerSize = sizeof peer;
    return ::getsockname(firstSocket, reinterpret_cast<sockaddr *>(&local), &size) == 0
        && ::getpeername(other, reinterpret_cast<sockaddr *>(&peer), &peerSize) == 0
        && local.sin_port == peer.sin_port && local.sin_addr.s_addr == peer.sin_addr.s_addr;
}
} // namespace

OwnedSocket::~OwnedSocket()
{
    if (m_fd != noSocket)
        ::closesocket(handle(m_fd));
}

SocketResult connectTcpSocket(const QHostAddress &address, quint16 port,
                              std::chrono::milliseconds limit, const std::function<bool()> &stopped)
{
    startWinsock();
    SocketAddress to = socketAddress(address, port);
    const SOCKET rawSocket = ::socket(to.storage.ss_family, SOCK_STREAM, IPPROTO_TCP);
    if (rawSocket == INVALID_SOCKET)
        return socketFailure(::WSAGetLastError());
    OwnedSocket socket(number(rawSocket));
    if (!configureSocket(rawSocket))
        return socketFailure(::WSAGetLastError());
    if (::connect(rawSocket, reinterpret_cast<sockaddr *>(&to.storage), to.size) == 0)
        return {std::move(socket), SocketFailure::Other, {}};
    if (::WSAGetLastError() != WSAEWOULDBLOCK)
        return socketFailure(::WSAGetLastError());
    const QDeadlineTimer deadline(limit);
    while (!deadline.hasExpired()) {
        if (stopped())
            return {{}, SocketFailure::Stopped, {}};
        const int state = pollConnectResult(rawSocket);
        if (state < 0)
            return socketFailure(-state);
        if (state > 0)
            return {std::move(socket), SocketFailure::Other, {}};
    }
    return socketFailure(WSAETIMEDOUT);
}

// Windows has no socketpair(), so this uses a loopback connection.
std::pair<OwnedSocket, OwnedSocket> socketPair()
{
    startWinsock();
    sockaddr_in address;
    const OwnedSocket listener(number(loopbackListener(address)));
    if (!listener.isOpen())
        return {};
    OwnedSocket firstSocket(number(::socket(AF_INET, SOCK_STREAM, 0)));
    if (!firstSocket.isOpen()
        || ::connect(handle(firstSocket.fd()), reinterpret_cast<sockaddr *>(&address),
                     sizeof address)
            != 0)
        return {};
    OwnedSocket other(number(::accept(handle(listener.fd()), nullptr, nullptr)));
    if (!other.isOpen() || !areConnectedPair(handle(firstSocket.fd()), handle(other.fd()))
        || !configureSocket(handle(firstSocket.fd())) || !configureSocket(handle(other.fd())))
        return {};
    return {std::move(firstSocket), std::move(other)};
}

OwnedSocket duplicateSocket(SocketFd fd)
{
    WSAPROTOCOL_INFOW info;
    if (::WSADuplicateSocketW(handle(fd), ::GetCurrentProcessId(), &info) != 0)
        return {};
    return OwnedSocket(
        number(::WSASocketW(FROM_PROTOCOL_INFO, FROM_PROTOCOL_INFO, FROM_PROTOCOL_INFO, &info, 0,
                            WSA_FLAG_OVERLAPPED | WSA_FLAG_NO_HANDLE_INHERIT)));
}

// A socket has no stable id on Windows, but its local port is unique while it is open. Its peer may
// already be gone.
quint64 socketIdentity(SocketFd fd)
{
    sockaddr_storage local{};
    int size = sizeof local;
    if (fd == noSocket
        || ::getsockname(handle(fd), reinterpret_cast<sockaddr *>(&local), &size) != 0)
        return 0;
    return qMax<quint64>(qHashBits(&local, size_t(size)), 1);
}

void closeIfSameSocket(SocketFd fd, quint64 identity)
{
    if (identity != 0 && socketIdentity(fd) == identity)
        ::closesocket(handle(fd));
}

void shutDown(SocketFd fd)
{
    ::shutdown(handle(fd), SD_BOTH);
}

void makeBlocking(SocketFd fd)
{
    u_long nonBlocking = 0;
    ::ioctlsocket(handle(fd), FIONBIO, &nonBlocking);
}

void waitForSocket(SocketFd fd, SocketDirection direction, std::chrono::milliseconds limit)
{
    waitUntilSocketReady(handle(fd), direction, limit);
}

QByteArray peekSocket(SocketFd fd, qsizetype most, std::chrono::milliseconds limit)
{
    if (!waitUntilSocketReady(handle(fd), SocketDirection::Read, limit))
        return {};
    QByteArray bytes(most, Qt::Uninitialized);
    const int size = ::recv(handle(fd), bytes.data(), static_cast<int>(most), MSG_PEEK);
    // WSAEMSGSIZE: more data is waiting than fits, but the buffer is still filled.
    const bool cut = size == SOCKET_ERROR && ::WSAGetLastError() == WSAEMSGSIZE;
    bytes.truncate(cut ? most : qMax(size, 0));
    return bytes;
}

qint64 receive(SocketFd fd, char *bytes, qsizetype size)
{
    return transferResult(::recv(handle(fd), bytes, static_cast<int>(size), 0));
}

qint64 send(SocketFd fd, const char *bytes, qsizetype size)
{
    return transferResult(::send(handle(fd), bytes, static_cast<int>(size), 0));
}
} // namespace Core
