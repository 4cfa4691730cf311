// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/rescuesteps.h"

#include "core/action/configuration/confsafestate.h"
#include "core/action/configuration/nodeconffile.h"
#include "core/action/steps/poweroffcheck.h"
#include "core/stack/pve3/activatesteps.h"
#include "core/stack/pve3/clusterconffile.h"

namespace Core
{
using namespace std::chrono_literals;

namespace
{
constexpr auto rescueStepTimeout = 60s;
constexpr auto cmanStartTimeout = 180s; // cman waits for quorum and for the fence domain

ConfPaths confPathsOf(const RescueTarget &target, const NodeName &node)
{
    return ConfPaths(target.request.rootPrefixes.value(node));
}

Command service(const char *name, const char *verb)
{
    return {QStringLiteral("service"), {QString::fromLatin1(name), QString::fromLatin1(verb)}};
}

// ---- without the cluster

// Validates a copy next to cman's file, which works without pmxcfs. A failure changes nothing.
Step validateStep(const RescueTarget &target)
{
    const NodeName node = target.request.node;
    const QString path = confPathsOf(target, node).local + QStringLiteral(".binome");
    const Command write = shellCommand("cat > \"$1\"", {path}, target.request.text);
    Step step
        = fileStep({.title = Message::tr("Validate the new file on %1", {node.text()}),
                    .copies = CopyEffects::none(),
                    .timeout = rescueStepTimeout},
                   write,
                   {node, path, sha256Of(target.request.text),
                    Message::tr("%1 on %2 does not match the data written", {path, node.text()})},
                   FileCheck::Once);
    step.info.preview += QStringLiteral("; ") + previewOf(confValidationCommand(path));
    step.execute = [=](Shell &on) -> Expected<void> {
        if (const Expected<void> written = runExpectingSuccess(on, node, write); !written)
            return written;
        const Expected<void> valid = validateConfOn(on, node, path);
        if (!valid)
            static_cast<void>(on.run(node, shellCommand("rm -f \"$1\"", {path})));
        return valid;
    };
    return step;
}

Step stopPmxcfsStep(const RescueTarget &target)
{
    const NodeName node = target.request.node;
    return fileStep(
        {.title = Message::tr("Stop pmxcfs on %1 (blocked waiting for quorum)", {node.text()}),
         .copies = CopyEffects::none(),
         .timeout = rescueStepTimeout,
         .pointOfNoReturn = true},
        service("pve-cluster", "stop"),
        {node,
         confPathsOf(target, node).committed,
         {},
         Message::tr("/etc/pve is still mounted on %1", {node.text()})},
        FileCheck::UntilSeen);
}

Step localModeStep(const RescueTarget &target)
{
    const NodeName node = target.request.node;
    Step step = commandStep(
        {.title
         = Message::tr("Start pmxcfs on %1 in local mode, writable without quorum", {node.text()}),
         .copies = CopyEffects::none(),
         .timeout = rescueStepTimeout},
        node, {QStringLiteral("pmxcfs"), {QStringLiteral("-l")}});
    const Command writableTest
        = shellCommand("[ -w \"${1%/*}\" ]", {confPathsOf(target, node).committed});
    step.verify = [=](Shell &on) {
        return retryUntilTimeout(on, [&] { return runExpectingSuccess(on, node, writableTest); });
    };
    return step;
}

Step restoreStep(const RescueTarget &target)
{
    const NodeName node = target.request.node;
    const ConfPaths files = confPathsOf(target, node);
    return fileStep({.title = Message::tr("Restore cluster.conf in /etc/pve on %1", {node.text()}),
                     .copies = CopyEffects::none(),
                     .timeout = rescueStepTimeout},
                    shellCommand("cat > \"$1\" && mv -f \"$1\" \"$2\"",
                                 {files.written, files.committed}, target.request.text),
                    {node, files.committed, sha256Of(target.request.text)}, FileCheck::Once);
}

// The pmxcfs that was started by hand holds the mount point and the lock until it has exited.
Command normalModeCommand(const QString &committed)
{
    constexpr auto script = R"(killall pmxcfs
timeout 20 sh -c 'while [ -e "$0" ]; do sleep 1; done' "$1"
service pve-cluster start)";
    return shellCommand(script, {committed});
}

// In local mode, /etc/pve is writable without quorum, so a failure must not leave it there.
Step withNormalModeRecovery(Step step, const RescueTarget &target)
{
    const NodeName node = target.request.node;
    step.info.safeState = {Message::tr("pmxcfs runs in normal mode on %1", {node.text()}),
                           QStringLiteral("killall -w pmxcfs; service pve-cluster start")};
    step.recover = [node, path = confPathsOf(target, node).committed](Shell &on) {
        return runExpectingSuccess(on, node, normalModeCommand(path)).and_then([&] {
            return runExpectingSuccess(on, node, service("pve-cluster", "status"));
        });
    };
    return step;
}

Step endLocalModeStep(const RescueTarget &target)
{
    const NodeName node = target.request.node;
    const QString path = confPathsOf(target, node).committed;
    const Command command = normalModeCommand(path);
    return fileStep({.title = Message::tr("Start pmxcfs on %1 in normal mode", {node.text()}),
                     .copies = CopyEffects::none(),
                     .timeout = rescueStepTimeout},
                    command, {node, path, sha256Of(target.request.text)}, FileCheck::UntilSeen);
}

// Replaces the file that cman reads at startup, and keeps the old one as a backup.
Step installLocalConfStep(const RescueTarget &target, const NodeName &node)
{
    const QString path = confPathsOf(target, node).local;
    const Command command
        = shellCommand("[ ! -e \"$1\" ] || cp -p \"$1\" \"$1.before\"; umask 027; cat > \"$2\" && "
                       "mv -f \"$2\" \"$1\"",
                       {path, path + QStringLiteral(".binome")}, target.request.text);
    return fileStep(
        {.title = Message::tr(
             "Install and verify the file for cman on %1 (all nodes must start with the same file)",
             {node.text()}),
         .copies = CopyEffects::none(),
         .timeout = rescueStepTimeout},
        command, {node, path, sha256Of(target.request.text)}, FileCheck::Once);
}

// A lone node gets no quorum, so the init script fails. Only the running version is checked.
Step startRescuedCmanStep(const RescueTarget &target, const NodeName &node)
{
    const Command command = service("cman", "start");
    return {{Message::tr("Start cman on %1 and check that it runs version %2",
                         {node.text(), qint64(target.version)}),
             CopyEffects::none(), previewOf(command), cmanStartTimeout},
            [=](Shell &on) { return on.run(node, command).map([](const CommandOutput &) {}); },
            [=, version = int(target.version)](Shell &on) {
                return retryUntilTimeout(
                    on, [&] { return checkRunningConfVersion(on, node, version); });
            }};
}
} // namespace

std::vector<Step> peersOffSteps(const RescueTarget &target)
{
    std::vector<Step> steps;
    for (const NodeName &node : target.off)
        steps.push_back(verifyPoweredOffStep(node));
    fillSafeStates(steps, unchangedConfigState());
    steps.push_back(lowerVotesStep(target.request.node));
    ActivationRequest request;
    request.text = target.request.text;
    request.openedSha256 = target.openedSha256;
    request.rootPrefixes = target.request.rootPrefixes;
    append(steps,
           activationSteps({request, target.request.node, {target.request.node}, target.version}));
    if (target.raisesVotes)
        steps.push_back(lowerVotesStep(target.request.node));
    const QString node = target.request.node.text();
    fillSafeStates(
        steps,
        {.text = Message::tr("%1 has quorum on its own, and the other node stays off", {node}),
         .command = QStringLiteral("binomectl node CLUSTER force-quorum ") + node,
         .verb = Verb{.kind = VerbKind::LowerVotes, .node = target.request.node}});
    return steps;
}

std::vector<Step> localModeSteps(const RescueTarget &target)
{
    std::vector<Step> steps{validateStep(target)};
    fillSafeStates(steps, unchangedConfigState());
    for (const auto makeStep : {stopPmxcfsStep, localModeStep, restoreStep, endLocalModeStep})
        steps.push_back(withNormalModeRecovery(makeStep(target), target));
    for (const NodeName &node : target.reached)
        steps.push_back(installLocalConfStep(target, node));
    fillSafeStates(
        steps,
        {Message::tr(
            "cman stays stopped on all nodes. Repeat the rescue with a higher config_version")});
    for (const NodeName &node : target.reached)
        steps.push_back(startRescuedCmanStep(target, node));
    fillSafeStates(steps,
                   {Message::tr("cman runs with the new file. Run the command on each node"),
                    previewOf(service("cman", "start"))});
    return steps;
}
} // namespace Core
