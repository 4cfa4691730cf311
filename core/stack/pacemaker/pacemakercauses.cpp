// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pacemaker/pacemakercauses.h"

#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/pacemakersimulation.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
using Primitives = QList<PacemakerResource>;

bool isOutOfService(const Problem &problem)
{
    using enum ProblemKind;
    return problem.kind == GuestDown || problem.kind == GuestFailed
        || problem.kind == ResourceFailed || problem.kind == ResourceStopped;
}

// A failed action stays listed after Pacemaker has recovered from it. It only explains a resource
// that is still failed, or that it keeps off the node.
bool isStillInEffect(const PacemakerFailure &failure, const Primitives &primitives,
                     const PacemakerStatus &status)
{
    const auto isFailed = [&](const PacemakerResource &resource) {
        return baseId(resource.id) == baseId(failure.resource)
            && (resource.failed || resource.blocked);
    };
    const auto keepsItOff = [&](const PacemakerFailCount &count) {
        return count.resource == baseId(failure.resource) && count.node == failure.node
            && count.bansNode();
    };
    const auto isOwn = [&](const PacemakerResource &resource) {
        return baseId(resource.id) == baseId(failure.resource);
    };
    return std::ranges::any_of(primitives, isOwn)
        && (std::ranges::any_of(primitives, isFailed)
            || std::ranges::any_of(status.failCounts, keepsItOff));
}

Message failedOperationsText(const Primitives &primitives, const PacemakerStatus &status)
{
    Message text;
    for (const PacemakerFailure &failure : status.failures) {
        if (!isStillInEffect(failure, primitives, status))
            continue;
        const Message one
            = message(failure.reason.isEmpty()
                          ? QT_TRANSLATE_NOOP("Core", "Failed action: %1 of %2 on %3")
                          : QT_TRANSLATE_NOOP("Core", "Failed action: %1 of %2 on %3 (%4)"),
                      {failure.task, failure.resource, failure.node.text(), failure.reason});
        text = text.isEmpty() ? one : Message::tr("%1. %2", {MessageList{text}, MessageList{one}});
    }
    return text;
}

// Empty unless moves have banned the resource from every node that could run it.
QList<PacemakerBan> bansFromEveryNode(const PacemakerResource &resource,
                                      const PacemakerStatus &status)
{
    QList<PacemakerBan> bans;
    for (const PacemakerNode &node : status.nodes) {
        if (node.remote || !node.online || node.standby)
            continue;
        const PacemakerBan *ban = firstOf(status.bans, [&](const PacemakerBan &candidate) {
            return candidate.id.startsWith(u"cli-ban-") && isBanned(resource, node.name, candidate);
        });
        if (!ban)
            return {};
        bans << *ban;
    }
    return bans;
}

void blameBans(Problem &stopped, const QList<PacemakerBan> &bans, Problems &problems)
{
    QStringList nodes;
    for (const PacemakerBan &ban : bans)
        nodes << ban.node.text();
    stopped.cause = Message::tr("Move or ban commands have banned %1 from %2",
                                {bans.first().resource, shortList(nodes)});
    stopped.nextStep = Message::tr("Clear the constraints. Pacemaker then starts it");
    if (stopped.guest > 0)
        stopped.remedy = VerbKind::ClearBans;
    for (Problem &advice : problems) {
        if (advice.kind == ProblemKind::BanLeft
            && firstWith(bans, &PacemakerBan::resource, advice.subject.section(u'/', 0, 0)))
            advice.explainedBy = stopped.id();
    }
}
} // namespace

void addPacemakerCauses(Problems &problems, const PacemakerStatus &status)
{
    QStringList blamedBans; // the first member of a banned group stands for the others
    for (Problem &problem : problems) {
        const Primitives primitives
            = isOutOfService(problem) ? resourcesNamed(problem.subject, status) : Primitives();
        if (primitives.isEmpty())
            continue;
        const QList<PacemakerBan> bans = bansFromEveryNode(primitives.first(), status);
        problem.cause = failedOperationsText(primitives, status);
        if (!problem.cause.isEmpty()) {
            problem.nextStep = Message::tr("Fix the cause, then clean up the failures");
            if (problem.guest > 0)
                problem.remedy = VerbKind::RecoverService;
        } else if (!bans.isEmpty() && !blamedBans.contains(bans.first().id)) {
            blamedBans << bans.first().id;
            blameBans(problem, bans, problems);
        } else if (!primitives.first().managed && problem.kind == ProblemKind::GuestDown) {
            problem.cause = Message::tr("Pacemaker does not manage it, and so does not start it");
            problem.nextStep = Message::tr("Unfreeze it, or end the maintenance");
            if (status.options.maintenance != true)
                problem.remedy = VerbKind::ThawService;
        }
        if (!problem.cause.isEmpty() && problem.kind == ProblemKind::GuestDown)
            problem.consequence = Message::tr("it stays down until this is fixed");
    }
}

void addDrbdAgentCauses(Problems &problems, const PacemakerStatus &status,
                        const PacemakerConfig &config)
{
    for (Problem &problem : problems) {
        if (problem.kind != ProblemKind::ReplicationInterrupted)
            continue;
        Primitives agents = status.resources;
        agents.removeIf([&](const PacemakerResource &resource) {
            return config.resources.value(baseId(resource.id)).drbdResource
                != problem.resource.text();
        });
        const Message failures = failedOperationsText(agents, status);
        if (failures.isEmpty() || problem.resource.isEmpty())
            continue;
        problem.cause = failures;
        problem.needs << displayName(agents.first());
        problem.nextStep = Message::tr("Fix the cause, then clean up the failures");
    }
}
} // namespace Core
