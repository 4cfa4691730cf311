// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/copyfolder.h"

#include "core/base/nodescript.h"
#include "core/parse/df.h"

#include <QDir>
#include <QRegularExpression>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
bool isBelowAny(const QString &folder, const QStringList &parents)
{
    const QString path = QDir::cleanPath(folder) + u'/';
    return std::ranges::any_of(
        parents, [&path](const QString &parent) { return path.startsWith(parent + u'/'); });
}

// The device mapper doubles the hyphens in a group's name.
bool isReplicated(const QString &device, const FolderNeed &need)
{
    static const QRegularExpression drbdDevice(uR"(\A/dev/drbd\d+\z)"_s);
    return device.startsWith(u"/dev/drbd/") || device.contains(drbdDevice)
        || std::ranges::any_of(need.groups, [&device](QString group) {
               return device.startsWith(u"/dev/%1/"_s.arg(group))
                   || device.startsWith(u"/dev/mapper/%1-"_s.arg(group.replace(u'-', u"--"_s)));
           });
}

Message folderInRamText(const FolderNeed &need)
{
    return Message::tr("%1 on %2 is in RAM, so the copies would be lost at the next boot. Choose a "
                       "folder on a disk.",
                       {need.folder, need.node.text()});
}

Message folderOnDrbdText(const FolderNeed &need)
{
    return Message::tr("%1 on %2 is on a DRBD device, where a resync could overwrite the copies. "
                       "Choose a folder on another disk.",
                       {need.folder, need.node.text()});
}

// Returns an empty message if the file system is suitable.
Message fileSystemProblemText(const FileSystem &system, const FolderNeed &need)
{
    if (system.isInMemory())
        return folderInRamText(need);
    if (isReplicated(system.device, need))
        return folderOnDrbdText(need);
    if (system.free && *system.free < need.room)
        return Message::tr(
            "Not enough space in %1 on %2: %3 needed, %4 free on %5. Free some "
            "space or choose another folder.",
            {need.folder, need.node.text(), need.room, *system.free, system.mountPoint});
    return {};
}

Command writableCommand(const FolderNeed &need)
{
    return {u"test"_s, {u"-w"_s, need.folder + u"/."_s}};
}

Command dfCommand(const FolderNeed &need)
{
    return {u"df"_s, {u"-P"_s, u"-T"_s, u"-k"_s, u"--"_s, need.folder}};
}

Command underlyingDrbdCommand(const FileSystem &system)
{
    Command command = scriptCommand(nodeScript(u"drbd-below.sh"_s), {system.device, system.type});
    command.shownAs = u"ls /sys/class/block/DEVICE/slaves"_s;
    return command;
}

Command fileAbsentTestCommand(const QString &file)
{
    return {u"test"_s, {u"!"_s, u"-e"_s, file}};
}

Expected<void> runTestCommand(Shell &shell, const NodeName &node, const Command &test,
                              Message otherwise)
{
    const Expected<CommandOutput> output = shell.run(node, test);
    if (!output)
        return tl::unexpected(output.error());
    if (output->exitCode != 0)
        return refused(std::move(otherwise), QString::fromUtf8(output->err));
    return {};
}

Expected<void> checkFileSystem(Shell &shell, const FolderNeed &need)
{
    const Expected<FileSystems> rows
        = runChecked(shell, need.node, dfCommand(need)).and_then([](const CommandOutput &output) {
              return parseDf(output.out);
          });
    if (!rows)
        return tl::unexpected(rows.error());
    if (rows->isEmpty() || !rows->last().free)
        return refused(Message::tr("%1 does not report the free space in %2",
                                   {need.node.text(), need.folder}));
    const Message problem = fileSystemProblemText(rows->last(), need);
    if (!problem.isEmpty())
        return refused(problem);
    return runChecked(shell, need.node, underlyingDrbdCommand(rows->last()))
        .and_then([&need](const CommandOutput &output) {
            return output.out.contains("drbd") ? refused(folderOnDrbdText(need)) : Expected<void>();
        });
}

Expected<void> checkFolderOnNode(Shell &shell, const FolderNeed &need)
{
    Expected<void> tested
        = runTestCommand(
              shell, need.node, writableCommand(need),
              Message::tr("The folder %1 on %2 is missing or not writable. Create it or choose "
                          "another.",
                          {need.folder, need.node.text()}))
              .and_then([&] { return checkFileSystem(shell, need); })
              .and_then([&] { return checkOnlyRootWrites(shell, need.node, need.folder); });
    for (auto file = need.files.cbegin(); tested && file != need.files.cend(); ++file)
        tested = runTestCommand(
            shell, need.node, fileAbsentTestCommand(*file),
            Message::tr("%1 already exists on %2. Move the file or choose another folder.",
                        {*file, need.node.text()}));
    return tested;
}
} // namespace

const FileSystem *fileSystemFor(const FolderNeed &need, const ClusterSnapshot &snapshot)
{
    const FileSystems *systems = freshFact(snapshot, need.node, &Machine::fileSystems);
    return systems ? fileSystemOf(need.folder, *systems) : nullptr;
}

void checkFolder(ActionPlan &plan, const FolderNeed &need, const ClusterSnapshot &snapshot)
{
    const char *const id = "splitbrain.save"; // Blockers: splitbrain.save
    if (!need.folder.startsWith(u'/') || need.folder.contains(u'\n')
        || need.folder.split(u'/').contains(u".."_s))
        return block(plan, id, Message::tr("“%1” is not an absolute path", {need.folder}));
    if (isBelowAny(need.folder, {u"/dev"_s, u"/proc"_s, u"/sys"_s}))
        return block(plan, id, folderInRamText(need));
    FolderNeed withAllGroups = need;
    const Machine &machine = machineOf(snapshot, need.node);
    for (const PhysicalVolume &volume : machine.physicalVolumes.value.value_or(PhysicalVolumes())) {
        if (isReplicated(volume.device, need))
            withAllGroups.groups << volume.group;
    }
    const FileSystem *system = fileSystemFor(need, snapshot);
    if (const Message problem = system ? fileSystemProblemText(*system, withAllGroups) : Message();
        !problem.isEmpty())
        block(plan, id, problem);
}

Expected<void> checkOnlyRootWrites(Shell &shell, const NodeName &node, const QString &path)
{
    const Command command = trustedPathCommand(path);
    const Expected<CommandOutput> output = shell.run(node, command);
    if (output && output->exitCode != 0 && !output->out.isEmpty())
        return refused(
            Message::tr("Another account can change %1 on %2, and could replace a copy. Run “chown "
                        "root” and “chmod go-w” on it, or use another folder.",
                        {QString::fromUtf8(output->out).trimmed(), node.text()}));
    return checkExitStatus(node, command, output).map([](const CommandOutput &) {});
}

Step checkFolderStep(const FolderNeed &need, const std::function<Bytes()> &moreRoom)
{
    QStringList previews{previewOf(writableCommand(need)), previewOf(dfCommand(need)),
                         previewOf(underlyingDrbdCommand({})),
                         previewOf(trustedPathCommand(need.folder))};
    for (const QString &file : need.files)
        previews << previewOf(fileAbsentTestCommand(file));
    return readOnlyStep(
        {.title = Message::tr("Check the folder %1 on %2", {need.folder, need.node.text()}),
         .copies = CopyEffects::none(),
         .preview = previews.join(u'\n'),
         .timeout = std::chrono::minutes(2)},
        [need, moreRoom](Shell &shell) {
            FolderNeed measured = need;
            if (moreRoom)
                measured.room.value += moreRoom().value;
            return checkFolderOnNode(shell, measured);
        });
}
} // namespace Core
