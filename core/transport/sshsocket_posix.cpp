// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshsocket.h"

#include <QDeadlineTimer>

#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

namespace Core
{
namespace
{
constexpr std::chrono::milliseconds stopCheckInterval{100}; // between two checks of `stopped`

int number(SocketFd fd)
{
    return static_cast<int>(fd);
}

bool configureSocket(int fd)
{
    const int on = 1;
    // Without NODELAY, a probe line waits for the reply to the previous one. Fails on a local pair.
    ::setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    return ::fcntl(fd, F_SETFD, FD_CLOEXEC) == 0
        && ::fcntl(fd, F_SETFL, ::fcntl(fd, F_GETFL) | O_NONBLOCK) == 0;
}

SocketResult socketFailure(int error)
{
    const QString detail = QString::fromLocal8Bit(std::strerror(error));
    switch (error) {
    case ECONNREFUSED:
        return {{}, SocketFailure::Refused, detail};
    case EHOSTUNREACH:
    case ENETUNREACH:
    case EHOSTDOWN:
    case ENETDOWN:
    case EADDRNOTAVAIL:
        return {{}, SocketFailure::NoRoute, detail};
    case ETIMEDOUT:
        return {{}, SocketFailure::Timeout, detail};
    default:
        return {{}, SocketFailure::Other, detail};
    }
}

using SocketAddress = std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)>;

// Null if the interface named by its scope does not exist. Performs no name lookup.
SocketAddress socketAddress(const QHostAddress &address, quint16 port)
{
    addrinfo hints{};
    hints.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV;
    hints.ai_socktype = SOCK_STREAM;
    addrinfo *found = nullptr;
    const int error = ::getaddrinfo(address.toString().toLatin1().constData(),
                                    QByteArray::number(port).constData(), &hints, &found);
    return {error == 0 ? found : nullptr, &::freeaddrinfo};
}

SocketResult connectionResult(OwnedSocket socket)
{
    int error = 0;
    socklen_t size = sizeof error;
    ::getsockopt(number(socket.fd()), SOL_SOCKET, SO_ERROR, &error, &size);
    if (error != 0)
        return socketFailure(error);
    return {std::move(socket), SocketFailure::Other, {}};
}

int pollDescriptor(SocketFd fd, short events, std::chrono::milliseconds limit)
{
    pollfd entry{number(fd), events, 0};
    return ::poll(&entry, 1, static_cast<int>(limit.count()));
}

qint64 transferResult(ssize_t moved)
{
    if (moved < 0)
        return errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR ? -1 : -2;
    return moved;
}
} // namespace

OwnedSocket::~OwnedSocket()
{
    if (m_fd != noSocket)
        ::close(number(m_fd));
}

SocketResult connectTcpSocket(const QHostAddress &address, quint16 port,
                              std::chrono::milliseconds limit, const std::function<bool()> &stopped)
{
    const SocketAddress to = socketAddress(address, port);
    if (!to)
        return socketFailure(EADDRNOTAVAIL);
    const int fd = ::socket(to->ai_family, SOCK_STREAM, 0);
    if (fd < 0)
        return socketFailure(errno);
    OwnedSocket socket(fd);
    if (!configureSocket(fd))
        return socketFailure(errno);
    if (::connect(fd, to->ai_addr, to->ai_addrlen) == 0)
        return {std::move(socket), SocketFailure::Other, {}};
    if (errno != EINPROGRESS)
        return socketFailure(errno);
    const QDeadlineTimer deadline(limit);
    while (!deadline.hasExpired()) {
        if (stopped())
            return {{}, SocketFailure::Stopped, {}};
        if (pollDescriptor(fd, POLLOUT, stopCheckInterval) > 0)
            return connectionResult(std::move(socket));
    }
    return socketFailure(ETIMEDOUT);
}

std::pair<OwnedSocket, OwnedSocket> socketPair()
{
    int ends[2];
    if (::socketpair(AF_UNIX, SOCK_STREAM, 0, ends) != 0)
        return {};
    std::pair<OwnedSocket, OwnedSocket> pair{OwnedSocket(ends[0]), OwnedSocket(ends[1])};
    if (!configureSocket(ends[0]) || !configureSocket(ends[1]))
        return {};
    return pair;
}

OwnedSocket duplicateSocket(SocketFd fd)
{
    return OwnedSocket(::fcntl(number(fd), F_DUPFD_CLOEXEC, 0));
}

quint64 socketIdentity(SocketFd fd)
{
    struct stat entry;
    return fd != noSocket && ::fstat(number(fd), &entry) == 0 ? entry.st_ino : 0;
}

void closeIfSameSocket(SocketFd fd, quint64 identity)
{
    if (identity != 0 && socketIdentity(fd) == identity)
        ::close(number(fd));
}

void shutDown(SocketFd fd)
{
    ::shutdown(number(fd), SHUT_RDWR);
}

void makeBlocking(SocketFd fd)
{
    ::fcntl(number(fd), F_SETFL, ::fcntl(number(fd), F_GETFL) & ~O_NONBLOCK);
}

void waitForSocket(SocketFd fd, SocketDirection direction, std::chrono::milliseconds limit)
{
    pollDescriptor(fd, direction == SocketDirection::Read ? POLLIN : POLLOUT, limit);
}

QByteArray peekSocket(SocketFd fd, qsizetype most, std::chrono::milliseconds limit)
{
    if (pollDescriptor(fd, POLLIN, limit) <= 0)
        return {};
    QByteArray bytes(most, Qt::Uninitialized);
    const ssize_t size = ::recv(number(fd), bytes.data(), size_t(most), MSG_PEEK);
    bytes.truncate(qMax<ssize_t>(size, 0));
    return bytes;
}

qint64 receive(SocketFd fd, char *bytes, qsizetype size)
{
    return transferResult(::recv(number(fd), bytes, size_t(size), 0));
}

qint64 send(SocketFd fd, const char *bytes, qsizetype size)
{
    return transferResult(::send(number(fd), bytes, size_t(size), MSG_NOSIGNAL));
}
} // namespace Core
