// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/transport/agentstream.h"
#include "core/transport/sshlibrary.h"

#include <QByteArrayList>
#include <QStringList>

#include <mutex>
#include <thread>

namespace Core
{
struct AgentOptions {
    QStringList addresses; // the first agent that holds a key is used
    QByteArrayList preferredKeys; // offered first
    bool preferredOnly = false;
};

// Passes messages between libssh and an SSH agent during one login. libssh alone cannot select
// keys, and cannot open the named pipes of Windows.
class AgentRelay
{
public:
    // Null if no agent answers. The result must not outlive the session. Blocks.
    static std::unique_ptr<AgentRelay> attach(ssh_session session, const AgentOptions &use);

    AgentRelay(OwnedSocket library, std::unique_ptr<AgentStream> agent, AgentOptions use);
    ~AgentRelay();
    Q_DISABLE_COPY_MOVE(AgentRelay)

    QByteArrayList offeredAlgorithms() const; // of the keys that libssh has received

private:
    bool relayOneRequest();

    AgentSocket m_library;
    const std::unique_ptr<AgentStream> m_agent;
    const AgentOptions m_use;
    mutable std::mutex m_mutex;
    QByteArrayList m_offeredAlgorithms; // guarded by m_mutex
    std::jthread m_thread;
};
} // namespace Core
