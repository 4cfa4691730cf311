// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/checkproblems.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/health/drbdfindings.h"
#include "core/model/health/hostfindings.h"
#include "core/model/health/readerfindings.h"
#include "core/model/prediction/clusterkind.h"
#include "core/model/prediction/loadedconfig.h"

#include <QHash>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
struct FaultCheck {
    QLatin1StringView id;
    const char *title;
    VerdictKind verdict = VerdictKind::None;
    Severity least = Severity::Warning; // a less severe result is only advice
};

constexpr std::array faultChecks{
    FaultCheck{"corosync.link"_L1, QT_TRANSLATE_NOOP("Core", "Cluster link %1 is down"),
               VerdictKind::Failover},
    FaultCheck{"corosync.flapping"_L1, QT_TRANSLATE_NOOP("Core", "Cluster link %1 is flapping"),
               VerdictKind::Failover},
    FaultCheck{"corosync.broken"_L1, QT_TRANSLATE_NOOP("Core", "Invalid corosync.conf on %1"),
               VerdictKind::Failover},
    FaultCheck{"corosync.missed"_L1, QT_TRANSLATE_NOOP("Core", "%1 cannot rejoin")},
    FaultCheck{"cman.halfjoined"_L1, QT_TRANSLATE_NOOP("Core", "%1 cannot rejoin")},
    FaultCheck{"corosync.thirdvote"_L1, QT_TRANSLATE_NOOP("Core", "%1 has no QDevice vote")},
    FaultCheck{"corosync.qnetd"_L1, QT_TRANSLATE_NOOP("Core", "The quorum service has failed")},
    FaultCheck{"C15"_L1, QT_TRANSLATE_NOOP("Core", "The nodes have different configurations")},
    FaultCheck{"fence.path"_L1, QT_TRANSLATE_NOOP("Core", "%1 cannot fence its peer"),
               VerdictKind::None, Severity::Error},
    FaultCheck{"pacemaker.fencing"_L1, QT_TRANSLATE_NOOP("Core", "Fencing is disabled")},
    FaultCheck{"pacemaker.fencedevice"_L1, QT_TRANSLATE_NOOP("Core", "Fence device %1 failed")},
    FaultCheck{"pacemaker.fencefailed"_L1, QT_TRANSLATE_NOOP("Core", "Fencing of %1 failed")},
    FaultCheck{"pve.services"_L1, QT_TRANSLATE_NOOP("Core", "HA is not working on %1")},
    FaultCheck{"pve.guestfailure"_L1, QT_TRANSLATE_NOOP("Core", "Failure of %1")},
    FaultCheck{"health.host.missingHandler"_L1,
               QT_TRANSLATE_NOOP("Core", "DRBD handler missing on %1")},
    FaultCheck{"health.host.openDisk"_L1, QT_TRANSLATE_NOOP("Core", "Unsafe disk access on %1")},
};

// Advice whose text is too long for a title.
constexpr std::array titledAdvice{
    FaultCheck{"C20"_L1, QT_TRANSLATE_NOOP("Core", "%1 has no DRBD fencing")},
    FaultCheck{"C22"_L1, QT_TRANSLATE_NOOP("Core", "%1 discards writes automatically")},
    FaultCheck{"C23"_L1, QT_TRANSLATE_NOOP("Core", "%1 waits indefinitely at boot")},
};

constexpr std::array checksWithOwnProblem{
    "corosync.forced"_L1,   "pacemaker.maintenance"_L1, "pacemaker.disarmed"_L1,
    "pacemaker.stopped"_L1, "pve.maintenance"_L1,       "pve.disarmed"_L1,
    "zfs.pool"_L1};

// A result that is not about a node names its link, resource or device first.
QString subjectOfResult(const Finding &result)
{
    if (!result.about.isEmpty())
        return result.about.text();
    const QString *name
        = result.text.args.isEmpty() ? nullptr : std::get_if<QString>(&result.text.args.first());
    return name ? *name : QString();
}

bool reportsFault(const FaultCheck &check, const Finding &result, const ClusterSnapshot &snapshot)
{
    // A cluster's only link is also counted as lost whenever a node restarts.
    if (result.id == "corosync.flapping"_L1
        && std::ranges::none_of(snapshot.machines, hasRedundantLink))
        return false;
    return result.severity >= check.least;
}

// Differing copies of the configuration cause no symptom until the next reboot, so they need their
// own check.
void addConfigurationFinding(QList<Finding> &findings, const ClusterSnapshot &snapshot)
{
    const std::vector<NodeFact<ConfigFile>> nodes = reportsOfFact(snapshot, &Machine::configFile);
    for (const NodeFact<ConfigFile> &node : nodes) {
        const NodeFact<ConfigFile> &first = nodes.front();
        if (first.reported.sha256 == node.reported.sha256)
            continue;
        Finding differs = makeProbeFinding(
            "C15", Severity::Error, QT_TRANSLATE_NOOP("Core", "%3 differs between %1 and %2"),
            {first.machine.name.text(), node.machine.name.text(),
             kindOf(snapshot).words().configuration},
            first.evidence);
        differs.evidence << node.evidence;
        differs.source = differs.id;
        findings << differs;
    }
}

// Finds BMCs that the fencing node cannot use, before fencing is needed (rule 9). The last results
// of an unreachable node are stale, so they are ignored.
QList<Finding> fencePathFindings(const ClusterSnapshot &snapshot)
{
    QList<Finding> findings;
    // Only the fenced daemon uses this path. Pacemaker has its own devices, which it monitors.
    const bool fences = kindOf(snapshot).hasFenceDomain();
    for (const Machine &machine : snapshot.machines) {
        for (auto view = machine.bmc.cbegin(); view != machine.bmc.cend(); ++view) {
            const NodeName *queryingNode = std::get_if<NodeName>(&view.key());
            if (!queryingNode || !view->error
                || !isMachineReachable(machineOf(snapshot, *queryingNode)))
                continue;
            findings << makeProbeFinding(
                "fence.path", fences ? Severity::Error : Severity::Warning,
                fences ? QT_TRANSLATE_NOOP("Core", "%1 is currently unable to fence %2: %3")
                       : QT_TRANSLATE_NOOP("Core", "%1 cannot reach the BMC of %2: %3"),
                {queryingNode->text(), machine.name.text(), MessageList{view->error->what}},
                view->evidence);
            findings.last().source = QStringLiteral("rule 9");
        }
    }
    return findings;
}
} // namespace

QList<Finding> checkResultsOf(const ClusterSnapshot &snapshot)
{
    QList<Finding> results;
    addConfigurationFinding(results, snapshot);
    return results + drbdFindings(snapshot) + kindOf(snapshot).findings(snapshot)
        + fencePathFindings(snapshot) + readerFindings(snapshot) + hostFindings(snapshot);
}

Problems problemsFromCheckResults(const QList<Finding> &results, const ClusterSnapshot &snapshot)
{
    QList<Finding> listed = results;
    listed.removeIf([](const Finding &finding) {
        return std::ranges::count(checksWithOwnProblem, finding.id) > 0;
    });
    Problems problems = adviceFrom(listed);
    for (qsizetype i = 0; i < listed.size(); ++i) {
        const Finding &result = listed.at(i);
        Problem &problem = problems[i];
        const QString subject = subjectOfResult(result);
        if (snapshot.machines.contains(NodeName(subject)))
            problem.node = NodeName(subject);
        if (const FaultCheck *advice = firstWith(titledAdvice, &FaultCheck::id, result.id)) {
            problem.title = message(advice->title, {subject});
            problem.consequence = result.text;
        }
        const FaultCheck *check = firstWith(faultChecks, &FaultCheck::id, result.id);
        if (!check || !reportsFault(*check, result, snapshot))
            continue;
        problem.verdict = check->verdict;
        problem.state = VerdictState::Warning;
        problem.title = message(check->title, {subject});
        problem.consequence = result.text;
        problem.nextStep = result.reason;
    }
    return problems + pendingRestartProblems(snapshot);
}

Problems adviceFrom(const QList<Finding> &results)
{
    Problems problems;
    QHash<QString, int> counts; // keyed by id
    for (const Finding &result : results) {
        Problem problem{.kind = ProblemKind::Check,
                        .subject = subjectOfResult(result),
                        .state = VerdictState::Ok,
                        .title = result.text,
                        .consequence = result.reason,
                        .evidence = result.evidence,
                        .node = result.about,
                        .guest = result.guest,
                        .specificCode = result.id,
                        .since = result.since};
        if (const int count = ++counts[problem.id()]; count > 1)
            problem.subject += u'/' + QString::number(count);
        problems << problem;
    }
    return problems;
}

QStringList faultCheckCodes()
{
    QStringList codes;
    for (const FaultCheck &check : faultChecks)
        codes << check.id;
    return codes;
}
} // namespace Core
