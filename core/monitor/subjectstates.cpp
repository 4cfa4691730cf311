// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/monitor/subjectstates.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/powerproof.h"
#include "core/model/health/affectednode.h"
#include "core/model/health/jobproblems.h"
#include "core/model/health/jobs.h"
#include "core/model/health/lostguests.h"

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
// An accepted problem stays marked while it colours a verdict. So that the survivor of a failure
// stays green, a problem that another one explains is marked only if it is a present fault.
bool deservesMark(const Problem &problem)
{
    if (problem.isAdvice() || problem.state == VerdictState::Unknown)
        return false;
    if (problem.acceptance && problem.verdict == VerdictKind::None)
        return false;
    return problem.explainedBy.isEmpty() || problem.verdict == VerdictKind::Service
        || !problem.resource.isEmpty();
}

// Red means that the subject itself has failed, not that it would at the next failure.
Tone markTone(const Problem &problem, SubjectKind marked)
{
    const bool isOnlyAtRisk = isFailoverProblem(problem.kind)
        || (marked == SubjectKind::Guest && problem.verdict != VerdictKind::Service);
    return isOnlyAtRisk ? Tone::Warning : toneOf(problem.state);
}

bool takesGuestsDown(const Problem &problem)
{
    return isNodeProblem(problem.kind) && problem.verdict == VerdictKind::Service;
}

// A drill, a fence or a restoration also expects a node to be away, but that node was lost.
NodeName nodeRestartedByJob(const ClusterView &view)
{
    const std::optional<Job> job = runningAction(*view.snapshot);
    if (!job || (job->intent.kind != JobKind::Update && job->request[u"verb"] != u"rebootNode"_s))
        return {};
    const Problem *absence = firstOf(view.health.problems, [&job](const Problem &problem) {
        return isNodeProblem(problem.kind) && isExpectedBy(*job, problem);
    });
    return absence ? affectedNodeOf(*absence) : NodeName();
}
} // namespace

SubjectStates::SubjectStates(const ClusterView &view)
    : m_view(view), m_outage(firstOf(view.health.problems, takesGuestsDown)),
      m_restarting(nodeRestartedByJob(view))
{
    for (const Problem &problem : view.health.problems) {
        if (!deservesMark(problem))
            continue;
        const auto worsen = [&problem](Mark &mark, SubjectKind marked) {
            if (const Tone tone = markTone(problem, marked); worse(mark.tone, tone) != mark.tone)
                mark = {tone, &problem};
        };
        if (problem.guest > 0 && guestOf(view, problem.guest)) {
            worsen(m_guestMarks[problem.guest], SubjectKind::Guest);
            continue;
        }
        for (const Subject &subject : subjectsOf(problem))
            worsen(m_marks[{int(subject.kind), subject.id}], subject.kind);
    }
}

// A problem of the whole cluster is marked on both nodes.
QList<Subject> SubjectStates::subjectsOf(const Problem &problem) const
{
    if (const NodeName named(problem.subject); m_view.snapshot->machines.contains(named))
        return {machineSubject(named)};
    for (const ResourceName &name : {ResourceName(problem.subject), problem.resource}) {
        if (resourceOf(m_view, name))
            return {resourceSubject(name)};
    }
    for (const NodeName &name : {problem.node, NodeName(problem.subject.section(u'@', -1))}) {
        if (m_view.snapshot->machines.contains(name))
            return {machineSubject(name)};
    }
    const Link *link = firstWith(m_view.snapshot->links, &Link::kind, LinkKind::ClusterNetwork);
    if (link && problemTopicOf(problem.id()).startsWith(u"corosync.link"))
        return {linkSubject(*link)};
    QList<Subject> nodes;
    for (const NodeName &name : nodesOf(*m_view.snapshot))
        nodes << machineSubject(name);
    return nodes;
}

SubjectStates::Mark SubjectStates::markOf(const Subject &subject) const
{
    return m_marks.value({int(subject.kind), subject.id});
}

const Problem *SubjectStates::worstProblemOf(const Subject &subject) const
{
    return markOf(subject).problem;
}

const Problem *SubjectStates::worstProblemOf(const GuestView &guest) const
{
    return m_guestMarks.value(guest.id).problem;
}

Tone SubjectStates::toneOfMachine(const Machine &machine) const
{
    if (isRestarting(machine))
        return Tone::Warning;
    if (lossOf(machine))
        return Tone::Bad;
    return worse(toneOf(stateOf(machine, *m_view.snapshot)),
                 markOf(machineSubject(machine.name)).tone);
}

Tone SubjectStates::toneOfGuest(const GuestView &guest) const
{
    const Tone tone = worse(guestTone(guest), m_guestMarks.value(guest.id).tone);
    return isDownWithNode(guest) ? worse(tone, toneOf(m_outage->state)) : tone;
}

Tone SubjectStates::toneOfResource(const ReplicationView &resource) const
{
    return worse(toneOf(resource.state), markOf(resourceSubject(resource.name)).tone);
}

bool SubjectStates::isRestarting(const Machine &node) const
{
    return !m_restarting.isEmpty() && node.name == m_restarting;
}

const Problem *SubjectStates::lossOf(const Machine &node) const
{
    if (isMachineReachable(node) || isRestarting(node)
        || commandedState(node, *m_view.snapshot) != CommandedState::None)
        return nullptr;
    return firstOf(m_view.health.problems, [&node](const Problem &problem) {
        return affectedNodeOf(problem) == node.name && isNodeProblem(problem.kind)
            && problem.kind != ProblemKind::NodeSilent;
    });
}

bool SubjectStates::isDownWithNode(const GuestView &guest) const
{
    if (!m_outage || !guest.hosts.isEmpty())
        return false;
    return guest.highlyAvailable
        ? shouldRun(guest)
        : wasLastSeenOn(machineOf(*m_view.snapshot, affectedNodeOf(*m_outage)), guest);
}

bool SubjectStates::hasGoneSilent(const Machine &node) const
{
    const ContactState contact = node.contact.state;
    if (node.kind != MachineKind::Node || !node.quorum.value
        || (contact != ContactState::Silent && contact != ContactState::Lost))
        return false;
    const Problem *silence
        = firstWith(m_view.health.problems, &Problem::kind, ProblemKind::ClusterUnreachable);
    return silence && !silence->acceptance
        && commandedState(node, *m_view.snapshot) == CommandedState::None;
}
} // namespace Core
