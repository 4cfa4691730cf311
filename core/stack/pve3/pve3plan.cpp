// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/pve3plan.h"

#include "core/action/drbd/drbdplan.h"
#include "core/action/guest/guestverbs.h"
#include "core/action/guest/migrateplan.h"
#include "core/action/node/overrideplan.h"
#include "core/stack/pve3/ackplan.h"
#include "core/stack/pve3/bothnodesplan.h"
#include "core/stack/pve3/fenceplan.h"
#include "core/stack/pve3/haplan.h"
#include "core/stack/pve3/nodeplan.h"
#include "core/stack/pve3/powerplan.h"
#include "core/stack/pve3/pve3drill.h"
#include "core/stack/pve3/pve3restore.h"
#include "core/stack/pve3/undodrain.h"

namespace Core
{
namespace
{
ActionPlan planNodeServices(const Verb &verb, const ClusterSnapshot &snapshot)
{
    return withDrainRollback(planNode(verb, snapshot), snapshot);
}
} // namespace

PlanOfVerb pve3PlannerFor(VerbKind kind)
{
    using enum VerbKind;
    static const QList<VerbPlans> plans{
        {planFence, {Fence}},
        {planPower, powerVerbKinds()},
        {planMigrate, {Migrate}},
        {planEmptyNode, {EmptyNode}},
        {planNodeServices, nodeVerbKinds()},
        {planPve3Restoration, {RestoreNode}},
        {planBothNodes, {StopBoth, ColdStart}},
        {planGuest, guestVerbKinds()},
        {planService, serviceVerbKinds()},
        {planAckFence, {AckFence}},
        {planLowerVotes, {LowerVotes}},
        {planDrill, {DrillPowerLoss, DrillNetworkLoss}},
        {planQuorumDiskDrill, {DrillQuorumLoss}},
    };
    return isDrbdPlanVerb(kind) ? planDrbd : planOf(kind, plans);
}
} // namespace Core
