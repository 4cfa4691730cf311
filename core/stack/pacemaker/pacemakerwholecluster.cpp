// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerwholecluster.h"

#include "core/action/steps/steps.h"
#include "core/stack/corosync/hamanager.h"
#include "core/stack/corosync/wholecluster.h"
#include "core/stack/pacemaker/pacemakerstack.h"
#include "core/stack/pacemaker/pacemakersteps.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// Standby is set one node at a time. Until both have it, this keeps the resources from moving.
constexpr auto holdResourcesScript
    = R"(crm_attribute --name stop-all-resources --update true || exit
trap 'crm_attribute --name stop-all-resources --delete' EXIT
)";
// Pacemaker forgets this kind of standby when the node leaves. It reaches the CIB asynchronously.
constexpr auto standbyUntilRebootScript
    = R"sh(standby() { crm_attribute --name standby --lifetime reboot --node "$@"; }
for node; do standby "$node" --update on || exit; done
for node; do
  tries=30
  until [ "$(standby "$node" --query --quiet 2>/dev/null)" = on ]; do
    [ $((tries -= 1)) -gt 0 ] && sleep 1 || exit 1
  done
done)sh";

QStringList activeResources(const PacemakerStatus &status, bool unmanagedOnly)
{
    QStringList names;
    for (const PacemakerResource &resource : status.resources) {
        if (resource.active && !isFenceDevice(resource) && !(unmanagedOnly && resource.managed))
            names << baseId(resource.id);
    }
    names.removeDuplicates();
    return names;
}

Condition seesResourcesStopped(const NodeName &by)
{
    return [by](const ClusterSnapshot &now) -> Expected<void> {
        const PacemakerStatus *status = pacemakerOn(by, now);
        if (!status)
            return untold(Message::tr("No quorate node reports a Pacemaker status"));
        if (const QStringList active = activeResources(*status, false); !active.isEmpty())
            return unseen(Message::tr("Still running: %1", {active.join(u", "_s)}));
        return {};
    };
}

void stopAllResources(WholeClusterDraft &draft)
{
    const NodeName by = pacemakerNode(draft.snapshot);
    const PacemakerStatus *status = pacemakerOn(by, draft.snapshot);
    if (!status) // only corosync runs, and the operating systems stop the rest
        return;
    if (const QStringList unmanaged = activeResources(*status, true); !unmanaged.isEmpty())
        draft.block("services.stay",
                    Message::tr("Pacemaker will not stop these unmanaged resources: %1. End the "
                                "maintenance first",
                                {unmanaged.join(u", "_s)}));
    QStringList online;
    for (const PacemakerNode &node : status->nodes) {
        if (node.online && !node.remote)
            online << node.name.text();
        if (node.unclean)
            draft.block("fencing.now",
                        Message::tr("%1 is waiting for a node to be fenced", {by.text()}),
                        "rule 7");
    }
    QByteArray script = standbyUntilRebootScript;
    if (!status->options.stopsAll)
        script.prepend(holdResourcesScript);
    Command command = shellCommand(script.constData(), online);
    command.timeout = std::chrono::minutes(2);
    draft.add(managerStep(by, Message::tr("Stop all resources until the next boot"), command,
                          seesResourcesStopped(by), pacemakerTakes));
}

// A node that has rebooted has lost this standby already.
void endStandbyUntilReboot(WholeClusterDraft &draft)
{
    for (const NodeName &node : std::as_const(draft.nodes)) {
        const std::optional<PacemakerNode> state = nodeTold(node, draft.snapshot);
        if (!state || !state->online || !state->standby)
            continue;
        draft.add(commandStep(Message::tr("Allow resources on %1 again", {node.text()}), node,
                              {u"crm_attribute"_s,
                               {u"--name"_s, u"standby"_s, u"--lifetime"_s, u"reboot"_s,
                                u"--node"_s, node.text(), u"--delete"_s}}));
    }
}
} // namespace

ActionPlan planPacemakerWholeCluster(const Verb &verb, const ClusterSnapshot &snapshot)
{
    return planWholeCluster(verb, snapshot,
                            {.stopGuests = stopAllResources,
                             .startServices = joinCommand(),
                             .releaseGuests = endStandbyUntilReboot,
                             .statusCommand = "crm_mon -1"});
}
} // namespace Core
