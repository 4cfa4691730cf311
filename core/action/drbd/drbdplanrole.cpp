// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/drbd/drbdplanrole.h"

#include "core/action/steps/guestplan.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/facts/newsystem.h"
#include "core/model/facts/powerproof.h"
#include "core/model/health/replication.h"
#include "core/model/prediction/clusterkind.h"

#include <algorithm>

// Primary, Secondary and invalidate.
namespace Core
{
namespace
{
bool isLocalSideConnected(const DrbdDraft &draft)
{
    return isConnected(draft.pair.local.connection());
}

// DRBD 9 does not report the active protocol. It is C unless the configuration sets another.
QString protocolOf(const DrbdDraft &draft)
{
    const std::optional<char> running = draft.pair.local.state->protocol;
    if (!draft.isDrbd9())
        return running ? QString(QLatin1Char(*running)) : QString();
    QString configured = QStringLiteral("C");
    draft.configured("net/protocol", "net/protocol", &configured);
    return configured;
}

void checkRoleManager(DrbdDraft &draft)
{
    const Message reason = kindOf(draft.snapshot).fixedDrbdRoleReason(draft.node(), draft.snapshot);
    if (!reason.isEmpty())
        draft.block("drbd.managed", reason);
}

// DRBD 9 and later promote automatically, unless auto-promote is off.
void reportPromotion(DrbdDraft &draft)
{
    QString promotes = QStringLiteral("yes");
    draft.configured("options/auto-promote", "options/auto-promote", &promotes);
    if (draft.isDrbd9() && promotes != u"no")
        draft.note("drbd.promotes",
                   Message::tr("DRBD 9 promotes a node automatically on write access, for example "
                               "when a guest starts (auto-promote)"));
}

// Rule P28: either the kernel refuses a second Primary, or a second writer is unsafe.
void checkDualPrimary(DrbdDraft &draft)
{
    const DrbdResourceConfig *config = configOf(draft.snapshot, draft.node(), draft.name());
    if (!config)
        return draft.blockForMissingConfig(draft.node());
    if (!isSet(*config, QStringLiteral("net/allow-two-primaries")))
        draft.block("drbd.twoprimaries",
                    Message::tr("%1 is Primary on %2, and allow-two-primaries is not configured",
                                {draft.name().text(), draft.peer().text()}),
                    "P28");
    if (protocolOf(draft) != u"C")
        draft.block("drbd.protocol", Message::tr("Dual-primary mode requires protocol C"), "P28");
    for (const DiskState disk : {draft.pair.local.disk(), draft.pair.peerDisk()}) {
        if (disk != DiskState::UpToDate)
            return draft.block("drbd.disk",
                               Message::tr("Dual-primary mode requires two UpToDate copies. Wait "
                                           "for the resync to finish"),
                               "P28");
    }
}

// It is off, was fenced or was reinstalled. The guard asks about the writes that it may hold.
bool isPeerOutOfService(const DrbdDraft &draft)
{
    const Machine &peer = machineOf(draft.snapshot, draft.peer());
    const bool wasFenced = !isMachineReachable(peer) && isDroppedByPeer(peer, draft.snapshot)
        && kindOf(draft.snapshot).hasFenceDomain() && !isFencingPending(draft.snapshot);
    return wasFenced || isConfirmedOff(peer, draft.snapshot) || hasUntrustedHostKey(peer);
}

// Without a connection a second writer would go unnoticed.
void checkUnconnectedPromotion(DrbdDraft &draft)
{
    const Role peer = draft.pair.peerRole();
    if (peer == Role::Unknown && !isPeerOutOfService(draft))
        return draft.block(
            "drbd.peer",
            Message::tr(
                "%1 may be Primary on %2. While disconnected, both nodes would write independently",
                {draft.name().text(), draft.peer().text()}),
            "rule 14");
    if (peer == Role::Primary)
        return draft.block("drbd.peer",
                           Message::tr("%1 is Primary on %2 and disconnected, so this would cause "
                                       "a split brain. Connect it first",
                                       {draft.name().text(), draft.peer().text()}),
                           "rule 14");
    draft.warn("drbd.alone",
               Message::tr("The resource is disconnected. Writes on this node are not replicated, "
                           "and the copies diverge if %1 also becomes Primary",
                           {draft.peer().text()}),
               "rule 13");
    draft.requireTypedName(draft.name().text());
}

void checkUpToDateCopyAvailable(DrbdDraft &draft)
{
    const bool throughPeer
        = isLocalSideConnected(draft) && draft.pair.peerDisk() == DiskState::UpToDate;
    if (draft.pair.local.disk() != DiskState::UpToDate && !throughPeer)
        draft.block("drbd.disk",
                    Message::tr("No UpToDate copy: the copy on %1 is %2",
                                {draft.node().text(), word(draft.pair.local.disk())}));
}

void checkRunningGuests(DrbdDraft &draft)
{
    const std::optional<QList<int>> running
        = runningGuestsOn(draft.snapshot.machines.value(draft.node()), draft.use);
    // Newer clusters may not report the guests' disks, but DRBD itself refuses the command while a
    // guest is writing.
    if (!running)
        draft.find(draft.isDrbd9() ? Severity::Warning : Severity::Blocker, "drbd.guests",
                   Message::tr("cannot determine which guests on %1 have disks on %2",
                               {draft.node().text(), draft.name().text()}),
                   "rule 17");
    else if (!running->isEmpty())
        draft.block(
            "drbd.guests",
            Message::tr(
                "Guest %1 is running on %2 and writes to this resource. Migrate or stop it first",
                {guestNamesOf(*running, draft.snapshot), draft.node().text()}),
            "rule 17");
}

void checkResourceVolumes(DrbdDraft &draft)
{
    std::optional<LogicalVolumes> active
        = volumesOn(draft.snapshot.machines.value(draft.node()), draft.use);
    if (!active)
        return draft.warn("drbd.volumes",
                          Message::tr("volumes on %1 may be active. If the device is in use, DRBD "
                                      "rejects the command and no data is lost",
                                      {draft.name().text()}),
                          "rule 17");
    active->removeIf([](const LogicalVolume &volume) { return !isActive(volume); });
    if (!active->isEmpty())
        draft.block("drbd.volumes",
                    Message::tr("In use by the active volumes %1. Deactivate them: vgchange -an %2",
                                {listOf(*active, &LogicalVolume::name),
                                 draft.use.groups.join(QStringLiteral(" "))}),
                    "rule 17");
}

void checkInvalidatedSide(DrbdDraft &draft)
{
    if (draft.pair.local.role() == Role::Primary)
        draft.block("drbd.primary",
                    Message::tr("%1 is Primary on %2 and may be in use. Make it Secondary first",
                                {draft.name().text(), draft.node().text()}),
                    "rule 15");
    if (!isLocalSideConnected(draft) || draft.pair.local.connection() != DrbdConnection::Connected)
        draft.block(
            "drbd.connection",
            Message::tr("%1 must be Connected, with no other operation running. Its state is %2",
                        {draft.name().text(), word(draft.pair.local.connection())}));
    if (draft.pair.peerDisk() != DiskState::UpToDate)
        draft.block("drbd.onlycopy",
                    Message::tr("The copy on %1 is not confirmed UpToDate. The copy you are about "
                                "to invalidate may be the only valid one",
                                {draft.peer().text()}),
                    "rule 8");
}

void warnOfOverwrittenCopy(DrbdDraft &draft)
{
    for (const Machine &machine : draft.snapshot.machines) {
        for (const PhysicalVolume &volume :
             machine.physicalVolumes.value.value_or(PhysicalVolumes())) {
            if (draft.use.groups.contains(volume.group))
                return draft.warn(
                    "drbd.overwrites",
                    Message::tr("The entire copy on %1 (%2) will be discarded and resynced from "
                                "%3. Only one copy will be valid until the resync ends",
                                {draft.node().text(), volume.size, draft.peer().text()}));
        }
    }
    draft.warn("drbd.overwrites",
               Message::tr("The entire copy on %1 will be discarded and resynced from %2. Only one "
                           "copy will be valid until the resync ends",
                           {draft.node().text(), draft.peer().text()}));
}

Step invalidateStep(const DrbdDraft &draft)
{
    const NodeName &node = draft.node();
    const NodeName &peer = draft.peer();
    const ResourceName &resource = draft.name();
    Step step = commandStep(
        {.title = Message::tr("Invalidate the copy on %1", {node.text()}),
         .copies = CopyEffects::erases(node, {.volumes = {resource.text()}})},
        node,
        // If the source is named, DRBD 9 discards nothing when that peer has just disconnected.
        drbdadm(draft.syntax(), QStringLiteral("invalidate"),
                withPeerSuffix(draft.pair.local, resource)),
        bothConnectedCondition(node, peer, resource));
    step.info.pointOfNoReturn = true;
    const Condition secondary = drbdRoleCondition(node, resource, Role::Secondary);
    const Condition good = volumeCondition(
        peer, resource, message("%1", {word(DiskState::UpToDate)}),
        [](const DrbdResource &side) { return side.disk == DiskState::UpToDate; });
    // DRBD also discards the data while disconnected, and then copies nothing.
    const Condition bothConnected = bothConnectedCondition(node, peer, resource);
    return onlyIf(both(both(secondary, good), bothConnected), std::move(step));
}
} // namespace

void planPrimary(DrbdDraft &draft)
{
    if (draft.pair.local.role() == Role::Primary)
        draft.blockAsNoOp(word(Role::Primary));
    checkRoleManager(draft);
    reportPromotion(draft);
    checkUpToDateCopyAvailable(draft);
    if (!isLocalSideConnected(draft))
        checkUnconnectedPromotion(draft);
    else if (draft.pair.peerRole() == Role::Unknown)
        draft.block("drbd.peer",
                    Message::tr("the role of %1 on %2 is unknown",
                                {draft.name().text(), draft.peer().text()}));
    else if (draft.pair.peerRole() == Role::Primary)
        checkDualPrimary(draft);
    draft.addDrbdadmStep(QT_TRANSLATE_NOOP("Core", "Promote to Primary on %1"), "primary",
                         CopyEffects::promotes(draft.name().text(), draft.node()),
                         drbdRoleCondition(draft.node(), draft.name(), Role::Primary));
}

void planSecondary(DrbdDraft &draft)
{
    if (draft.pair.local.role() == Role::Secondary)
        draft.blockAsNoOp(word(Role::Secondary));
    checkRoleManager(draft);
    reportPromotion(draft);
    checkRunningGuests(draft);
    checkResourceVolumes(draft);
    draft.addDrbdadmStep(QT_TRANSLATE_NOOP("Core", "Demote to Secondary on %1"), "secondary",
                         CopyEffects::demotes(draft.name().text(), draft.node()),
                         drbdRoleCondition(draft.node(), draft.name(), Role::Secondary));
}

void planInvalidate(DrbdDraft &draft)
{
    checkInvalidatedSide(draft);
    if (draft.pair.local.role() == Role::Primary)
        checkRunningGuests(draft);
    warnOfOverwrittenCopy(draft);
    draft.requireTypedName(draft.node().text());
    draft.add(invalidateStep(draft));
    draft.add(syncStep(Message::tr("Wait until both copies are in sync"), draft.pair));
    draft.plan.steps.back().info.preview = draft.pair.statusCommandLine();
}
} // namespace Core
