// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve/pvecauses.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/health/jobs.h"
#include "core/model/health/problem.h"
#include "core/model/health/savedcopies.h"
#include "core/model/prediction/clusterkind.h"
#include "core/stack/pve/clustertasks.h"
#include "core/stack/pve/guestfailures.h"
#include "core/stack/pve/haservices.h"

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
constexpr int failedMovesThatRepeat = 3;
constexpr qint64 moveIsRetriedWithin = 300; // seconds
constexpr qint64 temporaryStopLasts = 86'400; // seconds
// In seconds, at most. It includes the difference between the clocks of a node and a console.
constexpr qint64 stopsPrecedeWorkBy = 900;

bool isAboutStoppedGuest(const Problem &problem)
{
    return problem.kind == ProblemKind::GuestDown || problem.kind == ProblemKind::GuestFailed;
}

bool isStopTask(const PveTask &task)
{
    return task.type.endsWith(u"shutdown") || task.type == u"qmstop" || task.type == u"vzstop";
}

// These tasks stop a guest only for a while.
bool isPartOfLongerTask(const PveTask &stop, const PveTasks &tasks)
{
    return std::ranges::any_of(tasks, [&stop](const PveTask &task) {
        const bool stopsGuests = task.type == u"stopall" || task.type == u"vzdump"
            || task.type.contains(u"migrate") || task.type.endsWith(u"reboot");
        return stopsGuests && task.started <= stop.started
            && (!task.ended.isValid() || task.ended >= stop.started);
    });
}

bool hasBootedSince(const QDateTime &time, const Machine &node, const PveTasks &tasks)
{
    const Uptime *uptime = freshFact(node, node.uptime);
    const PveBackupJobs *clock = freshFact(node, node.pveBackupJobs);
    const auto isLaterBoot
        = [&time](const PveTask &task) { return task.type == u"startall" && task.started > time; };
    return std::ranges::any_of(tasks, isLaterBoot)
        || (uptime && clock && time.secsTo(clock->readAt) > uptime->up.count());
}

// Binôme also shuts guests down, for a maintenance or a job, and those count as an outage.
bool mayBeTemporary(const PveTask &stop, const Machine &node, const ClusterSnapshot &snapshot)
{
    const PveBackupJobs *clock = freshFact(node, node.pveBackupJobs);
    if (clock && stop.ended.secsTo(clock->readAt) > temporaryStopLasts)
        return false;
    const auto mayBePartOf = [&stop](const QDateTime &began) {
        return !began.isValid() || stop.ended.secsTo(began) < stopsPrecedeWorkBy;
    };
    const auto stopsGuests = [&mayBePartOf](const Job &job) {
        return (job.intent.kind == JobKind::Update || job.intent.kind == JobKind::ClusterStop
                || job.intent.kind == JobKind::PowerFailure)
            && mayBePartOf(job.startedAt);
    };
    const ClusterKind &kind = kindOf(snapshot);
    if (kind.unfinishedStopEvidence(node) || std::ranges::any_of(jobsOf(snapshot), stopsGuests))
        return true;
    if (!kind.isInMaintenance(node.name, snapshot))
        return false;
    Problem maintenance{.kind = ProblemKind::NodeMaintenance, .node = node.name};
    kind.describeMaintenance(maintenance, snapshot);
    return mayBePartOf(maintenance.since.value_or(Since()).at);
}

// Null unless a user has shut the guest down, and nothing is meant to start it again.
const PveTask *finalShutdownOf(const GuestView &guest, const ClusterSnapshot &snapshot)
{
    const Machine &node = machineOf(snapshot, guest.home);
    const PveTasks *tasks = freshFact(node, node.pveTasks);
    if (!tasks || guest.highlyAvailable || !guest.downWithNode.isEmpty())
        return nullptr;
    const PveTask *last = firstOf(*tasks, [&guest](const PveTask &task) {
        return task.guest == guest.id && (isStopTask(task) || task.type.endsWith(u"start"));
    });
    if (!last || !isStopTask(*last) || last->state != PveTaskState::Succeeded
        || isPartOfLongerTask(*last, *tasks) || hasBootedSince(last->ended, node, *tasks))
        return nullptr;
    return mayBeTemporary(*last, node, snapshot) ? nullptr : last;
}

void describeShutdown(Problem &problem, const PveTask &shutdown)
{
    problem.state = VerdictState::Ok;
    problem.verdict = VerdictKind::None;
    problem.cause
        = Message::tr("%1 stopped it on %2", {shutdown.user, formatLocalDateTime(shutdown.ended)});
    problem.consequence = Message::tr("it will start again when its node boots");
    problem.nextStep = Message::tr("Start it, or turn off its option “Start at boot”");
}

// The subjects of the problems of those storages.
QStringList inactiveStoragesOf(const GuestView &guest, const ClusterSnapshot &snapshot)
{
    const Machine &node = machineOf(snapshot, guest.home);
    const GuestStorage *files = freshFact(node, node.guestStorage);
    const PveUsage *usage = freshFact(node, node.pveUsage);
    if (!files || !usage)
        return {};
    QStringList storages;
    for (const GuestDisk &disk : startupOf(guest.id, *files).disks) {
        if (!usage->activeStorages.contains(disk.storage))
            storages << disk.storage + u'@' + node.name.text();
    }
    return storages;
}

void addGuestCause(Problem &problem, const GuestView &guest, const GuestFailure *failure,
                   const ClusterSnapshot &snapshot)
{
    // While HA still tries, its last failed task may be from an earlier outage.
    const bool isFinal = problem.kind == ProblemKind::GuestFailed
        || (failure && !guest.highlyAvailable && failure->node == guest.home
            && failure->operation == FailedOperation::Start);
    if (failure && isFinal) {
        problem.cause = summaryOf(*failure);
        problem.consequence = Message::tr("it stays down until this is fixed");
        // A guest that HA has given up on needs a reset too, and so keeps its own row.
        if (problem.kind == ProblemKind::GuestDown) {
            problem.needs = inactiveStoragesOf(guest, snapshot);
            problem.nextStep = Message::tr("Fix the reported error, then start the guest again");
        }
    } else if (const PveTask *shutdown = finalShutdownOf(guest, snapshot)) {
        describeShutdown(problem, *shutdown);
    }
}

// corosync still gives the node's vote, but the node has no cluster files.
void addStoppedFileSystemCause(Problem &problem, const ClusterSnapshot &snapshot)
{
    const Machine &node = machineOf(snapshot, problem.node);
    const QuorumState *quorum = freshFact(node, node.quorum);
    if (!quorum || !quorum->quorate || quorum->memberCount < 2 || !node.members.error
        || loginLacksRights(node))
        return;
    problem.cause
        = Message::tr("corosync runs on %1, but /etc/pve cannot be read there", {node.name.text()});
    problem.nextStep = Message::tr(
        "Run “systemctl status pve-cluster” on %1, and start that service", {node.name.text()});
    problem.remedy = Remedy::None;
    problem.evidence << node.members.evidence;
}

// `moves` is sorted, newest first.
std::optional<Problem> failingMoveProblem(int guest, const QList<ClusterTask> &moves,
                                          const QDateTime &now, const ClusterSnapshot &snapshot)
{
    const bool isRunning = moves.first().task.state == PveTaskState::Running;
    const auto first = moves.cbegin() + (isRunning ? 1 : 0);
    const auto end = std::find_if(first, moves.cend(), [](const ClusterTask &move) {
        return move.task.state != PveTaskState::Failed;
    });
    if (end - first < failedMovesThatRepeat
        || (!isRunning && first->task.ended.secsTo(now) > moveIsRetriedWithin))
        return std::nullopt;
    Problem problem
        = makeProblem(ProblemKind::MoveFailing, QString::number(guest),
                      Message::tr("the last %1 attempts have failed, and it stays on %2",
                                  {qint64(end - first), first->node.text()}),
                      machineOf(snapshot, first->node).pveTasks.evidence);
    problem.cause = summaryOf({.operation = FailedOperation::Migration,
                               .node = first->node,
                               .at = first->task.ended,
                               .reason = reasonOf(first->task),
                               .upid = {},
                               .haMessage = {}});
    problem.nextStep = Message::tr(
        "Fix the reported error. To stop the attempts, turn off the failback of this guest");
    problem.guest = guest;
    problem.since = Since{std::prev(end)->task.started, end == moves.cend()};
    return problem;
}
} // namespace

void addPveCauses(Problems &problems, const QList<GuestView> &guests,
                  const ClusterSnapshot &snapshot)
{
    std::optional<QMap<int, GuestFailure>> failures; // sorting the tasks is expensive
    for (Problem &problem : problems) {
        if (problem.kind == ProblemKind::NodeLost)
            addStoppedFileSystemCause(problem, snapshot);
        if (!isAboutStoppedGuest(problem))
            continue;
        const auto guest = std::ranges::lower_bound(guests, problem.guest, {}, &GuestView::id);
        if (guest == guests.end() || !isMachineReachable(machineOf(snapshot, guest->home)))
            continue;
        if (!failures)
            failures = guestFailuresOf(guests, snapshot, {});
        const auto failure = failures->constFind(guest->id);
        addGuestCause(problem, *guest, failure == failures->cend() ? nullptr : &*failure, snapshot);
    }
}

Problems failingMoveProblems(const ClusterSnapshot &snapshot)
{
    const PveHaStatus *ha = currentHaStatus(snapshot);
    if (!ha || ha->services.isEmpty())
        return {};
    QMap<int, QList<ClusterTask>> moves;
    for (const ClusterTask &entry : tasksOf(snapshot)) {
        if (entry.task.type == u"qmigrate" || entry.task.type == u"vzmigrate")
            moves[entry.task.guest] << entry;
    }
    Problems problems;
    for (const PveHaService &service : ha->services) {
        const auto own = moves.constFind(guestOfHaService(service.name));
        if (own == moves.cend())
            continue;
        if (const std::optional<Problem> problem
            = failingMoveProblem(own.key(), *own, ha->at, snapshot))
            problems << *problem;
    }
    return problems;
}
} // namespace Core
