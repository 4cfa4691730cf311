// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/haguests.h"

#include "core/action/safety/copyguard.h"
#include "core/action/safety/startguard.h"
#include "core/action/steps/expectations.h"
#include "core/action/steps/nodeservices.h"
#include "core/action/steps/olddatacheck.h"
#include "core/action/steps/serviceorder.h"
#include "core/clusterconf/reader.h"
#include "core/model/facts/firstof.h"

#include <algorithm>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
// Guest shutdown: the agent waits 75 s, then QEMU gets SIGTERM and 10 s more (PVE's pvevm).
constexpr TimeRange shutdown{5s, 85s};
constexpr TimeRange boot{13s, 44s}; // includes starting the guest

QList<GuestView> guestsMatching(const std::function<bool(const GuestView &)> &are,
                                const ClusterSnapshot &snapshot)
{
    QList<GuestView> guests = guestsOf(snapshot);
    guests.removeIf([&](const GuestView &guest) { return !are(guest); });
    return guests;
}

bool startsAutomatically(int vmid, const ClusterSnapshot &snapshot)
{
    for (const HaGuest &guest : snapshot.configuration.value_or(ClusterConfig()).haGuests) {
        if (guest.vmid == vmid)
            return guest.autostart;
    }
    return true;
}

// For guests that may or may not start, so replica problems are only warnings.
void warnOfReplicaProblems(ActionPlan &plan, const QList<GuestView> &guests, const NodeName &node,
                           const ClusterSnapshot &snapshot)
{
    ActionPlan graded;
    checkStartsOn(graded, guests, node, snapshot);
    for (Finding finding : std::as_const(graded.findings)) {
        finding.severity = std::min(finding.severity, Severity::Warning);
        addFinding(plan, std::move(finding));
    }
}

} // namespace

bool hasNoConfiguredServices(const ClusterSnapshot &snapshot)
{
    return snapshot.configuration && snapshot.configuration->haGuests.isEmpty();
}

bool lacksRgmanager(const NodeName &node, const ClusterSnapshot &snapshot)
{
    const bool starts = !snapshot.configuration || snapshot.configuration->haManager;
    return starts && hasHaManager(node, snapshot) != true;
}

bool reportHaGuestStops(ActionPlan &plan, const NodeName &node, const NodeName &survivor,
                        const ClusterSnapshot &snapshot)
{
    QList<GuestView> stopping = guestsMatching(
        [&](const GuestView &guest) {
            return guest.service && isActiveOnNode(*guest.service, node);
        },
        snapshot);
    if (stopping.isEmpty())
        return false;
    if (hasHaManager(survivor, snapshot) != true) {
        addGuestFinding(
            plan, Severity::Warning, "services.stop",
            QT_TRANSLATE_N_NOOP("Core",
                                "%n HA guest(s) on %1 will stop without failover, because no other "
                                "node reports a running rgmanager: %2"),
            stopping, node, "rule 11");
        noteForcedStop(plan, snapshot);
        expectStop(plan, stopping, StoppedUntil::NodeReturns);
        return true;
    }
    QList<GuestView> stranded = stopping; // e.g. because of a restricted failover domain
    stranded.removeIf([&](const GuestView &guest) {
        return guest.service->frozen
            || kindOf(snapshot).recovery(guest, survivor, snapshot).fate != Fate::StaysDown;
    });
    if (!stranded.isEmpty())
        warn(plan, "services.down",
             Message::tr("Will stop without failover: %1", {namesOf(stranded)}), "rule 20");
    expectStop(plan, stranded, StoppedUntil::NodeReturns);
    stopping.removeIf([&stranded](const GuestView &guest) { return stranded.contains(guest); });
    if (stopping.isEmpty())
        return true;
    addGuestFinding(plan, Severity::Warning, "services.move",
                    QT_TRANSLATE_N_NOOP("Core",
                                        "%n HA guest(s) will restart on %1, with an outage: %2. "
                                        "Evacuate the node first to avoid this"),
                    stopping, survivor, "rule 11");
    expectRestart(plan, stopping, survivor);
    reportRestartOutage(plan, snapshot);
    checkStartsOn(plan, stopping, survivor, snapshot);
    return true;
}

void reportRestartOutage(ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    expectOutage(plan, shutdown + boot);
    noteForcedStop(plan, snapshot);
}

void reportHaGuestStarts(ActionPlan &plan, const NodeName &node, const ClusterSnapshot &snapshot)
{
    // If rgmanager runs on no node, its list of disabled services is lost.
    const HaStatus *ha = mostReliableHaStatus(snapshot);
    const bool isFirstManager = !ha || !ha->managerResponds;
    const QList<GuestView> starting = guestsMatching(
        [&](const GuestView &guest) {
            if (isFirstManager)
                return guest.highlyAvailable && startsAutomatically(guest.id, snapshot);
            return guest.service && guest.service->state == ServiceState::Stopped;
        },
        snapshot);
    if (!starting.isEmpty())
        addGuestFinding(plan, Severity::Note, "services.start",
                        QT_TRANSLATE_N_NOOP("Core", "%n HA guest(s) may then start on %1: %2"),
                        starting, node, "rule 11");
    warnOfReplicaProblems(plan, starting, node, snapshot);
    markUnpredicted(plan, starting);
    const QList<GuestView> ended = guestsMatching(
        [&](const GuestView &guest) {
            return guest.highlyAvailable && guest.hosts.contains(node)
                && !(guest.service && guest.service->owner == node);
        },
        snapshot);
    if (ended.isEmpty())
        return;
    for (const GuestView &guest : ended) {
        if (firstWith(starting, &GuestView::id, guest.id))
            expectRestart(plan, {guest}, {});
        else if (guest.hosts.size() > 1)
            markUnpredicted(plan, {guest});
        else
            expectStop(plan, {guest});
    }
    addGuestFinding(
        plan, Severity::Warning, "services.ended",
        QT_TRANSLATE_N_NOOP(
            "Core",
            "On startup, rgmanager will stop %n guest(s) running on %1 outside its control: %2"),
        ended, node, "rule 11");
}

void warnOfLostDisabledState(ActionPlan &plan, const ClusterSnapshot &snapshot)
{
    const QList<GuestView> disabled = guestsMatching(
        [&](const GuestView &guest) {
            return guest.service && guest.service->state == ServiceState::Disabled
                && startsAutomatically(guest.id, snapshot);
        },
        snapshot);
    if (disabled.isEmpty())
        return note(
            plan, "services.forgotten",
            Message::tr("When the cluster starts, rgmanager starts all HA guests, including "
                        "disabled ones, unless they have autostart=\"0\" in cluster.conf"),
            "rule 13");
    addFinding(
        plan, Severity::Warning, "services.forgotten",
        message(QT_TRANSLATE_N_NOOP("Core",
                                    "%n disabled guest(s) will start with the cluster: %1. To "
                                    "prevent this, first set autostart=\"0\" in cluster.conf"),
                {namesOf(disabled)}, int(disabled.size())),
        "rule 13");
}

void addNewHaGuestStartChecks(ActionPlan &plan, const QByteArray &newFile,
                              const ClusterSnapshot &snapshot)
{
    const QList<HaGuest> current = snapshot.configuration.value_or(ClusterConfig()).haGuests;
    const QList<HaGuest> next = readClusterConfig(newFile).value_or(ClusterConfig()).haGuests;
    GuestStarts starts;
    for (const HaGuest &guest : next) {
        if (guest.autostart && !firstWith(current, &HaGuest::vmid, guest.vmid))
            starts.guests << guest.vmid;
    }
    for (Step &step : plan.steps) {
        if (!step.info.pointOfNoReturn)
            continue;
        step.info.starts = starts;
        step.info.copies = CopyEffects::starts(starts.guests, {});
    }
    blockSecondStarts(plan, snapshot);
    guardCopies(plan, snapshot);
}
} // namespace Core
