// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pvedrain.h"

#include "core/action/run/nestedplan.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/limitedshell.h"
#include "core/model/facts/firstof.h"
#include "core/stack/corosync/faileddrain.h"
#include "core/stack/pve/guestlocks.h"
#include "core/stack/pve/harules.h"
#include "core/stack/pve/haservices.h"
#include "core/stack/pve/hawatch.h"
#include "core/stack/pve/pveplan.h"

namespace Core
{
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
constexpr auto managerSettleTimeout = 10min;

// A guest whose start is about to fail also has a process, so wait for the manager's confirmation.
Condition managerSettledCondition(const QList<int> &guests)
{
    return [guests](const ClusterSnapshot &now) -> Expected<void> {
        const PveHaStatus *status = currentHaStatus(now);
        for (const GuestView &guest : guestsOf(now)) {
            if (!guest.highlyAvailable || !guests.contains(guest.id))
                continue;
            const PveHaService *service = status && guest.service
                ? firstWith(status->services, &PveHaService::name, guest.service->name)
                : nullptr;
            if (!service)
                return undeterminedError(Message::tr("the HA manager status is unknown"));
            const bool runs = service->state == PveServiceState::Started && service->running;
            if (!runs && service->state != PveServiceState::Error
                && service->state != PveServiceState::Stopped)
                return conditionNotMetError(Message::tr(
                    "%1 is in state “%2” on %3",
                    {service->name.text(), word(service->state), service->node.text()}));
        }
        return {};
    };
}

Expected<void> clearHaError(Shell &shell, const NodeName &by, const GuestView &guest)
{
    if (!guest.service || guest.service->state != ServiceState::Failed)
        return {};
    const ServiceName name = guest.service->name;
    return runNestedStep(
        shell,
        haCommandStep(by, Message::tr("Clear the HA error state of %1", {guestName(guest)}),
                      CopyEffects::none(), {u"set"_s, name.text(), u"--state"_s, u"disabled"_s},
                      {.services = {{name, HaGoalState::ErrorCleared}}}, managerSettleTimeout));
}

// The start is requested even if the move fails: a disabled guest would look stopped on purpose.
Expected<void> restartGuestOn(Shell &shell, const NodeName &node, const GuestView &guest)
{
    if (Expected<void> cleared = clearHaError(shell, node, guest); !cleared)
        return cleared;
    if (guest.home != node) {
        if (const Expected<void> moved
            = runPveVerb(shell, {.kind = VerbKind::Migrate, .target = node, .vmid = guest.id});
            !moved)
            shell.reportProgress({moved.error().what, {}});
    }
    return runPveVerb(
        shell,
        {.kind = guest.highlyAvailable ? VerbKind::EnableService : VerbKind::StartGuest,
         .vmid = guest.id});
}
} // namespace

Expected<void> restartGuestsOn(Shell &shell, const NodeName &node, const QList<int> &guests)
{
    Expected<void> result
        = awaitWithin(shell, managerSettleTimeout, managerSettledCondition(guests));
    for (const GuestView &guest : guestsLeftDown(guests, *shell.freshSnapshot())) {
        if (Expected<void> started = restartGuestOn(shell, node, guest); result)
            result = std::move(started);
    }
    return result.and_then([&] { return awaitWithin(shell, 1min, noGuestDownCondition(guests)); });
}

QList<GuestView> rebalancedGuestsOf(const ClusterSnapshot &snapshot)
{
    const PveHaStatus *status = currentHaStatus(snapshot);
    if (!status || !status->balancesLoad)
        return {};
    QList<GuestView> guests = guestsOf(snapshot);
    guests.removeIf([status](const GuestView &guest) {
        return !guest.service || guest.hosts.isEmpty()
            || !mayBeRebalanced(guest.service->name, *status);
    });
    return guests;
}

Step withLockedGuestReturn(Step step, const NodeName &node, const QList<int> &guests)
{
    const auto migrated = std::make_shared<bool>(false);
    step.execute = [=, endMaintenance = step.execute](Shell &shell) {
        Expected<void> done = endMaintenance(shell);
        *migrated = failedOnGuestLock(done);
        if (!*migrated)
            return done;
        done = awaitCondition(shell, managerSettledCondition(guests));
        for (const int guest : guests) {
            if (done && !guestRunsOnCondition(guest, {node})(*shell.freshSnapshot()))
                done
                    = runPveVerb(shell, {.kind = VerbKind::Migrate, .target = node, .vmid = guest});
        }
        return done;
    };
    step.verify = [=, verify = step.verify](Shell &shell) {
        if (!*migrated)
            return verify(shell);
        Condition areBack = managerSettledCondition(guests);
        const QList<GuestView> balanced = rebalancedGuestsOf(*shell.freshSnapshot());
        for (const int guest : guests) {
            if (!firstWith(balanced, &GuestView::id, guest))
                areBack = both(areBack, guestRunsOnCondition(guest, {node}));
        }
        return awaitWithin(shell, 1min, areBack);
    };
    return step;
}

Expected<void> undoPveMaintenance(Shell &shell, const NodeName &node, const QList<int> &guests)
{
    const SnapshotPtr before = shell.freshSnapshot();
    if (guests.isEmpty() && !isInHaMaintenance(node, *before))
        return {}; // the manager is idle without guests
    const auto hasEnded = [&node](const ClusterSnapshot &now) {
        return haNodeOf(node, now) && !isInHaMaintenance(node, now);
    };
    // Sent in any case, because the request for maintenance may still be in the manager's queue.
    return runExpectingSuccess(
               shell, isQuorateMemberNode(node, *before) ? node : peerOf(*before, node),
               {u"ha-manager"_s,
                {u"crm-command"_s, u"node-maintenance"_s, u"disable"_s, node.text()}})
        .and_then([&] {
            return awaitWithin(
                shell, managerSettleTimeout,
                conditionFrom(hasEnded,
                              Message::tr("%1 is in standby or maintenance", {node.text()})));
        })
        .and_then([&] { return restartGuestsOn(shell, node, guests); });
}
} // namespace Core
