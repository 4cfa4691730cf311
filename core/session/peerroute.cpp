// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/peerroute.h"

#include "core/session/endpoints.h"
#include "core/session/sshaliases.h"
#include "core/transport/sshconfigfile.h"
#include "core/transport/sshlookup.h"
#include "core/transport/sshsettings.h"

namespace Core
{
namespace
{
// An address on a private link often drops packets, so the next route does not wait for it to fail.
constexpr std::chrono::milliseconds routeHeadStart{700};
constexpr std::chrono::seconds lastRouteLimit{4};
} // namespace

PeerRoute::PeerRoute(Request request, SecretStore &keychain, SharedSecrets secretCache, Done done)
    : m_request(std::move(request)), m_done(std::move(done)),
      m_prompts(keychain, std::move(secretCache))
{
    connect(
        &m_prompts, &LoginPrompts::secretAsked, this,
        [this](const SecretQuestion &secretQuestion) {
            m_prompts.answerSecret(secretQuestion.id, {}, false);
        },
        Qt::QueuedConnection);
    m_headStart.setSingleShot(true);
    connect(&m_headStart, &QTimer::timeout, this, &PeerRoute::tryNext);
    QTimer::singleShot(routeHeadStart * m_request.addresses.size() + lastRouteLimit, this,
                       &PeerRoute::giveUp);

    ProfileMachine named = m_request.peer;
    const bool hasHostEntry = sshConfigListsHost(userSshConfig(), m_request.hostName);
    named.address = hasHostEntry ? m_request.hostName : named.name.text();
    named.user = m_request.entered.user;
    named.port = m_request.entered.port;
    named.elevation = m_request.entered.elevation;
    SshEndpoint endpoint = enteredEndpoint(named);
    endpoint.user = m_request.peer.user; // the OpenSSH configuration may override it
    lookUpSshEndpoint(endpoint, this, [this, named](const Expected<SshEndpoint> &found) {
        if (found && isConfigured(named.address, *found))
            return finish(resolvedMachine(named, *found));
        if (found && sshConfigListsHost(userSshConfig(), named.address)) {
            // An entry without HostName: its settings apply, but the name may not resolve.
            const QString address = m_request.peer.address;
            m_request.peer = resolvedMachine(named, *found);
            m_request.peer.address = address;
        }
        m_untried = candidates();
        tryNext();
    });
}

// Settings without a HostName may come from "Host *". They count if the user also reaches the first
// node by its name.
bool PeerRoute::isConfigured(const QString &name, const SshEndpoint &byName) const
{
    if (byName.host != name)
        return true;
    const ProfileMachine *first
        = findMachineByName(m_request.profile.machines, m_request.first.text());
    return first && first->address == first->name.text() && byName.settings
        && byName.settings->hasProxyOrKeys();
}

QList<ProfileMachine> PeerRoute::candidates() const
{
    QList<ProfileMachine> result;
    for (const QString &address : m_request.addresses) {
        result << m_request.peer;
        result.last().address = address;
    }
    result << m_request.peer;
    result.last().address = m_request.clusterAddress;
    result.last().jumpHost = m_request.jumpHost;
    return result;
}

void PeerRoute::tryNext()
{
    if (!m_done || m_untried.isEmpty())
        return;
    const ProfileMachine candidate = m_untried.takeFirst();
    ++m_running;
    m_headStart.start(routeHeadStart);
    lookUpSshEndpoint(endpointOf(candidate, m_request.profile), this,
                      [this, candidate](const Expected<SshEndpoint> &found) {
                          if (found)
                              probe(candidate, *found);
                          else
                              probeFailed();
                      });
}

// Without known hosts, the connection stops at the host key prompt, before any login.
void PeerRoute::probe(const ProfileMachine &candidate, SshEndpoint endpoint)
{
    if (!m_scratch.isValid())
        return probeFailed();
    SshSettings settings = endpoint.settings ? *endpoint.settings : SshSettings();
    settings.knownHostsFiles.clear();
    endpoint.settings = std::make_shared<const SshSettings>(settings);
    endpoint.knownHostsFile = m_scratch.filePath(QStringLiteral("known_hosts"));
    SshSession &session = *m_probes.emplace_back(std::make_unique<SshSession>(endpoint));
    m_prompts.listenTo(session);
    connect(&session, &SshSession::hostKeyAsked, this,
            [this, &session, candidate](const HostKeyQuestion &secretQuestion) {
                if (secretQuestion.machine == candidate.name)
                    finish(candidate);
                else
                    session.answerHostKey(secretQuestion.id, false);
            });
    connect(&session, &Transport::stateChanged, this, [this](TransportState state) {
        if (state == TransportState::Lost || state == TransportState::Refused)
            probeFailed();
    });
    session.open();
}

void PeerRoute::probeFailed()
{
    --m_running;
    tryNext();
    if (m_running == 0)
        giveUp();
}

// If no node has the address that answered, the profile keeps it as the jump host.
void PeerRoute::giveUp()
{
    finish(m_request.first.isEmpty() ? candidates().last() : m_request.peer, Result::NoResponse);
}

void PeerRoute::finish(const ProfileMachine &peer, Result result)
{
    if (m_done)
        std::exchange(m_done, {})(peer, result);
}
} // namespace Core
