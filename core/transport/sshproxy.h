// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/transport/sshsocket.h"

#include <QThread>

class QProcess;

namespace Core
{
// The ProxyCommand process of one connection. libssh needs a socket, which a Windows program cannot
// use as its standard input, so a thread copies between the socket and the pipes of the process.
// Blocks; used in the worker's thread.
class SshProxy : private QThread
{
public:
    explicit SshProxy(QString command) : m_command(std::move(command)) { }
    ~SshProxy() override; // ends the process
    Q_DISABLE_COPY_MOVE(SshProxy)

    // The socket is closed by the other side if the command exits or cannot be started.
    Expected<OwnedSocket> open();
    // Call after a failed connection. Ends the process and returns the command's own error, or
    // `error` if it reported none.
    Error refineProxyError(const Error &error, const QString &host);

private:
    void run() override;
    void relay(QProcess &process);
    void stop();

    const QString m_command;
    // These members belong to the relay thread while it runs.
    OwnedSocket m_socket;
    QByteArray m_messages; // the end of the error output
    int m_exitCode = 0;
};
} // namespace Core
