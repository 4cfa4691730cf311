// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/config/clusterprofile.h"
#include "core/session/loginprompts.h"

#include <QObject>
#include <QTemporaryDir>
#include <QTimer>

#include <functional>
#include <memory>
#include <vector>

namespace Core
{
// Finds a route to another node of a discovered cluster, whose cluster address may be on a private
// link. Uses the node's own entry in the OpenSSH configuration if it has one. Otherwise takes the
// first SSH server that responds: at one of its addresses, or through the first node.
// Never logs in to the node and never prompts. Main thread.
class PeerRoute : public QObject
{
public:
    struct Request {
        ProfileMachine entered; // the first node, as the user entered it
        ClusterProfile profile; // as discovered
        NodeName first; // empty if the entered machine is no known node
        ProfileMachine peer;
        QString hostName; // empty unless it probably differs from the node's name
        QStringList addresses; // tried directly, in this order
        QString jumpHost; // the first node, in the profile's format
        QString clusterAddress; // tried through the jump host
    };
    enum class Result : quint8 { Found, NoResponse };
    using Done = std::function<void(const ProfileMachine &peer, Result result)>;

    // Calls `done` once, asynchronously. `done` must not delete this object.
    PeerRoute(Request request, SecretStore &keychain, SharedSecrets secretCache, Done done);

private:
    bool isConfigured(const QString &name, const SshEndpoint &byName) const;
    QList<ProfileMachine> candidates() const;
    void tryNext();
    void probe(const ProfileMachine &candidate, SshEndpoint endpoint);
    void probeFailed();
    void giveUp();
    void finish(const ProfileMachine &peer, Result result = Result::Found);

    Request m_request;
    Done m_done; // empty once finished
    LoginPrompts m_prompts;
    QList<ProfileMachine> m_untried;
    int m_running = 0;
    QTemporaryDir m_scratch; // stays empty
    std::vector<std::unique_ptr<SshSession>> m_probes;
    QTimer m_headStart;
};
} // namespace Core
