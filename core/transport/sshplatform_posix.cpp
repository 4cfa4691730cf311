// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshplatform.h"

#include "core/transport/agentanswer.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QtEndian>

#include <algorithm>
#include <array>
#include <cstring>
#include <fcntl.h>
#include <poll.h>
#include <pwd.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <thread>
#include <unistd.h>

namespace Core
{
namespace
{
constexpr quint32 largestMessage = 256 * 1024; // the library takes no longer one

// All of it, or false: the other end is gone. Blocks.
template <typename Move> bool movedWhole(SocketFd fd, short event, qsizetype size, Move move)
{
    for (qsizetype done = 0; done < size;) {
        const qint64 moved = move(done);
        if (moved == 0 || moved == -2)
            return false;
        if (moved > 0)
            done += moved;
        pollfd waiting{static_cast<int>(fd), event, 0};
        if (moved == -1)
            ::poll(&waiting, 1, -1);
    }
    return true;
}

bool readWhole(SocketFd fd, char *bytes, qsizetype size)
{
    return movedWhole(fd, POLLIN, size,
                      [=](qsizetype done) { return receive(fd, bytes + done, size - done); });
}

// Behind its length, as the protocol of agents has it.
bool readMessage(SocketFd fd, QByteArray &message)
{
    char length[4];
    if (!readWhole(fd, length, sizeof length))
        return false;
    const auto size = qFromBigEndian<quint32>(length);
    message.resize(qsizetype(std::min(size, largestMessage)));
    return size <= largestMessage && readWhole(fd, message.data(), message.size());
}

bool writeMessage(SocketFd fd, const QByteArray &message)
{
    char length[4];
    qToBigEndian(quint32(message.size()), length);
    const QByteArray whole = QByteArray(length, sizeof length) + message;
    return movedWhole(fd, POLLOUT, whole.size(), [&](qsizetype done) {
        return send(fd, whole.constData() + done, whole.size() - done);
    });
}

OwnedSocket connectedAgent(const QByteArray &path)
{
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    if (path.isEmpty() || size_t(path.size()) >= sizeof address.sun_path)
        return {};
    std::memcpy(address.sun_path, path.constData(), size_t(path.size()));
    OwnedSocket socket(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
    const bool connected = socket.isOpen()
        && ::connect(static_cast<int>(socket.fd()), reinterpret_cast<const sockaddr *>(&address),
                     sizeof address)
            == 0;
    return connected ? std::move(socket) : OwnedSocket();
}

// Between the library and the agent, for the time of one login: the library takes the agent's keys
// in their order, and has no way to name some.
class AgentRelay
{
public:
    AgentRelay(OwnedSocket library, OwnedSocket agent, AgentUse use)
        : m_library(std::move(library)), m_agent(std::move(agent)), m_use(std::move(use)),
          m_thread([this] { relay(); })
    {
    }
    ~AgentRelay()
    {
        shutDown(m_library.fd()); // wakes the thread, which is waited for
        shutDown(m_agent.fd());
    }
    Q_DISABLE_COPY_MOVE(AgentRelay)

private:
    void relay()
    {
        QByteArray message;
        while (readMessage(m_library.fd(), message) && writeMessage(m_agent.fd(), message)
               && readMessage(m_agent.fd(), message)
               && writeMessage(m_library.fd(), filtered(message))) { }
        shutDown(m_library.fd());
    }

    QByteArray filtered(const QByteArray &answer) const
    {
        return m_use.preferredOnly ? withOnlyKeys(answer, m_use.preferredKeys)
                                   : withKeysFirst(answer, m_use.preferredKeys);
    }

    OwnedSocket m_library;
    OwnedSocket m_agent;
    const AgentUse m_use;
    std::jthread m_thread;
};
} // namespace

LocalAccount localAccount()
{
    // Read once: the account database may be a network service.
    static const LocalAccount account = [] {
        const QString id = QString::number(::getuid());
        passwd entry{};
        passwd *found = nullptr;
        std::array<char, 16 * 1024> buffer{};
        ::getpwuid_r(::getuid(), &entry, buffer.data(), buffer.size(), &found);
        if (!found)
            return LocalAccount{.name = id, .id = id, .home = {}};
        return LocalAccount{.name = QString::fromLocal8Bit(entry.pw_name),
                            .id = id,
                            .home = QDir::cleanPath(QFile::decodeName(entry.pw_dir))};
    }();
    return account;
}

std::shared_ptr<void> attachAgent(ssh_session session, const AgentUse &use)
{
    OwnedSocket agent = connectedAgent(QFile::encodeName(use.socket));
    auto [ours, theirs] = socketPair();
    if (!agent.isOpen() || !ours.isOpen())
        return nullptr;
    ssh_set_agent_socket(session, static_cast<socket_t>(theirs.release())); // takes it
    return std::make_shared<AgentRelay>(std::move(ours), std::move(agent), use);
}

int loginByAgent(ssh_session session, const char *user)
{
    return ssh_userauth_agent(session, user);
}

Expected<OwnedSocket> startProxyCommand(QProcess &process, const QString &command)
{
    std::pair<OwnedSocket, OwnedSocket> ends = socketPair();
    const int fd = static_cast<int>(ends.second.fd());
    process.setStandardInputFile(QProcess::nullDevice());
    process.setStandardOutputFile(QProcess::nullDevice());
    process.setChildProcessModifier([fd] {
        ::fcntl(fd, F_SETFL, ::fcntl(fd, F_GETFL) & ~O_NONBLOCK);
        ::dup2(fd, STDIN_FILENO);
        ::dup2(fd, STDOUT_FILENO);
    });
    // The same shell and prefix as OpenSSH.
    const QString shell = qEnvironmentVariableIsEmpty("SHELL") ? QStringLiteral("/bin/sh")
                                                               : qEnvironmentVariable("SHELL");
    if (ends.first.isOpen())
        process.start(shell, {QStringLiteral("-c"), QStringLiteral("exec ") + command});
    if (!process.waitForStarted())
        return failure(ErrorKind::Unreachable, Message::tr("The ProxyCommand cannot be started"),
                       process.errorString());
    return std::move(ends.first);
}
} // namespace Core
