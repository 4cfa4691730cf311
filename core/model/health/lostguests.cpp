// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/lostguests.h"

#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/health/problem.h"
#include "core/model/health/resourceterms.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// If the profile has a host name or a management address, the first link stands for the LAN.
bool isLinkOfSshDown(const Machine &node, const Machine &peer)
{
    const CorosyncLinks *report = freshFact(peer, peer.corosyncLinks);
    if (!report || report->peers.size() != 1)
        return false;
    const QList<CorosyncLink> &links = report->peers.first().links;
    const CorosyncLink *shared = firstWith(links, &CorosyncLink::to, node.address);
    if (!shared)
        shared = firstWith(links, &CorosyncLink::number, 0);
    return shared && shared->enabled && !shared->connected
        && firstWith(links, &CorosyncLink::connected, true);
}

// No node reports the guest, but the outage counts it, so its own problem must not contradict that.
void nameAsDown(Problems &problems, const GuestView &guest, const ClusterSnapshot &snapshot)
{
    for (Problem &problem : problems) {
        if (problem.kind == ProblemKind::GuestUnknown && problem.guest == guest.id)
            problem.title = message(usesResourceTerms(snapshot)
                                        ? QT_TRANSLATE_NOOP("Core", "Resource %1 is down")
                                        : QT_TRANSLATE_NOOP("Core", "Guest %1 is down"),
                                    {longGuestName(guest.id, guest.name)});
    }
}

} // namespace

bool wasLastSeenOn(const Machine &node, const GuestView &guest)
{
    if (!guest.hosts.isEmpty())
        return false;
    if (guest.service)
        return guest.service->owner == node.name && shouldRun(guest);
    return node.running.value && node.running.value->ids.contains(guest.id);
}

void addNetworkLosses(Problems &problems, const QList<GuestView> &guests,
                      const ClusterSnapshot &snapshot)
{
    Problems losses;
    for (const Problem &contact : std::as_const(problems)) {
        if (contact.kind != ProblemKind::NodeUnreachable)
            continue;
        const Machine &node = machineOf(snapshot, contact.node);
        const Machine &peer = machineOf(snapshot, peerOf(snapshot, node.name));
        const bool isSilent = node.contact.state == ContactState::Silent
            || node.contact.state == ContactState::Lost;
        if (!isSilent || !isLinkOfSshDown(node, peer))
            continue;
        QStringList names;
        for (const GuestView &guest : guests) {
            if (wasLastSeenOn(node, guest))
                names << shortGuestName(guest.id, guest.name);
        }
        Problem loss
            = makeProblem(ProblemKind::NetworkLost, contact.subject,
                          Message::tr("SSH and a cluster link are both down. These services stay "
                                      "on %1, and users probably cannot reach them: %2",
                                      {contact.subject, shortList(names, 30)}),
                          peer.corosyncLinks.evidence);
        if (names.isEmpty()) {
            loss.state = VerdictState::Warning;
            loss.verdict = VerdictKind::Failover;
            loss.consequence = Message::tr("SSH and a cluster link are both down");
        }
        loss.summary = loss.title;
        loss.node = node.name;
        loss.since = contact.since;
        losses << loss;
    }
    problems << losses;
}

void countGuestsOfLostNodes(Problems &problems, const QList<GuestView> &guests,
                            const ClusterSnapshot &snapshot)
{
    Problem *loss = firstOf(problems, [](const Problem &problem) {
        return isNodeProblem(problem.kind) && problem.verdict == VerdictKind::Service;
    });
    if (!loss)
        return;
    const Machine &node = machineOf(snapshot, loss->node);
    Outage out;
    for (const GuestView &guest : guests) {
        const QString name = shortGuestName(guest.id, guest.name);
        const bool isUnderHa = guest.highlyAvailable && guest.hosts.isEmpty() && shouldRun(guest);
        if (isUnderHa || (!guest.highlyAvailable && wasLastSeenOn(node, guest))) {
            (isUnderHa ? out.underHa : out.withoutHa) << name;
            nameAsDown(problems, guest, snapshot);
        } else if (guest.isSuspended) {
            out.suspended << name;
        } else if (!guest.highlyAvailable && guest.hosts.isEmpty() && guest.home == node.name
                   && !node.running.value) {
            out.neverSeen << name;
        }
    }
    loss->outage = out;
    if (const Message others = out.outsideHaText(); !others.isEmpty() && !loss->summary.isEmpty())
        loss->summary = Message::tr("%1. %2", {MessageList{loss->summary}, MessageList{others}});
}
} // namespace Core
