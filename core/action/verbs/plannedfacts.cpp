// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/verbs/plannedfacts.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/replicationjob.h"
#include "core/model/health/resourceterms.h"
#include "core/model/prediction/clusterkind.h"

namespace Core
{
namespace
{
// A replication job follows its guest, and then copies to the other node.
void reverseReplication(const GuestView &guest, ClusterSnapshot &snapshot)
{
    const NodeName host = guest.hosts.value(0);
    const NodeName peer = peerOf(snapshot, host);
    const auto reverse = [&](auto &jobs) {
        for (auto &job : jobs) {
            if (job.guest == guest.id && job.target == host)
                job.target = peer;
        }
    };
    for (Machine &machine : snapshot.machines) {
        if (machine.guestStorage.value)
            reverse(machine.guestStorage.value->copies);
        if (machine.pveCopies.value)
            reverse(*machine.pveCopies.value);
    }
}

void addFreshReplica(const GuestView &guest, ClusterSnapshot &snapshot)
{
    const NodeName target = peerOf(snapshot, guest.home);
    const LocalDisks disks = localDisksOf(guest.id, target, snapshot);
    if (disks.replicated.isEmpty() && disks.unreplicated.isEmpty())
        return;
    PveCopy run;
    run.guest = guest.id;
    run.target = target;
    run.readAt = QDateTime::fromSecsSinceEpoch(1'800'000'000); // only the age counts
    run.last = run.readAt;
    for (Machine &machine : snapshot.machines) {
        std::optional<GuestStorage> &files = machine.guestStorage.value;
        if (files && !replicationTo(guest.id, target, *files))
            files->copies << GuestCopy{.guest = guest.id, .target = target};
        if (std::optional<PveCopies> &runs = machine.pveCopies.value) {
            runs->removeIf([&guest](const PveCopy &old) { return old.guest == guest.id; });
            *runs << run;
        }
    }
}

void putUnderHa(GuestView &guest, const ClusterSnapshot &snapshot)
{
    HaService service;
    service.name = ServiceName(guest.isContainer ? QStringLiteral("ct:%1").arg(guest.id)
                                                 : kindOf(snapshot).serviceName(guest.id));
    service.state = guest.hosts.isEmpty() ? ServiceState::Disabled : ServiceState::Started;
    service.owner = guest.hosts.value(0, guest.home);
    service.guest = guest.id;
    guest.service = service;
    guest.highlyAvailable = true;
}

void applyToGuest(VerbKind kind, GuestView &guest, ClusterSnapshot &snapshot)
{
    using enum VerbKind;
    if (kind == ProtectGuest || kind == Replicate)
        addFreshReplica(guest, snapshot);
    if ((kind == ProtectGuest || kind == ManageGuest) && !guest.service)
        putUnderHa(guest, snapshot);
    if (kind == ThawService && guest.service)
        guest.service->frozen = false;
    if (kind == UnprotectGuest || kind == ReleaseGuest) {
        guest.service.reset();
        guest.highlyAvailable = false;
    }
}

// While HA is disarmed, the manager lists its guests as frozen, or not at all.
void rearmHa(ClusterSnapshot &snapshot, QList<GuestView> &guests)
{
    const HaStatus *ha = haView(snapshot);
    for (GuestView &guest : guests) {
        if (guest.service || (ha && firstWith(ha->requests, &HaRequest::guest, guest.id)))
            putUnderHa(guest, snapshot);
    }
    for (Machine &machine : snapshot.machines) {
        if (!machine.pveHa.value)
            continue;
        machine.pveHa.value->disarmed = false;
        machine.pveHa.value->disarming = false;
        for (PveLrm &lrm : machine.pveHa.value->lrms) {
            if (lrm.mode == u"disarm")
                lrm.mode = QStringLiteral("active");
        }
    }
}

void applyToResource(VerbKind kind, PacemakerResource &resource, PacemakerStatus &status)
{
    using enum VerbKind;
    const QString id = baseId(resource.id);
    if (kind == EnableService || kind == DisableService)
        resource.target = kind == EnableService ? PacemakerRole::Started : PacemakerRole::Stopped;
    if (kind == FreezeService || kind == ThawService || kind == ArmHa)
        resource.managed = kind != FreezeService;
    if (kind == ClearBans)
        status.bans.removeIf([&resource](const PacemakerBan &ban) {
            return ban.id.startsWith(u"cli-") && isOrIsIn(resource, ban.resource);
        });
    if (kind == RecoverService) {
        resource.failed = false;
        const auto isOwn = [&id](const auto &record) { return record.resource == id; };
        status.failures.removeIf(isOwn);
        status.failCounts.removeIf(isOwn);
    }
}

void applyToPacemaker(const Verb &verb, PacemakerStatus &status)
{
    if (verb.kind == VerbKind::ArmHa)
        status.options.maintenance = false;
    const auto isSubject = [&verb](const QString &name) {
        return !name.isEmpty() && numberOfName(baseId(name)) == verb.vmid;
    };
    for (PacemakerResource &resource : status.resources) {
        if (verb.kind == VerbKind::ArmHa || isSubject(resource.id) || isSubject(resource.within)
            || isSubject(resource.top))
            applyToResource(verb.kind, resource, status);
    }
}
} // namespace

void applyPlannedVerb(const Verb &verb, ClusterSnapshot &snapshot, QList<GuestView> &guests)
{
    if (usesResourceTerms(snapshot)) {
        for (Machine &machine : snapshot.machines) {
            if (machine.pacemaker.value)
                applyToPacemaker(verb, *machine.pacemaker.value);
        }
        return;
    }
    if (verb.kind == VerbKind::ArmHa)
        rearmHa(snapshot, guests);
    for (GuestView &guest : guests) {
        if (guest.hosts.size() == 1 && guest.hosts.first() != guest.home)
            reverseReplication(guest, snapshot);
        if (verb.guests().contains(guest.id))
            applyToGuest(verb.kind, guest, snapshot);
    }
}
} // namespace Core
