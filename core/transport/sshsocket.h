// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QHostAddress>
#include <QString>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

// The few socket calls that differ between POSIX (sshsocket_posix.cpp) and Winsock
// (sshsocket_windows.cpp). Every socket is non-blocking, until libssh connects over it. Any thread.
namespace Core
{
using SocketFd = qintptr;
constexpr SocketFd noSocket = -1;

// Closes the socket unless it has been released.
class OwnedSocket
{
public:
    OwnedSocket() = default;
    explicit OwnedSocket(SocketFd fd) : m_fd(fd) { }
    OwnedSocket(OwnedSocket &&other) noexcept : m_fd(other.release()) { }
    OwnedSocket &operator=(OwnedSocket &&other) noexcept
    {
        OwnedSocket old(std::exchange(m_fd, other.release()));
        return *this;
    }
    ~OwnedSocket();
    SocketFd fd() const { return m_fd; }
    bool isOpen() const { return m_fd != noSocket; }
    SocketFd release() { return std::exchange(m_fd, noSocket); }

private:
    SocketFd m_fd = noSocket;
};

enum class SocketFailure : quint8 { Refused, NoRoute, Timeout, Stopped, Other };
struct SocketResult {
    OwnedSocket socket; // valid if connected
    SocketFailure failure = SocketFailure::Other;
    QString detail; // the system's error message
};

// Connects by TCP within `limit`, and polls `stopped` about ten times a second. Blocks.
SocketResult connectTcpSocket(const QHostAddress &address, quint16 port,
                              std::chrono::milliseconds limit,
                              const std::function<bool()> &stopped);

// Two sockets connected to each other. Both are invalid if the system is out of sockets.
std::pair<OwnedSocket, OwnedSocket> socketPair();

// A second handle for the same socket. Invalid if the system is out of handles.
OwnedSocket duplicateSocket(SocketFd fd);

// Returns an identifier of the socket that the descriptor refers to, or 0.
quint64 socketIdentity(SocketFd fd);
// Closes the descriptor if it still refers to the socket with this identity. libssh 0.10 closes a
// socket that it was given, but 0.11 leaves it open.
void closeIfSameSocket(SocketFd fd, quint64 identity);

// Shuts down both directions, which wakes a thread blocked on the socket. The descriptor stays
// open.
void shutDown(SocketFd fd);

void makeBlocking(SocketFd fd);

enum class SocketDirection : quint8 { Read, Write };
// Returns when a transfer would not block, or after `limit`.
void waitForSocket(SocketFd fd, SocketDirection direction, std::chrono::milliseconds limit);

// Returns the first available bytes without consuming them; empty after `limit`. Blocks.
QByteArray peekSocket(SocketFd fd, qsizetype most, std::chrono::milliseconds limit);

// These return the number of bytes transferred (at most `size`), 0 at the end of input, -1 if the
// call would block, or -2 on an error.
qint64 receive(SocketFd fd, char *bytes, qsizetype size);
qint64 send(SocketFd fd, const char *bytes, qsizetype size);
} // namespace Core
