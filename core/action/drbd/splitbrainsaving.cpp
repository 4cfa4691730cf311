// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/drbd/splitbrainsaving.h"

#include "core/action/drbd/drbddraft.h"
#include "core/action/drbd/splitbrainfinish.h"
#include "core/action/drbd/splitbrainvolumes.h"
#include "core/parse/drbdadm.h"

// What a repair would throw away, copied into files before and written back afterwards.
namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto copyTakes = 24h; // of one volume, at most
const QString anyDisk = QStringLiteral("DISK"); // in a plan, which is made before it is known
constexpr qint64 gibibytes = 1LL << 30; // one

struct CopyJob {
    NodeName on;
    QString volume; // "GROUP/VOLUME"
    Bytes size;
    QString file;
    QString below = {}; // the disk that is read in the place of a volume of DRBD

    QString device() const { return QStringLiteral("/dev/") + volume; }
};

// A GiB into the same place on the other side. Each is on the disk when it is told.
Command copyPart(const QString &from, const QString &to, qint64 gibibyte, const QString &how)
{
    const QString at = QString::number(gibibyte * 1024);
    Command copy = repairCommand("dd",
                                 {QStringLiteral("if=") + from, QStringLiteral("of=") + to,
                                  QStringLiteral("bs=1M"), QStringLiteral("count=1024"),
                                  QStringLiteral("skip=") + at, QStringLiteral("seek=") + at,
                                  QStringLiteral("conv=%1,fsync").arg(how)});
    copy.timeout = copyTakes;
    return copy;
}

// The first part makes the file: never one that is there already.
Command savePart(const CopyJob &job, qint64 gibibyte)
{
    const bool below = !job.below.isEmpty();
    Command copy = copyPart(below ? job.below : job.device(), job.file, gibibyte,
                            gibibyte == 0 ? QStringLiteral("excl") : QStringLiteral("notrunc"));
    if (below) // DRBD writes past the cache of that disk
        copy.arguments << QStringLiteral("iflag=direct");
    return copy;
}

Command writePart(const CopyJob &job, qint64 gibibyte)
{
    return copyPart(job.file, job.device(), gibibyte, QStringLiteral("notrunc"));
}

using Part = Command (*)(const CopyJob &, qint64);

// Piece by piece, so that somebody who waits for it sees how far it is, and looked at after each:
// what is written to a volume must meet no guest.
Expected<void> copyAll(Shell &shell, const CopyJob &job, Part part,
                       const std::function<Expected<void>()> &look = {})
{
    const qint64 size = job.size.value;
    for (qint64 done = 0; done < size || done == 0; done += gibibytes) {
        shell.tell({Message::tr("%1 of %2 are copied", {Bytes{done}, job.size}),
                    size > 0 ? std::optional(double(done) / double(size)) : std::nullopt});
        const Expected<CommandOutput> said = ran(shell, job.on, part(job, done / gibibytes));
        if (!said)
            return tl::unexpected(said.error());
        if (const Expected<void> seen = look ? look() : Expected<void>(); !seen)
            return seen;
    }
    return {};
}

QString previewOfAll(const CopyJob &job, Part part)
{
    QString preview = previewOf(part(job, 0));
    if (job.size.value > gibibytes)
        preview += u'\n' + previewOf(part(job, 1));
    return job.size.value > 2 * gibibytes ? preview + QStringLiteral("\n…") : preview;
}

Expected<void> seesCopySize(Shell &shell, const CopyJob &job)
{
    const Expected<CommandOutput> said = ran(
        shell, job.on,
        repairCommand(
            "stat", {QStringLiteral("-c"), QStringLiteral("%s"), QStringLiteral("--"), job.file}));
    if (!said)
        return tl::unexpected(said.error());
    if (said->out.trimmed() != QByteArray::number(job.size.value))
        return failure(
            ErrorKind::Stale,
            Message::tr("%1 on %2 has another size than the volume", {job.file, job.on.text()}),
            QString::fromUtf8(said->out));
    return {};
}

Step volumeCopyStep(const CopyJob &job)
{
    return {{Message::tr("Copy %1 (%2) to %3", {job.volume, job.size, job.file}),
             previewOfAll(job, savePart), copyTakes},
            [job](Shell &shell) { return copyAll(shell, job, savePart); },
            [job](Shell &shell) { return seesCopySize(shell, job); }};
}

// Whatever the picture says of it: qm deactivates the volumes of a guest that stops.
Step openVolumeStep(const NodeName &on, const QString &volume)
{
    // The copy proves it.
    return commandStep(Message::tr("Activate %1 to read it", {volume}), on,
                       repairCommand("lvchange", {QStringLiteral("-ay"), volume}));
}

void takeMark(Shell &shell, const NodeName &on, const ResourceName &resource, WrittenMark &mark)
{
    if (std::exchange(mark.taken, true))
        return;
    mark.kib = writtenTo(volumesOf(*shell.freshSnapshot(), on, resource));
}

// As Proxmox VE makes it: its storage knows a guest's volumes by their tag.
Step makeStep(const CopyJob &job, const QList<int> &guests)
{
    QStringList words{QStringLiteral("-n"), job.volume.section(u'/', 1), QStringLiteral("-L"),
                      QStringLiteral("%1k").arg(job.size.value / 1024)};
    if (!guests.isEmpty())
        words << QStringLiteral("--addtag") << QStringLiteral("pve-vm-%1").arg(guests.first());
    // What is written to it proves it.
    return commandStep(Message::tr("Make %1 again, which only %2 had", {job.volume, job.on.text()}),
                       job.on, repairCommand("lvcreate", words << job.volume.section(u'/', 0, 0)));
}

// Under a guest that runs it would be its ruin.
Condition seesNobodyOn(const QString &volume, const SplitBrain &brain)
{
    return [=](const ClusterSnapshot &now) -> Expected<void> {
        const QList<int> guests = ownersOf(volume, brain.use);
        for (const NodeName &node : nodesOf(now)) {
            const std::optional<QList<int>> running
                = runningOn(now.machines.value(node), brain.use);
            if (!running)
                return untold(Message::tr("not known: which guests run on %1", {node.text()}));
            for (const int id : guests) {
                if (running->contains(id))
                    return unseen(Message::tr("Guest %1 runs on %2: its volume %3 is left as it is",
                                              {QString::number(id), node.text(), volume}));
            }
        }
        return {};
    };
}
} // namespace

QString unusedFile(const QString &file, const QStringList &used)
{
    QString name = file;
    for (int next = 2; used.contains(name); ++next)
        name = QStringLiteral("%1-%2.raw").arg(file.chopped(4)).arg(next);
    return name;
}

QString copyFile(const SplitBrainRepair &repair, const NodeName &node, const SplitVolume &volume)
{
    const QString &chosen = repair.wish.saveFolder;
    return unusedFile(QStringLiteral("%1/%2-%3-%4.raw")
                          .arg(chosen.endsWith(u'/') ? chosen.chopped(1) : chosen,
                               repair.resource().text(), node.text(),
                               volume.path().replace(u'/', u'-')),
                      repair.wish.past.files);
}

Step findDiskStep(const SplitBrainRepair &repair, const SplitVolume &volume)
{
    const NodeName on = repair.victim.node;
    const Command show
        = repairCommand("drbdsetup", {QStringLiteral("show"), repair.resource().text()});
    const auto sizeOf = [](const QString &device) {
        return repairCommand("blockdev", {QStringLiteral("--getsize64"), device});
    };
    const StepInfo info{Message::tr("Find the DISK below %1 on %2", {volume.name, on.text()}),
                        previewOf(show) + u'\n' + previewOf(sizeOf(anyDisk))};
    return lookStep(info, [=, disks = repair.disks](Shell &shell) -> Expected<void> {
        const Expected<CommandOutput> shown = ran(shell, on, show);
        const QString device
            = shown ? diskBelow(volume.name.sliced(4).toInt(), shown->out) : QString();
        const Expected<CommandOutput> size
            = device.isEmpty() ? shown : ran(shell, on, sizeOf(device));
        if (!size)
            return tl::unexpected(size.error());
        const Bytes bytes{size->out.trimmed().toLongLong()};
        if (device.isEmpty() || bytes.value <= 0)
            return refused(
                Message::tr("%1 does not tell which disk lies below %2", {on.text(), volume.name}),
                QString::fromUtf8(size->out));
        disks->insert(volume.path(), {device, bytes});
        return {};
    });
}

// A Secondary cannot be opened, but nobody writes to its disk while it is not connected.
Step saveDiskStep(const SplitBrainRepair &repair, const SplitVolume &volume)
{
    const CopyJob planned{repair.victim.node, volume.path(), volume.size,
                          copyFile(repair, repair.victim.node, volume), anyDisk};
    const auto found = [planned, disks = repair.disks] {
        const DiskBelow disk = disks->value(planned.volume);
        return CopyJob{planned.on, planned.volume, disk.size, planned.file, disk.device};
    };
    return {{Message::tr("Copy the DISK below %1 to %2", {planned.volume, planned.file}),
             previewOfAll(planned, savePart), copyTakes},
            [found, resource = repair.resource(), mark = repair.mark](Shell &shell) {
                takeMark(shell, found().on, resource, *mark);
                return copyAll(shell, found(), savePart);
            },
            [found](Shell &shell) { return seesCopySize(shell, found()); }};
}

std::vector<Step> saveSteps(const SplitBrainRepair &repair, const SplitVolume &volume)
{
    const CopyJob job{repair.victim.node, volume.path(), volume.size,
                      copyFile(repair, repair.victim.node, volume)};
    std::vector<Step> steps{openVolumeStep(job.on, job.volume), volumeCopyStep(job)};
    steps.front().execute = [on = job.on, resource = repair.resource(), mark = repair.mark,
                             activate = steps.front().execute](Shell &shell) {
        takeMark(shell, on, resource, *mark);
        return activate(shell);
    };
    return steps;
}

namespace
{
// Whoever started it did not know of the repair; nothing can keep a guest from being started.
Expected<void> metGuest(const CopyJob &job)
{
    return unseen(Message::tr("The guest of %1 was started while %2 was written back to it: its "
                              "disk is a mixture of both. Stop it, then finish the repair",
                              {job.volume, job.file}));
}
} // namespace

std::vector<Step> writeBackSteps(const SplitBrainRepair &repair, const VolumeReturn &wanted)
{
    const CopyJob job{wanted.on, wanted.volume, wanted.size, wanted.file};
    std::vector<Step> steps{wanted.gone ? makeStep(job, ownersOf(job.volume, repair.brain.use))
                                        : openVolumeStep(job.on, job.volume)};
    if (!wanted.aside.isEmpty())
        steps.push_back(volumeCopyStep({job.on, job.volume, job.size, wanted.aside}));
    const auto write = [job, free = seesNobodyOn(job.volume, repair.brain)](Shell &shell) {
        const auto stillFree = [&]() -> Expected<void> {
            const Expected<void> seen = confirmCondition(shell, free);
            return seen || seen.error().kind != ErrorKind::Stale ? seen : metGuest(job);
        };
        return confirmCondition(shell, free)
            .and_then([&] { return seesCopySize(shell, job); })
            .and_then([&] { return copyAll(shell, job, writePart, stillFree); });
    };
    Command compare = repairCommand("cmp", {QStringLiteral("--"), job.file, job.device()});
    compare.timeout = copyTakes;
    steps.push_back({{.title = Message::tr("Write %1 back to %2", {job.file, job.volume}),
                      .preview = previewOfAll(job, writePart),
                      .timeout = copyTakes,
                      .pointOfNoReturn = true},
                     write,
                     [job, compare](Shell &shell) { return executed(shell, job.on, compare); }});
    return steps;
}

QList<SplitVolume> savedOf(const SplitSide &victim, const SplitBrainWish &wish)
{
    QList<SplitVolume> saved = victim.mustSave.value_or(QList<SplitVolume>());
    saved.removeIf([&](const SplitVolume &one) { return wish.giveUp.contains(one.path()); });
    for (const SplitVolume &volume : victim.volumes.value_or(QList<SplitVolume>())) {
        if (wish.save.contains(volume.path()) && !saved.contains(volume))
            saved << volume;
    }
    return saved;
}
} // namespace Core
