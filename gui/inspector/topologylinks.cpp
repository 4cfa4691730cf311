// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/inspector/topologylinks.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/replicationjob.h"
#include "core/monitor/subjectstates.h"

#include <QCoreApplication>
#include <QSet>

#include <algorithm>
#include <chrono>

namespace Gui
{
namespace
{
struct TopologyLinkText {
    Q_DECLARE_TR_FUNCTIONS(Gui::LinkFacts)
};

void markProblemOnLink(LinkFacts &link, const Core::Problem &problem)
{
    const Tone tone = toneOf(problem.state);
    if (worse(link.tone, tone) == link.tone)
        return;
    link.tone = link.toneA = link.toneB = tone;
    link.caption = Core::rendered(problem.title);
}

// Includes the last report of a lost node, because its peer then lists no links.
QMap<int, Core::CorosyncLink> corosyncLinksByNumber(const Core::ClusterSnapshot &snapshot)
{
    QMap<int, Core::CorosyncLink> links;
    for (const Core::Machine &node : snapshot.machines) {
        if (node.kind != Core::MachineKind::Node || !node.corosyncLinks.value)
            continue;
        const Core::CorosyncPeer peer = node.corosyncLinks.value->peers.value(0);
        for (const Core::CorosyncLink &link : peer.links) {
            if (link.enabled && (!links.contains(link.number) || !link.connected))
                links.insert(link.number, link);
        }
    }
    return links;
}

// While the nodes are not one cluster, every link has the state of their membership.
LinkFacts corosyncLinkFacts(LinkFacts facts, const Core::CorosyncLink &link,
                            const Core::Problems &problems)
{
    const QString number = QString::number(link.number);
    facts.key += u'|' + number;
    facts.caption.clear();
    facts.addresses
        = link.to.isEmpty() ? QString() : QStringLiteral("%1 – %2").arg(link.from, link.to);
    if (facts.tone != Tone::Ok)
        return facts;
    facts.label = TopologyLinkText::tr("Cluster link %1 up").arg(number);
    const Core::Problem *fault = Core::firstOf(problems, [&number](const Core::Problem &problem) {
        return !problem.isAdvice()
            && Core::problemTopicOf(problem.id()) == QStringLiteral("corosync.link:%1").arg(number);
    });
    if (fault) {
        markProblemOnLink(facts, *fault);
        facts.label = fault->kind == Core::ProblemKind::LinkDown
            ? TopologyLinkText::tr("Cluster link %1 down").arg(number)
            : TopologyLinkText::tr("Link %1 flapping").arg(number);
    } else if (!link.connected) {
        facts.tone = facts.toneA = facts.toneB = Tone::Unknown;
        facts.label = TopologyLinkText::tr("Link %1 unknown").arg(number);
    }
    return facts;
}

// Empty if the source has not reported any replica.
QString oldestReplicaAge(const Core::Machine &source, const QSet<int> &guests)
{
    using namespace std::chrono;
    const Core::SentReplicas sent = Core::replicasSentBy(source);
    std::optional<seconds> oldest;
    for (const Core::SentReplicas::Replica &replica : sent.all) {
        if (guests.contains(replica.job.guest))
            oldest = std::max(oldest.value_or(seconds(1)),
                              seconds(replica.takenAt.secsTo(sent.nodeTime)));
    }
    return oldest ? Core::durationText(ceil<minutes>(*oldest)) : QString();
}

void describeReplicas(LinkFacts &link, const QSet<int> &guests, const QString &age,
                      const Core::Problems &problems)
{
    int faulty = 0;
    link.tone = age.isEmpty() ? Tone::Unknown : Tone::Ok;
    for (const Core::Problem &problem : problems) {
        if (!Core::isReplicaProblem(problem.kind) || !guests.contains(problem.guest))
            continue;
        link.tone = worse(link.tone, toneOf(problem.state));
        faulty += problem.state == Core::VerdictState::Unknown ? 0 : 1;
    }
    link.toneA = link.toneB = link.tone;
    const int count = int(guests.size());
    if (faulty > 0)
        link.label = TopologyLinkText::tr("%n replica(s) at risk", nullptr, faulty);
    else if (link.tone == Tone::Unknown)
        link.label = TopologyLinkText::tr("Replicas unknown");
    else
        link.label = TopologyLinkText::tr("%n replica(s), %1 old", nullptr, count).arg(age);
    if (!age.isEmpty())
        link.caption = TopologyLinkText::tr("Age of the oldest replica: %1").arg(age);
}

// The links stay in the drawing while no node reports its jobs.
QList<Core::GuestReplication> lastKnownJobs(const Core::ClusterSnapshot &snapshot)
{
    if (!Core::reportsOfFact(snapshot, &Core::Machine::guestStorage).empty())
        return Core::replicationJobsOf(snapshot);
    const Core::Machine *latest = nullptr;
    for (const Core::Machine &node : snapshot.machines) {
        if (node.guestStorage.value && (!latest || node.contact.since > latest->contact.since))
            latest = &node;
    }
    return latest ? latest->guestStorage.value->copies : QList<Core::GuestReplication>();
}

QList<LinkFacts> replicaLinks(const ClusterView &view)
{
    const QList<Core::NodeName> nodes = Core::nodesOf(*view.snapshot);
    if (nodes.size() != 2)
        return {};
    QMap<Core::NodeName, QSet<int>> guestsByTarget;
    for (const Core::GuestReplication &job : lastKnownJobs(*view.snapshot))
        guestsByTarget[job.target] << job.guest;
    QList<LinkFacts> links;
    for (const Flow flow : {Flow::FromA, Flow::FromB}) {
        const Core::NodeName &source = flow == Flow::FromA ? nodes.first() : nodes.last();
        const Core::NodeName &target = flow == Flow::FromA ? nodes.last() : nodes.first();
        const QSet<int> guests = guestsByTarget.value(target);
        if (guests.isEmpty())
            continue;
        LinkFacts link;
        link.key = QStringLiteral("replicas|") + target.text();
        link.subject = {SubjectKind::Verdict, QStringLiteral("data")};
        link.kind = Core::LinkKind::Replication;
        link.a = source;
        link.b = target;
        link.flow = Flow::FromA;
        // The source's record of its last run proves nothing about a target that is out of sight.
        const QString age = Core::isMachineReachable(Core::machineOf(*view.snapshot, target))
            ? oldestReplicaAge(Core::machineOf(*view.snapshot, source), guests)
            : QString();
        describeReplicas(link, guests, age, view.health.problems);
        link.label = (flow == Flow::FromA ? QStringLiteral("%1 →") : QStringLiteral("← %1"))
                         .arg(link.label);
        links << link;
    }
    return links;
}

// The link is down because a job reboots one of its ends, which is not a fault of the link.
void excusePlannedRestart(LinkFacts &link, const Core::SubjectStates &states,
                          const ClusterView &view)
{
    for (const Core::NodeName &node : {link.a, link.b}) {
        if (link.kind == Core::LinkKind::Ipmi || link.tone != Tone::Bad
            || !states.isRestarting(Core::machineOf(*view.snapshot, node)))
            continue;
        link.tone = link.toneA = link.toneB = Tone::Warning;
        if (link.kind == Core::LinkKind::ClusterNetwork)
            link.label = TopologyLinkText::tr("%1 is restarting").arg(node.text());
    }
}
} // namespace

QList<LinkFacts> topologyLinks(const ClusterView &view)
{
    const Core::SubjectStates states(view);
    const QMap<int, Core::CorosyncLink> corosync = corosyncLinksByNumber(*view.snapshot);
    QList<LinkFacts> links;
    for (LinkFacts link : allLinks(view)) {
        excusePlannedRestart(link, states, view);
        if (link.kind == Core::LinkKind::ClusterNetwork && corosync.size() > 1) {
            for (const Core::CorosyncLink &numbered : corosync)
                links << corosyncLinkFacts(link, numbered, view.health.problems);
            continue;
        }
        if (const Core::Problem *problem = states.worstProblemOf(link.subject))
            markProblemOnLink(link, *problem);
        links << link;
    }
    return links + replicaLinks(view);
}
} // namespace Gui
