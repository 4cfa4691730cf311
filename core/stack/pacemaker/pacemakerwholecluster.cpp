// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerwholecluster.h"

#include "core/action/steps/steps.h"
#include "core/base/nodescript.h"
#include "core/stack/corosync/hamanager.h"
#include "core/stack/corosync/wholecluster.h"
#include "core/stack/pacemaker/pacemakerstack.h"
#include "core/stack/pacemaker/pacemakersteps.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
Command pacemakerStopCommand(const QString &function, const QStringList &nodes,
                             const QString &change)
{
    Command command = scriptCommand(nodeScript(u"clock.sh"_s) + nodeScript(u"pacemaker-stop.sh"_s)
                                        + u"\"$@\""_s,
                                    QStringList{function} + nodes);
    command.shownAs = u"crm_attribute --name standby --lifetime reboot --node NODE %1 # %2"_s.arg(
        change, nodes.join(u' '));
    command.timeout = std::chrono::minutes(2);
    return command;
}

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

// Either node may report it, because a failed stop gets a node fenced.
Expected<void> checkResourcesStopped(const ClusterSnapshot &now)
{
    const PacemakerStatus *status = pacemakerStatusOn(pacemakerCommandNode(now), now);
    if (!status)
        return undeterminedError(Message::tr("No quorate node reports a Pacemaker status"));
    if (const QStringList active = activeResources(*status, false); !active.isEmpty())
        return conditionNotMetError(Message::tr("Still running: %1", {active.join(u", "_s)}));
    return {};
}

void stopAllResources(WholeClusterDraft &draft)
{
    const NodeName by = pacemakerCommandNode(draft.snapshot);
    const PacemakerStatus *status = pacemakerStatusOn(by, draft.snapshot);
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
    draft.add(managerStep(by, Message::tr("Stop all resources until the next boot"),
                          CopyEffects::none(),
                          pacemakerStopCommand(u"stop_resources"_s, online, u"--update on"_s),
                          checkResourcesStopped, pacemakerTimeout));
}

// Until Pacemaker runs, it is unknown whether an earlier stop left any setting behind.
void endStandbyUntilReboot(WholeClusterDraft &draft)
{
    const NodeName by = draft.nodes.constFirst();
    const QStringList names{by.text(), draft.nodes.constLast().text()};
    const auto isOnline = [](const NodeName &node) {
        return conditionFrom(
            [node](const ClusterSnapshot &now) {
                const std::optional<PacemakerNode> state = pacemakerEntryOf(node, now);
                return state && state->online && pacemakerStatusOn(node, now);
            },
            Message::tr("%1 has not joined the cluster yet", {node.text()}));
    };
    Step step
        = commandStep({.title = Message::tr("Allow resources on %1 again", {names.join(u", "_s)}),
                       .copies = CopyEffects::startsWaiting(),
                       .timeout = pacemakerTimeout,
                       .mayStopWatching = true,
                       .runsUnattended = true},
                      by, pacemakerStopCommand(u"release_resources"_s, names, u"--delete"_s));
    step.execute = [ready = both(isOnline(by), isOnline(draft.nodes.constLast())),
                    send = step.execute](Shell &shell) {
        return awaitCondition(shell, ready).and_then([&] { return send(shell); });
    };
    draft.add(requireReply(std::move(step)));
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
