// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/copyadvice.h"

#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/drbdcopies.h"
#include "core/model/health/roleadvice.h"
#include "core/model/health/writeloss.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
ResourceName resourceOf(const QString &volume)
{
    return ResourceName(volume.section(u'/', 0, 0));
}

Message awaitedCopyReason(const AwaitedCopy &awaited)
{
    const QList<Argument> names{awaited.holder.text(), awaited.older().node.text()};
    const bool isCertain = awaited.newer().ownWrites == OwnWrites::Certain;
    if (awaited.newer().isMissing)
        return isCertain
            ? Message::tr("its latest writes were only on the lost disk of %1", names.first(1))
            : Message::tr("its latest writes may have been only on the lost disk of %1",
                          names.first(1));
    return isCertain
        ? Message::tr("it waits for %1, which has its only current copy", names.first(1))
        : Message::tr("it waits for %1, which may have its only current copy", names.first(1));
}

Message writesLackedBy(const AwaitedCopy &awaited)
{
    return lostWritesText({.node = awaited.holder,
                           .since = awaited.volume.since,
                           .isCertain = awaited.newer().ownWrites == OwnWrites::Certain});
}

void offerOlderCopy(Problem &problem, const GuestView &guest, const AwaitedCopy &awaited)
{
    problem.guest = guest.id;
    if (awaited.older().isIncomplete) {
        problem.remedy = Remedy::None;
        problem.nextStep = Message::tr(
            "If the disk of %1 can be recovered, put it back and attach it. Otherwise restore %2 "
            "from a backup, because the copy on %3 is incomplete",
            {awaited.holder.text(), shortGuestName(guest.id, guest.name),
             awaited.older().node.text()});
        return;
    }
    problem.remedy = VerbKind::EnableService;
    problem.nextStep = Message::tr(
        "If the disk of %1 can be recovered, put it back and attach it first. Otherwise start %2 "
        "from the older copy on %3, which loses %4",
        {awaited.holder.text(), shortGuestName(guest.id, guest.name), awaited.older().node.text(),
         MessageList{writesLackedBy(awaited)}});
}

// The node's own problem knows how to bring it back.
Remedy remedyOfNode(const NodeName &node, const Problems &problems)
{
    const Problem *ofNode = firstOf(problems, [&node](const Problem &problem) {
        const bool bringsBack = problem.remedy == VerbKind::PowerOn
            || problem.remedy == VerbKind::EndMaintenance
            || problem.remedy == VerbKind::JoinCluster;
        return problem.node == node && bringsBack;
    });
    return ofNode ? ofNode->remedy : VerbKind::RestoreNode;
}

void offerReturn(Problem &problem, const GuestView &guest, const AwaitedCopy &awaited,
                 Remedy remedy)
{
    problem.remedy = remedy;
    const QList<Argument> args{awaited.holder.text(), shortGuestName(guest.id, guest.name),
                               MessageList{writesLackedBy(awaited)}};
    if (awaited.older().isReadable && !awaited.older().isIncomplete) {
        problem.nextStep
            = Message::tr("Bring %1 back, and keep its disks. Only if they are lost, start %2 from "
                          "the older copy with “binomectl ha CLUSTER enable %2”, which loses %3",
                          args);
    } else if (awaited.older().isMissing) {
        problem.nextStep
            = Message::tr("Bring %1 back, and keep its disks. Then replace the failed disk of %2",
                          {awaited.holder.text(), awaited.older().node.text()});
    } else {
        problem.nextStep = Message::tr("Bring %1 back, and keep its disks", args.first(1));
    }
}

void explainWait(Problems &problems, const GuestView &guest, const AwaitedCopy &awaited)
{
    const Remedy bringsBack = remedyOfNode(awaited.holder, problems);
    const QString name = longGuestName(guest.id, guest.name);
    const bool isGone = awaited.newer().isMissing;
    for (Problem &problem : problems) {
        const bool isDown
            = problem.kind == ProblemKind::GuestDown || problem.kind == ProblemKind::GuestFailed;
        // A lost disk is the row of the guests that it stops. One that was stopped to protect its
        // writes has no problem of its own.
        const bool isItsDisk = problem.kind == ProblemKind::DiskLost
            && (isGone || awaited.older().isMissing) && problem.subject == awaited.volume.volume;
        if (isItsDisk || (isDown && problem.guest == guest.id)) {
            problem.cause = problem.consequence = awaitedCopyReason(awaited);
            problem.summary
                = Message::tr("%1 is stopped: %2", {name, MessageList{problem.consequence}});
            problem.node = awaited.holder;
            problem.resource = resourceOf(awaited.volume.volume);
            problem.evidence << awaited.volume.evidence;
            if (isGone)
                offerOlderCopy(problem, guest, awaited);
            else
                offerReturn(problem, guest, awaited, bringsBack);
        }
    }
}

void offerProtection(Problem &problem, const WriteLoss &loss, const QList<VolumeCopies> &copies,
                     const QList<GuestView> &guests, Message warning)
{
    const VolumeCopies &volume = *firstWith(copies, &VolumeCopies::volume, loss.volume);
    const GuestView *guest = firstOf(guests, [&volume](const GuestView &candidate) {
        return volume.guests.contains(candidate.id) && shouldRun(candidate);
    });
    const QList<Argument> args{MessageList{std::move(warning)}, MessageList{lossText(loss)}};
    problem.resource = resourceOf(loss.volume);
    const NodeCopy &lost = volume.on(loss.node);
    if (lost.isMissing && lost.reconnection != Reconnection::HidesLoss) {
        problem.remedy = guest ? VerbKind::DisableService : Remedy();
        problem.guest = guest ? guest->id : problem.guest;
        problem.nextStep = Message::tr("%1. %2. First keep %3 stopped",
                                       args + QList<Argument>{shortList(loss.owners)});
        return;
    }
    problem.remedy = VerbKind::Disconnect;
    problem.node = volume.otherThan(loss.node).node;
    problem.nextStep
        = Message::tr("%1. %2. First disconnect %3 on %4, so that you can choose the copy to keep",
                      args + QList<Argument>{problem.resource.text(), problem.node.text()});
}

bool advisesLinkRepair(const Problem &problem)
{
    using enum ProblemKind;
    return problem.kind == ReplicationInterrupted || problem.kind == DiskLost
        || problem.kind == SplitBrain || problem.kind == Diverging
        || problem.remedy == VerbKind::EnableService || problem.kind == ProblemKind::LinkDown;
}

CopyEffects effectsOfRemedy(const Problem &problem)
{
    if (problem.remedy == VerbKind::RestoreNode || problem.remedy == VerbKind::PowerOn)
        return CopyEffects::returns(problem.node);
    if (problem.remedy == VerbKind::AckFence)
        return CopyEffects::failsOver(problem.node);
    return problem.remedy == VerbKind::LowerVotes ? CopyEffects::startsWaiting(problem.node)
                                                  : CopyEffects::none();
}

void guardProblem(Problem &problem, const QList<WriteLoss> &ofLinkRepair,
                  const QList<VolumeCopies> &copies, const QList<GuestView> &guests,
                  const ClusterSnapshot &snapshot)
{
    const QList<WriteLoss> losses = lossesOf(effectsOfRemedy(problem), copies, snapshot);
    if (!losses.isEmpty() && losses.first().cause == CopyEffectKind::Returns) {
        offerProtection(problem, losses.first(), copies, guests,
                        Message::tr("Do not start %1 yet", {problem.node.text()}));
    } else if (!losses.isEmpty()) {
        if (offerDemotion(problem, losses.first(), snapshot))
            return;
        problem.nextStep = Message::tr("%1. To avoid that, bring %2 back. Otherwise: %3",
                                       {MessageList{lossText(losses.first())},
                                        losses.first().node.text(), MessageList{problem.nextStep}});
    } else if (!ofLinkRepair.isEmpty() && advisesLinkRepair(problem)) {
        // All resources may share the link.
        offerProtection(problem, ofLinkRepair.first(), copies, guests,
                        Message::tr("Do not repair the replication link yet"));
        if (problem.kind == ProblemKind::ReplicationInterrupted)
            problem.consequence = {};
    }
}
} // namespace

void guardAdvice(Problems &problems, const QList<GuestView> &guests,
                 const ClusterSnapshot &snapshot)
{
    const QList<VolumeCopies> copies = drbdCopiesOf(snapshot);
    for (const GuestView &guest : guests) {
        const QList<AwaitedCopy> awaited
            = awaitedCopiesOf(guest, copies) + awaitedUnreadCopiesOf(guest, copies, snapshot);
        if (!awaited.isEmpty() && guest.highlyAvailable)
            explainWait(problems, guest, awaited.first());
    }
    const QList<WriteLoss> ofLinkRepair = lossesOf(CopyEffects::reconnects(), copies, snapshot);
    for (Problem &problem : problems)
        guardProblem(problem, ofLinkRepair, copies, guests, snapshot);
    adviseOnReinstalledNode(problems, copies, snapshot);
}
} // namespace Core
