// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pvesteps.h"

#include "core/action/steps/guestplan.h"
#include "core/stack/corosync/hamanager.h"

namespace Core
{
using namespace std::chrono_literals;

NodeName haManagerNode(const ClusterSnapshot &snapshot)
{
    for (const NodeName &node : nodesOf(snapshot)) {
        const PveHaStatus *ha = freshFact(snapshot, node, &Machine::pveHa);
        if (isSoundNode(node, snapshot) && ha && !ha->old)
            return node;
    }
    return {};
}

void tellNoHaManager(ActionPlan &plan)
{
    block(plan, "service.manager",
          Message::tr("No node tells that the HA manager works: without quorum it does nothing"),
          "rule 1");
}

Step haManagerStep(const NodeName &on, Message title, const QStringList &words, Condition condition,
                   std::chrono::seconds takes)
{
    const Command order{.program = QStringLiteral("ha-manager"),
                        .arguments = words,
                        .timeout = 30s}; // it writes a file, after half a second of Perl
    return managerStep(on, std::move(title), order, std::move(condition), takes);
}
} // namespace Core
