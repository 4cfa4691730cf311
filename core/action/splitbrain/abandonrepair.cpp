// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/abandonrepair.h"

#include "core/action/drbd/drbdpair.h"
#include "core/action/splitbrain/recordsteps.h"
#include "core/action/splitbrain/safestates.h"
#include "core/action/steps/steps.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/repairnotices.h"
#include "core/model/health/savedcopies.h"

namespace Core
{
namespace
{
bool holdsCopyOf(const RepairRecord &record, int guest)
{
    return firstWith(record.copies, &SavedCopy::owner, CopyOwner{.guest = guest}) != nullptr;
}

void describeAbandonedData(ActionPlan &plan, const RepairRecord &record)
{
    const QList<Argument> arguments{record.discarded.text(), record.kept.text()};
    if (record.stage < RepairStage::Discarding) {
        note(plan, "abandon.untouched",
             Message::tr("The repair has discarded nothing on %1", arguments.first(1)));
    } else if (record.stage == RepairStage::Discarding) {
        plan.confirmation = {ConfirmationKind::TypeName, record.discarded.text()};
        warn(plan, "abandon.unverified",
             Message::tr("The changes on %1 may already be overwritten, and a resync that has "
                         "started will continue. The data on %2 will not be verified",
                         arguments));
    }
    if (!record.copies.isEmpty())
        note(plan, "abandon.copies",
             Message::tr("The copies saved on %1 stay listed until you restore or drop them",
                         arguments.first(1)));
}

void describeAbandonedServices(ActionPlan &plan, const RepairRecord &record,
                               const ClusterSnapshot &snapshot)
{
    for (const NodeName &node : record.demoted) {
        if (pairOf(snapshot, node, record.resource).local.role() == Role::Secondary)
            warn(
                plan, "abandon.secondary",
                Message::tr("%1 will stay Secondary on %2", {record.resource.text(), node.text()}));
    }
    for (const StoppedGuest &guest : record.stopped) {
        if (isRunningAnywhere(guest.id, snapshot))
            continue;
        const QList<Argument> arguments{QString::number(guest.id), guest.on.text()};
        warn(plan, "abandon.stopped",
             holdsCopyOf(record, guest.id)
                 ? Message::tr("Guest %1 will stay stopped until you restore or drop its copy",
                               arguments.first(1))
                 : Message::tr("Guest %1 will stay stopped until you start it. It last ran on %2",
                               arguments));
    }
}

// A repair cannot be finished without both nodes, so one must be enough to abandon it.
QList<NodeName> nodesWithReadableRecords(ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    QList<NodeName> nodes;
    for (const NodeName &node : nodesOf(snapshot)) {
        if (freshFact(snapshot, node, &Machine::repairRecords))
            nodes << node;
        else
            warn(plan, "job.unreachable",
                 Message::tr("%1 cannot be read. If the repair had advanced further there, it will "
                             "be listed again when the node returns",
                             {node.text()}));
    }
    return nodes;
}
} // namespace

void addRepairAbandonment(ActionPlan &plan, const ResourceName &resource,
                          const ClusterSnapshot &snapshot)
{
    const Problems notices = repairNotices(snapshot);
    if (const Problem *notice = firstWith(notices, &Problem::kind, ProblemKind::RepairUnreadable))
        return block(plan, "splitbrain.records", notice->title);
    plan.touches = nodesWithReadableRecords(plan, snapshot);
    if (plan.touches.isEmpty())
        return block(plan, "restore.unreachable",
                     Message::tr("The repair records could not be read from any node"));
    QList<SharedRecord> closed;
    for (const RepairRecord &record : unfinishedRepairs(snapshot)) {
        if (record.resource != resource)
            continue;
        describeAbandonedData(plan, record);
        describeAbandonedServices(plan, record, snapshot);
        closed << std::make_shared<RepairRecord>(record);
        finishRecord(*closed.last(), [&record](int guest) { return holdsCopyOf(record, guest); });
    }
    plan.steps.push_back(recordStep(Message::tr("Mark the repair as abandoned"), plan.touches,
                                    closed, [](Shell &) { return Expected<void>(); }));
    declareSafeState(plan.steps, nothingOverwrittenState());
}
} // namespace Core
