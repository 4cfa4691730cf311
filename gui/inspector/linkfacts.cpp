// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/inspector/linkfacts.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/facts/powerproof.h"
#include "gui/base/words.h"

#include <QCoreApplication>

#include <algorithm>

namespace Gui
{
namespace
{
struct LinkText {
    Q_DECLARE_TR_FUNCTIONS(Gui::LinkFacts)
};

// "eth0", or "eth0 / eth1" when the ends differ, with the slower speed.
QString interfacesText(const Core::Link &link)
{
    QStringList names;
    std::optional<int> speed;
    for (const auto &end : link.ends) {
        if (!end.value)
            continue;
        names << end.value->interface;
        if (end.value->speedMbit)
            speed = std::min(speed.value_or(*end.value->speedMbit), *end.value->speedMbit);
    }
    names.removeAll(QString());
    names.removeDuplicates();
    return Words::joined(
        {names.join(QStringLiteral(" / ")), speed ? Words::speed(*speed) : QString()});
}

QString linkAddressesText(const Core::Link &link)
{
    const auto at = [&link](const Core::NodeName &node) {
        const auto end = link.ends.value(Core::Observer(node));
        return end.value ? end.value->address : QString();
    };
    const QString a = at(link.a);
    const QString b = at(link.b);
    return a.isEmpty() || b.isEmpty() ? QString() : QStringLiteral("%1 – %2").arg(a, b);
}

Tone endTone(const Core::Link &link, const Core::NodeName &node, const ClusterView &view)
{
    const auto machine = view.snapshot->machines.constFind(node);
    const auto end = link.ends.constFind(Core::Observer(node));
    const bool fresh
        = machine != view.snapshot->machines.cend() && Core::isMachineReachable(*machine);
    if (!fresh || end == link.ends.cend() || !end->known() || !end->value->up)
        return Tone::Unknown;
    return *end->value->up ? Tone::Ok : Tone::Bad;
}

QString cableStateText(Tone tone)
{
    if (tone == Tone::Ok)
        return LinkText::tr("up");
    return tone == Tone::Bad ? LinkText::tr("down") : LinkText::tr("unknown");
}

// The powered-off machine of a link, if any. The other end then sees no carrier, which is not a
// fault of the cable.
Core::NodeName poweredOffEnd(const LinkFacts &facts, const ClusterView &view)
{
    for (const Core::NodeName &node : {facts.a, facts.b}) {
        if (Core::isKnownOff(view.snapshot->machines.value(node), *view.snapshot))
            return node;
    }
    return {};
}

void fillEndStates(LinkFacts &facts, const Core::Link &link, const ClusterView &view)
{
    facts.toneA = endTone(link, link.a, view);
    facts.toneB = endTone(link, link.b, view);
    if (facts.toneA == facts.toneB)
        return;
    facts.wordA = LinkText::tr("%1: %2").arg(link.a.text(), cableStateText(facts.toneA));
    facts.wordB = LinkText::tr("%1: %2").arg(link.b.text(), cableStateText(facts.toneB));
}

QString clusterLabel(Tone tone)
{
    switch (tone) {
    case Tone::Ok:
        return LinkText::tr("Cluster link up");
    case Tone::Warning:
        return LinkText::tr("Nodes disagree");
    case Tone::Bad:
        return LinkText::tr("Cluster link down");
    case Tone::Neutral:
    case Tone::Unknown:
        break;
    }
    return LinkText::tr("Cluster link unknown");
}

void fillClusterLink(LinkFacts &facts, const Core::Link &link, const ClusterView &view)
{
    const Core::NodeName off = poweredOffEnd(facts, view);
    if (off.isEmpty())
        fillEndStates(facts, link, view);
    facts.label
        = off.isEmpty() ? clusterLabel(facts.tone) : LinkText::tr("%1 is off").arg(off.text());
    facts.caption = interfacesText(link);
    facts.addresses = linkAddressesText(link);
}

// ---- replication

QString syncLabel(const QString &name, const Core::SyncProgress &sync)
{
    const QString percent = Words::percent(sync.percent);
    if (sync.stalled)
        return LinkText::tr("%1 stalled at %2").arg(name, percent);
    return sync.kind == Core::SyncKind::Resync ? LinkText::tr("%1 resync %2").arg(name, percent)
                                               : LinkText::tr("%1 verify %2").arg(name, percent);
}

QString syncCaption(const Core::SyncProgress &sync)
{
    // DRBD rounds its estimate down to a second, so zero says nothing.
    const std::chrono::milliseconds finish = sync.finish.value_or(std::chrono::seconds());
    return Words::joined(
        {sync.speed ? Core::rateText(Core::Rate{double(sync.speed->value)}) : QString(),
         LinkText::tr("%1 left").arg(Core::sizeText(sync.left)),
         finish.count() > 0 ? Core::durationText(finish) : QString()});
}

QString replicationLabel(const Core::ReplicationView &resource, const ClusterView &view)
{
    const QString name = resource.name.text();
    if (resource.state == Core::VerdictState::Unknown)
        return LinkText::tr("%1 unknown").arg(name);
    if (resource.sync)
        return syncLabel(name, *resource.sync);
    if (resource.state == Core::VerdictState::Ok)
        return LinkText::tr("%1 in sync").arg(name);
    const auto apart = std::ranges::find(view.apart, resource.name, &Core::Apart::volume);
    if (apart == view.apart.end())
        return LinkText::tr("%1 degraded").arg(name);
    return apart->kind == Core::DisconnectCause::SplitBrain
        ? LinkText::tr("%1 split brain").arg(name)
        : LinkText::tr("%1 not replicating").arg(name);
}

// A missing connection to a powered-off peer is a warning, as it is for the whole resource.
Tone sideTone(const Core::DrbdResource &side, bool peerOff)
{
    if (side.disk == Core::DiskState::Diskless || side.disk == Core::DiskState::Failed)
        return Tone::Bad;
    if (!Core::isConnected(Core::connectionOf(side)))
        return peerOff ? Tone::Warning : Tone::Bad;
    return side.disk == Core::DiskState::UpToDate ? Tone::Ok : Tone::Warning;
}

QString sideStateText(const Core::DrbdResource &side)
{
    const auto state = Core::connectionOf(side);
    return state == Core::DrbdConnection::Connected ? Core::word(side.disk) : Core::word(state);
}

// Each half of the link shows the state that its own node reports.
void fillSideStates(LinkFacts &facts, const Core::ReplicationView &resource,
                    const ClusterView &view)
{
    QStringList words;
    const Core::NodeName off = poweredOffEnd(facts, view);
    const auto half = [&](const Core::NodeName &node, Tone &tone) {
        const auto side = resource.sides.constFind(node);
        const Core::Machine machine = view.snapshot->machines.value(node);
        const bool fresh = Core::isMachineReachable(machine) && machine.drbd.known();
        if (side == resource.sides.cend() || !fresh) {
            tone = Tone::Unknown;
            words << (node == off ? LinkText::tr("powered off") : LinkText::tr("unknown"));
            return;
        }
        tone = worse(sideTone(*side, !off.isEmpty()), Tone::Ok);
        words << sideStateText(*side);
    };
    half(facts.a, facts.toneA);
    half(facts.b, facts.toneB);
    if (resource.sync || words[0] == words[1]) // SyncSource and SyncTarget are not a disagreement
        return;
    facts.wordA = words[0];
    facts.wordB = words[1];
}

Flow replicationFlowDirection(const Core::ReplicationView &resource, const Core::NodeName &a)
{
    if (resource.source)
        return *resource.source == a ? Flow::FromA : Flow::FromB;
    QList<Core::NodeName> primaries;
    for (auto side = resource.sides.cbegin(); side != resource.sides.cend(); ++side) {
        if (side->role == Core::Role::Primary)
            primaries << side.key();
    }
    if (primaries.size() != 1 || resource.state != Core::VerdictState::Ok)
        return Flow::None;
    return primaries.first() == a ? Flow::FromA : Flow::FromB;
}

void fillReplicationLink(LinkFacts &facts, const Core::Link &link, const ClusterView &view)
{
    const Core::ReplicationView *resource = resourceOf(view, link.resource);
    if (!resource)
        return;
    facts.tone = toneOf(resource->state);
    facts.addresses = linkAddressesText(link);
    fillSideStates(facts, *resource, view);
    facts.flow = replicationFlowDirection(*resource, facts.a);
    facts.label = replicationLabel(*resource, view);
    if (resource->sync) {
        facts.percent = resource->sync->percent;
        facts.caption = syncCaption(*resource->sync);
        facts.toneA = facts.toneB = facts.tone;
    } else {
        facts.caption
            = facts.tone == Tone::Ok ? interfacesText(link) : Core::rendered(resource->summary);
    }
}

// ---- BMCs and the quorum server

QString bmcLabel(const Core::Link &link, Tone tone)
{
    const QString node = link.b.text();
    if (tone == Tone::Ok)
        return LinkText::tr("%1 BMC reachable").arg(node);
    if (tone != Tone::Bad)
        return LinkText::tr("%1 BMC not tested").arg(node);
    const std::optional<Core::Error> &error = link.ends.first().error;
    const bool refused = error
        && (error->kind == Core::ErrorKind::AuthRefused || error->kind == Core::ErrorKind::Refused);
    return refused ? LinkText::tr("%1 BMC denies access").arg(node)
                   : LinkText::tr("%1 BMC unreachable").arg(node);
}

void fillIpmiLink(LinkFacts &facts, const Core::Link &link, const ClusterView &view)
{
    // The last test result from a node that is now unreachable is stale.
    if (link.ends.isEmpty() || !Core::isObserverReachable(link.ends.firstKey(), *view.snapshot))
        facts.tone = Tone::Unknown;
    facts.toneA = facts.toneB = facts.tone;
    facts.label = bmcLabel(link, facts.tone);
}

void fillQuorumLink(LinkFacts &facts, const Core::Link &link, const ClusterView &view)
{
    facts.toneA = facts.toneB = facts.tone = endTone(link, link.a, view);
    if (facts.tone == Tone::Ok)
        facts.label = LinkText::tr("Vote counted");
    else if (facts.tone == Tone::Bad)
        facts.label = LinkText::tr("No vote");
    else
        facts.label = LinkText::tr("Vote unknown");
}

LinkFacts factsOf(const Core::Link &link, const ClusterView &view)
{
    LinkFacts facts;
    facts.key = linkKey(link);
    facts.subject = linkSubject(link);
    facts.kind = link.kind;
    facts.a = link.a;
    facts.b = link.b;
    facts.tone = toneOf(Core::stateOf(link, *view.snapshot));
    switch (link.kind) {
    case Core::LinkKind::ClusterNetwork:
        fillClusterLink(facts, link, view);
        break;
    case Core::LinkKind::Replication:
        fillReplicationLink(facts, link, view);
        break;
    case Core::LinkKind::Ipmi:
        fillIpmiLink(facts, link, view);
        break;
    case Core::LinkKind::Iscsi:
    case Core::LinkKind::ThirdVote:
        fillQuorumLink(facts, link, view);
        break;
    }
    return facts;
}
} // namespace

QList<LinkFacts> allLinks(const ClusterView &view)
{
    QList<LinkFacts> links;
    for (const Core::Link &link : view.snapshot->links)
        links << factsOf(link, view);
    return links;
}

QString pathOrigin(const LinkFacts &link)
{
    return LinkText::tr("From %1").arg(link.a.isEmpty() ? Words::observer(Core::Workstation())
                                                        : link.a.text());
}
} // namespace Gui
