// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/checkproblems.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/health/drbdconfigproblems.h"
#include "core/model/health/hostfindings.h"
#include "core/model/health/problem.h"
#include "core/model/health/readerproblems.h"
#include "core/model/prediction/clusterkind.h"
#include "core/model/prediction/loadedconfig.h"

#include <QHash>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
// Differing copies of the configuration cause no symptom until the next reboot, so they need their
// own check.
void addConfigurationProblem(Problems &problems, const ClusterSnapshot &snapshot)
{
    const std::vector<NodeFact<ConfigFile>> nodes = reportsOfFact(snapshot, &Machine::configFile);
    for (const NodeFact<ConfigFile> &node : nodes) {
        const NodeFact<ConfigFile> &first = nodes.front();
        if (first.reported.sha256 == node.reported.sha256)
            continue;
        Problem differs
            = makeProblem(ProblemKind::ConfigurationsDiffer, first.machine.name.text(),
                          Message::tr("%3 differs between %1 and %2",
                                      {first.machine.name.text(), node.machine.name.text(),
                                       kindOf(snapshot).words().configuration}),
                          first.evidence);
        differs.evidence << node.evidence;
        differs.statusEntry = StatusEntry{differs.code(), Severity::Error, differs.code()};
        problems << differs;
    }
}

// Finds BMCs that the fencing node cannot use, before fencing is needed (rule 9). The last results
// of an unreachable node are stale, so they are ignored.
Problems fencePathProblems(const ClusterSnapshot &snapshot)
{
    Problems problems;
    // Only the fenced daemon uses this path. Pacemaker has its own devices, which it monitors.
    const bool fences = kindOf(snapshot).hasFenceDomain();
    for (const Machine &machine : snapshot.machines) {
        for (auto view = machine.bmc.cbegin(); view != machine.bmc.cend(); ++view) {
            const NodeName *queryingNode = std::get_if<NodeName>(&view.key());
            if (!queryingNode || !view->error
                || !isMachineReachable(machineOf(snapshot, *queryingNode)))
                continue;
            problems << makeProblem(
                ProblemKind::FencePathBroken, queryingNode->text(),
                message(
                    fences ? QT_TRANSLATE_NOOP("Core", "%1 is currently unable to fence %2: %3")
                           : QT_TRANSLATE_NOOP("Core", "%1 cannot reach the BMC of %2: %3"),
                    {queryingNode->text(), machine.name.text(), MessageList{view->error->what}}),
                view->evidence);
            Problem &path = problems.last();
            path.statusEntry
                = StatusEntry{path.code(), fences ? Severity::Error : Severity::Warning,
                              QStringLiteral("rule 9")};
            if (fences)
                continue;
            path.state = VerdictState::Ok;
            path.title = Message::tr("BMC of %1 unreachable", {machine.name.text()});
        }
    }
    return problems;
}

// The second one gets "/2" after its subject.
void numberRepeatedIds(Problems &problems)
{
    QHash<QString, int> counts;
    const auto number = [&counts](const QString &code, QString &subject) {
        if (const int count = ++counts[code + u':' + subject]; count > 1)
            subject += u'/' + QString::number(count);
    };
    for (Problem &problem : problems) {
        number(problem.code(), problem.subject);
        if (!problem.formerSubject.isEmpty())
            number(problem.code(), problem.formerSubject);
    }
}
} // namespace

Problems checkProblems(const ClusterSnapshot &snapshot)
{
    Problems problems;
    addConfigurationProblem(problems, snapshot);
    problems << drbdConfigProblems(snapshot) << kindOf(snapshot).checks(snapshot)
             << fencePathProblems(snapshot) << readerProblems(snapshot) << hostProblems(snapshot);
    for (Problem &problem : problems) {
        if (snapshot.machines.contains(NodeName(problem.subject)))
            problem.node = NodeName(problem.subject);
        // A cluster's only link is also counted as lost whenever a node restarts.
        if (problem.kind == ProblemKind::LinkFlapping
            && std::ranges::none_of(snapshot.machines, hasRedundantLink)) {
            problem.state = VerdictState::Ok;
            problem.verdict = VerdictKind::None;
        }
    }
    numberRepeatedIds(problems);
    return problems + pendingRestartProblems(snapshot);
}
} // namespace Core
