// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/clusterfinder.h"

#include "core/base/whendone.h"
#include "core/config/sshconfig.h"
#include "core/session/endpoints.h"
#include "core/session/loginprompts.h"

namespace Core
{
namespace
{
// The other nodes that the person's own file for ssh has by their names are reached as it says; the
// first one was reached already, and the quorum server's name is ours.
Discovery asSshNames(Discovery found, const ProfileMachine &first)
{
    const QString file = sshConfigFile();
    for (ProfileMachine &machine : found.profile.machines) {
        const bool other
            = machine.kind == ProfileMachineKind::Node && machine.address != first.address;
        if (other && sshHost(machine.name.text(), file).named)
            machine = reachedAsBySsh(machine, machine.name.text(), file);
    }
    return found;
}
} // namespace

struct ClusterFinder::Search {
    Search(const ProfileMachine &machine, const SharedSecrets &given)
        : first(machine), session(endpointOf(machine, {})), prompts(keychain, given)
    {
        prompts.listenTo(session);
    }
    const ProfileMachine first;
    KeychainStore keychain;
    SshSession session;
    LoginPrompts prompts;
    bool answered = false; // since the last connection was begun
};

ClusterFinder::ClusterFinder(SharedSecrets given) : m_given(std::move(given))
{
    qRegisterMetaType<Expected<Discovery>>();
}

ClusterFinder::~ClusterFinder() = default;

void ClusterFinder::start(const ProfileMachine &first)
{
    cancel();
    m_search
        = std::make_unique<Search>(reachedAsBySsh(first, first.address, sshConfigFile()), m_given);
    connect(&m_search->prompts, &LoginPrompts::hostKeyAsked, this, &ClusterFinder::hostKeyAsked);
    connect(&m_search->prompts, &LoginPrompts::secretAsked, this, &ClusterFinder::secretAsked);
    // Queued: the search may end, and its session with it, because of this very signal.
    connect(
        &m_search->session, &Transport::stateChanged, this,
        [this, run = m_run](TransportState state) {
            if (run != m_run || !m_search)
                return;
            if (state == TransportState::Ready)
                ask();
            else if (state == TransportState::Lost && std::exchange(m_search->answered, false))
                m_search->session.open(); // who typed for too long need not type again
            else if (state == TransportState::Lost || state == TransportState::Refused)
                finish(tl::unexpected(m_search->session.lastError().value_or(Error())));
        },
        Qt::QueuedConnection);
    m_search->session.open();
}

void ClusterFinder::ask()
{
    whenDone(m_search->session.run(discoveryCommand(m_search->first)), this,
             [this, run = m_run](const Expected<CommandOutput> &output) {
                 if (run != m_run || !m_search)
                     return;
                 finish(output.and_then(readDiscovery).map([this](const NodeKnowledge &knowledge) {
                     return asSshNames(proposedDiscovery(m_search->first, knowledge),
                                       m_search->first);
                 }));
             });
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
