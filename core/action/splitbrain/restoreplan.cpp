// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/restoreplan.h"

#include "core/action/splitbrain/restoresteps.h"
#include "core/action/splitbrain/rolesteps.h"
#include "core/action/splitbrain/safestates.h"
#include "core/action/steps/guestplan.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/autodiscard.h"
#include "core/model/health/copydisks.h"
#include "core/model/health/divergence.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
QList<ResourceName> restoredResources(const SavedVersion &version)
{
    QList<ResourceName> resources;
    for (const CopyPart &part : version.parts)
        resources << part.record.resource;
    return resources;
}

// A guest's other disks may be on a resource whose split brain is still to be decided. Where LVM
// cannot list a resource, the guest is assumed to use it.
QList<Apart> blockingResources(const SavedVersion &version, const ClusterSnapshot &snapshot)
{
    const int guest = version.owner.guest;
    const bool peerIsOff = confirmedOffNodes(snapshot).contains(peerOf(snapshot, version.node));
    QList<Apart> found;
    for (const Apart &apart : disconnectedResources(snapshot)) {
        const ResourceUse use = resourceUseOf(snapshot, apart.resource, apart.minor);
        const bool used = restoredResources(version).contains(apart.resource)
            || use.guests.contains(guest) || (guest > 0 && !use.guestsKnown);
        if (used && (apart.kind == DisconnectCause::SplitBrain || !peerIsOff))
            found << apart;
    }
    return found;
}

Message reconnectFirstText(const Apart &apart)
{
    return Message::tr("%1 is not connected, and may hold one of the disks. Repair or reconnect it "
                       "first.",
                       {apart.resource.text()});
}

void checkNodes(ActionPlan &plan, const Restore &restore, const ClusterSnapshot &snapshot)
{
    if (!restore.decision.nodes.contains(restore.node()))
        block(plan, "restore.unreachable",
              Message::tr("%1 holds the copy and is unreachable", {restore.node().text()}));
    if (!restore.decision.nodes.contains(restore.peer)
        && !confirmedOffNodes(snapshot).contains(restore.peer))
        block(
            plan, "restore.unreachable",
            Message::tr("%1 is unreachable, and may have the volumes open", {restore.peer.text()}));
}

void checkUnused(ActionPlan &plan, const Restore &restore, const ClusterSnapshot &snapshot)
{
    const QString id = restore.version.owner.text();
    if (restore.guest() > 0 && restore.disks.isEmpty())
        block(plan, "restore.unknown", Message::tr("The disks of guest %1 are unknown", {id}));
    const std::optional<GuestView> guest = guestWithId(restore.guest(), snapshot);
    if (guest && !guest->hosts.isEmpty())
        return block(plan, "restore.running",
                     Message::tr("Guest %1 is running on %2. Stop it first.",
                                 {id, guest->hosts.first().text()}));
    if (guest && guest->service && guest->service->state != ServiceState::Disabled
        && guest->service->state != ServiceState::Failed)
        block(plan, "restore.running",
              Message::tr("HA could start guest %1 during the restore. Disable it first.", {id}));
    if (guest) // the list of volumes may still show it running; the first step checks again
        return;
    for (const NodeFact<LogicalVolumes> &node : reportsOfFact(snapshot, &Machine::logicalVolumes)) {
        for (const SavedVolume &saved : restore.version.volumes()) {
            const LogicalVolume *volume = firstWith(node.reported, pathOf, saved.path);
            if (volume && isOpen(*volume))
                block(
                    plan, "restore.open",
                    Message::tr("%1 is in use on %2. Unmount it or stop the processes that use it.",
                                {saved.path, node.machine.name.text()}));
        }
    }
}

// Returns an empty message if there is no objection to the restore.
Message restoreObjectionText(const SavedVersion &version, const ClusterSnapshot &snapshot)
{
    if (!version.objection.isEmpty())
        return version.objection;
    const QList<ResourceName> resources = resourcesOfGuest(version.owner.guest, snapshot);
    for (const AutoDiscard &discard : autoDiscards(snapshot)) {
        if (discard.node == version.node && resources.contains(discard.resource)
            && !restoredResources(version).contains(discard.resource))
            return Message::tr("DRBD discarded the guest's writes to %1, so its disks would not "
                               "match each other.",
                               {discard.resource.text()});
    }
    return {};
}

void checkRecommendation(ActionPlan &plan, const Restore &restore, const CopyRequest &request,
                         const ClusterSnapshot &snapshot)
{
    const Message objection = restoreObjectionText(restore.version, snapshot);
    if (objection.isEmpty())
        return note(plan, "restore.recommended",
                    Message::tr("Recommended: the data was modified on %1 only and has not changed "
                                "since the repair",
                                {restore.node().text()}));
    addOwnerFinding(plan, request.force ? Severity::Warning : Severity::Blocker,
                    "restore.notRecommended", restore.version.owner,
                    Message::tr("Not recommended. %1", {MessageList{objection}}));
    plan.confirmation = {ConfirmationKind::TypeName, request.owner.text(), true};
}

void describeVersions(ActionPlan &plan, const Restore &restore, const ClusterSnapshot &snapshot)
{
    const SavedVersion &version = restore.version;
    note(plan, "restore.restored",
         Message::tr("Data to restore: %1, saved from %2 on %3",
                     {listOf(version.volumes(), &SavedVolume::path), version.node.text(),
                      formatLocalDateTime(version.savedAt())}));
    const bool onlyCreates = version.state == CopyState::Waiting
        && std::ranges::all_of(version.volumes(), [](const SavedVolume &volume) {
                                 return volume.baseline == absentVolume;
                             });
    if (onlyCreates)
        note(plan, "restore.created",
             Message::tr("Nothing will be replaced, because the data existed only on %1",
                         {version.node.text()}));
    else if (!restore.partlyRestored.isEmpty())
        addOwnerFinding(
            plan, Severity::Warning, "restore.replaced", version.owner,
            Message::tr(
                "These half-restored volumes will be overwritten without being saved again: %1",
                {restore.partlyRestored.join(u", "_s)}));
    else
        addOwnerFinding(plan, Severity::Warning, "restore.replaced", version.owner,
                        Message::tr("The current version (%1) will be saved in %2, then replaced",
                                    {MessageList{currentDataAgeText(version, snapshot)},
                                     listOf(folderNeedsOf(restore), &FolderNeed::folder)}));
    for (const CopyPart &older : version.olderParts)
        addOwnerFinding(
            plan, Severity::Warning, "restore.older", version.owner,
            Message::tr("Binôme will no longer list the older copy from %1. Its files are kept: %2",
                        {formatLocalDateTime(older.record.savedAt),
                         listOf(older.copy.volumes, &SavedVolume::file)}));
}

// Returns the steps that make the volumes writable on the node, and records which volume groups the
// peer can open.
std::vector<Step> prepareResources(ActionPlan &plan, Restore &restore,
                                   const ClusterSnapshot &snapshot)
{
    std::vector<Step> steps;
    for (const CopyPart &part : std::as_const(restore.version.parts)) {
        const ResourceName &resource = part.record.resource;
        const DrbdPair pair = pairOf(snapshot, restore.node(), resource);
        const QList<Argument> args{resource.text(), restore.node().text(), restore.peer.text()};
        for (const SavedVolume &saved : part.copy.volumes) {
            restore.groups << saved.path.section(u'/', 0, 0);
            if (pair.peer.role() == Role::Primary)
                restore.groupsOnPeer << restore.groups.last();
        }
        if (!pair.trouble.isEmpty())
            block(plan, "restore.unknown", pair.trouble);
        else if (pair.local.disk() != DiskState::UpToDate)
            block(plan, "restore.disk",
                  Message::tr("%1 is not UpToDate on %2. Wait for the resync.", args.first(2)));
        else if (pair.local.role() == Role::Primary)
            continue;
        else if (pair.peer.role() == Role::Primary
                 && !mayHaveTwoPrimaries(snapshot, restore.node(), resource))
            block(
                plan, "restore.role",
                Message::tr("%1 must be Primary on %2, which holds the copy. Make it Secondary on "
                            "%3 first.",
                            args));
        else if (pair.peer.state)
            append(steps,
                   {onlyIf(bothConnectedCondition(restore.node(), restore.peer, resource),
                           promoteStep(pair.local, resource)),
                    scanStep(restore.node())});
        else
            block(
                plan, "restore.role",
                Message::tr("%1 is Secondary on %2. Make it Primary there first.", args.first(2)));
    }
    restore.groups.removeDuplicates();
    restore.groupsOnPeer.removeDuplicates();
    return steps;
}

// A guest that was started on a partly restored volume has added its own writes, which must be
// saved.
QStringList unusedPartialRestores(const SavedVersion &version, const ClusterSnapshot &snapshot)
{
    QStringList paths;
    for (const CopyPart &part : version.parts) {
        if (!part.copy.restoring
            || hasStartedSince(part.copy.startsAtRestore, version.owner.guest, snapshot))
            continue;
        for (const SavedVolume &volume : part.copy.volumes) {
            if (volume.mixed)
                paths << volume.path;
        }
    }
    return paths;
}

// The guest can be restarted without waiting for the other node to be repaired.
void checkPeerDisks(ActionPlan &plan, Restore &restore, const ClusterSnapshot &snapshot)
{
    restore.decision.staysListed = confirmedOffNodes(snapshot).contains(restore.peer)
        || std::ranges::any_of(restoredResources(restore.version),
                               [&](const ResourceName &resource) {
                                   return pairOf(snapshot, restore.node(), resource).peer.disk()
                                       == DiskState::Diskless;
                               });
    if (restore.decision.staysListed)
        warn(plan, "restore.oneNode",
             Message::tr("%1 is powered off or has no disk, so the data will be restored on %2 "
                         "only. The saved copy stays listed until you drop it.",
                         {restore.peer.text(), restore.node().text()}));
}

// A restore is done only when both nodes hold the data, so this one ends as Not confirmed.
Step missingReplicaStep(const Restore &restore)
{
    const QList<Argument> nodes{restore.node().text(), restore.peer.text()};
    return watchStep(
        {.title = Message::tr("Report that %1 lacks the restored data", {restore.peer.text()}),
         .copies = CopyEffects::none(),
         .safeState = {Message::tr("the saved copy stays listed until you drop it")}},
        [nodes](Shell &) -> Expected<void> {
            return conditionNotMetError(
                Message::tr("The data is restored on %1 only. Repair %2, wait for the "
                            "resync, then drop the saved copy",
                            nodes));
        });
}

SafeState repeatRestoreState(const Restore &restore, const CopyRequest &request)
{
    QStringList arguments{u"restore"_s, request.owner.text(), u"--from"_s, restore.node().text()};
    if (!request.folder.isEmpty())
        arguments << u"--folder"_s << request.folder;
    if (request.force)
        arguments << u"--force"_s;
    return {Message::tr("%1 is restored on both nodes (until then it stays out of service, and its "
                        "saved copy stays listed)",
                        {request.owner.text()}),
            splitBrainCommandLine(arguments)};
}
} // namespace

QList<SavedVersion> assessedVersions(const ClusterSnapshot &snapshot)
{
    QList<SavedVersion> versions = savedVersions(snapshot);
    for (SavedVersion &version : versions) {
        version.objection = restoreObjectionText(version, snapshot);
        const QList<Apart> blockingSplits = blockingResources(version, snapshot);
        if (version.obstacle.isEmpty() && !blockingSplits.isEmpty())
            version.obstacle = reconnectFirstText(blockingSplits.first());
    }
    return versions;
}

ActionPlan planRestore(const CopyRequest &request, const ClusterSnapshot &snapshot)
{
    const CopyDecision decision = makeCopyDecision(request, snapshot);
    ActionPlan plan = beginDecisionPlan(
        VerbKind::RestoreCopy, decision,
        request.owner.guest > 0
            ? Message::tr("Restore guest %1 from its saved copy", {request.owner.text()})
            : Message::tr("Restore %1 from its saved copy", {request.owner.text()}),
        snapshot);
    if (decision.versions.size() > 1)
        block(plan, "restore.which",
              Message::tr("Both nodes hold a saved copy. Choose the node to restore from."));
    else if (!decision.versions.isEmpty() && !decision.versions.first().obstacle.isEmpty())
        block(plan, "restore.impossible", decision.versions.first().obstacle);
    if (plan.blocked())
        return plan;
    Restore restore{.decision = decision, .version = decision.versions.first()};
    restore.peer = peerOf(snapshot, restore.node());
    restore.lastStarts = lastStartsOf(restore.guest(), snapshot);
    restore.disks = configuredDisksOf(restore.guest(), snapshot).value_or(QStringList());
    restore.folder = request.folder;
    restore.partlyRestored = unusedPartialRestores(restore.version, snapshot);
    checkNodes(plan, restore, snapshot);
    checkPeerDisks(plan, restore, snapshot);
    checkUnused(plan, restore, snapshot);
    for (const Apart &apart : blockingResources(restore.version, snapshot))
        block(plan, "restore.apart", reconnectFirstText(apart), "", apart.evidence);
    checkRecommendation(plan, restore, request, snapshot);
    describeVersions(plan, restore, snapshot);
    plan.steps = prepareResources(plan, restore, snapshot);
    for (const FolderNeed &need : folderNeedsOf(restore))
        checkFolder(plan, need, snapshot);
    chooseRestart(plan, restore.decision,
                  {.resources = restoredResources(restore.version), .promoted = {restore.node()}},
                  snapshot);
    append(plan.steps, restoreSteps(restore));
    declareSafeState(plan.steps, repeatRestoreState(restore, request));
    if (restore.decision.staysListed)
        plan.steps.push_back(missingReplicaStep(restore));
    return plan;
}
} // namespace Core
