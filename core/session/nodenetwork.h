// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QHostAddress>
#include <QList>
#include <QStringList>

namespace Core
{
// A cluster accepts a node name with or without its domain, and host names are case-insensitive.
bool isSameHostName(const QString &first, const QString &second);

// The network as one node sees it. Lines that cannot be read are skipped. Pure; any thread.
class NodeNetwork
{
public:
    NodeNetwork() = default;
    // From the node's /etc/hosts and the output of `ip -o addr`.
    NodeNetwork(const QByteArray &hostsFile, const QByteArray &interfaces);

    // In the methods below, a host is an address, or a name in the node's /etc/hosts.
    QStringList addressesOf(const QString &host) const;
    bool isOwn(const QString &host) const;
    bool areOnOneSubnet(const QString &firstHost, const QString &secondHost) const;

private:
    struct HostsEntry {
        QString address;
        QStringList names;
    };
    using Subnet = std::pair<QHostAddress, int>; // an address of the node, and its prefix length
    bool isOnSubnet(const QString &host, const Subnet &subnet) const;

    QList<HostsEntry> m_hosts;
    QList<Subnet> m_subnets;
};
} // namespace Core
