// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/restorenode.h"

#include "core/action/run/planrunbook.h"
#include "core/ctl/actioncall.h"
#include "core/ctl/commands/addcluster.h"
#include "core/ctl/commands/setup.h"
#include "core/ctl/commands/verbs.h"
#include "core/ctl/console.h"
#include "core/ctl/followjob.h"
#include "core/ctl/onecluster.h"
#include "core/ctl/pollonce.h"
#include "core/setup/replace/newhostkey.h"
#include "core/stack/stacks.h"

namespace Ctl
{
using namespace Core;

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
    return followJob(JobCourse(verb), profile, line, line.value(newDiskOption), "node");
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
