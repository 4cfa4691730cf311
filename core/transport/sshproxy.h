// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/transport/sshsocket.h"

#include <QProcess>

namespace Core
{
// The ProxyCommand process of one connection. Blocks; used in the worker's thread.
class SshProxy
{
public:
    SshProxy() = default;
    ~SshProxy(); // ends the process
    Q_DISABLE_COPY_MOVE(SshProxy)

    Expected<OwnedSocket> start(const QString &command);
    // After a failed connection: the command's own error if it reported one, else `error`.
    Error explained(const Error &error, const QString &host);
    // After the login: the command's messages would otherwise accumulate in memory.
    void discardMessages();

private:
    QProcess m_process;
};
} // namespace Core
