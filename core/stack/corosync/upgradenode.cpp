// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/corosync/upgradenode.h"

#include "core/action/node/nodedraft.h"
#include "core/action/node/nodesteps.h"
#include "core/action/run/nestedplan.h"
#include "core/action/steps/limitedshell.h"
#include "core/base/shortlist.h"
#include "core/stack/corosync/packagechecks.h"
#include "core/stack/corosync/updatemoves.h"
#include "core/stack/corosync/updatereadiness.h"
#include "core/stack/corosync/updatescripts.h"

#include <QRegularExpression>

namespace Core
{
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
constexpr auto reconnectTimeout = 10min;

bool awaitNodeConnection(Shell &shell, const NodeName &node)
{
    const auto isConnected
        = [node](const ClusterSnapshot &now) { return isMachineReachable(machineOf(now, node)); };
    return shell.sleepFor(1s)
        && awaitWithin(shell, reconnectTimeout,
                       conditionFrom(isConnected, Message::tr("%1 is unreachable", {node.text()})));
}

// For commands that are safe to repeat.
Expected<CommandOutput> runAcrossReconnects(Shell &shell, const NodeName &node,
                                            const std::function<Expected<CommandOutput>()> &run)
{
    Expected<CommandOutput> output = run();
    while (!output && output.error().kind == ErrorKind::Unreachable
           && awaitNodeConnection(shell, node))
        output = run();
    return output;
}

Expected<PackageSurvey> surveyPackages(Shell &shell, const NodeName &node)
{
    const auto run = [&] { return shell.run(node, packageSurveyCommand()); };
    return packageSurveyIn(node, runAcrossReconnects(shell, node, run));
}

Expected<void> awaitDrained(Shell &shell, const UpdateStack &stack, const NodeName &node)
{
    return awaitWithin(shell, 1min,
                       [&](const ClusterSnapshot &now) { return checkDrained(stack, node, now); });
}

QString firstMatchInLog(const QString &pattern, const QString &log)
{
    return QRegularExpression(pattern, QRegularExpression::MultilineOption).match(log).captured(1);
}

Message upgradeFailureText(const NodeName &node, int status, const QString &log)
{
    const QString logPath = QString::fromLatin1(upgradeLogPath);
    if (status == upgradeInterruptedStatus)
        return Message::tr("The upgrade of %1 was interrupted. See %2 on the node",
                           {node.text(), logPath});
    if (log.contains(u"at conffile prompt"))
        return Message::tr("The upgrade of %1 stopped at a question about %2. Run “dpkg "
                           "--configure -a” on the node and answer the question",
                           {node.text(), firstMatchInLog(u"^Configuration file '(.*)'"_s, log)});
    const QString package = firstMatchInLog(u"^dpkg: error processing \\w+ (\\S+)"_s, log);
    if (!package.isEmpty())
        return Message::tr("The upgrade of %1 failed at package %2. See %3 on the node",
                           {node.text(), package.section(u'/', -1), logPath});
    return Message::tr("The upgrade of %1 failed: %2. See %3 on the node",
                       {node.text(), log.trimmed().section(u'\n', -1), logPath});
}

Expected<void> followUpgrade(Shell &shell, const NodeName &node)
{
    const Shell::OutputHandler showProgress = [&shell](const QByteArray &bytes) {
        const QString package = firstMatchInLog(u"^Setting up (\\S+) "_s, QString::fromUtf8(bytes));
        if (!package.isEmpty())
            shell.reportProgress({Message::tr("Setting up %1", {package}), {}});
    };
    const Expected<CommandOutput> output = runAcrossReconnects(
        shell, node, [&] { return shell.follow(node, followUpgradeCommand(), showProgress); });
    if (!output)
        return failure(output.error().kind,
                       Message::tr("The upgrade of %1 could not be followed and may still be "
                                   "running: %2",
                                   {node.text(), MessageList{output.error().what}}));
    if (output->exitCode == 0)
        return {};
    constexpr int detailLines = 15;
    const QString log = QString::fromUtf8(output->out);
    return failure(ErrorKind::CommandFailed, upgradeFailureText(node, output->exitCode, log),
                   log.section(u'\n', -detailLines));
}

Expected<void> checkFullyUpgraded(const NodeName &node, const PackageSurvey &survey)
{
    if (!survey.aptError.isEmpty())
        return refused(Message::tr("apt cannot calculate the upgrade of %1: %2",
                                   {node.text(), survey.aptError}));
    if (survey.upgrading)
        return refused(Message::tr("An upgrade is still running on %1", {node.text()}));
    if (!survey.unconfigured.isEmpty())
        return refused(Message::tr("%1 has partly installed packages: %2",
                                   {node.text(), shortList(survey.unconfigured)}));
    return {};
}

Expected<void> awaitReboot(Shell &shell, const NodeName &node)
{
    shell.reportProgress({Message::tr("Wait for %1 to boot and respond", {node.text()}), {}});
    for (LimitedShell limited(shell, bootTimeout); limited.sleepFor(2s);) {
        if (!isMachineReachable(machineOf(*shell.latestSnapshot(), node)))
            continue;
        const Expected<CommandOutput> pending = shell.run(node, rebootPendingCommand());
        if (pending && pending->exitCode == 1)
            return {};
    }
    return undeterminedError(
        Message::tr("%1 has not come back from its reboot. Check its console", {node.text()}));
}

Expected<void> awaitBackupOn(Shell &shell, const UpdateStack &stack, const NodeName &node)
{
    const auto isIdle = [&](const ClusterSnapshot &now) { return !stack.runsBackup(node, now); };
    return awaitWithin(shell, backupWaitBeforeReboot,
                       conditionFrom(isIdle,
                                     Message::tr("A backup is running on %1, and delays its reboot",
                                                 {node.text()})));
}

// The reboot action provides the checks. Its waits cannot be used, because DRBD does not start in
// standby.
Expected<void> rebootDrainedNode(Shell &shell, const UpdateStack &stack, const NodeName &node)
{
    const Verb verb{.kind = VerbKind::RebootNode, .node = node};
    const Planner planner
        = [&](const ClusterSnapshot &now) { return stack.planOf(verb.kind)(verb, now); };
    // Frequent jobs may never all be idle at once. A job that the reboot interrupts runs again
    // later.
    if (Expected<void> idle = awaitWithin(shell, 30min, checkNoReplicationRunning);
        !idle && !shell.sleepFor(0ms))
        return idle;
    return awaitBackupOn(shell, stack, node)
        .and_then([&] { return awaitDrained(shell, stack, node); })
        .and_then([&] { return planNested(shell, planner); })
        .and_then([&](const FreshPlan &) {
            return runExpectingSuccess(shell, node, requestRebootCommand());
        })
        .and_then([&] {
            const Expected<void> sent = rebootStep(node).execute(shell);
            // A fast shutdown closes the connection before the command has returned.
            return sent || sent.error().kind == ErrorKind::Unreachable ? awaitReboot(shell, node)
                                                                       : sent;
        });
}
} // namespace

Expected<void> upgradePackages(Shell &shell, const UpdateStack &stack, UpdateRecord record,
                               const QList<PackageChange> &approved)
{
    const NodeName node = record.node;
    const Expected<PackageSurvey> before = surveyPackages(shell, node);
    if (!before)
        return tl::unexpected(before.error());
    if (!before->upgrading) {
        if (before->changes.isEmpty() && checkFullyUpgraded(node, *before))
            return {};
        if (before->changes != approved)
            return refused(Message::tr("The pending packages of %1 have changed since the plan "
                                       "was shown, so none were installed",
                                       {node.text()}));
        record.isUntouched = false;
        const Expected<void> started
            = awaitDrained(shell, stack, node)
                  .and_then([&] { return saveUpdateRecord(shell, record); })
                  .and_then(
                      [&] { return runExpectingSuccess(shell, node, startUpgradeCommand()); });
        if (!started)
            return started;
    }
    return followUpgrade(shell, node)
        .and_then([&] { return surveyPackages(shell, node); })
        .and_then([&](const PackageSurvey &after) { return checkFullyUpgraded(node, after); });
}

Expected<void> checkNextKernel(Shell &shell, const NodeName &node, const KernelModules &required)
{
    return surveyPackages(shell, node).and_then([&](const PackageSurvey &survey) {
        return checkBootModules(node, survey, required);
    });
}

Expected<void> rebootIfNeeded(Shell &shell, const UpdateStack &stack, const NodeName &node,
                              const KernelModules &required)
{
    return surveyPackages(shell, node).and_then([&](const PackageSurvey &survey) -> Expected<void> {
        if (!survey.needsReboot()) {
            shell.reportProgress({Message::tr("%1 does not need a reboot", {node.text()}), {}});
            return {};
        }
        return checkFullyUpgraded(node, survey)
            .and_then([&] { return checkBootModules(node, survey, required); })
            .and_then([&] { return rebootDrainedNode(shell, stack, node); });
    });
}
} // namespace Core
