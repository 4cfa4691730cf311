// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/discardsteps.h"

#include "core/action/drbd/drbddraft.h"
#include "core/action/splitbrain/copyowners.h"
#include "core/action/splitbrain/nodecommands.h"
#include "core/action/splitbrain/rolesteps.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/policyoutcome.h"
#include "core/parse/drbdadm.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto stateTimeout = 60s;
constexpr auto handshakeTimeout = 90s;
constexpr auto handshakePoll = 200ms;
constexpr int handshakePolls = 200; // at least 40 s; DRBD retries every 10 s
constexpr int commandNotFound = 127;

Command disconnectCommand(const DrbdSide &side, const Repair &repair)
{
    return drbdadm(*side.syntax, u"disconnect"_s, connectionNameOf(side, repair.resource()));
}

// A firewall may drop ICMP, so an answer to ARP counts too.
Expected<void> testLink(Shell &shell, const Repair &repair, const Command &ping,
                        const Command &neighbour)
{
    const Expected<CommandOutput> pinged = shell.run(repair.victimNode(), ping);
    if (!pinged)
        return tl::unexpected(pinged.error());
    if (pinged->exitCode == 0 || pinged->exitCode == commandNotFound)
        return {};
    const auto answersArp = [&] {
        const Expected<CommandOutput> known = shell.run(repair.victimNode(), neighbour);
        return known && known->out.contains("REACHABLE");
    };
    // The kernel keeps the ARP entry for up to 45 s after the link fails, so force a new request.
    const Command forget{u"ip"_s, {u"neigh"_s, u"flush"_s, ping.arguments.last()}};
    if (answersArp() && shell.run(repair.victimNode(), forget)
        && shell.run(repair.victimNode(), ping) && answersArp())
        return {};
    return refused(Message::tr("The replication link is down: %1 cannot reach %2. Restore the link "
                               "first.",
                               {repair.victimNode().text(), ping.arguments.last()}));
}

bool isSyncTargetVolume(const DrbdResource &volume)
{
    using enum DrbdConnection;
    const DrbdConnection state = connectionOf(volume);
    return state == StartingSyncT || state == WFBitMapT || state == WFSyncUUID
        || state == SyncTarget || state == PausedSyncT;
}

bool isSyncSourceVolume(const DrbdResource &volume)
{
    using enum DrbdConnection;
    const DrbdConnection state = connectionOf(volume);
    return state == StartingSyncS || state == WFBitMapS || state == SyncSource
        || state == PausedSyncS;
}

// Checks both nodes: either may be the first to show the direction, or the only reachable one.
Expected<void> enforceResyncDirection(Shell &shell, const Repair &repair,
                                      const ClusterSnapshot &now)
{
    if (std::ranges::none_of(volumesOf(now, repair.keptNode(), repair.resource()),
                             isSyncTargetVolume)
        && std::ranges::none_of(volumesOf(now, repair.victimNode(), repair.resource()),
                                isSyncSourceVolume))
        return {};
    const bool keptStopped
        = runExpectingSuccess(shell, repair.keptNode(), disconnectCommand(repair.pair.peer, repair))
              .has_value();
    const bool victimStopped = runExpectingSuccess(shell, repair.victimNode(),
                                                   disconnectCommand(repair.pair.local, repair))
                                   .has_value();
    repair.record->keptChanged = true;
    static_cast<void>(storeRecord(shell, repair.nodes(), *repair.record));
    const QList<Argument> args{repair.resource().text(), repair.keptNode().text()};
    if (!keptStopped && !victimStopped)
        return conditionNotMetError(
            Message::tr("DRBD is overwriting %1 on %2, the node to keep, and the "
                        "disconnect failed. Disconnect the resource manually now.",
                        args));
    return conditionNotMetError(
        Message::tr("DRBD began to overwrite %1 on %2, the node to keep, and was "
                    "disconnected. Check the data on %2 before you reconnect.",
                    args));
}

Expected<void> checkVictimFrozen(const ClusterSnapshot &now, const Repair &repair)
{
    const auto isAloneAndSecondary = [](const DrbdResource &side) {
        return connectionOf(side) == DrbdConnection::StandAlone && side.role == Role::Secondary;
    };
    const Message expectedText
        = message("%1, %2", {word(DrbdConnection::StandAlone), word(Role::Secondary)});
    if (Expected<void> frozen = volumeCondition(repair.victimNode(), repair.resource(),
                                                expectedText, isAloneAndSecondary)(now);
        !frozen)
        return frozen;
    // From the Discarding stage on, the victim is Outdated, and a reboot may have reset the
    // counter.
    if (repair.record->stage < RepairStage::Discarding
        && kibWrittenTo(volumesOf(now, repair.victimNode(), repair.resource()))
            != repair.record->writtenKiB)
        return conditionNotMetError(modifiedDuringRepairText(repair));
    return {};
}

// Checked again directly before each command that cannot be undone.
Condition readyToDiscardCondition(const Repair &repair)
{
    const auto isGood = [](const DrbdResource &side) {
        return !isConnected(connectionOf(side)) && side.disk == DiskState::UpToDate;
    };
    return both([repair](const ClusterSnapshot &now) { return checkVictimFrozen(now, repair); },
                volumeCondition(repair.keptNode(), repair.resource(),
                                Message::tr("%1 and not connected", {word(DiskState::UpToDate)}),
                                isGood));
}

Condition victimDiskAtMostCondition(const Repair &repair, DiskState disk)
{
    return volumeCondition(repair.victimNode(), repair.resource(), message("%1", {word(disk)}),
                           [disk](const DrbdResource &side) {
                               return side.disk == disk || side.disk == DiskState::Inconsistent;
                           });
}

// DRBD refuses to promote an Outdated side. So nothing can write to the victim any more, and no
// cluster manager can make it the Primary that after-sb-1pri would favour.
Step outdateStep(const Repair &repair)
{
    const DrbdSide &victim = repair.pair.local;
    return onlyIf(
        readyToDiscardCondition(repair),
        commandStep(
            {.title = Message::tr("Mark %1 as Outdated on %2",
                                  {repair.resource().text(), victim.node.text()}),
             .copies = CopyEffects::erases(victim.node, {.volumes = {repair.resource().text()}}),
             .timeout = stateTimeout,
             .pointOfNoReturn = true,
             .effect = {.kind = EffectKind::Outdate, .object = repair.resource().text()}},
            victim.node, drbdadm(*victim.syntax, u"outdate"_s, repair.resource()),
            victimDiskAtMostCondition(repair, DiskState::Outdated)));
}

// The saved copies are valid for one split brain only. After a second one, the victim holds unsaved
// writes.
Expected<void> checkSameSplitBrain(Shell &shell, const Repair &repair)
{
    if (repair.pair.local.disk() == DiskState::Inconsistent)
        return {};
    return currentGenerations(shell, repair.victimNode(), repair.resource())
        .and_then([&repair](const QList<quint64> &now) -> Expected<void> {
            if (now != repair.record->generations)
                return conditionNotMetError(modifiedDuringRepairText(repair));
            return {};
        });
}

Step recordDiscardStep(const Repair &repair)
{
    const Condition ready = both(readyToDiscardCondition(repair),
                                 victimDiskAtMostCondition(repair, DiskState::Outdated));
    Step step
        = recordStep(Message::tr("Mark the resync as started"), repair.nodes(), {repair.record},
                     [repair, ready](Shell &shell) {
                         return confirmCondition(shell, ready)
                             .and_then([&] { return checkSameSplitBrain(shell, repair); })
                             .map([&repair] { repair.record->stage = RepairStage::Discarding; });
                     });
    step.info.pointOfNoReturn = true;
    return step;
}

// An Inconsistent side becomes the target before any policy is consulted.
Step invalidateStep(const Repair &repair)
{
    const DrbdSide &victim = repair.pair.local;
    return onlyIf(
        readyToDiscardCondition(repair),
        commandStep(
            {.title
             = Message::tr("Invalidate %1 on %2", {repair.resource().text(), victim.node.text()}),
             .copies = CopyEffects::erases(victim.node, {.volumes = {repair.resource().text()}}),
             .timeout = stateTimeout,
             .pointOfNoReturn = true,
             .effect = {.kind = EffectKind::Discard, .object = repair.resource().text()}},
            victim.node, drbdadm(*victim.syntax, u"invalidate"_s, repair.resource()),
            victimDiskAtMostCondition(repair, DiskState::Inconsistent)));
}

// The kept side's connection state may have changed since planning: it may have refused its peer,
// or started waiting for it.
Step connectKeptSideStep(const Repair &repair)
{
    const DrbdSide &kept = repair.pair.peer;
    const Command connect
        = drbdadm(*kept.syntax, u"connect"_s, connectionNameOf(kept, repair.resource()));
    Step step
        = commandStep({.title = Message::tr("Connect %1 on %2 if it is StandAlone",
                                            {repair.resource().text(), kept.node.text()}),
                       .copies = CopyEffects::reconnects({.volumes = {repair.resource().text()}}),
                       .timeout = stateTimeout,
                       .effect = {.kind = EffectKind::Connect, .object = repair.resource().text()}},
                      kept.node, connect, connectingCondition(kept.node, repair.resource()));
    step.execute = [repair, connect](Shell &shell) -> Expected<void> {
        if (connectingCondition(repair.keptNode(), repair.resource())(*shell.freshSnapshot()))
            return {};
        return runExpectingSuccess(shell, repair.keptNode(), connect);
    };
    return onlyIf(readyToDiscardCondition(repair), std::move(step));
}

Command keptSideShowCommand(const Repair &repair)
{
    const DrbdSide &kept = repair.pair.peer;
    return showCommand(kept, repair.resource(), kept.state->minor);
}

// The kept side now waits with the options that the handshake will use. DRBD refuses a peer whose
// policy differs, so checking one side is enough.
Expected<void> checkRunningPolicy(Shell &shell, const Repair &repair)
{
    const Expected<CommandOutput> shown
        = runChecked(shell, repair.keptNode(), keptSideShowCommand(repair));
    if (!shown)
        return tl::unexpected(shown.error());
    const SplitPolicy policy = withNodeNames(runningSplitPolicy(repair.resource(), shown->out),
                                             repair.keptNode(), repair.victimNode());
    const QString option = unsafeAfterSbOption(repair, policy, *shell.freshSnapshot());
    if (option.isEmpty())
        return {};
    return conditionNotMetError(
        Message::tr("The active option “%1” could make DRBD overwrite %2. Nothing was "
                    "discarded. Finish the repair to use a full resync instead.",
                    {option, repair.keptNode().text()}));
}

// A victim left waiting with --discard-my-data would be overwritten later, unattended.
Expected<void> awaitHandshake(Shell &shell, const Repair &repair)
{
    const Condition connected
        = bothConnectedCondition(repair.victimNode(), repair.keptNode(), repair.resource());
    for (int poll = 0; poll < handshakePolls; ++poll) {
        const SnapshotPtr now = shell.freshSnapshot();
        if (Expected<void> safe = enforceResyncDirection(shell, repair, *now);
            !safe || connected(*now))
            return safe;
        if (standAloneCondition(repair.victimNode(), repair.resource())(*now)
            || !shell.sleepFor(handshakePoll))
            break;
    }
    static_cast<void>(shell.run(repair.victimNode(), disconnectCommand(repair.pair.local, repair)));
    return conditionNotMetError(
        Message::tr("Resource %1 failed to connect. Check the replication link and the "
                    "kernel log, then finish the repair.",
                    {repair.resource().text()}));
}

Step discardStep(const Repair &repair)
{
    const DrbdSide &victim = repair.pair.local;
    const Command connect
        = drbdadm(*victim.syntax, u"connect"_s, connectionNameOf(victim, repair.resource()),
                  {u"--discard-my-data"_s});
    const bool policyMatters = !repair.invalidates && victim.disk() != DiskState::Inconsistent;
    const Condition ready = both(readyToDiscardCondition(repair),
                                 victimDiskAtMostCondition(repair, DiskState::Outdated));
    const auto discard = [=](Shell &shell) {
        return (policyMatters ? checkRunningPolicy(shell, repair) : Expected<void>())
            .and_then([&] { return confirmCondition(shell, ready); })
            .and_then([&] { return runExpectingSuccess(shell, repair.victimNode(), connect); });
    };
    return {
        .info
        = {.title = Message::tr("Connect %1 and discard its changes", {victim.node.text()}),
           .copies = CopyEffects::erases(victim.node, {.volumes = {repair.resource().text()}}),
           .preview = (policyMatters ? previewOf(keptSideShowCommand(repair)) + u'\n' : QString())
               + previewOf(connect),
           .timeout = 2 * handshakeTimeout,
           .pointOfNoReturn = true,
           .effect = {.kind = EffectKind::Discard,
                      .node = victim.node,
                      .object = repair.resource().text()}},
        .execute = discard,
        .verify = [repair](Shell &shell) { return awaitHandshake(shell, repair); }};
}
} // namespace

QString unsafeAfterSbOption(const Repair &repair, const SplitPolicy &policy,
                            const ClusterSnapshot &snapshot)
{
    // DRBD decides for each volume separately.
    const QList<DrbdResource> volumes = volumesOf(snapshot, repair.keptNode(), repair.resource());
    const bool hasChanges
        = !volumes.isEmpty() && std::ranges::all_of(volumes, [](const DrbdResource &volume) {
              return volume.counters.outOfSync.value_or(Bytes()).value > 0;
          });
    const PolicySide victim{.node = repair.victimNode()};
    const Role role = repair.pair.peer.role();
    QString option = optionThatDiscards(policy, {repair.keptNode(), role, hasChanges}, victim);
    // With no changes on either side, a resync in the other direction would copy nothing.
    const bool identical = repair.victimWroteNothing() && outOfSync(volumes) == Bytes();
    if (!option.isEmpty() || (identical && role == Role::Primary))
        return option;
    const Role other = role == Role::Primary ? Role::Secondary : Role::Primary;
    return optionThatDiscards(policy, {repair.keptNode(), other, hasChanges}, victim);
}

std::optional<Step> testLinkStep(const Repair &repair, const ClusterSnapshot &snapshot)
{
    const DrbdNames *names = freshFact(snapshot, repair.keptNode(), &Machine::drbdNames);
    const DrbdName *name = names ? firstWith(*names, &DrbdName::name, repair.resource()) : nullptr;
    // The ping of older releases takes IPv4 addresses only.
    if (!name || name->address.isEmpty() || !name->address.front().isDigit()
        || name->address.contains(u':'))
        return std::nullopt;
    const Command ping{u"ping"_s, {u"-c"_s, u"1"_s, u"-W"_s, u"3"_s, name->address}};
    const Command neighbour{u"ip"_s, {u"neigh"_s, u"show"_s, name->address}};
    return readOnlyStep(
        {Message::tr("Test the replication link"), CopyEffects::none(), previewOf(ping)},
        [=](Shell &shell) { return testLink(shell, repair, ping, neighbour); });
}

std::vector<Step> discardSteps(const Repair &repair)
{
    std::vector<Step> steps;
    if (repair.pair.local.disk() > DiskState::Outdated)
        steps.push_back(outdateStep(repair));
    steps.push_back(recordDiscardStep(repair));
    if (repair.invalidates)
        steps.push_back(invalidateStep(repair));
    steps.push_back(connectKeptSideStep(repair));
    steps.push_back(discardStep(repair));
    return steps;
}

Step resyncStep(const Repair &repair, Direction direction)
{
    SyncGuard guard;
    if (direction == Direction::Guarded)
        guard = [repair](Shell &shell, const ClusterSnapshot &now) {
            return enforceResyncDirection(shell, repair, now);
        };
    return syncStep(Message::tr("Wait until both nodes are UpToDate"), repair.pair, guard);
}
} // namespace Core
