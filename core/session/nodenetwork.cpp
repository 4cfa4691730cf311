// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/nodenetwork.h"

#include <QRegularExpression>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

bool isSameHostName(const QString &first, const QString &second)
{
    const auto label = [](const QString &name) {
        return QHostAddress(name).isNull() ? name.section(u'.', 0, 0).toLower() : name;
    };
    return label(first) == label(second);
}

NodeNetwork::NodeNetwork(const QByteArray &hostsFile, const QByteArray &interfaces)
{
    for (const QByteArray &line : hostsFile.split('\n')) {
        const QStringList words
            = QString::fromUtf8(line).section(u'#', 0, 0).simplified().split(u' ');
        if (!QHostAddress(words.first()).isNull())
            m_hosts.append({words.first(), words.mid(1)});
    }
    static const QRegularExpression inet(uR"( inet6? ([0-9a-f.:]+)(?: peer [^ /]+)?/(\d+))"_s);
    for (const QRegularExpressionMatch &match : inet.globalMatch(QString::fromUtf8(interfaces)))
        m_subnets.append({QHostAddress(match.captured(1)), match.captured(2).toInt()});
}

// Sites often give a node one name per network, as in "n1.lan" and "n1.cable". Exact names go
// first.
QStringList NodeNetwork::addressesOf(const QString &host) const
{
    if (!QHostAddress(host).isNull())
        return {host};
    QStringList exact;
    QStringList alike;
    const auto isAlike = [&host](const QString &name) { return isSameHostName(name, host); };
    for (const HostsEntry &entry : m_hosts) {
        if (entry.names.contains(host, Qt::CaseInsensitive))
            exact << entry.address;
        else if (std::ranges::any_of(entry.names, isAlike))
            alike << entry.address;
    }
    return exact + alike;
}

bool NodeNetwork::isOwn(const QString &host) const
{
    const QHostAddress address(addressesOf(host).value(0));
    return std::ranges::any_of(
        m_subnets, [&address](const Subnet &subnet) { return subnet.first == address; });
}

bool NodeNetwork::isOnSubnet(const QString &host, const Subnet &subnet) const
{
    return QHostAddress(addressesOf(host).value(0)).isInSubnet(subnet);
}

bool NodeNetwork::areOnOneSubnet(const QString &firstHost, const QString &secondHost) const
{
    return std::ranges::any_of(m_subnets, [&](const Subnet &subnet) {
        return isOnSubnet(firstHost, subnet) && isOnSubnet(secondHost, subnet);
    });
}
} // namespace Core
