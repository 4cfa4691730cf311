// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/drbd/drbdplansync.h"

#include "core/action/steps/guestplan.h"
#include "core/model/health/verifyrun.h"

#include <algorithm>

// Pause, resume, verification and the repair after it.
namespace Core
{
using namespace std::chrono_literals;

namespace
{
// Positions in "r/s a p u d s" of /proc/drbd.
constexpr int dependencyFlag = 1;
constexpr int peerFlag = 2;
constexpr int userFlag = 3;
constexpr auto verificationTimeout = 72h; // upper limit; the user may stop waiting earlier
constexpr auto kernelLogTimeout = 90s; // the kernel log is read once a minute

bool hasFlag(const DrbdResource &volume, int flag, char16_t letter)
{
    return volume.flags.size() > flag && volume.flags[flag] == letter;
}

bool anyVolumeHasFlag(const DrbdDraft &draft, int flag, char16_t letter)
{
    const QList<DrbdResource> &all = draft.pair.volumes;
    return std::ranges::any_of(
        all, [=](const DrbdResource &volume) { return hasFlag(volume, flag, letter); });
}

Condition syncPausedCondition(const NodeName &node, const ResourceName &resource, bool paused)
{
    const Message expectedText
        = paused ? Message::tr("paused (flag u)") : Message::tr("not paused (no flag u)");
    return volumeCondition(node, resource, expectedText, [paused](const DrbdResource &side) {
        return side.flags.size() > userFlag && hasFlag(side, userFlag, u'u') == paused;
    });
}

// The volumes that still have to be paused or resumed. DRBD refuses the command for a volume that
// is already in that state, and skips the remaining ones.
QList<ResourceName> volumesToChange(const DrbdDraft &draft, bool paused)
{
    QList<ResourceName> volumes;
    for (const DrbdResource &volume : draft.pair.volumes) {
        if (hasFlag(volume, userFlag, u'u') != paused)
            volumes << ResourceName(
                QStringLiteral("%1/%2").arg(volume.name.text()).arg(volume.volume));
    }
    return volumes.size() == draft.pair.volumes.size() ? QList<ResourceName>{draft.name()}
                                                       : volumes;
}

void checkReplicaStates(DrbdDraft &draft)
{
    if (draft.pair.local.connection() != DrbdConnection::Connected)
        draft.block(
            "drbd.connection",
            Message::tr("%1 must be Connected, with no other operation running. Its state is %2",
                        {draft.name().text(), word(draft.pair.local.connection())}));
    for (const auto &[node, disk] : {std::pair(draft.node(), draft.pair.local.disk()),
                                     std::pair(draft.peer(), draft.pair.peerDisk())}) {
        if (disk != DiskState::UpToDate)
            draft.block("drbd.disk",
                        Message::tr("The copy on %1 is %2, not UpToDate",
                                    {node.text(),
                                     disk == DiskState::Unknown
                                         ? Argument(MessageList{Message::tr("unknown")})
                                         : Argument(word(disk))}));
    }
}

void checkVerifyAlgorithm(DrbdDraft &draft)
{
    const bool known = configOf(draft.snapshot, draft.node(), draft.name());
    if (!known && draft.isDrbd9())
        return; // LINSTOR keeps its files elsewhere; DRBD itself refuses if none is set
    if (!known)
        draft.blockForMissingConfig(draft.node());
    else if (!draft.configured("net/verify-alg", "syncer/verify-alg"))
        draft.block("drbd.verifyalg",
                    Message::tr("No verify-alg is configured for %1. Set one (sha1, md5) in the "
                                "resource file, then adjust the resource",
                                {draft.name().text()}));
}

void reportLastVerification(DrbdDraft &draft)
{
    const VerifyHistory last = verifyHistory(draft.snapshot, draft.name(), draft.pair.minor);
    if (!last.last)
        return;
    note(draft.plan, "drbd.lastverify",
         Message::tr("The last verification ended %1: %2",
                     {last.last->ended, MessageList{verifySummary(last)}}),
         "", {last.evidence});
}

Condition verifyingCondition(const NodeName &node, const ResourceName &resource)
{
    // A small device may finish before the first poll.
    return volumeCondition(node, resource, message("%1", {word(DrbdConnection::VerifyS)}),
                           [](const DrbdResource &side) {
                               const DrbdConnection now = connectionOf(side);
                               return now == DrbdConnection::VerifyS
                                   || now == DrbdConnection::VerifyT
                                   || now == DrbdConnection::Connected;
                           });
}

// Waits for the result in the kernel log, which is polled infrequently.
Expected<void> awaitVerifyResult(Shell &shell, const ResourceName &resource, int minor,
                                 const QDateTime &before)
{
    for (auto waited = 0s; waited < kernelLogTimeout; waited += 1s) {
        const VerifyHistory found = verifyHistory(*shell.freshSnapshot(), resource, minor);
        if (found.last && (!before.isValid() || before < found.last->ended)) {
            shell.reportProgress({verifySummary(found), 1.0});
            return {};
        }
        if (!shell.sleepFor(1s))
            break;
    }
    return failure(ErrorKind::Timeout,
                   Message::tr("The verification finished, but the kernel log shows no result"));
}

// DRBD 9 reports the out-of-sync count in its status.
Expected<void> reportDifference(Shell &shell, const ClusterSnapshot &seen, const NodeName &node,
                                const ResourceName &resource)
{
    const std::optional<Bytes> differs = outOfSync(volumesOf(seen, node, resource));
    if (!differs)
        return undeterminedError(
            Message::tr("the amount of out-of-sync data on %1 is unknown", {resource.text()}));
    shell.reportProgress({differs->value > 0 ? Message::tr("the copies differ by %1", {*differs})
                                             : Message::tr("no differing blocks"),
                          1.0});
    return {};
}

// Returns the snapshot that shows the end of the verification.
Expected<SnapshotPtr> followVerify(Shell &shell, const NodeName &node, const ResourceName &resource)
{
    for (SnapshotPtr seen = shell.freshSnapshot();; seen = shell.latestSnapshot()) {
        const std::optional<DrbdResource> side = worstVolumeOn(*seen, node, resource);
        const DrbdConnection now = side ? connectionOf(*side) : DrbdConnection::Unknown;
        if (now == DrbdConnection::Connected)
            return seen;
        if (side && now != DrbdConnection::VerifyS && now != DrbdConnection::VerifyT)
            return conditionNotMetError(Message::tr("The verification of %1 was interrupted: %2",
                                                    {resource.text(), word(now)}));
        if (side && side->peers.first().sync)
            shell.reportProgress(progressOf(resource, *side->peers.first().sync));
        if (!shell.sleepFor(1s))
            return failure(ErrorKind::Timeout, Message::tr("The verification is not finished"));
    }
}

Step verifyResultStep(const DrbdDraft &draft)
{
    const VerifyHistory before = verifyHistory(draft.snapshot, draft.name(), draft.pair.minor);
    return watchStep(
        {.title = Message::tr("Wait for the verification result"),
         .copies = CopyEffects::none(),
         .preview = draft.pair.statusCommandLine(),
         .timeout = verificationTimeout,
         .mayStopWatching = true},
        [node = draft.node(), resource = draft.name(), minor = draft.pair.minor,
         last = before.last ? before.last->ended : QDateTime(),
         counted = draft.isDrbd9()](Shell &shell) {
            return followVerify(shell, node, resource).and_then([&](const SnapshotPtr &seen) {
                return counted ? reportDifference(shell, *seen, node, resource)
                               : awaitVerifyResult(shell, resource, minor, last);
            });
        });
}

// A Primary that loses its peer starts a new generation, which makes it the next sync source.
void checkRepairRoles(DrbdDraft &draft)
{
    const bool kept = draft.pair.peerRole() == Role::Primary;
    if (draft.blockIfBothPrimary("drbd.bothprimary"))
        return;
    if (draft.pair.local.role() != Role::Secondary)
        draft.block("drbd.victim",
                    Message::tr("%1 is Primary on %2, where blocks would be overwritten. Make it "
                                "Secondary, or repair the other node",
                                {draft.name().text(), draft.node().text()}),
                    "rule 14");
    else if (!kept)
        draft.block(
            "drbd.kept",
            Message::tr(
                "%1 is not Primary on %2. Without a Primary, DRBD does not resync on reconnection",
                {draft.name().text(), draft.peer().text()}),
            "rule 14");
}

void checkOutOfSyncBlocks(DrbdDraft &draft)
{
    const std::optional<Bytes> differs = outOfSync(draft.pair.volumes);
    if (!differs)
        draft.block(
            "drbd.unknown",
            Message::tr("the amount of out-of-sync data on %1 is unknown", {draft.name().text()}));
    else if (differs->value == 0)
        draft.block("drbd.nothing",
                    Message::tr("No blocks of %1 are marked out of sync. Verify it first",
                                {draft.name().text()}));
    else
        draft.warn("drbd.overwrites",
                   Message::tr("%1 on %2 will be overwritten with data from %3",
                               {*differs, draft.node().text(), draft.peer().text()}),
                   "rule 14");
}

Step reconnectStep(const DrbdDraft &draft)
{
    const NodeName &victim = draft.node();
    const NodeName &kept = draft.peer();
    const ResourceName &resource = draft.name();
    Step step
        = commandStep({.title = Message::tr("Reconnect and overwrite the differing blocks on %1",
                                            {victim.text()}),
                       .copies = CopyEffects::erases(victim, {.volumes = {draft.name().text()}})},
                      victim, drbdadm(draft.syntax(), QStringLiteral("connect"), resource),
                      bothConnectedCondition(victim, kept, resource));
    step.info.pointOfNoReturn = true;
    // Checked right before reconnecting: the side to be overwritten must still be the planned one.
    return onlyIf(both(drbdRoleCondition(victim, resource, Role::Secondary),
                       drbdRoleCondition(kept, resource, Role::Primary)),
                  std::move(step));
}
} // namespace

void planPauseOrResume(DrbdDraft &draft)
{
    const bool pauses = draft.verb.kind == VerbKind::PauseSync;
    const auto hasPauseFlag = [](const DrbdResource &item) { return item.flags.size() > userFlag; };
    if (!std::ranges::all_of(draft.pair.volumes, hasPauseFlag))
        return draft.block("drbd.unknown",
                           Message::tr("cannot determine whether %1 is paused on %2",
                                       {draft.name().text(), draft.node().text()}));
    const QList<ResourceName> pendingVolumes = volumesToChange(draft, pauses);
    if (pendingVolumes.isEmpty())
        draft.block("drbd.nothing",
                    pauses ? Message::tr("Nothing to do: %1 is already paused on %2",
                                         {draft.name().text(), draft.node().text()})
                           : Message::tr("Nothing to do: %1 was not paused on %2",
                                         {draft.name().text(), draft.node().text()}));
    if (pauses && isSyncing(draft.pair.local.connection()))
        draft.warn("drbd.margin",
                   Message::tr("Only one copy is valid while the resync is paused. If the node "
                               "holding that copy fails, the other node cannot take over"),
                   "rule 16");
    else if (pauses)
        draft.note("drbd.noresync",
                   Message::tr("No resync is running. The next one will start paused"));
    if (!pauses && anyVolumeHasFlag(draft, peerFlag, u'p'))
        draft.warn("drbd.paused",
                   Message::tr("The resync stays paused until it is also resumed on %1",
                               {draft.peer().text()}));
    if (!pauses && anyVolumeHasFlag(draft, dependencyFlag, u'a'))
        draft.warn("drbd.paused",
                   Message::tr("The resync is still waiting for another resource (resync-after)"));
    for (const ResourceName &item : pendingVolumes)
        draft.addDrbdadmStep(pauses ? QT_TRANSLATE_NOOP("Core", "Pause on %1")
                                    : QT_TRANSLATE_NOOP("Core", "Resume on %1"),
                             pauses ? "pause-sync" : "resume-sync", CopyEffects::none(),
                             syncPausedCondition(draft.node(), item, pauses),
                             connectionNameOf(draft.pair.local, item));
}

void planVerify(DrbdDraft &draft)
{
    checkReplicaStates(draft);
    checkVerifyAlgorithm(draft);
    reportLastVerification(draft);
    draft.noteSlowdown();
    draft.note("drbd.onlyreports",
               Message::tr("Verification reports differences but does not repair them. It reads "
                           "both disks in full, which slows down guests"),
               "rule 14");
    draft.addDrbdadmStep(QT_TRANSLATE_NOOP("Core", "Start the verification on %1"), "verify",
                         CopyEffects::none(), verifyingCondition(draft.node(), draft.name()),
                         draft.link());
    draft.add(verifyResultStep(draft));
}

void planRepair(DrbdDraft &draft)
{
    if (draft.isDrbd9())
        return draft.block(
            "drbd.release",
            Message::tr("DRBD 9 may lose track of the differing blocks on reconnection and resync "
                        "nothing. Invalidate one copy instead to force a full resync"));
    checkReplicaStates(draft);
    checkRepairRoles(draft);
    checkOutOfSyncBlocks(draft);
    reportLastVerification(draft);
    draft.requireTypedName(draft.node().text());
    draft.addDrbdadmStep(QT_TRANSLATE_NOOP("Core", "Disconnect on %1"), "disconnect",
                         CopyEffects::none(), standAloneCondition(draft.node(), draft.name()));
    draft.add(reconnectStep(draft));
    draft.add(syncStep(Message::tr("Wait until both copies are in sync"), draft.pair));
}
} // namespace Core
