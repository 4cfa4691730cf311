// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshplatform.h"

#include <QDir>

namespace Core
{
LocalAccount localAccount()
{
    return {.name = qEnvironmentVariable("USERNAME"), .id = {}, .home = QDir::homePath()};
}

std::shared_ptr<void> attachAgent(ssh_session, const AgentUse &)
{
    return nullptr;
}

int loginByAgent(ssh_session, const char *)
{
    return SSH_AUTH_DENIED;
}

Expected<OwnedSocket> startProxyCommand(QProcess &, const QString &command)
{
    return failure(ErrorKind::Refused,
                   Message::tr("ProxyCommand is not supported on Windows. Use ProxyJump in the SSH "
                               "configuration, or set a jump host for this machine"),
                   command);
}
} // namespace Core
