// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/guest/migrateroom.h"

#include "core/model/prediction/hardwarefit.h"
#include "core/model/prediction/memorycheck.h"
#include "core/parse/guestfiles.h"

#include <algorithm>

// Checks a guest's settings and the target's capacity in the last poll, before the user confirms.
namespace Core
{
const GuestSettings *settingsOf(const Move &move, const ClusterSnapshot &snapshot)
{
    const GuestStorage *files = freshFact(snapshot, move.source, &Machine::guestStorage);
    return files && files->settings.contains(move.vmid) ? &*files->settings.constFind(move.vmid)
                                                        : nullptr;
}

QStringList unmappedDevicesOf(const GuestSettings &guest)
{
    QStringList devices = guest.devices;
    devices.removeIf(
        [&guest](const QString &device) { return guest.mappedDevices.contains(device); });
    return devices;
}

namespace
{
constexpr const char *rule = "P29";

// Returns an empty string if no device prevents the move.
QString blockingDevicesOf(const Move &move, const GuestSettings &guest)
{
    QStringList devices = unmappedDevicesOf(guest);
    if (!move.movesSerialSockets)
        devices << guest.serialSockets;
    return devices.join(QStringLiteral(", "));
}

void checkProcessors(ActionPlan &plan, const Move &move, const GuestSettings &guest,
                     const Machine &source, const Machine &target)
{
    const Capacity *here = freshFact(source, source.capacity);
    const Capacity *there = freshFact(target, target.capacity);
    const std::optional<Misfit> misfit = runningProcessorMisfit(guest, source, target);
    if (!here || !there || !misfit)
        return;
    const QList<Argument> args{move.name, guest.cpu, here->processor, there->processor};
    const QList<EvidenceRef> evidence{evidenceAtLine(source.guestStorage, guest.cpuLine),
                                      source.capacity.evidence, target.capacity.evidence};
    if (misfit->effect == FitEffect::PreventsStart)
        block(plan, "migrate.processor",
              Message::tr("%1 uses the host CPU (cpu: %2), and the nodes have different CPUs: %3, "
                          "%4. Set its CPU type to kvm64 (effective at its next start), or shut it "
                          "down and start it on the target node",
                          args),
              rule, evidence);
    else
        warn(plan, "migrate.processor",
             Message::tr("%1 uses CPU type %2, and the nodes have different CPUs: %3, %4. The "
                         "guest crashes if the target CPU lacks a feature of that type",
                         args),
             rule, evidence);
}

bool areSettingsKnown(const QList<Move> &moves, const ClusterSnapshot &snapshot)
{
    return std::ranges::all_of(
        moves, [&snapshot](const Move &move) { return settingsOf(move, snapshot) != nullptr; });
}
} // namespace

void checkGuestLock(ActionPlan &plan, const Move &move, const ClusterSnapshot &snapshot)
{
    const GuestSettings *guest = settingsOf(move, snapshot);
    if (guest && !guest->lock.isEmpty())
        block(plan, "migrate.locked",
              Message::tr("%1 is locked (%2). The lock is released when its task ends. Only if no "
                          "such task is running on either node, run: qm unlock %3",
                          {move.name, guest->lock, QString::number(move.vmid)}),
              rule,
              {evidenceAtLine(machineOf(snapshot, move.source).guestStorage, guest->lockLine)});
}

void checkDevicesAndProcessor(ActionPlan &plan, const Move &move, const ClusterSnapshot &snapshot)
{
    const GuestSettings *guest = settingsOf(move, snapshot);
    if (!guest)
        return;
    const Machine &source = machineOf(snapshot, move.source);
    if (const QString devices = blockingDevicesOf(move, *guest); !devices.isEmpty())
        block(
            plan, "migrate.devices",
            Message::tr("%1 uses local devices on %2: %3. Remove them from the guest's hardware. A "
                        "guest that requires them cannot be migrated",
                        {move.name, move.source.text(), devices}),
            rule, {evidenceAtLine(source.guestStorage, guest->deviceLine)});
    checkProcessors(plan, move, *guest, source, machineOf(snapshot, move.target));
}

void checkTargetMemory(ActionPlan &plan, const QList<Move> &moves, const ClusterSnapshot &snapshot)
{
    const GuestStorage *files
        = freshFact(snapshot, moves.constFirst().source, &Machine::guestStorage);
    const Machine &target = machineOf(snapshot, moves.constFirst().target);
    const Capacity *capacity = freshFact(target, target.capacity);
    if (!files || !capacity || !areSettingsKnown(moves, snapshot))
        return;
    QList<int> guests;
    for (const Move &move : moves)
        guests << move.vmid;
    const Bytes needed = memoryNeededBy(guests, target, *files, GuestArrival::LiveMigration);
    const QList<Argument> args{target.name.text(), capacity->freeMemory, needed};
    const QList<EvidenceRef> evidence{target.capacity.evidence};
    if (capacity->freeMemory < needed)
        block(plan, "migrate.memory",
              Message::tr("%1 has %2 of free memory, but %3 is required. Migrate fewer guests, or "
                          "stop one on that node",
                          args),
              rule, evidence);
    else
        note(plan, "migrate.memory",
             Message::tr("%1 has enough free memory: %2 for the %3 required", args), rule,
             evidence);
}

void noteCapacityCheck(ActionPlan &plan, const QList<Move> &moves, const ClusterSnapshot &snapshot)
{
    const Move &first = moves.constFirst();
    // The snapshot may be ten seconds old.
    if (freshFact(snapshot, first.source, &Machine::capacity)
        && freshFact(snapshot, first.target, &Machine::capacity)
        && areSettingsKnown(moves, snapshot))
        note(plan, "migrate.asked",
             Message::tr("The first step rechecks locks, devices, CPUs and memory. The migration "
                         "aborts if a pre-check fails"),
             rule);
    else
        note(plan, "migrate.asked",
             Message::tr("The first step checks locks, devices, CPUs and free memory on %1. The "
                         "migration aborts if a pre-check fails",
                         {first.target.text()}),
             rule);
}

using namespace std::chrono_literals;

namespace
{
constexpr auto qmConfigTimeout = 60s; // qm config is a Perl tool, and the node may be busy

Command qmConfig(int vmid)
{
    return {QStringLiteral("qm"), {QStringLiteral("config"), QString::number(vmid)}};
}

Expected<Capacity> queryCapacity(Shell &shell, const NodeName &node)
{
    return runChecked(
               shell, node,
               shellCommand(
                   R"(cat "$BINOME_ROOT/proc/meminfo" && cat "$BINOME_ROOT/proc/cpuinfo" && )"
                   R"({ cat "$BINOME_ROOT/proc/spl/kstat/zfs/arcstats" 2>/dev/null || :; })"))
        .and_then([](const CommandOutput &output) { return parseCapacity(output.out); });
}

Expected<GuestSettings> queryGuestSettings(Shell &shell, const Move &move)
{
    const Expected<GuestSettings> guest
        = runChecked(shell, move.source, qmConfig(move.vmid))
              .and_then([](const CommandOutput &output) { return parseGuestSettings(output.out); });
    if (guest && !guest->lock.isEmpty())
        return refused(Message::tr("%1 is locked: %2", {move.name, guest->lock}),
                       QStringLiteral("lock: ") + guest->lock);
    const QString devices = guest ? blockingDevicesOf(move, *guest) : QString();
    if (!devices.isEmpty())
        return refused(Message::tr("%1 uses local devices on %2: %3",
                                   {move.name, move.source.text(), devices}));
    return guest;
}

// A guest that uses the host's CPU type breaks on a different processor.
Expected<void> checkProcessor(Shell &shell, const Move &move, const Capacity &target)
{
    const Expected<Capacity> source = queryCapacity(shell, move.source);
    if (!source)
        return tl::unexpected(source.error());
    if (source->processor == target.processor && !target.processor.isEmpty())
        return {};
    return refused(
        Message::tr("%1 uses the host CPU (cpu: host), and the nodes have different CPUs: %2, %3",
                    {move.name, source->processor, target.processor}));
}

Expected<Bytes> checkGuest(Shell &shell, const Move &move, const Capacity &target)
{
    const Expected<GuestSettings> guest = queryGuestSettings(shell, move);
    if (!guest)
        return tl::unexpected(guest.error());
    const Expected<void> runsThere
        = usesHostProcessor(*guest) ? checkProcessor(shell, move, target) : Expected<void>();
    return runsThere.map([&] { return guest->memory.value_or(defaultMemory); });
}

Expected<void> queryTargetCapacity(Shell &shell, const QList<Move> &moves)
{
    const NodeName target = moves.constFirst().target;
    const Expected<Capacity> capacity = queryCapacity(shell, target);
    if (!capacity)
        return tl::unexpected(capacity.error());
    Bytes needed;
    for (const Move &move : moves) {
        const Expected<Bytes> memory = checkGuest(shell, move, *capacity);
        if (!memory)
            return tl::unexpected(memory.error());
        needed.value += memory->value;
    }
    if (capacity->freeMemory < needed)
        return refused(Message::tr("%1 has %2 of free memory, but %3 is required",
                                   {target.text(), capacity->freeMemory, needed}));
    return {};
}
} // namespace

Step capacityCheckStep(const QList<Move> &moves)
{
    QStringList lines;
    for (const Move &move : moves)
        lines << previewOf(qmConfig(move.vmid));
    lines << QStringLiteral("cat /proc/meminfo /proc/cpuinfo");
    return readOnlyStep(
        {Message::tr("Check locks, devices and CPU on %1, and free memory on %2",
                     {moves.constFirst().source.text(), moves.constFirst().target.text()}),
         CopyEffects::none(), lines.join(u'\n'), qmConfigTimeout},
        [moves](Shell &shell) { return queryTargetCapacity(shell, moves); });
}
} // namespace Core
