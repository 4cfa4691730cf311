// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/corosyncactivationsteps.h"

#include "core/action/configuration/confsafestate.h"
#include "core/action/configuration/nodeconffile.h"
#include "core/parse/cursor.h"
#include "core/stack/corosync/corosyncactivationchecks.h"
#include "core/stack/corosync/corosyncrestart.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto reloadTimeout = 60s;

QString pathOn(const CorosyncDraft &draft, const NodeName &node, const QString &path)
{
    return draft.request.rootPrefixes.value(node) + path;
}

Step checkFileUnchangedStep(const CorosyncDraft &draft, const NodeName &node)
{
    const QString path = pathOn(draft, node, draft.files.committed);
    const std::optional<ConfigFile> &file = machineOf(draft.snapshot, node).configFile.value;
    const QByteArrayList expected{file ? file->sha256 : QByteArray(), sha256Of(draft.request.text)};
    const StepInfo info{Message::tr("Check that the files on %1 are unchanged", {node.text()}),
                        CopyEffects::none(), QStringLiteral("sha256sum ") + path};
    return readOnlyStep(info, [=](Shell &on) -> Expected<void> {
        const Expected<QByteArray> sum = fileChecksumOn(on, node, path);
        if (!sum)
            return tl::unexpected(sum.error());
        if (expected.contains(*sum)) // the new file from an earlier attempt is accepted too
            return {};
        return conditionNotMetError(Message::tr(
            "%1 on %2 has been modified by someone else since it was opened. Nothing was written",
            {path, node.text()}));
    });
}

// An older corosync takes the path only from its environment.
constexpr auto tryScript = R"(umask 077; cat >"$1.binome" || exit
told=$(corosync -t -c "$1.binome" 2>&1); code=$?
case $told in *"invalid option"*)
 told=$(COROSYNC_MAIN_CONFIG_FILE=$1.binome corosync -t 2>&1); code=$?;;
esac
if [ $code = 0 ]; then exec mv -f "$1.binome" "$1"; fi
rm -f "$1.binome"
printf '%s\n' "$told" >&2
exit $code)";

// Tests the file outside /etc/pve, where every write would be copied to all nodes.
Step testConfigStep(const CorosyncDraft &draft, const NodeName &node)
{
    const QString path = pathOn(draft, node, draft.files.local) + QStringLiteral(".new");
    Command command = shellCommand(tryScript, {path}, draft.request.text);
    command.shownAs = QStringLiteral("corosync -t -c ") + path;
    Step step
        = fileStep({.title = Message::tr("Test the new file with corosync on %1", {node.text()}),
                    .copies = CopyEffects::none(),
                    .leftOnCancel = Message::tr(
                        "The test file %1 may remain on %2. It is unused and can be deleted",
                        {path, node.text()})},
                   command,
                   {node, path, sha256Of(draft.request.text),
                    Message::tr("%1 on %2 does not match the data written", {path, node.text()})},
                   FileCheck::Once);
    step.execute = [=](Shell &on) -> Expected<void> {
        const Expected<CommandOutput> output = on.run(node, command);
        if (!output)
            return tl::unexpected(output.error());
        if (output->exitCode == 0)
            return {};
        const QByteArray errorText = output->err.trimmed();
        return failure(ErrorKind::CommandFailed,
                       Message::tr("%1 rejected the file: %2",
                                   {node.text(), excerpt(errorText.split('\n').constLast())}),
                       QString::fromUtf8(errorText));
    };
    return step;
}

// The old file is kept as a backup in case corosync no longer starts. The second copy gives the new
// file the owner and mode of the old one.
constexpr auto placeScript = R"(cp -p "$2" "$4" 2>/dev/null
cp -p "$2" "$3" 2>/dev/null
cat "$1" >"$3" && mv -f "$3" "$2" && rm -f "$1")";

Step installConfigStep(const CorosyncDraft &draft, const NodeName &node)
{
    const QString tested = pathOn(draft, node, draft.files.local) + QStringLiteral(".new");
    const QString path = pathOn(draft, node, draft.files.committed);
    const QString tempPath = path + QStringLiteral(".binome");
    Command command
        = shellCommand(placeScript,
                       {tested, path, tempPath,
                        pathOn(draft, node, draft.files.local) + QStringLiteral(".before")});
    command.shownAs = QStringLiteral("mv %1 %2").arg(tested, path);
    return fileStep({.title = Message::tr("Install the new file on %1", {node.text()}),
                     .copies = CopyEffects::none(),
                     .timeout = reloadTimeout,
                     .pointOfNoReturn = true},
                    command, {node, path, sha256Of(draft.request.text)}, FileCheck::UntilSeen);
}

Expected<void> restoreFile(Shell &on, const ExpectedFile &previous, const QByteArray &installed)
{
    const Command restore = shellCommand(
        R"(cp -p "$1.before" "$1.binome" && mv -f "$1.binome" "$1")", {previous.path});
    return fileChecksumOn(on, previous.node, previous.path)
        .and_then([&](const QByteArray &sum) {
            return sum == installed && sum != previous.sha256
                ? runExpectingSuccess(on, previous.node, restore)
                : Expected<void>();
        })
        .and_then([&] {
            return verifyFileChecksum(on, previous.node, previous.path, previous.sha256,
                                      previous.otherwise);
        });
}

// Nothing has been reloaded yet. A node that kept the new file would load it alone at its next
// start.
Step withFileRollback(Step step, const CorosyncDraft &draft)
{
    step.info.safeState = {Message::tr("every node has its previous corosync.conf"),
                           QStringLiteral("cp -p %1.before %1").arg(draft.files.local)};
    QList<ExpectedFile> previous;
    for (const NodeName &node : draft.writers)
        previous.append(
            {node, pathOn(draft, node, draft.files.local),
             machineOf(draft.snapshot, node).configFile.value.value_or(ConfigFile()).sha256,
             Message::tr("The previous corosync.conf was not restored on %1", {node.text()})});
    step.recover = [previous, installed = sha256Of(draft.request.text)](Shell &on) {
        Expected<void> result;
        for (const ExpectedFile &file : previous) {
            const Expected<void> restored = restoreFile(on, file, installed);
            if (result)
                result = restored;
        }
        return result;
    };
    return step;
}

SafeState rolledBackSafeState(const CorosyncDraft &draft)
{
    if (const std::optional<quint32> version = corosyncVersion(draft.running))
        return {Message::tr("all nodes run the previous configuration"),
                QStringLiteral("binomectl conf CLUSTER rollback %1").arg(*version)};
    return {Message::tr("all nodes run the previous configuration. Run the command on each node"),
            QStringLiteral("cp %1.before %2 && corosync-cfgtool -R")
                .arg(draft.files.local, draft.files.committed)};
}

// One reload makes every corosync in the cluster reread its own file.
Step reloadStep(const NodeName &node)
{
    return commandStep({.title = Message::tr("Reload the corosync configuration on all nodes"),
                        .copies = CopyEffects::none(),
                        .timeout = reloadTimeout,
                        .pointOfNoReturn = true},
                       node,
                       {.program = QStringLiteral("corosync-cfgtool"),
                        .arguments = {QStringLiteral("-R")},
                        .timeout = reloadTimeout},
                       [](const ClusterSnapshot &) { return Expected<void>(); });
}
} // namespace

void addActivationSteps(CorosyncDraft &draft)
{
    draft.add(nodeCheckStep(draft));
    for (const NodeName &node : std::as_const(draft.writers)) {
        draft.add(checkFileUnchangedStep(draft, node));
        draft.add(testConfigStep(draft, node));
    }
    draft.add(saveStartupCopySteps(draft.request, draft.members, corosyncDaemons()));
    fillSafeStates(draft.plan.steps, unchangedConfigState());
    for (const NodeName &node : std::as_const(draft.writers))
        draft.add(draft.shared ? installConfigStep(draft, node)
                               : withFileRollback(installConfigStep(draft, node), draft));
    if (!draft.shared && !draft.members.isEmpty())
        draft.add(reloadStep(draft.members.first()));
    addVerificationSteps(draft);
    fillSafeStates(draft.plan.steps, rolledBackSafeState(draft));
}
} // namespace Core
