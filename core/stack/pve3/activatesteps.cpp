// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/activatesteps.h"

#include "core/action/configuration/confsafestate.h"
#include "core/action/configuration/nodeconffile.h"
#include "core/stack/pve3/clusterconffile.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto apiTimeout = 60s; // Perl, locks, and the rename through pmxcfs
constexpr auto memberUpdateTimeout = 60s; // pmxcfs copies the file, cman announces the version

ConfPaths confPathsOf(const ActivationTarget &target, const NodeName &node)
{
    return ConfPaths(target.request.rootPrefixes.value(node));
}

Step checkFilesUnchangedStep(const ActivationTarget &target)
{
    const ConfPaths files = confPathsOf(target, target.node);
    const StepInfo info{
        Message::tr("Check that the files on %1 are unchanged", {target.node.text()}),
        CopyEffects::none(), QStringLiteral("sha256sum ") + files.committed + u' ' + files.pending};
    const Message changed = Message::tr(
        "%1 on %2 has been modified by someone else since it was opened. Nothing was written",
        {files.committed, target.node.text()});
    const Message pending
        = Message::tr("%1 on %2 contains someone else's pending change. Nothing was written",
                      {files.pending, target.node.text()});
    // A file left by our own cancelled attempt is harmless.
    const QByteArrayList harmless{target.request.pendingSha256, sha256Of(target.request.text)};
    const auto unchanged = [=, node = target.node,
                            opened = target.request.openedSha256](Shell &on) -> Expected<void> {
        if (const Expected<void> same
            = verifyFileChecksum(on, node, files.committed, opened, changed);
            !same)
            return same;
        const Expected<QByteArray> waiting = fileChecksumOn(on, node, files.pending);
        if (!waiting)
            return tl::unexpected(waiting.error());
        return harmless.contains(*waiting) ? Expected<void>() : conditionNotMetError(pending);
    };
    return readOnlyStep(info, unchanged);
}

// Writes a temporary file and renames it, because pmxcfs sends every write to the other nodes.
Step writeStep(const ActivationTarget &target)
{
    const ConfPaths files = confPathsOf(target, target.node);
    return fileStep(
        {.title = Message::tr("Write version %1 to cluster.conf.new", {qint64(target.version)}),
         .copies = CopyEffects::none(),
         .leftOnCancel
         = Message::tr("%1 may remain on %2 as a pending change. Activate it or delete it",
                       {files.pending, target.node.text()})},
        shellCommand("cat > \"$1\" && mv -f \"$1\" \"$2\"", {files.written, files.pending},
                     target.request.text),
        {target.node, files.pending, sha256Of(target.request.text),
         Message::tr("%1 on %2 does not match the data written",
                     {files.pending, target.node.text()})},
        FileCheck::Once);
}

Step validateStep(const ActivationTarget &target)
{
    const ConfPaths files = confPathsOf(target, target.node);
    const QByteArray sum = sha256Of(target.request.text);
    Step step = fileStep(
        {.title = Message::tr("Validate the file on %1", {listOf(target.members, &NodeName::text)}),
         .copies = CopyEffects::none()},
        confValidationCommand(files.pending),
        {target.node, files.pending, sum,
         Message::tr("%1 on %2 was replaced in the meantime", {files.pending, target.node.text()})},
        FileCheck::Once);
    // Each node looks up its own name and addresses in the file.
    step.execute = [=, node = target.node, members = target.members,
                    roots = target.request.rootPrefixes](Shell &on) -> Expected<void> {
        Expected<void> valid;
        for (const NodeName &member : members) {
            if (valid)
                valid = validateConfOn(on, member, ConfPaths(roots.value(member)).pending);
        }
        // Remove the invalid file if it is still ours, so that it is not activated by accident.
        if (!valid && fileChecksumOn(on, node, files.pending) == Expected<QByteArray>(sum))
            static_cast<void>(on.run(node, shellCommand("rm -f \"$1\"", {files.pending})));
        return valid;
    };
    return step;
}

Step activateStep(const ActivationTarget &target)
{
    const ConfPaths files = confPathsOf(target, target.node);
    return fileStep(
        {.title = Message::tr("Activate version %1", {qint64(target.version)}),
         .copies = CopyEffects::none(),
         .timeout = apiTimeout,
         .pointOfNoReturn = true,
         .safeState = {Message::tr("the cluster runs either its previous configuration or version "
                                   "%1. The configuration history shows which",
                                   {qint64(target.version)})}},
        {.program = QStringLiteral("pvesh"),
         .arguments = {QStringLiteral("create"), QStringLiteral("/cluster/ha/changes")},
         .timeout = apiTimeout},
        {target.node, files.committed, sha256Of(target.request.text)}, FileCheck::UntilSeen);
}

Step verifyMemberVersionStep(const ActivationTarget &target, const NodeName &node)
{
    const QString path = confPathsOf(target, node).local;
    const Message otherwise = Message::tr(
        "pmxcfs did not update %1 on %2. Check the syslog on that node", {path, node.text()});
    const auto checkMemberVersion
        = [=, version = int(target.version), sum = sha256Of(target.request.text)](Shell &on) {
              return verifyFileChecksum(on, node, path, sum, otherwise).and_then([&] {
                  return checkRunningConfVersion(on, node, version);
              });
          };
    return watchStep(
        {.title = Message::tr("Check that %1 has received and loaded version %2",
                              {node.text(), qint64(target.version)}),
         .copies = CopyEffects::none(),
         .preview = QStringLiteral("sha256sum ") + path + QStringLiteral("; cman_tool version"),
         .timeout = memberUpdateTimeout,
         .mayStopWatching = true,
         .safeState
         = {Message::tr("%1 runs version %2. Run the command on %1",
                        {node.text(), qint64(target.version)}),
            QStringLiteral(
                "cp /etc/pve/cluster.conf /etc/cluster/cluster.conf && cman_tool version -r -S")}},
        [=](Shell &on) { return retryUntilTimeout(on, [&] { return checkMemberVersion(on); }); });
}
} // namespace

std::vector<Step> activationSteps(const ActivationTarget &target)
{
    std::vector<Step> steps{checkFilesUnchangedStep(target), writeStep(target),
                            validateStep(target)};
    append(steps, saveStartupCopySteps(target.request, target.members, cmanDaemons()));
    fillSafeStates(steps, unchangedConfigState());
    steps.push_back(activateStep(target));
    for (const NodeName &node : target.members)
        steps.push_back(verifyMemberVersionStep(target, node));
    return steps;
}
} // namespace Core
