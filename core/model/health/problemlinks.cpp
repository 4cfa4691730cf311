// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/problemlinks.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/jobintent.h"
#include "core/model/health/affectednode.h"
#include "core/model/health/fitproblems.h"
#include "core/model/health/linkaddresses.h"
#include "core/model/health/resourcedependencies.h"
#include "core/model/health/verdicts.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
bool isAnyOf(const Problem &problem, std::initializer_list<ProblemKind> kinds)
{
    return std::ranges::find(kinds, problem.kind) != kinds.end();
}

// Excludes NoHaGuest, which is independent of any other problem.
bool isLostFailover(const Problem &problem)
{
    return isFailoverProblem(problem.kind) && problem.kind != ProblemKind::NoHaGuest;
}

bool isAboutVotes(const Problem &problem)
{
    return isAnyOf(problem, {ProblemKind::NoThirdVote, ProblemKind::QuorumServiceFailed});
}

bool isAboutFencing(const Problem &problem)
{
    return isAnyOf(problem,
                   {ProblemKind::FencePathBroken, ProblemKind::FencingDisabled,
                    ProblemKind::FenceDeviceFailed, ProblemKind::LastFencingFailed,
                    ProblemKind::SbdDeviceUnreadable});
}

bool isAboutHaServices(const Problem &problem)
{
    return problem.kind == ProblemKind::HaServicesDown;
}

bool isAboutFailover(const Problem &problem)
{
    return isAboutVotes(problem) || isAboutFencing(problem) || isAboutHaServices(problem);
}

// Whether a check reports the fault that blocks this failover, so that both are one incident.
bool reportsObstacleOf(const Problem &blocked, const Problem &check)
{
    if (isAboutVotes(check))
        return blocked.unmet.contains(RequirementKind::Quorum);
    // A stopped guest has no requirements, so only the evidence names its HA manager.
    if (isAboutHaServices(check))
        return blocked.unmet.contains(RequirementKind::HaManager)
            || (!check.evidence.isEmpty() && blocked.evidence == check.evidence);
    // The subject of a fence path is the node that fences.
    const bool fencesOtherNode
        = check.kind == ProblemKind::FencePathBroken && check.subject == blocked.subject;
    return isAboutFencing(check) && !fencesOtherNode
        && blocked.unmet.contains(RequirementKind::Fencing);
}

// A fact that is unknown because `node` does not report it. An empty name stands for any node.
bool lacksFactFrom(const NodeName &node, const Problem &problem)
{
    const bool isAboutContact
        = isAnyOf(problem, {ProblemKind::NodeUnreachable, ProblemKind::ClusterUnreachable})
        || isNodeProblem(problem.kind);
    return problem.state == VerdictState::Unknown && !isAboutContact
        && (node.isEmpty() || problem.node.isEmpty() || problem.node == node);
}

bool needsBothNodes(const Problem &problem)
{
    using enum ProblemKind;
    return isLostFailover(problem) || isReplicaProblem(problem.kind)
        || isAnyOf(problem,
                   {ReplicationInterrupted, Diverging, OutOfSync, SingleCopy, NoTiebreaker,
                    LinkDown, LinkFlapping, MoveFailing});
}

bool followsFromNodeLoss(const Problem &loss, const Problem &effect)
{
    using enum ProblemKind;
    const NodeName lost = affectedNodeOf(loss);
    if (lacksFactFrom(lost, effect) || needsBothNodes(effect) || isAboutFailover(effect))
        return true;
    const bool awaitsFence = isAnyOf(loss, {NodeSilent, Fencing, FencingFails});
    if (isAnyOf(effect, {IoSuspended, ResourceStopped}))
        return awaitsFence;
    // A guest that is starting already belongs to the survivor.
    if (effect.kind == GuestDown && effect.resource.isEmpty()
        && loss.needs.contains(effect.subject))
        return true;
    // A guest that waits for the node's copy stays down after the failover, and needs a decision.
    if (affectedNodeOf(effect) != lost
        || (effect.kind == GuestDown && !effect.resource.isEmpty() && !awaitsFence))
        return false;
    return isAnyOf(effect, {GuestDown, GuestRestarted, ResourceFailed, QuorumLost})
        || isCheckResult(effect.kind) || (effect.kind == GuestFailed && awaitsFence);
}

// The evidence links a pool to the problems that depend on it.
bool followsFromPool(const Problem &pool, const Problem &effect)
{
    using enum ProblemKind;
    const bool isDown
        = pool.state == VerdictState::Bad || pool.kind == ProblemKind::PoolNotImported;
    return isDown
        && (isAnyOf(effect, {GuestBlocked, GuestCannotFailOver}) || isReplicaProblem(effect.kind))
        && effect.evidence.contains(pool.evidence.value(0));
}

// The evidence of a guest's failover quotes the DRBD resources that hold its disks.
bool usesOtherResource(const Problem &effect, const Problem &ofResource)
{
    if (ofResource.verdict != VerdictKind::Data)
        return false;
    const auto isOfSameProbe = [&ofResource](const EvidenceRef &quoted) {
        return firstWith(ofResource.evidence, &EvidenceRef::probe, quoted.probe) != nullptr;
    };
    const auto isShared
        = [&ofResource](const EvidenceRef &quoted) { return ofResource.evidence.contains(quoted); };
    return effect.kind == ProblemKind::GuestCannotFailOver
        && std::ranges::any_of(effect.evidence, isOfSameProbe)
        && std::ranges::none_of(effect.evidence, isShared);
}

bool followsFromGuest(const Problem &cause, const Problem &effect)
{
    using enum ProblemKind;
    if (effect.kind == FailoverUnknown)
        return true;
    return effect.guest == cause.guest
        && (effect.kind == GuestCannotFailOver || isCheckResult(effect.kind))
        && effect.kind != ProblemKind::LinkDown; // its remedy may protect the guest
}

bool followsFromNewerWrites(const Problem &writes, const Problem &effect)
{
    return effect.guest == writes.guest
        && (isReplicaProblem(effect.kind) || effect.kind == ProblemKind::GuestCannotFailOver);
}

bool followsFromDownLink(const Problem &link, const Problem &effect)
{
    const bool usesLink = isReplicaProblem(effect.kind) || effect.kind == ProblemKind::MoveFailing;
    return usesLink && namesEndOfLink(effect.detail(), link.consequence);
}

bool followsFromJob(const Problem &job, const Problem &effect)
{
    if (job.subject == JobIntent{JobKind::Restore}.jobId())
        return effect.kind == ProblemKind::NodeHeld;
    return effect.kind == ProblemKind::ClusterStopped
        && job.subject == JobIntent{JobKind::ClusterStop}.jobId();
}

bool followsFromNetworkLoss(const Problem &loss, const Problem &effect)
{
    return lacksFactFrom(loss.node, effect) || isLostFailover(effect)
        || isAnyOf(effect, {ProblemKind::LinkDown, ProblemKind::QuorumServiceFailed})
        || (effect.node == loss.node
            && (effect.kind == ProblemKind::NodeUnreachable || isAboutVotes(effect)));
}

// The silence affects the service only if both nodes are proven to be off.
bool followsFromSilence(const Problem &silence, const Problem &effect)
{
    return effect.state == VerdictState::Unknown
        || (silence.verdict == VerdictKind::Service && effect.kind == ProblemKind::NodeLost);
}

bool followsFromHaltedCluster(const Problem &effect)
{
    using enum ProblemKind;
    return lacksFactFrom({}, effect) || needsBothNodes(effect) || isAboutFailover(effect)
        || isAnyOf(effect, {GuestDown, ResourceStopped, IoSuspended});
}

bool followsFromCause(const Problem &cause, const Problem &effect)
{
    using enum ProblemKind;
    switch (cause.kind) {
    case NetworkLost:
        return followsFromNetworkLoss(cause, effect);
    case SystemDiskFull: // the probes need temporary files
    case SystemDiskReadOnly:
    case QuorumNodeEligible:
    case ServiceUnknown:
    case DataUnknown:
        return effect.kind == FailoverUnknown;
    case ClusterUnreachable:
        return followsFromSilence(cause, effect);
    case NodeUnreachable:
        return lacksFactFrom(cause.node, effect)
            || (isAboutVotes(effect) && effect.node == cause.node);
    case ClusterStopped: // ZFS replication continues while the guests are stopped
        return effect.kind == NoHaGuest
            || (!isReplicaProblem(effect.kind) && followsFromHaltedCluster(effect));
    case QuorumLost:
    case NodesSeparated:
        return followsFromHaltedCluster(effect);
    case QuorumServerLost:
        return isAnyOf(effect, {NoFailover, FailoverUnknown}) || isAboutVotes(effect);
    case NodeMaintenance: // Pacemaker stops DRBD on a node in standby
        return isLostFailover(effect) || isAnyOf(effect, {ReplicationInterrupted, DataUnknown});
    case ClusterMaintenance:
    case SplitBrain:
    case Diverging:
    case DiskLost:
    case ReplicationInterrupted:
    case Resync:
    case OutOfSync:
    case SingleCopy:
    case NoTiebreaker:
        return isLostFailover(effect) && !usesOtherResource(effect, cause);
    case StorageInactive:
        return effect.kind == GuestDown && effect.needs.contains(cause.subject);
    case SavedCopy:
        return effect.kind == GuestDown && effect.guest == cause.guest;
    case NewerWrites:
        return followsFromNewerWrites(cause, effect);
    case LinkDown:
        return followsFromDownLink(cause, effect);
    case NodeHeld:
        return isLostFailover(effect);
    case RunsTwice:
    case GuestFailed:
    case GuestDown:
    case GuestPaused:
    case GuestFrozen:
    case GuestUnknown:
        return followsFromGuest(cause, effect);
    case JobUnfinished:
        return followsFromJob(cause, effect);
    case NoFailover: // unless the failover has another cause, which would hide these problems
        return cause.explainedBy.isEmpty() && reportsObstacleOf(cause, effect);
    default:
        return false;
    }
}

bool explains(const Problem &cause, const Problem &effect)
{
    if (isSettingProblem(effect)) // it remains when any other problem is fixed
        return false;
    if (isNodeProblem(cause.kind))
        return followsFromNodeLoss(cause, effect);
    if (isPoolProblem(cause.kind))
        return followsFromPool(cause, effect);
    if (isReplicaProblem(cause.kind))
        return followsFromGuest(cause, effect);
    if (cause.kind == ProblemKind::MachineUnreadable) // a quorum server has no `node`
        return !cause.node.isEmpty() && lacksFactFrom(cause.node, effect);
    if (cause.kind == ProblemKind::CorosyncConfBroken)
        return effect.kind == ProblemKind::ConfigurationsDiffer;
    const bool waitsForDisk = cause.kind == ProblemKind::DiskLost
        && effect.kind == ProblemKind::GuestDown && effect.resource == cause.resource;
    // Its DRBD clone is stopped for the same reason, and that problem would hide the way out.
    const bool waitsForCopy = effect.kind == ProblemKind::GuestDown && !effect.resource.isEmpty();
    // The failed instance is there only until Pacemaker has stopped it, and the interruption stays.
    const bool isItsAgent = cause.kind == ProblemKind::ReplicationInterrupted
        && effect.kind == ProblemKind::ResourceFailed && effect.state == VerdictState::Warning
        && cause.needs.contains(effect.subject);
    return waitsForDisk || isItsAgent || (!waitsForCopy && waitsForResource(effect, cause))
        || followsFromCause(cause, effect);
}

// The cause that the banner would show first is preferred. Among resources with the same problem,
// a blocked failover belongs to the one that it quotes.
bool isBetterCause(const Problem &cause, const Problem &best, const Problem &effect)
{
    if (cause.kind != best.kind || effect.kind != ProblemKind::NoFailover)
        return cause.kind < best.kind;
    const auto isQuoted = [&effect](const Problem &problem) {
        return std::ranges::find_first_of(problem.evidence, effect.evidence)
            != problem.evidence.end();
    };
    return isQuoted(cause) && !isQuoted(best);
}

// A user who accepted a warning has not accepted the outage that it causes later.
void separateOutagesFromMilderAcceptances(Problems &problems)
{
    for (Problem &effect : problems) {
        if (effect.verdict != VerdictKind::Service || effect.state != VerdictState::Bad
            || effect.explainedBy.isEmpty())
            continue;
        const std::optional<Acceptance> &accepted = rootCauseOf(effect, problems).acceptance;
        if (accepted && accepted->state != VerdictState::Bad)
            effect.explainedBy.clear();
    }
}
} // namespace

void linkProblems(Problems &problems)
{
    for (Problem &effect : problems) {
        if (effect.isAdvice())
            continue;
        const Problem *best = nullptr;
        for (const Problem &cause : std::as_const(problems)) {
            const bool isBetter
                = &cause != &effect && (!best || isBetterCause(cause, *best, effect));
            if (isBetter && !cause.isAdvice() && explains(cause, effect))
                best = &cause;
        }
        if (best && &rootCauseOf(*best, problems) != &effect)
            effect.explainedBy = best->id();
    }
}

bool isInForce(const Acceptance &acceptance, const QDateTime &now)
{
    // A revoked acceptance ends at the time of that decision, whatever this computer's clock says.
    return !acceptance.until.isValid()
        || (acceptance.until > acceptance.at && now < acceptance.until);
}

void applyAcceptances(Problems &problems, const QList<Acceptance> &acceptances,
                      const QDateTime &now)
{
    if (acceptances.isEmpty())
        return;
    for (Problem &problem : problems) {
        const Acceptance *acceptance = firstWith(acceptances, &Acceptance::problem, problem.id());
        if (!acceptance && !problem.formerSubject.isEmpty())
            acceptance = firstOf(acceptances, [&problem](const Acceptance &candidate) {
                return problem.hasId(candidate.problem);
            });
        // The code alone covers all unchecked settings, but only silences their alerts.
        if (!acceptance && problem.kind == ProblemKind::FailoverUnknown)
            acceptance = firstWith(acceptances, &Acceptance::problem, problem.code());
        if (acceptance && isInForce(*acceptance, now)
            && rank(problem.state) <= rank(acceptance->state))
            problem.acceptance = *acceptance;
    }
    separateOutagesFromMilderAcceptances(problems);
}
} // namespace Core
