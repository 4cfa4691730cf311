// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/inspector/guestfacts.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/prediction/clusterkind.h"
#include "core/monitor/subjectstates.h"
#include "core/stack/pve/clustertasks.h"
#include "core/stack/pve/guestbackups.h"
#include "core/stack/pve/guestfailures.h"
#include "gui/base/words.h"
#include "gui/inspector/cardfacts.h"
#include "gui/inspector/evidence.h"

#include <QCoreApplication>

namespace Gui
{
namespace
{
struct GuestText {
    Q_DECLARE_TR_FUNCTIONS(Gui::Inspector)
};

// Matches a line of clustat -x, of crm_mon's XML, or the first column of qm list.
bool mentionsGuest(const QString &line, const Core::GuestView &guest)
{
    return (guest.service && line.contains(u'"' + guest.service->name.text() + u'"'))
        || line.contains(QStringLiteral("<resource id=\"%1\"").arg(guest.name.text()))
        || line.trimmed().startsWith(QStringLiteral("%1 ").arg(guest.id));
}

// Returns the guest's line in the output of the HA manager or qm, unless the primary evidence
// already refers to a line. A bare list of process IDs is valid evidence, but is hard to read.
Core::EvidenceRef guestEvidenceLine(const Core::GuestView &guest, const ClusterView &view,
                                    const ClusterSource &source)
{
    const Core::EvidenceRef first = guest.evidence.value(0);
    if (first.firstLine > 0)
        return first;
    QList<Core::EvidenceRef> candidateRefs = guest.evidence;
    for (const Core::NodeName &host : guest.hosts + QList<Core::NodeName>{guest.home})
        candidateRefs << view.snapshot->machines.value(host).vms.evidence;
    for (const Core::EvidenceRef &ref : std::as_const(candidateRefs)) {
        const QStringList lines = QString::fromUtf8(source.evidence(ref).output).split(u'\n');
        for (int i = 0; i < lines.size(); ++i) {
            if (mentionsGuest(lines[i], guest))
                return {ref.machine, ref.probe, i + 1, i + 1};
        }
    }
    return first;
}

QList<Fact> guestFailureFacts(const Core::GuestView &guest, const ClusterView &view,
                              const QDateTime &now)
{
    const auto failures = Core::guestFailuresOf({guest}, *view.snapshot, now);
    if (failures.isEmpty())
        return {};
    const Core::GuestFailure &failure = failures.first();
    return {{GuestText::tr("Failure"), Core::rendered(Core::summaryOf(failure)), Tone::Warning},
            {GuestText::tr("Failed at"), Words::moment(failure.at)},
            {GuestText::tr("HA journal"), failure.haMessage}};
}

// The Guests page may hide these columns to make room for the inspector.
QList<Fact> guestLoadAndReplicaFacts(const Core::GuestView &guest,
                                     const Core::ClusterSnapshot &snapshot)
{
    QList<Fact> facts;
    if (const std::optional<Core::GuestLoad> load = guestLoadOf(guest, snapshot))
        facts << Fact{GuestText::tr("CPU"), loadShareText(load->cpuPercent)}
              << Fact{GuestText::tr("RAM"), loadShareText(load->memoryPercent)}
              << Fact{GuestText::tr("Uptime"), guestUptimeText(*load)};
    for (const Core::GuestReplication &job : Core::replicationJobsOf(snapshot)) {
        if (job.guest != guest.id)
            continue;
        const Core::ReplicationJob replica = Core::assessReplicationJob(job, snapshot);
        facts << Fact{GuestText::tr("Replica"), replicaAgeText(replica)};
        if (isReplicaLate(replica))
            facts.last().tone = Tone::Warning;
    }
    return facts;
}

QList<Fact> guestServiceFacts(const Core::GuestView &guest, const ClusterView &view)
{
    const Core::ComponentNames &kind = Core::kindOf(*view.snapshot).words();
    const auto yesOrNo = [](bool yes) { return yes ? GuestText::tr("yes") : GuestText::tr("no"); };
    if (!guest.service)
        return {{GuestText::tr("HA service"),
                 guest.highlyAvailable
                     ? GuestText::tr("configured, not reported by %1").arg(kind.haManager)
                     : GuestText::tr("not managed")},
                {GuestText::tr("Start at boot"), yesOrNo(guest.startsAtBoot)}};
    const Core::HaService &service = *guest.service;
    return {{GuestText::tr("HA service"), service.name.text()},
            {GuestText::tr("%1 reports").arg(kind.haManager), Core::word(service)},
            {GuestText::tr("Owner"), service.owner.value_or(Core::NodeName()).text()},
            {GuestText::tr("Last owner"), service.lastOwner.value_or(Core::NodeName()).text()},
            {GuestText::tr("Since"), service.since ? Words::clock(*service.since) : QString()},
            {GuestText::tr("Frozen"), yesOrNo(service.frozen)}};
}

QList<Fact> proxmoxGuestFacts(const Core::GuestView &guest, const ClusterView &view)
{
    if (!Core::isProxmoxVe4OrLater(*view.snapshot))
        return {};
    const Core::GuestBackup backup = Core::guestBackupsOf(*view.snapshot).value(guest.id);
    QList<Fact> facts{
        {GuestText::tr("Type"), guestTypeText(guest)},
        {GuestText::tr("Memory"), guest.memory ? Core::sizeText(*guest.memory) : QString()},
        {GuestText::tr("Last backup"),
         backup.succeeded.isValid() ? Words::moment(backup.succeeded)
                                    : GuestText::tr("unknown: none in the nodes’ logs")}};
    if (backup.failed.isValid())
        facts << Fact{GuestText::tr("Failed backup"),
                      Words::joined({Words::moment(backup.failed), backup.error}), Tone::Warning};
    return facts;
}

InspectorFacts inspectGuest(const Core::GuestView &guest, const ClusterView &view,
                            const ClusterSource &source)
{
    InspectorFacts facts;
    facts.title = Core::longGuestName(guest.id, guest.name);
    const Core::SubjectStates states(view);
    facts.tone = states.toneOfGuest(guest);
    facts.note = guestPlacementText(guest, states);
    facts.badge = states.isDownWithNode(guest) ? facts.note : Words::guest(guest);
    if (const Core::GuestHome *home = homeOfDisplacedGuest(view, guest))
        facts.note = GuestText::tr("%1 since %2 (usual node: %3)")
                         .arg(facts.note, Words::moment(home->since), home->node.text());
    facts.facts << guestFailureFacts(guest, view, source.now());
    if (const Core::Problem *problem = states.worstProblemOf(guest))
        facts.facts << Fact{GuestText::tr("Problem"), Core::rendered(problem->title), facts.tone};
    facts.facts << guestLoadAndReplicaFacts(guest, *view.snapshot)
                << Fact{GuestText::tr("Usual node"),
                        view.homes.value(guest.id, {guest.home, {}, {}}).node.text()}
                << guestServiceFacts(guest, view) << proxmoxGuestFacts(guest, view);
    if (const Core::EvidenceRef line = guestEvidenceLine(guest, view, source);
        !line.machine.isEmpty()) {
        facts.quoted = quotedLines(line, source);
        facts.source = sourceLine(line, source);
    }
    return facts;
}

InspectorFacts inspectTemplate(const Core::GuestView &guest, const ClusterView &view)
{
    InspectorFacts facts;
    facts.title = Core::longGuestName(guest.id, guest.name);
    facts.badge = GuestText::tr("template");
    facts.tone = Tone::Neutral;
    facts.note = GuestText::tr("A template can be cloned, but not started.");
    facts.facts << Fact{GuestText::tr("Node"), guest.home.text()} << proxmoxGuestFacts(guest, view);
    return facts;
}
} // namespace

std::optional<InspectorFacts> guestFacts(int id, const ClusterView &view,
                                         const ClusterSource &source)
{
    std::optional<InspectorFacts> facts;
    if (const Core::GuestView *guest = guestOf(view, id))
        facts = inspectGuest(*guest, view, source);
    for (const Core::GuestView &guest : Core::templatesOf(*view.snapshot)) {
        if (guest.id == id)
            facts = inspectTemplate(guest, view);
    }
    if (facts)
        facts->facts.removeIf([](const Fact &fact) { return fact.value.isEmpty(); });
    return facts;
}

QString guestTypeText(const Core::GuestView &guest)
{
    return guest.isContainer ? GuestText::tr("Container") : GuestText::tr("VM");
}

std::optional<Core::GuestLoad> guestLoadOf(const Core::GuestView &guest,
                                           const Core::ClusterSnapshot &snapshot)
{
    if (guest.hosts.isEmpty())
        return std::nullopt;
    const Core::PveUsage *usage
        = Core::freshFact(snapshot, guest.hosts.first(), &Core::Machine::pveUsage);
    if (!usage || !usage->loads.contains(guest.id))
        return std::nullopt;
    return usage->loads.value(guest.id);
}

QString loadShareText(int percent)
{
    return percent > 0 ? Words::percent(percent) : QStringLiteral("< ") + Words::percent(5);
}

QString guestUptimeText(const Core::GuestLoad &load)
{
    constexpr std::chrono::minutes shortest(2); // shorter times would be shown in seconds
    return load.uptime < shortest ? QStringLiteral("< ") + Core::durationText(shortest)
                                  : Core::durationText(load.uptime);
}

QString replicaAgeText(const Core::ReplicationJob &replica)
{
    for (const Core::VolumeState fault :
         {Core::VolumeState::OnlyCopy, Core::VolumeState::Missing, Core::VolumeState::Diverged}) {
        if (replica.hasVolume(fault))
            return Core::rendered(Core::volumeStateName(fault));
    }
    if (!replica.age)
        return GuestText::tr("unknown");
    return GuestText::tr("%1 old").arg(
        Core::durationText(std::chrono::ceil<std::chrono::minutes>(*replica.age)));
}

bool isReplicaLate(const Core::ReplicationJob &replica)
{
    return replica.state >= Core::ReplicaState::Disabled;
}
} // namespace Gui
