// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/unconfirmedproblems.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/problemlinks.h"
#include "core/model/health/problemtypes.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
bool lacksGoodReading(ProblemKind kind, const QString &name, const Machine &node)
{
    if (kind == ProblemKind::DiskFailing || kind == ProblemKind::DiskMissing)
        return std::ranges::none_of(node.smart.value.value_or(SmartStatus()).disks,
                                    [&name](const SmartDisk &disk) {
                                        return disk.state == SmartState::Passed
                                            && (disk.serial == name || disk.name == name);
                                    });
    if (kind == ProblemKind::RaidDegraded)
        return !node.nodeStorage.value
            || !firstWith(node.nodeStorage.value->arrays, &RaidArray::name, name);
    // While a pool is suspended, the others are not read.
    const ZfsPools *pools = freshFact(node, node.zfsPools);
    const bool isPoolFault = isPoolProblem(kind) && kind != ProblemKind::PoolNotImported
        && kind != ProblemKind::PoolUnknown;
    return isPoolFault && pools && !firstWith(*pools, &ZfsPool::name, name)
        && !firstWith(*pools, &ZfsPool::health, u"SUSPENDED"_s);
}

std::optional<Problem> vanishedSubjectProblem(ProblemKind kind, const QString &subject,
                                              const ClusterSnapshot &snapshot)
{
    const QString name = subject.section(u'@', 0, -2);
    const Machine &node = machineOf(snapshot, NodeName(subject.section(u'@', -1)));
    if (!isMachineReachable(node) || !lacksGoodReading(kind, name, node))
        return std::nullopt;
    return Problem{
        .kind = kind,
        .subject = subject,
        .state = VerdictState::Warning,
        .title = Message::tr("%1 no longer reported on %2", {name, node.name.text()}),
        .consequence = Message::tr("it was faulty, and has not been read as healthy since"),
        .nextStep = Message::tr("If you have replaced or removed it, accept this problem"),
        .node = node.name};
}

std::optional<Problem> barredResourceProblem(const QString &name, const Problems &problems)
{
    const Problem *count
        = firstWith(problems, &Problem::id, QString(u"pacemaker.failcount:"_s + name));
    if (!count)
        return std::nullopt;
    return Problem{.kind = ProblemKind::GuestRestarted,
                   .subject = name,
                   .title = count->title,
                   .consequence = count->consequence,
                   .evidence = count->evidence,
                   .nextStep = Message::tr("Find the cause in its log, then clean up its failures"),
                   .remedy = VerbKind::RecoverService,
                   .guest = idFromGuestName(name),
                   .unmet = {RequirementKind::Placement}};
}

bool isAcceptedAsGone(const QString &id, const HealthContext &context)
{
    const Acceptance *decision = firstWith(context.acceptances, &Acceptance::problem, id);
    return decision && isInForce(*decision, context.now);
}
} // namespace

void keepUnconfirmedProblems(Problems &problems, const HealthContext &context,
                             const ClusterSnapshot &snapshot)
{
    problems.removeIf([&context](const Problem &problem) {
        return problem.kind == ProblemKind::DiskMissing && isAcceptedAsGone(problem.id(), context);
    });
    for (const QString &id : context.announced) {
        const ProblemKind kind = problemKindOf(id.section(u':', 0, 0));
        const QString subject = id.section(u':', 1);
        const std::optional<Problem> kept = kind == ProblemKind::GuestRestarted
            ? barredResourceProblem(subject, problems)
            : vanishedSubjectProblem(kind, subject, snapshot);
        if (!kept)
            continue;
        Problem *listed = firstOf(problems, [&id](const Problem &problem) {
            return problem.hasId(id) || problemTopicOf(problem.id()) == problemTopicOf(id);
        });
        if (listed && listed->formerSubject == subject) // a new id would be announced again
            std::swap(listed->subject, listed->formerSubject);
        else if (!listed && !isAcceptedAsGone(id, context))
            problems << *kept;
    }
}
} // namespace Core
