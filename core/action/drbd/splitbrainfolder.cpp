// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/drbd/splitbrainfolder.h"

#include "core/action/drbd/splitbrainsaving.h"
#include "core/action/drbd/splitbrainvolumes.h"

#include <algorithm>

namespace Core
{
namespace
{
// The last line of `df -P -k`: "/dev/sda3 1024-blocks Used Available Capacity Mounted-on".
struct FolderDisk {
    QString device;
    qint64 free = 0; // bytes
};
std::optional<FolderDisk> diskIn(const QByteArray &df)
{
    const QList<QByteArray> lines = df.trimmed().split('\n');
    const QList<QByteArray> words = lines.last().simplified().split(' ');
    bool ok = false;
    const qint64 kib = words.value(3).toLongLong(&ok);
    if (!ok || lines.size() < 2 || kib < 0 || kib >= (1LL << 50))
        return std::nullopt;
    return FolderDisk{QString::fromUtf8(words.first()), kib * 1024};
}

// A copy on the resource itself would be thrown away with the rest. The device mapper doubles the
// hyphens of a group's name.
bool liesOn(const QString &device, const NodeName &node, const SplitBrain &brain)
{
    if (device == QStringLiteral("/dev/") + deviceOn(node, brain))
        return true;
    return std::ranges::any_of(brain.use.groups, [&device](QString group) {
        return device.startsWith(QStringLiteral("/dev/%1/").arg(group))
            || device.startsWith(
                QStringLiteral("/dev/mapper/%1-").arg(group.replace(u'-', QStringLiteral("--"))));
    });
}

// What comes into one folder of one node.
struct FolderNeed {
    NodeName on;
    QString folder;
    QStringList files;
    Bytes room;
    SplitBrain brain;
    std::shared_ptr<const QMap<QString, DiskBelow>>
        disks; // that were found by then: they come on top
};

QList<FolderNeed> needsOf(const SplitBrainRepair &repair)
{
    QList<FolderNeed> needs;
    const auto add = [&](const NodeName &on, const QString &file, Bytes size) {
        const QString folder = file.section(u'/', 0, -2);
        auto need = std::find_if(needs.begin(), needs.end(), [&](const FolderNeed &one) {
            return one.on == on && one.folder == folder;
        });
        if (need == needs.end())
            need = needs.insert(needs.end(), {on, folder, {}, {}, repair.brain, repair.disks});
        need->files << file;
        need->room.value += size.value;
    };
    for (const SplitVolume &volume : repair.saved)
        add(repair.victim.node, copyFile(repair, repair.victim.node, volume),
            repair.brain.whole ? Bytes() : volume.size);
    for (const VolumeReturn &one : repair.returns) {
        if (!one.aside.isEmpty())
            add(one.on, one.aside, one.size);
    }
    return needs;
}

Expected<void> takes(const FolderNeed &need, const QByteArray &df)
{
    const std::optional<FolderDisk> disk = diskIn(df);
    if (disk && liesOn(disk->device, need.on, need.brain))
        return refused(Message::tr("%1 on %2 lies on %3 itself, whose changes are overwritten: "
                                   "choose a folder on another disk",
                                   {need.folder, need.on.text(), need.brain.resource.text()}));
    Bytes room = need.room;
    for (const DiskBelow &below : *need.disks)
        room.value += below.size.value;
    if (!disk || disk->free < room.value)
        return refused(Message::tr("Not enough room there: %1 are needed, %2 are free",
                                   {room, Bytes{disk ? disk->free : 0}}),
                       QString::fromUtf8(df));
    return {};
}

// Asked by name: everything else that lies in the folder is nobody's business here.
Command absenceOf(const QString &file)
{
    return repairCommand("test", {QStringLiteral("!"), QStringLiteral("-e"), file});
}

Expected<void> seesNoFile(Shell &shell, const FolderNeed &need)
{
    for (const QString &file : need.files) {
        const Expected<CommandOutput> absent = shell.run(need.on, absenceOf(file));
        if (!absent)
            return tl::unexpected(absent.error());
        if (absent->exitCode != 0)
            return refused(Message::tr("%1 on %2 is there already, from an earlier repair: choose "
                                       "another folder, or move it away",
                                       {file, need.on.text()}));
    }
    return {};
}

Step folderStep(const FolderNeed &need)
{
    const QString inside = need.folder + QStringLiteral("/.");
    const Command writes = repairCommand("test", {QStringLiteral("-w"), inside});
    const Command room = repairCommand(
        "df", {QStringLiteral("-P"), QStringLiteral("-k"), QStringLiteral("--"), need.folder});
    QStringList previews{previewOf(writes), previewOf(room)};
    for (const QString &file : need.files)
        previews << previewOf(absenceOf(file));
    const StepInfo info{Message::tr("Look for room in %1 on %2", {need.folder, need.on.text()}),
                        previews.join(u'\n')};
    return lookStep(info, [=](Shell &shell) -> Expected<void> {
        const Expected<CommandOutput> may = shell.run(need.on, writes);
        if (!may)
            return tl::unexpected(may.error());
        if (may->exitCode != 0)
            return refused(Message::tr("There is no folder %1 on %2 that can be written to: make "
                                       "it, or choose another",
                                       {need.folder, need.on.text()}),
                           QString::fromUtf8(may->err));
        const Expected<CommandOutput> df = ran(shell, need.on, room);
        if (!df)
            return tl::unexpected(df.error());
        return takes(need, df->out).and_then([&] { return seesNoFile(shell, need); });
    });
}
} // namespace

std::vector<Step> folderSteps(const SplitBrainRepair &repair)
{
    std::vector<Step> steps;
    for (const FolderNeed &need : needsOf(repair))
        steps.push_back(folderStep(need));
    return steps;
}
} // namespace Core
