// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/resourcedependencies.h"

#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/pacemakerdependencies.h"

namespace Core
{
namespace
{
bool isStoppedResource(const Problem &problem)
{
    return problem.kind == ProblemKind::GuestDown || problem.kind == ProblemKind::ResourceStopped;
}

Problem disabledResourceProblem(const GuestView &disabled, const QStringList &dependents)
{
    const QString name = disabled.name.text();
    return {.kind = ProblemKind::ResourceStopped,
            .subject = name,
            .title = Message::tr("%1 is disabled", {name}),
            .consequence
            = Message::tr("these resources cannot run without it: %1", {shortList(dependents, 30)}),
            .evidence = disabled.evidence,
            .nextStep = Message::tr("Start it, or disable the resources that need it"),
            .remedy = VerbKind::StartGuest,
            .guest = disabled.id};
}
} // namespace

void addResourceDependencies(Problems &problems, const QList<GuestView> &guests,
                             const ClusterSnapshot &snapshot)
{
    const PacemakerConfig *config = pacemakerConfigOf(snapshot);
    if (!config)
        return;
    QMap<QString, QStringList> dependents;
    for (Problem &problem : problems) {
        if (!isStoppedResource(problem) && problem.kind != ProblemKind::GuestCannotFailOver
            && problem.kind != ProblemKind::GuestRestarted)
            continue;
        problem.needs = dependenciesOf(problem.subject, *config);
        for (const QString &needed : isStoppedResource(problem) ? problem.needs : QStringList())
            dependents[needed] << problem.subject;
    }
    for (const GuestView &guest : guests) {
        if (!shouldRun(guest) && guest.hosts.isEmpty() && dependents.contains(guest.name.text())) {
            problems << disabledResourceProblem(guest, dependents.value(guest.name.text()));
            problems.last().needs = dependenciesOf(guest.name.text(), *config);
        }
    }
}

bool waitsForResource(const Problem &effect, const Problem &cause)
{
    using enum ProblemKind;
    const bool isNeeded = effect.needs.contains(cause.subject);
    // A member that is barred from a node keeps its whole group from moving there.
    if (effect.kind == GuestCannotFailOver && cause.kind == GuestRestarted)
        return !cause.unmet.isEmpty()
            && (isNeeded || effect.guest == cause.guest || cause.needs.contains(effect.subject));
    // Of resources that need each other, the one with a known cause explains the others.
    const bool isKnownCause = !cause.cause.isEmpty() && effect.cause.isEmpty();
    if (!isNeeded || (cause.needs.contains(effect.subject) && !isKnownCause))
        return false;
    if (effect.kind == GuestCannotFailOver)
        return cause.kind == GuestCannotFailOver;
    return isStoppedResource(effect) && cause.state == VerdictState::Bad
        && (isStoppedResource(cause) || cause.kind == GuestFailed || cause.kind == ResourceFailed);
}
} // namespace Core
