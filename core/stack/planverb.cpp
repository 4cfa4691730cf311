// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/planverb.h"

#include "core/action/steps/steps.h"
#include "core/model/pacemakerkind.h"
#include "core/model/proxmoxvekind.h"
#include "core/stack/pacemaker/pacemakerplan.h"
#include "core/stack/pve/proxmoxveplan.h"
#include "core/stack/pve3/proxmoxve3plan.h"

namespace Core
{
namespace
{
PlanOfVerb planOn(VerbKind kind, const ClusterSnapshot &snapshot)
{
    const QString manager = kindOf(snapshot).words().haManager;
    if (manager == ProxmoxVeKind().words().haManager)
        return planOnProxmoxVe(kind);
    return manager == PacemakerKind().words().haManager ? planOnPacemaker(kind)
                                                        : planOnProxmoxVe3(kind);
}

ActionPlan notOnThisKind(const Verb &verb, const ClusterSnapshot &snapshot)
{
    ActionPlan plan = planFor(verb, snapshot, Message::tr("Not on this kind of cluster"));
    plan.confirmation = {};
    block(plan, "cluster.kind",
          Message::tr("A cluster of %1 has no such action", {kindOf(snapshot).words().haManager}));
    return plan;
}
} // namespace

ActionPlan planVerb(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const PlanOfVerb plan = planOn(verb.kind, snapshot);
    return (plan ? plan : notOnThisKind)(verb, snapshot);
}

bool hasVerb(VerbKind kind, const ClusterSnapshot &snapshot)
{
    return planOn(kind, snapshot);
}
} // namespace Core
