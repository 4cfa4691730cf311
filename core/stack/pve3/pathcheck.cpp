// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/pathcheck.h"

#include "core/action/configuration/confsafestate.h"
#include "core/action/steps/steps.h"
#include "core/clusterconf/lintstartup.h"

namespace Core
{
namespace
{
// corosync reads exactly 128 bytes of a key, and opens a log for appending.
Command fileCheckCommand(const StartupFile &file, const QString &root)
{
    constexpr auto key
        = R"sh([ -f "$1" ] && [ "$(wc -c <"$1")" -ge 128 ] && head -c 128 "$1" | sha256sum)sh";
    constexpr auto log
        = R"([ ! -d "$1" ] && { [ -w "$1" ] || { [ ! -e "$1" ] && [ -w "${1%/*}/" ]; }; })";
    return shellCommand(file.use == StartupFile::Use::Key ? key : log, {root + file.path});
}

Message unusableFileText(const StartupFile &file, const NodeName &node)
{
    if (file.use == StartupFile::Use::Key)
        return Message::tr("cman would not start on %1: the key %2 is missing or shorter than 128 "
                           "bytes. Copy the key to that node first",
                           {node.text(), file.path});
    return Message::tr("cman would not start on %1: the log file %2 cannot be written. Create its "
                       "folder or choose another path",
                       {node.text(), file.path});
}

Expected<void> checkStartupFileOnNodes(Shell &shell, const StartupFile &file,
                                       const QList<NodeName> &nodes,
                                       const QHash<NodeName, QString> &roots)
{
    QByteArray firstSum;
    for (const NodeName &node : nodes) {
        const Expected<CommandOutput> output
            = shell.run(node, fileCheckCommand(file, roots.value(node)));
        if (!output)
            return tl::unexpected(output.error());
        if (output->exitCode != 0)
            return refused(unusableFileText(file, node));
        if (node == nodes.first())
            firstSum = output->out;
        if (output->out != firstSum)
            return refused(Message::tr("%1 differs between %2 and %3, so the nodes would be unable "
                                       "to communicate. Copy the same key to all nodes",
                                       {file.path, nodes.first().text(), node.text()}));
    }
    return {};
}
} // namespace

void addPathCheck(ActionPlan &plan, const QByteArray &text,
                  const QHash<NodeName, QString> &rootPrefixes, const ClusterSnapshot &snapshot)
{
    const QList<StartupFile> files
        = Document::fromBytes(text).map(startupFiles).value_or(QList<StartupFile>());
    if (files.isEmpty())
        return;
    QList<NodeName> nodes = nodesOf(snapshot);
    nodes.removeIf([&snapshot](const NodeName &node) {
        return !isMachineReachable(machineOf(snapshot, node));
    });
    QStringList commands;
    for (const StartupFile &file : files)
        commands << previewOf(fileCheckCommand(file, {}));
    plan.steps.push_back(readOnlyStep({.title = Message::tr("Check the key and log files on %1",
                                                            {listOf(nodes, &NodeName::text)}),
                                       .copies = CopyEffects::none(),
                                       .preview = commands.join(u'\n'),
                                       .safeState = unchangedConfigState()},
                                      [files, nodes, rootPrefixes](Shell &shell) -> Expected<void> {
                                          for (const StartupFile &file : files) {
                                              if (Expected<void> usable = checkStartupFileOnNodes(
                                                      shell, file, nodes, rootPrefixes);
                                                  !usable)
                                                  return usable;
                                          }
                                          return {};
                                      }));
}
} // namespace Core
