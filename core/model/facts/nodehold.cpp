// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/nodehold.h"

#include <algorithm>

namespace Core
{
NodeHold holdOf(const NodeName &node, const PacemakerStatus &status)
{
    for (const NodeHold hold : {NodeHold::NewSystem, NodeHold::Returning}) {
        const auto isPartOfHold = [&node, prefix = holdIdPrefix(hold)](const PacemakerBan &ban) {
            return ban.node == node && ban.id.startsWith(prefix);
        };
        if (std::ranges::any_of(status.bans, isPartOfHold))
            return hold;
    }
    return NodeHold::None;
}

QString holdIdPrefix(NodeHold hold)
{
    return hold == NodeHold::NewSystem ? QStringLiteral("binome-new-")
                                       : QStringLiteral("binome-hold-");
}
} // namespace Core
