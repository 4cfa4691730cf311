// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/sshproxy.h"

#include "core/transport/sshplatform.h"

namespace Core
{
namespace
{
constexpr int proxyExitWait = 200; // ms
constexpr qsizetype longestProxyMessage = 400;
} // namespace

SshProxy::~SshProxy()
{
    m_process.terminate();
    if (m_process.waitForFinished(proxyExitWait))
        return;
    m_process.kill();
    m_process.waitForFinished();
}

Expected<OwnedSocket> SshProxy::start(const QString &command)
{
    return startProxyCommand(m_process, command);
}

Error SshProxy::explained(const Error &error, const QString &host)
{
    if (error.kind != ErrorKind::Unreachable && error.kind != ErrorKind::Timeout)
        return error;
    m_process.waitForFinished(proxyExitWait);
    const QString output = QString::fromUtf8(m_process.readAllStandardError()).simplified();
    if (output.isEmpty() && m_process.exitCode() == 0)
        return error;
    if (output.isEmpty())
        return {error.kind,
                Message::tr("The ProxyCommand for %1 exited with status %2",
                            {host, QString::number(m_process.exitCode())}),
                {}};
    // The command is often ssh itself. Repeating a refused login would lock the account.
    const bool refused = output.contains(QLatin1String("Permission denied"))
        || output.contains(QLatin1String("Too many authentication failures"));
    return {refused ? ErrorKind::AuthRefused : error.kind,
            Message::tr("The ProxyCommand for %1 failed: %2",
                        {host, output.right(longestProxyMessage)}),
            {}};
}

void SshProxy::discardMessages()
{
    m_process.closeReadChannel(QProcess::StandardError);
}
} // namespace Core
