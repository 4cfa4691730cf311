// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/setupsteps.h"

#include "core/action/configuration/nodeconffile.h"
#include "core/base/linediff.h"
#include "core/base/nodescript.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
constexpr auto installScript = R"(export DEBIAN_FRONTEND=noninteractive
apt-get -qq update
apt-get -q -y -o Dpkg::Use-Pty=0 -o DPkg::Lock::Timeout=600 --no-install-recommends \
  --no-upgrade --no-remove install "$@")";

// An installation from a cancelled run may still hold the lock, and only apt can wait for it.
constexpr auto finishInstallScript = R"(export DEBIAN_FRONTEND=noninteractive
dpkg --force-confold --configure -a ||
  apt-get -q -y -o DPkg::Lock::Timeout=600 --no-remove --fix-broken install)";

// Configuring or upgrading one of these packages restarts its service.
constexpr auto restartsClusterScript = R"(apt-get -qq update
{ dpkg --audit; apt-get -s --no-install-recommends --no-upgrade install "$@"; } |
  grep -E '^( |Inst |Conf )(corosync|pacemaker) ')";

constexpr auto installedScript = R"sh([ -z "$(dpkg --audit)" ] || exit
for program; do command -v "$program" || exit; done)sh";

// The checksum catches input that was cut short by a lost connection. The temporary name starts
// with a dot, so that tools that read the whole folder ignore it.
constexpr auto writeScript = R"sh(mkdir -p "${1%/*}" || exit
new=$(mktemp "${1%/*}/.binome.XXXXXX") || exit
trap 'rm -f "$new"' EXIT
trap 'exit 1' HUP INT PIPE TERM
read -r sum && cat >"$new" && echo "$sum  $new" | sha256sum -c --status &&
  chmod "$2" "$new" && flush "$new" && mv -f "$new" "$1")sh";

// redacted() masks the value after "secret=".
constexpr auto readSecretScript
    = R"sh(test -s "$1" && printf 'secret=%s\n' "$(base64 <"$1" | tr -d '\n')")sh";

Expected<void> checkInstallRestartsNoService(Shell &shell, const NodeName &machine,
                                             const QStringList &packages)
{
    Command command = visibleScript(restartsClusterScript, packages);
    command.timeout = 10min;
    const Expected<CommandOutput> output = shell.run(machine, command);
    if (!output)
        return tl::unexpected(output.error());
    if (output->exitCode == 1)
        return {};
    return refused(Message::tr("Installing packages on %1 would restart corosync or Pacemaker. "
                               "Put the node in standby and update it first.",
                               {machine.text()}),
                   QString::fromUtf8(output->out));
}
} // namespace

QList<Package> missingPackages(const MachineSurvey &survey, const QList<Package> &required)
{
    QList<Package> missing = required;
    if (!survey.has("unfinished-packages"))
        missing.removeIf(
            [&](const Package &package) { return survey.hasProgram(package.program); });
    return missing;
}

StepInfo installationInfo(const Message &title, std::chrono::seconds timeout)
{
    return {.title = title,
            .copies = CopyEffects::none(),
            .timeout = timeout,
            .runsUnattended = true,
            .leftOnCancel
            = Message::tr("Cancelling does not interrupt a package installation: it "
                          "finishes on the machine. Apply the stage again to continue.")};
}

Step installStep(const NodeName &machine, const QList<Package> &packages,
                 const MachineSurvey &survey)
{
    QStringList names;
    QStringList programs;
    for (const Package &package : packages) {
        names << QString::fromLatin1(package.name);
        programs << QString::fromLatin1(package.program);
    }
    QList<MachineCommand> commands;
    if (survey.has("unfinished-packages"))
        commands.append({machine, detachedCommand(visibleScript(finishInstallScript))});
    commands.append({machine, detachedCommand(visibleScript(installScript, names))});
    commands.last().command.outputCap = 4 * 1024 * 1024;
    const StateTest installed{
        machine, visibleScript(installedScript, programs),
        Message::tr("The installation on %1 is incomplete. Run this stage again to finish it.",
                    {machine.text()})};
    Step step = stepWithStateTests(
        installationInfo(Message::tr("Install packages on %1", {machine.text()}), 30min), commands,
        {});
    step.info.mayBeginEarly = true;
    const bool inService
        = survey.has("stored-resources") || (survey.quorum && survey.quorum->nodes.size() > 1);
    step.execute = [=, install = step.execute](Shell &shell) {
        shell.allowNextStep();
        const Expected<void> safe
            = inService ? checkInstallRestartsNoService(shell, machine, names) : Expected<void>();
        return safe ? install(shell) : safe;
    };
    step.verify = [installed](Shell &shell) { return awaitTests(shell, {installed}, 10s); };
    return step;
}

std::vector<Step> installSteps(const SetupState &state, const QList<Package> &required)
{
    std::vector<Step> steps;
    for (const NodeName &node : state.spec.nodeNames()) {
        const MachineSurvey &survey = state.of(node);
        if (const QList<Package> missing = missingPackages(survey, required); !missing.isEmpty())
            steps.push_back(installStep(node, missing, survey));
    }
    return steps;
}

Command writeCommand(const NewFile &file)
{
    const QByteArray script = nodeScript(u"flush.sh"_s).toUtf8() + writeScript;
    Command command = shellCommand(script.constData(), {file.path, file.mode},
                                   sha256Of(file.content) + '\n' + file.content);
    command.shownAs = previewOf(
        commandLine({u"install"_s, u"-D"_s, u"-m"_s, file.mode, u"/dev/stdin"_s, file.path}));
    return command;
}

Step writeStep(const NewFile &file, const QByteArray &before)
{
    const Command command = writeCommand(file);
    Step step = fileStep({.title = Message::tr("Write %1 on %2", {file.path, file.on.text()}),
                          .copies = CopyEffects::none()},
                         command, {file.on, file.path, sha256Of(file.content)}, FileCheck::Once);
    step.info.preview
        = previewOn(file.on, command) + u'\n' + fileDiff(file.path, before, file.content);
    return step;
}

QString fileDiff(const QString &path, const QByteArray &before, const QByteArray &after)
{
    const QString oldText = QString::fromUtf8(before);
    const QString newText = QString::fromUtf8(after);
    const QList<QStringView> oldLines = linesOf(oldText);
    const QList<QStringView> newLines = linesOf(newText);
    QStringList lines{u"+++ "_s + path};
    // corosync.conf can hold the cluster's key itself.
    const auto add = [&lines](const QString &sign, QStringView line) {
        lines << sign + (line.trimmed().startsWith(u"key:") ? u"key: ***"_s : line.toString());
    };
    for (const LineHunk &hunk : lineDiff(oldText, newText)) {
        for (const QStringView line : oldLines.mid(hunk.before, hunk.beforeCount))
            add(u"- "_s, line);
        for (const QStringView line : newLines.mid(hunk.after, hunk.afterCount))
            add(u"+ "_s, line);
    }
    return lines.join(u'\n');
}

Expected<QByteArray> readSecretFile(Shell &shell, const NodeName &machine, const QString &path)
{
    Command command = shellCommand(readSecretScript, {path});
    command.shownAs = previewOf(commandLine({u"cat"_s, path}));
    return runChecked(shell, machine, command).map([](const CommandOutput &output) {
        return QByteArray::fromBase64(output.out.mid(output.out.indexOf('=') + 1));
    });
}
} // namespace Core
