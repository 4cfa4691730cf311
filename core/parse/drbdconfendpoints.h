// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"
#include "core/parse/drbdconftokens.h"

#include <QHash>

namespace Core
{
// Rejects an address and port that two resources use, as drbdadm does. Part of drbdconf.
class DrbdConfEndpoints
{
public:
    // Accepts any statement or section header of a resource. `hosts` are the hosts of the enclosing
    // "on" section.
    void note(const QStringList &words, const QList<NodeName> &hosts, const DrbdConfTokens &tokens,
              const DrbdConfTokens::Token &at);
    void endResource(const ResourceName &resource); // throws a failure

private:
    struct Use {
        NodeName host;
        QString address; // "10.0.0.1:7788"; if empty, the host section's address applies
        QString port; // replaces the port of the host's section
        DrbdConfTokens tokens;
        DrbdConfTokens::Token at;
    };
    QList<Use> m_hostUses; // for the current resource
    QList<Use> m_connectionUses;
    QHash<QString, ResourceName> m_owners; // by address and port
};
} // namespace Core
