// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/restorenode.h"

#include "core/action/node/restoreplan.h"
#include "core/action/run/planrunbook.h"
#include "core/ctl/actioncall.h"
#include "core/ctl/commands/addcluster.h"
#include "core/ctl/commands/nodeconfiguration.h"
#include "core/ctl/commands/setup.h"
#include "core/ctl/commands/verbs.h"
#include "core/ctl/console.h"
#include "core/ctl/delegation.h"
#include "core/ctl/onecluster.h"
#include "core/ctl/pollonce.h"
#include "core/model/facts/newsystem.h"
#include "core/setup/replace/newhostkey.h"
#include "core/stack/stacks.h"

#include <QCoreApplication>

namespace Ctl
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
constexpr Option moveBackOption{
    "--move-back", "VMID",
    QT_TRANSLATE_NOOP("Core", "Afterwards, migrate this guest to NODE if it can move live.")};

constexpr Option runbookOption{
    "--runbook", "", QT_TRANSLATE_NOOP("Core", "Print the steps as Markdown, and change nothing.")};

int printRestoreRunbook(const QString &cluster, const Verb &verb)
{
    return pollWithBmcs(cluster, "node", [&](Session &session) {
        const ActionPlan plan = planVerb(verb, *session.store().current());
        if (plan.blocked())
            return ended(NotWell, plan.findings.first().text);
        printToStdout(planRunbook(plan, cluster));
        return int(Done);
    });
}

struct RestoreProgress {
    QString stage; // the stage of the setup that the job needs next; may be empty
    bool isComplete = false;
};

RestoreProgress readRestoreProgress(const ClusterProfile &profile, const Verb &verb)
{
    OneCluster cluster(withoutBmcs(profile), readOnlyWaitLimit, false);
    QObject::connect(&cluster, &OneCluster::ready, &cluster, [] { QCoreApplication::exit(); });
    QCoreApplication::exec();
    const SnapshotPtr now = cluster.session().store().current();
    // The plan of the verb explains an untrusted key.
    if (hasUntrustedHostKey(machineOf(*now, verb.node)))
        return {};
    const ActionPlan plan = planVerb(verb, *now);
    return {stageBeforeRestoration(plan), hasNothingToRestore(plan)};
}

int applyRestoreStage(const CommandLine &line, const QString &stage)
{
    QStringList options;
    if (const auto disk = line.value(newDiskOption); disk && stage.startsWith(u"replace-"))
        options << QString::fromLatin1(newDiskOption.name) << *disk;
    return delegateTo(setupSubcommand(), options, {u"apply"_s, stage}, line);
}

// A stage may be needed at once, or only when the node has booted.
int restoreNode(const CommandLine &line, const ClusterProfile &profile, const Verb &verb)
{
    const ActionOptions options = actionOptionsOf(line);
    const bool stopsAfterOnePlan = options.plan || options.json;
    const auto runVerbPlan = [&] {
        return runAction(
            profile, options, [&](Session &) { return Planner(std::bind_front(planVerb, verb)); },
            "node");
    };
    QString stage = readRestoreProgress(profile, verb).stage;
    if (stage.isEmpty()) {
        const int code = runVerbPlan();
        if (code != NotWell || stopsAfterOnePlan)
            return code;
        stage = readRestoreProgress(profile, verb).stage;
        if (stage.isEmpty())
            return code;
    }
    if (stage == u"replace-node" && !options.json)
        mentionRecordedConfiguration(line.argument("CLUSTER"), profile.name, verb.node);
    int code = applyRestoreStage(line, stage);
    if (code != Done || stopsAfterOnePlan)
        return code;
    if (!readRestoreProgress(profile, verb).isComplete)
        code = runVerbPlan();
    // The cluster copies the data by itself, and can finish before the plan is made.
    if (code == NotAllowed && readRestoreProgress(profile, verb).isComplete)
        code = Done;
    if (code == Done && stage == u"replace-node" && !profile.watcher.isEmpty())
        code = applyRestoreStage(line, u"alerts"_s);
    return code;
}

int runRestoreNode(const CommandLine &line)
{
    Verb verb{VerbKind::RestoreNode, NodeName(line.argument("NODE"))};
    for (const QString &word : line.values(moveBackOption)) {
        verb.moreGuests << parseGuestOperand(word);
        if (verb.moreGuests.last() == 0)
            return wrongUsage(Message::tr("“%1” is not a guest ID or a resource name", {word}),
                              "node");
    }
    if (line.has(runbookOption))
        return printRestoreRunbook(line.argument("CLUSTER"), verb);
    const QStringList hostKeys = line.values(hostKeyOption);
    if (const std::optional<int> wrong = checkFingerprints(hostKeys, "node"))
        return *wrong;
    std::variant<ClusterProfile, int> loaded
        = loadProfileOrExitCode(line.argument("CLUSTER"), "node");
    if (const int *wrong = std::get_if<int>(&loaded))
        return *wrong;
    auto &profile = std::get<ClusterProfile>(loaded);
    for (ProfileMachine &machine : profile.machines) {
        if (machine.name == verb.node && !hostKeys.isEmpty())
            confirmHostKeys(machine, hostKeys);
    }
    return restoreNode(line, profile, verb);
}
} // namespace

QList<Option> restoreNodeOptions()
{
    return {hostKeyOption, newDiskOption, moveBackOption, runbookOption};
}

Form restoreNodeForm()
{
    return {.usage = "CLUSTER restore NODE",
            .help = QT_TRANSLATE_NOOP(
                "Core",
                "Restore redundancy after NODE was lost: power it on or rebuild it, copy the data, "
                "and return it to service."),
            .only = withActionOptions(restoreNodeOptions()),
            .run = runRestoreNode,
            .verb = VerbKind::RestoreNode};
}
} // namespace Ctl
