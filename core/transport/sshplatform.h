// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/transport/sshlibrary.h"

#include <QByteArrayList>

class QProcess;

// The parts of SSH that differ between systems (sshplatform_posix.cpp, sshplatform_windows.cpp).
namespace Core
{
struct LocalAccount {
    QString name;
    QString id;
    QString home; // as OpenSSH finds it, regardless of HOME
};
LocalAccount localAccount();

struct AgentUse {
    QString socket;
    QByteArrayList preferredKeys; // offered first
    bool preferredOnly = false;
};
// Gives the session its agent for as long as the result lives, which must not outlive the session.
// Null: no agent answers there. Always null on Windows.
std::shared_ptr<void> attachAgent(ssh_session session, const AgentUse &use);
// SSH_AUTH_...; blocks, also while the agent prompts the user.
int loginByAgent(ssh_session session, const char *user);

// Starts a ProxyCommand in `process`, and returns a socket connected to its input and output.
// Refused on Windows.
Expected<OwnedSocket> startProxyCommand(QProcess &process, const QString &command);
} // namespace Core
