// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/clusterfinder.h"

#include "core/base/whendone.h"
#include "core/session/endpoints.h"
#include "core/session/loginprompts.h"
#include "core/session/peerroute.h"
#include "core/session/sshaliases.h"
#include "core/transport/sshdestination.h"
#include "core/transport/sshlookup.h"

namespace Core
{
namespace
{
// Empty if the route needs no comment.
Message routeNote(const ProfileMachine &peer, PeerRoute::Result result, const NodeName &first)
{
    if (result == PeerRoute::Result::NoResponse)
        return Message::tr("%1 did not respond at any of its addresses. If it is running, check "
                           "that %2 is the right one.",
                           {peer.name.text(), peer.address});
    if (peer.jumpHost.isEmpty() || peer.jumpHost != first.text())
        return {};
    return Message::tr("%1 is reachable only through %2, so Binôme will lose both "
                       "nodes if %2 fails. If %1 has "
                       "another address, enter it and clear the jump host.",
                       {peer.name.text(), first.text()});
}
} // namespace

struct ClusterFinder::Search {
    Search(const ProfileMachine &machine, const SharedSecrets &secretCache)
        : entered(machine), prompts(keychain, secretCache)
    {
    }
    const ProfileMachine entered;
    ProfileMachine first; // `entered`, completed from the OpenSSH configuration
    QObject lookup;
    KeychainStore keychain;
    std::unique_ptr<SshSession> session;
    LoginPrompts prompts;
    bool answered = false; // a prompt was answered during this connection attempt
    Discovery discovery;
    std::vector<std::unique_ptr<PeerRoute>> routes;
    size_t routesFound = 0;
};

ClusterFinder::ClusterFinder(SharedSecrets secretCache) : m_secretCache(std::move(secretCache))
{
    qRegisterMetaType<Expected<Discovery>>();
}

ClusterFinder::~ClusterFinder() = default;

void ClusterFinder::start(const ProfileMachine &first)
{
    cancel();
    m_search = std::make_unique<Search>(first, m_secretCache);
    connect(&m_search->prompts, &LoginPrompts::hostKeyAsked, this, &ClusterFinder::hostKeyAsked);
    connect(&m_search->prompts, &LoginPrompts::secretAsked, this, &ClusterFinder::secretAsked);
    lookUpSshEndpoint(enteredEndpoint(first), &m_search->lookup,
                      [this](const Expected<SshEndpoint> &found) {
                          if (found)
                              connectTo(resolvedMachine(m_search->entered, *found));
                          else
                              finish(tl::unexpected(found.error()));
                      });
}

void ClusterFinder::connectTo(const ProfileMachine &first)
{
    m_search->first = first;
    m_search->session = std::make_unique<SshSession>(endpointOf(first, {}));
    m_search->prompts.listenTo(*m_search->session);
    // Queued, because this signal may end the search and delete its session.
    connect(
        m_search->session.get(), &Transport::stateChanged, this,
        [this, run = m_run](TransportState state) {
            if (run != m_run || !m_search)
                return;
            if (state == TransportState::Ready)
                runDiscovery();
            else if (state == TransportState::Lost && std::exchange(m_search->answered, false))
                m_search->session->open(); // reuse an answer that was typed too late
            else if (state == TransportState::Lost || state == TransportState::Refused)
                finish(tl::unexpected(m_search->session->lastError().value_or(Error())));
        },
        Qt::QueuedConnection);
    m_search->session->open();
}

void ClusterFinder::runDiscovery()
{
    whenDone(m_search->session->run(discoveryCommand(m_search->first)), this,
             [this, run = m_run](const Expected<CommandOutput> &output) {
                 if (run != m_run || !m_search)
                     return;
                 const Expected<DiscoveredNode> knowledge = output.and_then(readDiscovery);
                 if (knowledge)
                     findRoutes(*knowledge);
                 else
                     finish(tl::unexpected(knowledge.error()));
             });
}

void ClusterFinder::findRoutes(const DiscoveredNode &knowledge)
{
    const Discovery discovery = proposedDiscovery(m_search->first, knowledge);
    m_search->discovery = discovery;
    m_search->session->disconnect(this); // a lost connection no longer matters
    const bool simulated = !knowledge.roots.isEmpty();
    const ProfileMachine &first = m_search->first;
    const QString jumpHost = knowledge.self.isEmpty()
        ? SshDestination{first.user, m_search->entered.address, first.port}.text()
        : knowledge.self.text();
    for (const ConfiguredNode &node : knowledge.configuration.nodes) {
        if (simulated || node.name == knowledge.self)
            continue;
        const PeerRoute::Request request{
            .entered = m_search->entered,
            .profile = discovery.profile,
            .first = knowledge.self,
            .peer = *findMachineByName(discovery.profile.machines, node.name.text()),
            .hostName = likelyHostNameOf(node.name, knowledge),
            .addresses = peerAddresses(node, first, knowledge),
            .jumpHost = jumpHost,
            .clusterAddress = knowledge.addresses.value(
                node.name, node.address.isEmpty() ? node.name.text() : node.address)};
        m_search->routes.push_back(std::make_unique<PeerRoute>(
            request, m_search->keychain, m_secretCache,
            [this, self = knowledge.self](const ProfileMachine &peer, PeerRoute::Result result) {
                takeRoute(peer, routeNote(peer, result, self));
            }));
    }
    if (m_search->routes.empty())
        finish(discovery);
}

void ClusterFinder::takeRoute(const ProfileMachine &peer, const Message &note)
{
    Discovery &discovery = m_search->discovery;
    for (ProfileMachine &machine : discovery.profile.machines) {
        if (machine.name == peer.name)
            machine = peer;
    }
    if (!note.isEmpty())
        discovery.notes << note;
    if (++m_search->routesFound < m_search->routes.size())
        return;
    // Queued: finishing deletes the route that is calling.
    QMetaObject::invokeMethod(
        &m_search->lookup, [this, discovery] { finish(discovery); }, Qt::QueuedConnection);
}

void ClusterFinder::finish(const Expected<Discovery> &discovery)
{
    cancel();
    emit found(discovery);
}

void ClusterFinder::cancel()
{
    ++m_run;
    m_search.reset();
}

void ClusterFinder::answerHostKey(quint64 question, bool trust)
{
    if (m_search)
        m_search->prompts.answerHostKey(question, trust);
}

void ClusterFinder::answerSecret(quint64 question, const std::optional<QString> &secret,
                                 bool remember)
{
    if (!m_search)
        return;
    m_search->answered = secret.has_value();
    m_search->prompts.answerSecret(question, secret, remember);
}
} // namespace Core
