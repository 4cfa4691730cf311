// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakerimpact.h"

#include "core/action/steps/steps.h"

#include <algorithm>

namespace Core
{
namespace
{
// Also includes the promoted role of a cloned group, which is a guest under the clone's name.
Placements placementsWithRoles(const PacemakerStatus &status)
{
    Placements placements = placementsOf(status);
    for (const PacemakerResource &guest : guestResources(status)) {
        if (!placements.contains(guest.id))
            placements[guest.id].nodes
                = guest.nodes.isEmpty() ? QStringList() : QStringList{guest.nodes.first().text()};
    }
    return placements;
}

// For a promoted resource only the promoted role counts. Returns nullopt if nothing changes.
std::optional<GuestChange> changeOf(const QString &name, const Placement &before,
                                    const Placement &after, const PacemakerTrial &trial)
{
    const auto isAmong = [&](const QStringList &ids) {
        return std::ranges::any_of(resourcesNamed(name, trial.basis),
                                   [&ids](const PacemakerResource &resource) {
                                       return ids.contains(baseId(resource.id));
                                   });
    };
    const bool byRole = !before.promoted.isEmpty() || !after.promoted.isEmpty();
    const QStringList &oldNodes = byRole ? before.promoted : before.nodes;
    const QStringList &newNodes = byRole ? after.promoted : after.nodes;
    // An unpromoted instance is not the running guest, so no node is expected for it.
    const bool isGuest = byRole || !trial.basis.promotableClones.contains(name);
    const NodeName to(isGuest && newNodes.size() == 1 ? newNodes.first() : QString());
    const bool stays = std::ranges::any_of(
        oldNodes, [&newNodes](const QString &node) { return newNodes.contains(node); });
    if (oldNodes.isEmpty() && newNodes.isEmpty())
        return std::nullopt;
    if (newNodes.isEmpty())
        return GuestChange{.kind = GuestChangeKind::Stops, .name = name};
    // Storage that moves interrupts only its users, which have their own changes.
    if (!oldNodes.isEmpty()
        && std::ranges::any_of(resourcesNamed(name, trial.basis), isReplicatedStorage))
        return std::nullopt;
    if (oldNodes.isEmpty())
        return GuestChange{.kind = GuestChangeKind::Starts, .name = name, .to = to};
    if (!stays && isAmong(trial.change.migrated))
        return GuestChange{.kind = GuestChangeKind::Migrates, .name = name, .to = to};
    if (!stays || isAmong(trial.change.restarted))
        return GuestChange{.kind = GuestChangeKind::Restarts, .name = name, .to = to};
    return std::nullopt;
}

} // namespace

void expectSimulatedChanges(ActionPlan &plan, const PacemakerTrial &trial,
                            const QStringList &intendedStops)
{
    const Placements before = placementsWithRoles(trial.basis);
    const Placements interim = placementsWithRoles(trial.change.initialPlacements());
    const Placements after = placementsWithRoles(trial.change.after);
    plan.changes.guests.clear();
    plan.changes.othersUnpredicted = false;
    QStringList unsettled;
    for (auto it = before.cbegin(); it != before.cend(); ++it) {
        const QString &name = it.key();
        std::optional<GuestChange> change = changeOf(name, *it, after.value(name), trial);
        const std::optional<GuestChange> first = changeOf(name, *it, interim.value(name), trial);
        if (change != first) {
            unsettled << name;
            if (!change || (first && first->kind > change->kind))
                change = first;
        }
        if (!change)
            continue;
        change->disabled = intendedStops.contains(name);
        change->uncertain = unsettled.contains(name);
        plan.changes.guests.insert(idFromGuestName(name), *change);
        // The available node-loss simulations do not include a resource that was stopped.
        if (change->kind == GuestChangeKind::Starts)
            plan.changes.failoverUnpredicted = true;
    }
    if (!unsettled.isEmpty())
        warn(plan, "impact.unsettled",
             Message::tr("Pacemaker may change the placement of %1 in a later transition. The plan "
                         "shows the worst case.",
                         {unsettled.join(QStringLiteral(", "))}));
}

void describeSimulatedChanges(ActionPlan &plan, const QString &subject)
{
    QMap<GuestChangeKind, QStringList> names;
    QStringList unrequested;
    for (const GuestChange &guest : std::as_const(plan.changes.guests)) {
        const bool arrives = !guest.to.isEmpty() && guest.kind != GuestChangeKind::Starts;
        names[guest.kind] << (arrives ? guest.name + QStringLiteral(" → ") + guest.to.text()
                                      : guest.name);
        if (guest.kind == GuestChangeKind::Stops && !guest.disabled)
            unrequested << guest.name;
    }
    const auto report = [&](Severity severity, const char *id, const char *text, QStringList list) {
        list.sort();
        if (!list.isEmpty())
            addFinding(plan, severity, id, message(text, {list.join(QStringLiteral(", "))}));
    };
    report(Severity::Warning, "impact.stopped",
           QT_TRANSLATE_NOOP("Core", "Will stop without failover: %1"),
           names.value(GuestChangeKind::Stops));
    report(Severity::Warning, "impact.moved",
           QT_TRANSLATE_NOOP("Core", "Will restart, with an outage: %1"),
           names.value(GuestChangeKind::Restarts));
    report(
        Severity::Error, "impact.unasked",
        QT_TRANSLATE_NOOP(
            "Core",
            "This action will also stop the following resources, and they will stay stopped: %1"),
        unrequested);
    if (!unrequested.isEmpty())
        plan.confirmation = {ConfirmationKind::TypeName, subject, true};
}
} // namespace Core
