// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/clock.h"
#include "core/collect/nodesideipmi.h"
#include "core/model/facts/clustersnapshot.h"

#include <functional>
#include <map>

namespace Core
{
// Checks whether each node could fence the other. The nodes that would fence a machine query its
// BMC for the power state, with the login from cluster.conf. Nothing is powered off. A BMC has 4 to
// 8 session slots and fenced needs one, so queries run every five minutes with jitter, one at a
// time, and not while paused. A failed path is retried every minute, so that its repair is noticed
// (rule 9). Main thread.
class FencePathWatch : public QObject
{
    Q_OBJECT
public:
    // Returns nullopt if the node has no shell available at the moment.
    using ShellOf = std::function<std::optional<NodeShell>(const NodeName &)>;

    FencePathWatch(ShellOf shellOf, const Clock &clock, QObject *parent = nullptr);
    ~FencePathWatch() override;

    // Until this is called, no certificate of a Redfish BMC is trusted.
    using BmcCertificateCheck
        = std::function<Expected<void>(const BmcAddress &, const QByteArray &certificate)>;
    void checkCertificatesWith(BmcCertificateCheck check) { m_checkCertificate = std::move(check); }
    std::unique_ptr<HttpsChannel> makeHttpsChannelVia(const NodeName &queryingNode,
                                                      const BmcAddress &address,
                                                      CertificateCheck check) const;

    void loadClusterConf(const QByteArray &clusterConf); // passwords stay in memory
    // Adds a BMC that no cluster file lists. It is queried through each of `queryingNodes`.
    void setBmcLogin(const NodeName &node, const FenceLogin &login,
                     const QList<NodeName> &queryingNodes);
    void pause(bool paused); // while a node is being fenced or an action runs
    void pollAll(); // queries all BMCs, one after the other
    // Postpones the untested paths by a minute. The reply to a first query in progress is dropped.
    void postponeUntestedPaths();
    void pollSoon(const NodeName &node); // after an event on the node, queries its BMC soon
    void tick();
    bool isQueryInProgress() const;
    // Whether every path that is testable now has been tested once. No path is testable while
    // paused.
    bool wereAllPathsTested() const;
    // The BMC on this route, for power commands, or null. The pointer is valid until
    // loadClusterConf() is called.
    Bmc *bmc(const BmcRoute &route) const;
    bool usesLogin(const BmcRoute &route, const FenceLogin &login) const;

signals:
    // The result, or error, that `queryingNode` got from the BMC of `node`.
    void answered(const Core::NodeName &queryingNode, const Core::NodeName &node,
                  const Core::Expected<Core::PowerState> &power,
                  std::chrono::milliseconds duration);

private:
    struct Path;
    void add(const NodeName &queryingNode, const NodeName &node, const FenceLogin &login);
    void open(Path &path, const NodeShell &shell);
    void ask(Path &path);
    void handleQueryOutput(Path &path, const Expected<CommandOutput> &output);
    void report(Path &path, const Expected<PowerState> &result);
    void expireLateQueries();

    const ShellOf m_shellOf;
    const Clock &m_clock;
    // Keyed by the querying node and the node whose BMC it queries.
    std::map<std::pair<NodeName, NodeName>, std::unique_ptr<Path>> m_paths;
    BmcCertificateCheck m_checkCertificate;
    bool m_paused = false;
};
} // namespace Core
