// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshplatform.h"

#include <QDir>
#include <QFile>
#include <QProcess>

#include <array>
#include <cstring>
#include <pwd.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

namespace Core
{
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

QStringList defaultAgentAddresses()
{
    return {qEnvironmentVariable("SSH_AUTH_SOCK")};
}

std::unique_ptr<AgentStream> connectToAgent(const QString &address)
{
    const QByteArray path = QFile::encodeName(address);
    sockaddr_un target{};
    target.sun_family = AF_UNIX;
    if (path.isEmpty() || size_t(path.size()) >= sizeof target.sun_path)
        return nullptr;
    std::memcpy(target.sun_path, path.constData(), size_t(path.size()));
    OwnedSocket socket(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
    const auto *generic = reinterpret_cast<const sockaddr *>(&target);
    if (!socket.isOpen() || ::connect(static_cast<int>(socket.fd()), generic, sizeof target) != 0)
        return nullptr;
    return std::make_unique<AgentSocket>(std::move(socket));
}

void setProxyCommand(QProcess &process, const QString &command)
{
    const QString shell = qEnvironmentVariable("SHELL");
    process.setProgram(shell.isEmpty() ? QStringLiteral("/bin/sh") : shell);
    process.setArguments({QStringLiteral("-c"), QStringLiteral("exec ") + command});
}
} // namespace Core
