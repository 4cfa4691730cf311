// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/hamanager.h"

#include "core/action/steps/expectations.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/olddatacheck.h"
#include "core/model/health/resourceterms.h"

namespace Core
{
Step managerStep(const NodeName &on, Message title, const CopyEffects &copies,
                 const Command &command, Condition condition, std::chrono::seconds timeout)
{
    return commandStep({.title = std::move(title),
                        .copies = copies,
                        .timeout = timeout,
                        .pointOfNoReturn = true,
                        .mayStopWatching = true},
                       on, command, std::move(condition));
}

std::optional<bool> isArmed(const ClusterSnapshot &snapshot)
{
    const HaStatus *ha = mostReliableHaStatus(snapshot);
    return ha && ha->managerResponds ? std::optional(!ha->disarmed) : std::nullopt;
}

void blockWhileDisarmed(ActionPlan &plan)
{
    block(plan, "service.disarmed",
          Message::tr("HA is disarmed and cannot move guests. Arm HA first"), "rule 19");
}

Condition haArmedCondition(bool armed)
{
    return haStatusCondition([armed](const ClusterSnapshot &now) { return isArmed(now) == armed; });
}

void checkIncomingGuestData(ActionPlan &plan, const QList<GuestView> &guests, const NodeName &on,
                            const QString &name, const ClusterSnapshot &snapshot)
{
    checkStartsOn(plan, guests, on, snapshot);
    requireAdministratorForOnlyCopy(plan);
    if (plan.needs == UserRole::Administrator)
        plan.confirmation = {ConfirmationKind::TypeName, name, true};
}

ActionPlan planHaArmOrDisarm(const Verb &verb, const ClusterSnapshot &snapshot, const char *missing)
{
    const bool arms = verb.kind == VerbKind::ArmHa;
    ActionPlan plan = planFor(verb, snapshot,
                              arms ? Message::tr("Arm HA for the cluster", {verb.node.text()})
                                   : Message::tr("Disarm HA for the cluster", {verb.node.text()}));
    plan.touches = {verb.node};
    if (isArmed(snapshot) == arms)
        block(plan, "service.armed", arms ? armedText(snapshot) : disarmedText(snapshot));
    if (!arms)
        warn(plan, "service.unprotected", message(missing), "rule 19");
    return plan;
}
} // namespace Core
