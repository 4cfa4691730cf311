// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakersteps.h"

#include "core/action/steps/guestplan.h"
#include "core/stack/corosync/corosyncstart.h"
#include "core/stack/corosync/hamanager.h"
#include "core/stack/pacemaker/pacemakerstack.h"

namespace Core
{
NodeName pacemakerCommandNode(const ClusterSnapshot &snapshot, const NodeName &excluded)
{
    for (const NodeName &node : nodesOf(snapshot)) {
        if (node != excluded && isQuorateMemberNode(node, snapshot)
            && pacemakerStatusOn(node, snapshot))
            return node;
    }
    return {};
}

void blockWithoutPacemaker(ActionPlan &plan)
{
    block(plan, "service.manager", Message::tr("No quorate node reports a Pacemaker status"),
          "rule 1");
}

Step pacemakerStep(const NodeName &on, Message title, const CopyEffects &copies,
                   const QString &program, const QStringList &args, Condition condition,
                   std::chrono::seconds timeout)
{
    const Command command{.program = program, .arguments = args, .timeout = timeout};
    return managerStep(on, std::move(title), copies, command, std::move(condition), timeout);
}

std::optional<PacemakerNode> pacemakerEntryOf(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const PacemakerStatus *crmStatus = pacemakerStatusOn(pacemakerCommandNode(snapshot), snapshot);
    for (const PacemakerNode &entry : crmStatus ? crmStatus->nodes : QList<PacemakerNode>()) {
        if (entry.name == node)
            return entry;
    }
    return std::nullopt;
}

Command standbyCommand(const NodeName &node)
{
    return {
        QStringLiteral("crm_standby"),
        {QStringLiteral("--node"), node.text(), QStringLiteral("--update"), QStringLiteral("on")}};
}

Command joinCommand()
{
    return startCorosyncCommand({QStringLiteral("pacemaker")});
}

QStringList resourcesOn(const NodeName &node, const PacemakerStatus &status)
{
    QStringList names;
    for (const PacemakerResource &resource : status.resources) {
        if (!isFenceDevice(resource) && resource.nodes.contains(node))
            names << displayName(resource);
    }
    names.removeDuplicates();
    return names;
}
} // namespace Core
