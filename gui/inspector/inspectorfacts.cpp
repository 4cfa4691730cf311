// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/inspector/inspectorfacts.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/facts/quorumnode.h"
#include "core/model/prediction/clusterkind.h"
#include "gui/base/words.h"
#include "gui/inspector/cardfacts.h"
#include "gui/inspector/evidence.h"
#include "gui/inspector/guestfacts.h"
#include "gui/inspector/linkfacts.h"
#include "gui/inspector/linkstatsfacts.h"
#include "gui/inspector/otherresourcefacts.h"
#include "gui/inspector/predictionfacts.h"
#include "gui/inspector/replicationfacts.h"

#include <QCoreApplication>

namespace Gui
{
namespace
{
struct InspectorText {
    Q_DECLARE_TR_FUNCTIONS(Gui::Inspector)
};

void add(InspectorFacts &facts, const QString &name, const QString &value)
{
    if (!value.isEmpty())
        facts.facts << Fact{name, value};
}

void attachEvidence(InspectorFacts &facts, const Core::EvidenceRef &ref,
                    const ClusterSource &source)
{
    facts.quoted = quotedLines(ref, source);
    facts.source = sourceLine(ref, source);
}

// ---- a machine

void addContact(InspectorFacts &facts, const Core::Machine &machine, const ClusterSource &source)
{
    const Core::PathState path = source.path(machine.name);
    add(facts, InspectorText::tr("Address"), machine.address);
    add(facts, InspectorText::tr("Connection"), Words::contact(machine.contact));
    if (machine.contact.since)
        add(facts, InspectorText::tr("Since"), Words::clock(*machine.contact.since));
    if (machine.contact.error)
        add(facts, InspectorText::tr("Reason"), Core::rendered(machine.contact.error->what));
    if (path.roundTrip)
        add(facts, InspectorText::tr("Round trip"), Words::milliseconds(*path.roundTrip));
    if (path.clockOffset)
        add(facts, InspectorText::tr("Clock"),
            InspectorText::tr("%1 ms offset").arg(path.clockOffset->count()));
}

void addQuorum(InspectorFacts &facts, const Core::QuorumState &quorum,
               std::optional<int> serverVotes, const QString &configuration)
{
    add(facts, InspectorText::tr("Quorum"),
        quorum.quorate ? InspectorText::tr("quorate") : InspectorText::tr("no quorum"));
    add(facts, InspectorText::tr("Votes"),
        InspectorText::tr("%1 of %2, %3 needed")
            .arg(quorum.totalVotes)
            .arg(quorum.expectedVotes)
            .arg(quorum.quorum));
    add(facts, InspectorText::tr("Quorum server"),
        serverVotes ? InspectorText::tr("%n vote(s)", nullptr, *serverVotes)
                    : InspectorText::tr("no vote"));
    if (quorum.configVersion > 0)
        add(facts, configuration, QStringLiteral("v%1").arg(quorum.configVersion));
}

void addQuorumDevice(InspectorFacts &facts, const Core::ClusterConfig &config)
{
    if (const auto &server = config.quorumServer)
        add(facts, QStringLiteral("QDevice"), Words::joined({server->host, server->algorithm}));
    const auto &disk = config.quorumDisk;
    if (!disk)
        return;
    add(facts, InspectorText::tr("Quorum disk"), Words::joined({disk->label, disk->device}));
    if (disk->tko && disk->interval)
        add(facts, InspectorText::tr("Disk timeout"),
            Core::durationText(std::chrono::seconds(qint64(*disk->tko) * *disk->interval)));
}

InspectorFacts inspectMachine(const Core::Machine &machine, const ClusterView &view,
                              const ClusterSource &source)
{
    const CardFacts card = cardFacts(machine, view, source);
    InspectorFacts facts{card.title, card.word, card.tone, {}, {}, {}, {}};
    addContact(facts, machine, source);
    if (machine.quorum.value)
        addQuorum(facts, *machine.quorum.value, Core::quorumServerVotesOf(machine, *view.snapshot),
                  Core::kindOf(*view.snapshot).words().configuration);
    if (machine.uptime.value)
        add(facts, InspectorText::tr("Uptime"),
            Core::durationText(std::chrono::milliseconds(machine.uptime.value->up)));
    if (machine.fenceDomain.value)
        add(facts, InspectorText::tr("Fence domain"),
            InspectorText::tr("%n member(s)", nullptr, machine.fenceDomain.value->memberCount));
    facts.facts << linkStatsFacts(machine, *view.snapshot);
    for (const QString &observerView : card.views)
        add(facts, InspectorText::tr("Reported by peers"), observerView);
    for (const QString &reading : powerReadings(machine, source))
        add(facts, InspectorText::tr("BMC"), reading);
    if (machine.kind == Core::MachineKind::QuorumServer && view.snapshot->configuration)
        addQuorumDevice(facts, *view.snapshot->configuration);
    if (machine.quorum.error)
        facts.note = Core::rendered(machine.quorum.error->what);
    attachEvidence(facts, machine.quorum.evidence, source);
    return facts;
}

// ---- a DRBD resource

QString joinSideTexts(const Core::ReplicationView &resource,
                      QString (*formatSide)(const Core::DrbdResource &))
{
    QStringList words;
    for (const Core::DrbdResource &side : resource.sides)
        words << formatSide(side);
    return words.join(QStringLiteral(" / "));
}

QString drbdConnectionText(const Core::DrbdResource &side)
{
    return Core::word(Core::connectionOf(side));
}

void addSync(InspectorFacts &facts, const Core::SyncProgress &sync)
{
    add(facts, InspectorText::tr("Done"), Words::percent(sync.percent, 1));
    add(facts, InspectorText::tr("Left to sync"),
        InspectorText::tr("%1 of %2").arg(Core::sizeText(sync.left), Core::sizeText(sync.total)));
    const auto rate
        = [](Core::Bytes bytes) { return Core::rateText(Core::Rate{double(bytes.value)}); };
    if (sync.speed)
        add(facts, InspectorText::tr("Rate"), rate(*sync.speed));
    if (sync.average)
        add(facts, InspectorText::tr("Average rate"), rate(*sync.average));
}

void addForecast(InspectorFacts &facts, const Core::ReplicationView &resource,
                 const ClusterSource &source)
{
    add(facts, InspectorText::tr("Time left"), ReplicationFacts::end(resource, source));
    add(facts, InspectorText::tr("Range"), ReplicationFacts::timeLeftRangeText(resource, source));
    const std::optional<Core::RunForecast> run = source.forecast(resource.name);
    if (run && run->forecast.remaining && run->kind == Core::SyncKind::Resync)
        add(facts, InspectorText::tr("Estimated end"),
            Words::clockMinutes(source.now().addMSecs(run->forecast.remaining->count())));
}

void addLastResyncAndVerify(InspectorFacts &facts, const Core::ReplicationView &resource,
                            const ClusterView &view)
{
    const ReplicationFacts::Run resync = ReplicationFacts::lastResync(resource, view);
    const ReplicationFacts::Run verify = ReplicationFacts::lastVerify(resource, view);
    add(facts, InspectorText::tr("Last resync"), resync.when);
    add(facts, InspectorText::tr("Last verify"),
        Words::joined({verify.when, verify.known ? verify.result : QString()}));
}

// The node whose output is quoted: the sync target, or else the first reachable node.
Core::NodeName quotedNode(const Core::ReplicationView &resource, const ClusterView &view)
{
    if (resource.target && resource.sides.contains(*resource.target))
        return *resource.target;
    for (const Core::NodeName &node : resource.sides.keys()) {
        if (Core::isMachineReachable(view.snapshot->machines.value(node)))
            return node;
    }
    return resource.sides.isEmpty() ? Core::NodeName() : resource.sides.firstKey();
}

InspectorFacts inspectResource(const Core::ReplicationView &resource, const ClusterView &view,
                               const ClusterSource &source)
{
    InspectorFacts facts;
    const Core::NodeName node = quotedNode(resource, view);
    const Core::DrbdResource side = resource.sides.value(node);
    facts.title = InspectorText::tr("%1 on %2").arg(resource.name.text(), node.text());
    facts.badge = drbdConnectionText(side);
    facts.tone = toneOf(resource.state);
    facts.note = Core::rendered(resource.summary);
    if (const QString remark = ReplicationFacts::remark(resource, view, source); !remark.isEmpty())
        facts.note += QStringLiteral(" — ") + remark;
    add(facts, InspectorText::tr("Connection"), joinSideTexts(resource, drbdConnectionText));
    add(facts, InspectorText::tr("Role"),
        joinSideTexts(resource, [](const Core::DrbdResource &s) { return Core::word(s.role); }));
    add(facts, InspectorText::tr("Disk"),
        joinSideTexts(resource, [](const Core::DrbdResource &s) { return Core::word(s.disk); }));
    if (resource.sync)
        addSync(facts, *resource.sync);
    addForecast(facts, resource, source);
    if (side.counters.outOfSync)
        add(facts, InspectorText::tr("Out of sync"), Core::sizeText(*side.counters.outOfSync));
    if (side.protocol)
        add(facts, InspectorText::tr("Protocol"), QString(QLatin1Char(*side.protocol)));
    addLastResyncAndVerify(facts, resource, view);
    attachEvidence(facts, Core::evidenceOf(view.snapshot->machines.value(node), side), source);
    return facts;
}

// ---- a link

QString triStateText(const std::optional<bool> &value, const QString &yes, const QString &no)
{
    return value ? (*value ? yes : no) : InspectorText::tr("unknown");
}

void addLinkEndFacts(InspectorFacts &facts, const Core::Observer &observer,
                     const Core::Observed<Core::LinkEnd> &end)
{
    const QString observerName = Words::observer(observer);
    const Core::LinkEnd reportedEnd = end.value.value_or(Core::LinkEnd());
    add(facts, observerName,
        triStateText(reportedEnd.up, InspectorText::tr("up"), InspectorText::tr("down")));
    add(facts, InspectorText::tr("%1, interface").arg(observerName),
        Words::joined({reportedEnd.interface, reportedEnd.address}));
    if (reportedEnd.carrier)
        add(facts, InspectorText::tr("%1, link state").arg(observerName),
            triStateText(reportedEnd.carrier, InspectorText::tr("yes"), InspectorText::tr("no")));
    if (reportedEnd.speedMbit)
        add(facts, InspectorText::tr("%1, speed").arg(observerName),
            Words::speed(*reportedEnd.speedMbit));
    if (end.error)
        facts.note = Core::rendered(end.error->what);
}

InspectorFacts inspectLink(const Core::Link &link, const LinkFacts &painted,
                           const ClusterView &view, const ClusterSource &source)
{
    InspectorFacts facts;
    const QString from = link.a.isEmpty() ? Words::observer(Core::Workstation()) : link.a.text();
    facts.title = Words::linkKind(link.kind);
    facts.badge = toneDisplayName(painted.tone);
    facts.tone = painted.tone;
    facts.note = painted.label;
    add(facts, InspectorText::tr("Between"),
        InspectorText::tr("%1 and %2").arg(from, link.b.text()));
    for (auto end = link.ends.cbegin(); end != link.ends.cend(); ++end)
        addLinkEndFacts(facts, end.key(), *end);
    if (link.kind == Core::LinkKind::ClusterNetwork) {
        for (const Core::NodeName &node : {link.a, link.b})
            facts.facts << linkStatsFacts(view.snapshot->machines.value(node), *view.snapshot);
    }
    // The topology draws all paths to the BMCs as one link.
    for (const LinkFacts &path :
         link.kind == Core::LinkKind::Ipmi ? allLinks(view) : QList<LinkFacts>()) {
        if (path.kind == Core::LinkKind::Ipmi)
            facts.facts << Fact{pathOrigin(path), path.label, path.tone};
    }
    if (!link.ends.isEmpty())
        attachEvidence(facts, link.ends.first().evidence, source);
    return facts;
}

// ---- a verdict

InspectorFacts inspectVerdict(const QString &title, const Core::Verdict &verdict,
                              const ClusterSource &source, const QList<Fact> &failures = {})
{
    InspectorFacts facts;
    facts.title = title;
    facts.tone = toneOf(verdict.state);
    facts.badge = toneDisplayName(facts.tone);
    facts.note = Core::rendered(verdict.headline);
    if (!verdict.reason.isEmpty())
        facts.note += QStringLiteral(" — ") + Core::rendered(verdict.reason);
    facts.facts << failures;
    QStringList quoted;
    for (const Core::EvidenceRef &ref : verdict.evidence) {
        const auto age = source.age(ref);
        add(facts, probeName(ref.probe),
            age ? InspectorText::tr("%1, %2").arg(ref.machine.text(), Words::ago(*age))
                : ref.machine.text());
        quoted << QStringLiteral("# %1").arg(sourceLine(ref, source)) << quotedLines(ref, source);
    }
    facts.quoted = quoted.join(u'\n');
    return facts;
}

InspectorFacts verdictFacts(const QString &id, const ClusterView &view, const ClusterSource &source)
{
    if (id == QStringLiteral("service"))
        return inspectVerdict(InspectorText::tr("Service"), view.health.service, source);
    if (id == QStringLiteral("data"))
        return inspectVerdict(InspectorText::tr("Data"), view.health.data, source);
    return inspectVerdict(InspectorText::tr("Failover"), view.health.nextFailure, source,
                          predictionFacts(view));
}
} // namespace

InspectorFacts inspect(const Subject &subject, const ClusterView &view, const ClusterSource &source)
{
    switch (subject.kind) {
    case SubjectKind::Machine: {
        const auto machine = view.snapshot->machines.constFind(Core::NodeName(subject.id));
        if (machine != view.snapshot->machines.cend())
            return inspectMachine(*machine, view, source);
        break;
    }
    case SubjectKind::Guest:
        if (const std::optional<InspectorFacts> facts
            = guestFacts(subject.id.toInt(), view, source))
            return *facts;
        if (const auto other = Core::otherResourceOf(subject.id.toInt(), *view.snapshot))
            return otherResourceFacts(*other);
        break;
    case SubjectKind::Resource:
        if (const auto *resource = resourceOf(view, Core::ResourceName(subject.id)))
            return inspectResource(*resource, view, source);
        break;
    case SubjectKind::Link:
        for (qsizetype i = 0; i < view.snapshot->links.size(); ++i) {
            if (linkKey(view.snapshot->links[i]) == subject.id)
                return inspectLink(view.snapshot->links[i], allLinks(view)[i], view, source);
        }
        break;
    case SubjectKind::Verdict:
        return verdictFacts(subject.id, view, source);
    case SubjectKind::Nothing:
        break;
    }
    InspectorFacts none;
    none.title = InspectorText::tr("Nothing selected");
    none.note = InspectorText::tr("Select a machine, a guest or a link.");
    return none;
}
} // namespace Gui
