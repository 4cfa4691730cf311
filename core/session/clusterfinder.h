// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/session/discovery.h"
#include "core/session/secretcache.h"
#include "core/transport/questions.h"

#include <QObject>

#include <memory>

namespace Core
{
// Discovers a cluster from one node, before a profile exists. Main thread. Each start() emits
// exactly one found(), unless cancel() or another start() comes first.
class ClusterFinder : public QObject
{
    Q_OBJECT
public:
    explicit ClusterFinder(SharedSecrets secretCache = std::make_shared<SecretCache>());
    ~ClusterFinder() override;

    void start(const ProfileMachine &first);
    void cancel();
    void answerHostKey(quint64 question, bool trust);
    void answerSecret(quint64 question, const std::optional<QString> &secret, bool remember);

signals:
    void hostKeyAsked(const Core::HostKeyQuestion &question);
    void secretAsked(const Core::SecretQuestion &question);
    void found(const Core::Expected<Core::Discovery> &discovery);

private:
    struct Search;
    void connectTo(const ProfileMachine &first);
    void runDiscovery();
    void findRoutes(const DiscoveredNode &knowledge);
    void takeRoute(const ProfileMachine &peer, const Message &note);
    void finish(const Expected<Discovery> &discovery);

    const SharedSecrets m_secretCache;
    std::unique_ptr<Search> m_search; // null if no search is running
    quint64 m_run = 0; // identifies late results of a cancelled search
};
} // namespace Core
