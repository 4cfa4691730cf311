// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/guests.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/guestindex.h"
#include "core/model/facts/lostnode.h"
#include "core/model/facts/pacemakerguests.h"
#include "core/model/facts/powerproof.h"
#include "core/model/facts/quorumnode.h"
#include "core/model/facts/resourceuse.h"
#include "core/model/health/secondinstance.h"

#include <QSet>

#include <algorithm>
#include <functional>
#include <vector>

namespace Core
{
namespace
{
// Visits an id once for each source that lists it. The lists are const, so that the loops do not
// detach them.
template <typename Visit> void visitGuestIds(const ClusterSnapshot &snapshot, Visit visit)
{
    const auto visitAll = [&visit](const auto &entries, auto idOf) {
        for (const auto &entry : entries) {
            if (const int id = std::invoke(idOf, entry); id != 0)
                visit(id);
        }
    };
    for (const Machine &machine : snapshot.machines) {
        visitAll(machine.vms.value.value_or(QList<Vm>()), &Vm::id);
        if (holdsClusterFiles(machine, snapshot))
            visitAll(machine.placements.value.value_or(VmPlacements()), &VmPlacement::id);
        visitAll(machine.running.value.value_or(RunningGuests()).ids, std::identity());
        visitAll(machine.ha.value.value_or(HaStatus()).services, &HaService::guest);
    }
    if (snapshot.configuration)
        visitAll(snapshot.configuration->haGuests, &HaGuest::vmid);
}

// The last lists of one machine, which may be outdated.
struct MachineGuests {
    const Machine &machine;
    GuestIndex<Vm> vms = {};
    GuestIndex<VmPlacement> placements = {};
    GuestIndex<int> running = {};
    GuestIndex<QemuState> qemuStates = {};
};

// Every list of guests in a snapshot, by id.
struct GuestLists {
    std::vector<MachineGuests> machines;
    const HaStatus *ha = nullptr; // the most reliable one
    EvidenceRef haEvidence;
    GuestIndex<HaService> services;
    GuestIndex<HaRequest> requests;
    GuestIndex<HaGuest> configuredForHa;
    std::vector<GuestIndex<int>> startedAtBoot;
};

MachineGuests guestsListedBy(const Machine &machine, std::optional<int> only)
{
    MachineGuests lists{machine};
    if (machine.vms.value)
        lists.vms = {*machine.vms.value, &Vm::id, only};
    if (machine.placements.value)
        lists.placements = {*machine.placements.value, &VmPlacement::id, only};
    if (machine.running.value)
        lists.running = {machine.running.value->ids, std::identity(), only};
    if (machine.qemuStates.value)
        lists.qemuStates = {*machine.qemuStates.value, &QemuState::id, only};
    return lists;
}

GuestLists guestListsOf(const ClusterSnapshot &snapshot, std::optional<int> only = std::nullopt)
{
    GuestLists lists;
    for (const Machine &machine : snapshot.machines)
        lists.machines.push_back(guestsListedBy(machine, only));
    lists.ha = mostReliableHaStatus(snapshot, &lists.haEvidence);
    if (lists.ha) {
        lists.services = {lists.ha->services, &HaService::guest, only};
        lists.requests = {lists.ha->requests, &HaRequest::guest, only};
    }
    if (snapshot.configuration)
        lists.configuredForHa = {snapshot.configuration->haGuests, &HaGuest::vmid, only};
    for (const NodeFact<BootGuests> &node : reportsOfFact(snapshot, &Machine::bootGuests))
        lists.startedAtBoot.emplace_back(node.reported.ids, std::identity(), only);
    return lists;
}

const VmPlacement *placementOn(const Machine &machine, int id)
{
    const std::optional<VmPlacements> &placements = machine.placements.value;
    return placements ? firstWith(*placements, &VmPlacement::id, id) : nullptr;
}

// A live process proves that the guest runs. `qm list`, which omits containers, is the fallback if
// process ids cannot be read. A powered-off machine runs nothing.
std::optional<bool> runsOn(const MachineGuests &listed, int id, bool off,
                           const ClusterSnapshot &snapshot)
{
    const Machine &machine = listed.machine;
    if (off)
        return false;
    if (freshFact(machine, machine.running))
        return listed.running.find(id) != nullptr;
    if (!freshFact(machine, machine.vms) || isContainer(id, snapshot))
        return std::nullopt;
    const Vm *vm = listed.vms.find(id);
    return vm && vm->state != GuestState::Stopped && vm->state != GuestState::Unknown;
}

// Of two silent nodes, the one that answered last knows of a failover between them.
bool hasBetterPlacements(const Machine &machine, const Machine &other,
                         const ClusterSnapshot &snapshot)
{
    const auto isCurrent = [&snapshot](const Machine &node) {
        return freshFact(node, node.placements) && holdsClusterFiles(node, snapshot);
    };
    if (isMachineReachable(machine) || isMachineReachable(other))
        return isCurrent(machine) && !isCurrent(other);
    return machine.contact.since > other.contact.since;
}

void fillPlacement(GuestView &guest, const GuestLists &lists, const ClusterSnapshot &snapshot)
{
    const Machine *source = nullptr;
    for (const MachineGuests &listed : lists.machines) {
        const Machine &machine = listed.machine;
        const VmPlacement *placement = listed.placements.find(guest.id);
        if (placement && (!source || hasBetterPlacements(machine, *source, snapshot))) {
            guest.home = placement->node;
            guest.isContainer = placement->container;
            source = &machine;
        }
        if (const Vm *vm = listed.vms.find(guest.id); vm && guest.name.isEmpty()) {
            guest.name = vm->name;
            guest.memory = vm->memory;
        }
    }
}

// Every node has the files of all guests, but those of an unreachable node may be outdated.
const GuestSettings *settingsOf(int id, const ClusterSnapshot &snapshot)
{
    const GuestSettings *outdated = nullptr;
    for (const Machine &machine : snapshot.machines) {
        if (!machine.guestStorage.value)
            continue;
        const QMap<int, GuestSettings> &settings = machine.guestStorage.value->settings;
        const auto found = settings.constFind(id);
        if (found == settings.cend())
            continue;
        if (freshFact(machine, machine.guestStorage) && holdsClusterFiles(machine, snapshot))
            return &*found;
        outdated = &*found;
    }
    return outdated;
}

void fillSettings(GuestView &guest, const ClusterSnapshot &snapshot)
{
    const GuestSettings *settings = settingsOf(guest.id, snapshot);
    if (!settings)
        return;
    guest.isTemplate = settings->isTemplate;
    if (!settings->name.isEmpty())
        guest.name = settings->name;
    if (settings->memory)
        guest.memory = settings->memory;
}

// The node's pvestatd is blocked, for example by a lost storage, so it is unknown which guests are
// halted.
bool isStatusBlocked(const Machine &machine)
{
    const std::optional<Error> &qemuStatusError = machine.qemuStates.error;
    return isMachineReachable(machine) && qemuStatusError
        && qemuStatusError->kind == ErrorKind::CommandFailed;
}

// The guest has a process on this machine. It counts as running unless it is reported halted, in
// which case that report becomes the evidence.
void fillRunState(GuestView &guest, const MachineGuests &listed)
{
    const Machine &machine = listed.machine;
    EvidenceRef evidence
        = machine.running.known() ? machine.running.evidence : machine.vms.evidence;
    const Vm *vm = listed.vms.find(guest.id);
    GuestState guestState = vm ? vm->state : GuestState::Unknown;
    const QemuState *qemu
        = isMachineReachable(machine) ? listed.qemuStates.find(guest.id) : nullptr;
    if (qemu)
        guestState = qemu->state;
    if (qemu && isHalted(guestState))
        evidence = {machine.name, machine.qemuStates.evidence.probe, qemu->line, qemu->line};
    guest.evidence << evidence;
    if (!isHalted(guest.state))
        guest.state = isHalted(guestState) ? guestState
            : isStatusBlocked(machine)     ? GuestState::Unknown
                                           : GuestState::Running;
}

void fillHostsAndState(GuestView &guest, const GuestLists &lists, const ClusterSnapshot &snapshot)
{
    bool allNodesReported = !isQuorumNode(guest.home, snapshot);
    for (const MachineGuests &listed : lists.machines) {
        const Machine &machine = listed.machine;
        if (machine.kind != MachineKind::Node)
            continue;
        const bool off = isConfirmedOff(machine, snapshot);
        const std::optional<bool> runs = isReportedByPacemaker(machine) && !off
            ? runsAccordingToPacemaker(machine, guest.id, snapshot)
            : runsOn(listed, guest.id, off, snapshot);
        allNodesReported = allNodesReported
            && (runs.has_value() || belongsToSurvivor(guest, machine, snapshot)
                || isProvenIdleByPacemaker(machine, snapshot));
        if (off && listed.running.find(guest.id)) {
            guest.downWithNode = machine.name;
            guest.offByCommand = commandedState(machine, snapshot) == CommandedState::Off;
        }
        if (!runs.value_or(false))
            continue;
        guest.hosts << machine.name;
        fillRunState(guest, listed);
    }
    if (guest.hosts.isEmpty() && allNodesReported)
        guest.state = GuestState::Stopped;
}

void fillHaService(GuestView &guest, const GuestLists &lists, const ClusterSnapshot &snapshot)
{
    const HaService *service = lists.services.find(guest.id);
    if (!service)
        return;
    guest.service = *service;
    guest.highlyAvailable = true;
    guest.evidence << lists.haEvidence;
    guest.ownerLost = service->state == ServiceState::Started && service->owner
        && snapshot.machines.contains(*service->owner)
        && !isMachineReachable(machineOf(snapshot, *service->owner));
    if (guest.ownerLost && guest.hosts.isEmpty()) // applies until the node's fencing has finished
        guest.state = GuestState::Unknown;
    if (guest.home.isEmpty() && service->owner)
        guest.home = *service->owner;
}

// After the HA master fails, no manager reports for about two minutes. Its guests are still under
// HA.
void fillHaRequest(GuestView &guest, const GuestLists &lists)
{
    const HaRequest *request = lists.requests.find(guest.id);
    if (!request)
        return;
    guest.stopRequested = request->stopped;
    if (!lists.ha->managerResponds)
        guest.highlyAvailable = true;
}

// The end of the guest's latest task of this kind on the node; 0 if none is listed.
qint64 lastTaskEnd(int guest, bool isStart, const NodeName &node, const ClusterSnapshot &snapshot)
{
    qint64 last = 0;
    const GuestTasks *tasks = freshFact(snapshot, node, &Machine::guestTasks);
    for (const GuestTask &task : tasks ? *tasks : GuestTasks()) {
        if (task.guest == guest && task.isStart == isStart)
            last = std::max(last, task.endedAt);
    }
    return last;
}

// Whether the guest's process is less than a minute old and started before the other node released
// the guest.
bool hasJustMigrated(const GuestView &guest, const ClusterSnapshot &snapshot)
{
    const NodeName host = guest.hosts.value(0);
    const PveUsage *usage = freshFact(snapshot, host, &Machine::pveUsage);
    const qint64 started = lastTaskEnd(guest.id, true, host, snapshot);
    return usage && usage->loads.contains(guest.id)
        && usage->loads.value(guest.id).uptime < std::chrono::minutes(1) && started > 0
        && lastTaskEnd(guest.id, false, peerOf(snapshot, host), snapshot) >= started;
}

// A live migration pauses the guest at the handover. pvestatd can sample that moment, and the
// sample outlasts the migration. The lock of a killed migration proves nothing.
bool isPausedByMigration(const GuestView &guest, const ClusterSnapshot &snapshot)
{
    if (guest.state != GuestState::Paused)
        return false;
    const auto isSending = [&](const NodeName &node) {
        return lastTaskEnd(guest.id, false, node, snapshot) == taskStillRunning;
    };
    return hasJustMigrated(guest, snapshot)
        || (isMigrationReported(guest.id, snapshot)
            && (guest.service || std::ranges::any_of(nodesOf(snapshot), isSending)));
}

GuestView guestView(int id, const GuestLists &lists, const ClusterSnapshot &snapshot)
{
    GuestView guest;
    guest.id = id;
    fillPlacement(guest, lists, snapshot);
    fillSettings(guest, snapshot);
    fillHostsAndState(guest, lists, snapshot);
    fillHaService(guest, lists, snapshot);
    fillHaRequest(guest, lists);
    if (isPausedByMigration(guest, snapshot))
        guest.state = GuestState::Running;
    classifySecondInstance(guest, snapshot);
    classifyPacemakerResource(guest, snapshot);
    for (const Machine &machine : snapshot.machines) {
        if (!guest.movingTo.isEmpty() && machine.moves.contains(id))
            guest.moved = machine.moves.value(id);
    }
    if (lists.configuredForHa.find(id))
        guest.highlyAvailable = true;
    for (const GuestIndex<int> &node : lists.startedAtBoot)
        guest.startsAtBoot = guest.startsAtBoot || node.find(id);
    return guest;
}

void markSuspendedGuests(QList<GuestView> &guests, const ClusterSnapshot &snapshot)
{
    for (const NodeFact<DrbdStatus> &node : reportsOfFact(snapshot, &Machine::drbd)) {
        for (const DrbdResource &volume : node.reported.resources) {
            if (volume.role != Role::Primary || !volume.flags.startsWith(u's'))
                continue;
            const QList<int> users = resourceUseOf(snapshot, nameOf(volume), volume.minor).guests;
            for (GuestView &guest : guests) {
                if (users.contains(guest.id) && guest.hosts.contains(node.machine.name))
                    guest.isSuspended = true;
            }
        }
    }
}

QList<int> guestIdsOf(const ClusterSnapshot &snapshot)
{
    QSet<int> ids;
    visitGuestIds(snapshot, [&ids](int id) { ids.insert(id); });
    QList<int> ordered(ids.cbegin(), ids.cend());
    std::ranges::sort(ordered);
    return ordered;
}
} // namespace

bool isTemplate(int vmid, const ClusterSnapshot &snapshot)
{
    const GuestSettings *settings = settingsOf(vmid, snapshot);
    return settings && settings->isTemplate;
}

bool isContainer(int vmid, const ClusterSnapshot &snapshot)
{
    for (const Machine &machine : snapshot.machines) {
        if (const VmPlacement *placement = placementOn(machine, vmid))
            return placement->container;
    }
    return false;
}

bool runsTwice(const GuestView &guest)
{
    return guest.hosts.size() > 1 && guest.movingTo.isEmpty() && !guest.mayRunTwice;
}

bool shouldRun(const GuestView &guest)
{
    if (!guest.highlyAvailable)
        return guest.startsAtBoot || (!guest.downWithNode.isEmpty() && !guest.offByCommand);
    if (guest.stopRequested)
        return false;
    return !guest.service || guest.service->state != ServiceState::Disabled;
}

QList<GuestView> guestsOf(const ClusterSnapshot &snapshot)
{
    const GuestLists lists = guestListsOf(snapshot);
    const auto ids = guestIdsOf(snapshot);
    QList<GuestView> guests;
    guests.reserve(std::ssize(ids));
    for (const int id : ids) {
        if (GuestView guest = guestView(id, lists, snapshot); !guest.isTemplate)
            guests << std::move(guest);
    }
    // The quorum node's own guests, such as a backup server, are not monitored.
    guests.removeIf([&snapshot](const GuestView &guest) {
        return !guest.highlyAvailable && guest.hosts.isEmpty()
            && isQuorumNode(guest.home, snapshot);
    });
    markSuspendedGuests(guests, snapshot);
    return guests;
}

std::optional<GuestView> guestWithId(int vmid, const ClusterSnapshot &snapshot)
{
    bool isListed = false;
    visitGuestIds(snapshot, [&](int id) { isListed = isListed || id == vmid; });
    if (!isListed || isTemplate(vmid, snapshot))
        return std::nullopt;
    return guestView(vmid, guestListsOf(snapshot, vmid), snapshot);
}

QList<GuestView> templatesOf(const ClusterSnapshot &snapshot)
{
    QList<GuestView> templates;
    for (const int id : guestIdsOf(snapshot)) {
        if (isTemplate(id, snapshot))
            templates << guestView(id, guestListsOf(snapshot, id), snapshot);
    }
    return templates;
}
} // namespace Core
