// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/rescueplan.h"

#include "core/action/steps/expectations.h"
#include "core/action/steps/poweroffcheck.h"
#include "core/clusterconf/reader.h"
#include "core/model/facts/membership.h"
#include "core/model/prediction/clusterkind.h"
#include "core/model/prediction/votes.h"
#include "core/stack/pve3/activateplan.h"
#include "core/stack/pve3/pathcheck.h"
#include "core/stack/pve3/rescuesteps.h"

#include <algorithm>

namespace Core
{
namespace
{
constexpr const char *rule = "rule 25";

bool isNode(const Machine &machine)
{
    return machine.kind == MachineKind::Node;
}

// cman's current status on the machine; null if there is none.
const QuorumState *currentCmanStatus(const Machine &machine)
{
    return machine.quorum.value && !machine.quorum.error ? &*machine.quorum.value : nullptr;
}

void checkNoQuorum(ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    for (const Machine &machine : snapshot.machines) {
        const QuorumState *cman = isNode(machine) ? currentCmanStatus(machine) : nullptr;
        if (cman && cman->quorate)
            block(plan, "rescue.quorate",
                  Message::tr("%1 has quorum. Use the normal activation procedure, which is safer",
                              {machine.name.text()}),
                  rule);
    }
}

void checkPeersOff(ActionPlan &plan, const RescueTarget &target, const ClusterSnapshot &snapshot)
{
    const QString node = target.request.node.text();
    if (!currentCmanStatus(snapshot.machines.value(target.request.node)))
        block(plan, "rescue.cman",
              Message::tr("cman is not running on %1, so its expected votes cannot be lowered",
                          {node}),
              rule);
    for (const Machine &machine : snapshot.machines) {
        const bool off = powerProof(machine.name, snapshot) == PowerProof::Off;
        if (!isNode(machine) || machine.name == target.request.node
            || (off && !isMachineReachable(machine)))
            continue;
        block(plan, "rescue.power",
              Message::tr("The BMC has not confirmed that %1 is off. If both nodes gain quorum "
                          "separately, they will corrupt the guests' disks",
                          {machine.name.text()}),
              "rule 5");
    }
    for (const NodeName &absent : target.off)
        warnOfMissedVersion(plan, absent);
    reportRecovery(plan, target.request.node, snapshot);
}

void checkLocalMode(ActionPlan &plan, const RescueTarget &target, const ClusterSnapshot &snapshot)
{
    for (const Machine &machine : snapshot.machines) {
        if (!isNode(machine))
            continue;
        if (currentCmanStatus(machine))
            block(plan, "rescue.cman",
                  Message::tr("cman is running on %1. Stop rgmanager and cman on that node first, "
                              "or its pmxcfs will conflict with pmxcfs on the other nodes",
                              {machine.name.text()}),
                  rule);
        else if (!isMachineReachable(machine))
            warn(plan, "rescue.unreached",
                 Message::tr("%1 is unreachable. It must have the same /etc/cluster/cluster.conf "
                             "before cman starts on it. Without %1, %2 may not gain quorum",
                             {machine.name.text(), target.request.node.text()}),
                 rule);
    }
    warn(plan, "rescue.pmxcfs",
         Message::tr("While pmxcfs is stopped, /etc/pve is unavailable on %1. Running guests are "
                     "not affected, but none can be started or moved",
                     {target.request.node.text()}),
         rule);
}

RescueTarget targetOf(const RescueRequest &request, const ClusterSnapshot &snapshot)
{
    RescueTarget target{request, {}, {}, {}, 0, false};
    for (const Machine &machine : snapshot.machines) {
        if (!isNode(machine))
            continue;
        if (machine.name == request.node)
            target.reached.prepend(machine.name);
        else
            (isMachineReachable(machine) ? target.reached : target.off) << machine.name;
    }
    const Machine rescueMachine = snapshot.machines.value(request.node);
    if (rescueMachine.configFile.value)
        target.openedSha256 = rescueMachine.configFile.value->sha256;
    return target;
}
} // namespace

NodeName rescueNode(const ClusterSnapshot &snapshot)
{
    NodeName reachableNode;
    for (const Machine &machine : snapshot.machines) {
        if (!isNode(machine) || !isMachineReachable(machine))
            continue;
        if (currentCmanStatus(machine))
            return machine.name;
        if (reachableNode.isEmpty())
            reachableNode = machine.name;
    }
    return reachableNode;
}

std::optional<RescueMethod> rescueMethodFor(const ClusterSnapshot &snapshot)
{
    const NodeName node = rescueNode(snapshot);
    if (node.isEmpty() || isAnyQuorate(snapshot))
        return std::nullopt;
    return currentCmanStatus(snapshot.machines.value(node)) ? RescueMethod::PeersOff
                                                            : RescueMethod::LocalMode;
}

ActionPlan planRescue(RescueMethod method, const RescueRequest &request,
                      const ClusterSnapshot &snapshot)
{
    RescueTarget target = targetOf(request, snapshot);
    ActionPlan plan = planFor(Verb{VerbKind::ActivateConfig}, snapshot);
    plan.needs = UserRole::Administrator;
    plan.confirmation = {ConfirmationKind::TypeName, request.node.text(), true};
    plan.changes.recovers = true;
    if (!isMachineReachable(snapshot.machines.value(request.node)))
        block(plan, "rescue.unreached", Message::tr("%1 is not responding", {request.node.text()}),
              rule);
    checkNoQuorum(plan, snapshot);
    if (method == RescueMethod::PeersOff)
        checkPeersOff(plan, target, snapshot);
    else
        checkLocalMode(plan, target, snapshot);
    target.version = checkNewConf(plan, request.text, snapshot);
    if (const Expected<ClusterConfig> next = readClusterConfig(request.text)) {
        const auto nextQuorum
            = quorumWithConfiguration(*next, snapshot.machines.value(request.node));
        target.raisesVotes = nextQuorum && !nextQuorum->quorate;
    }
    plan.title = method == RescueMethod::PeersOff
        ? Message::tr("Rescue: version %1 of cluster.conf on %2 only",
                      {qint64(target.version), request.node.text()})
        : Message::tr("Rescue: version %1 of cluster.conf in local mode", {qint64(target.version)});
    plan.touches = target.reached;
    if (plan.blocked())
        return plan;
    addPathCheck(plan, request.text, request.rootPrefixes, snapshot);
    append(plan.steps,
           method == RescueMethod::PeersOff ? peersOffSteps(target) : localModeSteps(target));
    return plan;
}
} // namespace Core
