// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/newerwriteschecks.h"

#include "core/action/steps/guestplan.h"
#include "core/action/steps/steps.h"
#include "core/base/shortlist.h"
#include "core/model/health/newerwrites.h"
#include "core/stack/pve/harules.h"
#include "core/stack/pve/haservices.h"

namespace Core
{
namespace
{
// A migration runs the replication job even if the job is disabled.
void warnOfErasingFailback(ActionPlan &plan, const FailedOverGuest &writes,
                           const ClusterSnapshot &snapshot)
{
    const PveHaStatus *status = currentHaStatus(snapshot);
    const HaService *service = serviceOf(writes.job.guest, snapshot);
    if (!status || !service)
        return;
    if (const PveHaRule *rule
        = findFailbackRule(service->name, writes.oldNode, writes.owner, *status))
        warn(plan, "data.failback",
             Message::tr("HA will migrate %1 back to %2 (%3), which erases the newer writes even "
                         "while replication is paused. To keep them, disable failback first",
                         {writes.guestName, writes.oldNode.text(), rule->name}),
             "rule 13");
}
} // namespace

void warnOfErasedWrites(ActionPlan &plan, int guest, const ClusterSnapshot &snapshot)
{
    for (const FailedOverGuest &writes : newerWritesOf(snapshot)) {
        if (writes.job.guest != guest)
            continue;
        warn(plan, "data.newerWrites",
             Message::tr("%1 may hold newer writes of %2 from before the failover, and this action "
                         "erases them. %3",
                         {writes.oldNode.text(), writes.guestName,
                          MessageList{newerWritesAdvice({writes})}}),
             "rule 13", writes.evidence);
        if (plan.confirmation.kind != ConfirmationKind::TypeName) {
            plan.confirmation.kind = ConfirmationKind::TypeName;
            plan.confirmation.expected = writes.oldNode.text();
        }
    }
}

void warnOfResumedReplication(ActionPlan &plan, const NodeName &node,
                              const ClusterSnapshot &snapshot)
{
    QList<FailedOverGuest> all = newerWritesOf(snapshot);
    all.removeIf([&node](const FailedOverGuest &writes) { return writes.oldNode != node; });
    if (all.isEmpty())
        return;
    QStringList guests;
    for (const FailedOverGuest &writes : std::as_const(all))
        guests << writes.guestName;
    warn(plan, "data.newerWrites",
         Message::tr("%1 may hold newer writes of %2 from before the failover. Once it has "
                     "rejoined, the next replication erases them. %3",
                     {node.text(), shortList(guests), MessageList{newerWritesAdvice(all)}}),
         "rule 13", all.first().evidence);
    for (const FailedOverGuest &writes : std::as_const(all))
        warnOfErasingFailback(plan, writes, snapshot);
}
} // namespace Core
