// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/drbdconfig.h"

#include <QSet>

namespace Core
{
// Collects the hosts of one resource during parsing. Statements outside any host apply to all
// hosts. Part of drbdconf.
class DrbdConfHosts
{
public:
    static constexpr int anyVolume = -1; // set outside any volume
    void begin(const QList<NodeName> &nodes); // adds each node, even if it has no statements
    bool has(const NodeName &node) const { return m_known.contains(node); }
    // An empty node name means outside any host. False if this is not a host or volume option.
    bool set(const QList<NodeName> &nodes, int volume, const QStringList &words);
    // Only the first address of a host is used. `words` holds "address", an optional address family
    // and the address.
    void setAddress(const NodeName &node, const QStringList &words);
    // The first statement that DRBD 8 requires and this host lacks ("address"); empty if none.
    QString firstMissingStatement(const NodeName &node) const;
    qint64 rows() const; // upper bound for the size of result()
    QList<DrbdHost> result() const;

private:
    DrbdHost &entry(const NodeName &node, int volume);
    DrbdHost hostOf(const NodeName &node, int volume) const;

    QList<NodeName> m_nodes; // in the order of the file
    QSet<NodeName> m_known;
    QMap<std::pair<NodeName, int>, DrbdHost> m_hosts; // an empty name means all hosts
    QSet<int> m_volumes;
    QMap<NodeName, QString> m_addresses;
};
} // namespace Core
