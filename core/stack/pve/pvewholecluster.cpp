// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pvewholecluster.h"

#include "core/action/node/guestshutdown.h"
#include "core/action/node/wholeclusterconditions.h"
#include "core/action/steps/guestplan.h"
#include "core/action/steps/memberconditions.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/stack/corosync/corosyncstart.h"
#include "core/stack/corosync/wholecluster.h"
#include "core/stack/pve/guestlocks.h"
#include "core/stack/pve/harequests.h"
#include "core/stack/pve/haservices.h"
#include "core/stack/pve/hawatch.h"
#include "core/stack/pve/pvesteps.h"
#include "core/stack/pve/returnpause.h"

namespace Core
{
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
constexpr auto stopAllGuestsTimeout = 30min;

Step longCommandStep(Message title, const NodeName &on, Command command, Condition condition = {})
{
    command.timeout = stopAllGuestsTimeout;
    const bool isObserved = bool(condition);
    const Step step = commandStep({.title = std::move(title),
                                   .copies = CopyEffects::none(),
                                   .timeout = stopAllGuestsTimeout,
                                   .pointOfNoReturn = true},
                                  on, command, std::move(condition));
    return isObserved ? step : requireReply(step);
}

QList<GuestView> guestsWithoutServiceOn(const NodeName &node, const ClusterSnapshot &snapshot)
{
    QList<GuestView> guests = guestsOn(node, snapshot);
    guests.removeIf([](const GuestView &guest) { return guest.service.has_value(); });
    return guests;
}

Condition onlyHaGuestsCondition(const NodeName &node)
{
    return [node](const ClusterSnapshot &now) -> Expected<void> {
        const QList<GuestView> left = guestsWithoutServiceOn(node, now);
        if (left.isEmpty())
            return {};
        return conditionNotMetError(Message::tr("Still running: %1", {namesOf(left)}));
    };
}

// stopall follows the configured shutdown order and time limits, and skips HA guests.
void stopGuestsOutsideHa(WholeClusterDraft &draft, const NodeName &node)
{
    const Condition stopped = onlyHaGuestsCondition(node);
    if (!stopped(draft.snapshot))
        draft.add(longCommandStep(
            Message::tr("Shut down the guests of %1 that are not under HA", {node.text()}), node,
            {u"pvesh"_s, {u"create"_s, u"/nodes/%1/stopall"_s.arg(node.text())}}, stopped));
}

// A scheduled backup can begin after the others were cancelled. Its lock would fail the stop of an
// HA guest, which begins up to two rounds after the request.
Step withoutBackups(Step request)
{
    const auto cancelNewBackups = [](Shell &shell) {
        const SnapshotPtr now = shell.freshSnapshot();
        bool mayBegin = false;
        for (const NodeFact<PveBackupJobs> &node : reportsOfFact(*now, &Machine::pveBackupJobs)) {
            const NodeName &name = node.machine.name;
            const Expected<void> cancelled = isBackupRunningOn(name, *now)
                ? runExpectingSuccess(shell, name, stopBackupsCommand())
                : Expected<void>();
            if (!cancelled)
                shell.reportProgress({cancelled.error().what, {}});
            mayBegin
                = mayBegin || (!node.reported.jobs.isEmpty() && !guestsOn(name, *now).isEmpty());
        }
        return mayBegin;
    };
    request.execute = [=, send = request.execute](Shell &shell) {
        constexpr int seconds = 30;
        cancelNewBackups(shell);
        Expected<void> sent = send(shell);
        for (int waited = 0;
             sent && waited < seconds && cancelNewBackups(shell) && shell.sleepFor(1s);)
            ++waited;
        return sent;
    };
    return request;
}

// Returns the services that are stopped.
QStringList stopHaGuests(WholeClusterDraft &draft, const NodeName &by)
{
    QStringList services;
    HaGoal goal;
    for (const GuestView &guest : guestsOf(draft.snapshot)) {
        if (!guest.service || guest.hosts.isEmpty())
            continue;
        services << guest.service->name.text();
        goal.services << HaServiceGoal{guest.service->name, HaGoalState::Stopped};
        if (!goal.workers.contains(guest.hosts.constFirst()))
            goal.workers << guest.hosts.constFirst();
    }
    if (services.isEmpty())
        return {};
    checkArmed(draft.plan, draft.snapshot);
    for (const NodeName &node : std::as_const(goal.workers))
        checkLrm(draft.plan, node, draft.snapshot);
    draft.warn("service.killed",
               Message::tr("HA powers off a VM that has not shut down after 60 s. Other guests "
                           "have their own shutdown timeout, 180 s by default"));
    draft.add(withoutBackups(longCommandStep(Message::tr("Ask the HA manager to stop its guests"),
                                             by, stopHaServicesCommand(services))));
    draft.add(haWatchStep(Message::tr("Wait until the HA guests have stopped"), goal,
                          stopAllGuestsTimeout));
    return services;
}

Condition servicesFrozenCondition(const QStringList &services)
{
    const auto areFrozen = [services](const ClusterSnapshot &now) {
        const PveHaStatus *status = currentHaStatus(now);
        return status && !firstOf(status->services, [&services](const PveHaService &service) {
                   return services.contains(service.name.text())
                       && service.state != PveServiceState::Freeze;
               });
    };
    return conditionFrom(areFrozen, Message::tr("The HA manager has not frozen its guests yet"));
}

// Stopping the daemons closes the watchdogs, so the last node does not reset without quorum.
void stopHaDaemons(WholeClusterDraft &draft, const QStringList &services)
{
    const auto stopOnEachNode = [&draft](const QString &unit) {
        for (const NodeName &node : std::as_const(draft.nodes))
            draft.add(longCommandStep(Message::tr("Stop %1 on %2", {unit, node.text()}), node,
                                      {u"systemctl"_s, {u"stop"_s, unit}}));
    };
    stopOnEachNode(u"pve-ha-lrm"_s);
    if (!services.isEmpty())
        draft.add(conditionStep(Message::tr("Wait until the HA guests are frozen"),
                                "ha-manager status", 3min, servicesFrozenCondition(services)));
    stopOnEachNode(u"pve-ha-crm"_s);
}

void addRestoreServices(WholeClusterDraft &draft, const NodeName &by)
{
    draft.add(longCommandStep(Message::tr("Restore the requested state of the HA guests"), by,
                              restoreHaServicesCommand()));
}

// Only the manager can stop an HA guest.
void checkHaStatusAvailable(WholeClusterDraft &draft)
{
    const auto isUnreported = [](const GuestView &guest) {
        return guest.highlyAvailable && !guest.service && !guest.hosts.isEmpty();
    };
    if (std::ranges::any_of(guestsOf(draft.snapshot), isUnreported))
        blockWithoutHaManager(draft.plan);
}

void stopPveGuests(WholeClusterDraft &draft)
{
    checkHaStatusAvailable(draft);
    const NodeName by = *firstOf(draft.nodes, [&draft](const NodeName &node) {
        return isQuorateMemberNode(node, draft.snapshot);
    });
    for (const NodeName &node : std::as_const(draft.nodes))
        draft.add(longCommandStep(Message::tr("Cancel any running backup on %1", {node.text()}),
                                  node, stopBackupsCommand()));
    for (const NodeName &node : std::as_const(draft.nodes)) {
        if (draft.verb.onBattery)
            draft.add(beginGuestShutdownSteps(guestsWithoutServiceOn(node, draft.snapshot)));
        else
            stopGuestsOutsideHa(draft, node);
    }
    const QStringList services = stopHaGuests(draft, by);
    draft.add(conditionStep(
        Message::tr("Check that no guest is running on either node"), "ls /var/run/qemu-server",
        draft.verb.onBattery ? longestGuestShutdown : 1min, noRunningGuestCondition(draft.nodes)));
    stopHaDaemons(draft, services);
    addRestoreServices(draft, by);
}
} // namespace

ActionPlan planPveWholeCluster(const Verb &verb, const ClusterSnapshot &snapshot)
{
    const auto release = [](WholeClusterDraft &draft) {
        draft.add(pauseErasingJobsStep());
        addRestoreServices(draft, draft.nodes.constFirst());
    };
    return planWholeCluster(
        verb, snapshot,
        {.stopGuests = stopPveGuests,
         .startServices = startCorosyncCommand({u"pve-ha-crm"_s, u"pve-ha-lrm"_s}),
         .releaseGuests = release,
         .statusCommand = "ha-manager status"});
}
} // namespace Core
