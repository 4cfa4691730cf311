// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/transport/agentrelay.h"

#include "core/transport/agentanswer.h"
#include "core/transport/sshplatform.h"

namespace Core
{
namespace
{
bool agentHasKeys(AgentStream &agent)
{
    constexpr char requestIdentities = 11;
    return agent.writeMessage(QByteArray(1, requestIdentities))
        && isNonEmptyKeyList(agent.readMessage().value_or(QByteArray()));
}

std::unique_ptr<AgentStream> firstUsableAgent(const QStringList &addresses)
{
    for (const QString &address : addresses) {
        std::unique_ptr<AgentStream> agent = connectToAgent(address);
        if (agent && (address == addresses.last() || agentHasKeys(*agent)))
            return agent;
    }
    return nullptr;
}
} // namespace

std::unique_ptr<AgentRelay> AgentRelay::attach(ssh_session session, const AgentOptions &use)
{
    std::unique_ptr<AgentStream> agent = firstUsableAgent(use.addresses);
    if (!agent)
        return nullptr;
    auto [ours, theirs] = socketPair();
    if (!ours.isOpen())
        return nullptr;
    // On Windows, libssh treats "would block" on the agent's socket as a failure.
    makeBlocking(theirs.fd());
    ssh_set_agent_socket(session, static_cast<socket_t>(theirs.release())); // takes ownership
    return std::make_unique<AgentRelay>(std::move(ours), std::move(agent), use);
}

AgentRelay::AgentRelay(OwnedSocket library, std::unique_ptr<AgentStream> agent, AgentOptions use)
    : m_library(std::move(library)), m_agent(std::move(agent)), m_use(std::move(use)),
      m_thread([this] {
          while (relayOneRequest()) { }
          m_library.interrupt();
      })
{
}

AgentRelay::~AgentRelay()
{
    m_library.interrupt();
    m_agent->interrupt();
}

bool AgentRelay::relayOneRequest()
{
    const std::optional<QByteArray> request = m_library.readMessage();
    if (!request || !m_agent->writeMessage(*request))
        return false;
    const std::optional<QByteArray> answer = m_agent->readMessage();
    if (!answer)
        return false;
    const QByteArray relayed = m_use.preferredOnly ? withOnlyKeys(*answer, m_use.preferredKeys)
                                                   : withKeysFirst(*answer, m_use.preferredKeys);
    {
        const std::lock_guard lock(m_mutex);
        m_offeredAlgorithms << keyAlgorithmsIn(relayed);
    }
    return m_library.writeMessage(relayed);
}

QByteArrayList AgentRelay::offeredAlgorithms() const
{
    const std::lock_guard lock(m_mutex);
    return m_offeredAlgorithms;
}
} // namespace Core
