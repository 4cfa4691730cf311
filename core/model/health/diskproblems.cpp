// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/diskproblems.h"

#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/missingdisks.h"
#include "core/model/health/problem.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
Message nextStepForPool(PoolState state, const QList<Argument> &poolAndNode)
{
    if (state == PoolState::Unknown)
        return {};
    if (state == PoolState::Corrupted)
        return Message::tr("Run “zpool status -v %1” on %2, restore the listed data from a backup, "
                           "then scrub the pool",
                           poolAndNode);
    if (state == PoolState::DiskErrors)
        return Message::tr("Check or replace the disk, then run “zpool clear %1” on %2",
                           poolAndNode);
    if (state == PoolState::Full || state == PoolState::NearlyFull)
        return Message::tr("Run “zfs list -r -o space %1” on %2 to see what uses the space. Delete "
                           "snapshots, backups or saved copies that you no longer need",
                           poolAndNode);
    if (state == PoolState::Unavailable)
        return Message::tr("Run “zpool status %1” on %2, reconnect the missing disks, then run "
                           "“zpool clear %1”",
                           poolAndNode);
    return Message::tr("Run “zpool status %1” on %2", poolAndNode);
}

bool wouldHaGuestsRestart(const NodeName &lost, const QList<Prediction> &failures)
{
    const Prediction *loss
        = firstWith(failures, &Prediction::failures, QList{Failure{FailureKind::Hang, lost}});
    const auto restarts = [](const GuestFate &guest) {
        return guest.fate == Fate::Restarts || guest.fate == Fate::RestartsOnOldData;
    };
    return loss && std::ranges::any_of(loss->guests, restarts)
        && !firstWith(loss->guests, &GuestFate::fate, Fate::StaysDown)
        && !firstWith(loss->guests, &GuestFate::fate, Fate::Unknown);
}

QString smartctlOperands(const QString &disk)
{
    return QString(disk).replace(u':', u" -d "_s);
}

Message diskReplacementAdvice(const Machine &node, const SmartDisk &disk)
{
    const QList<Argument> place{smartctlOperands(disk.name), node.name.text()};
    if (disk.size == Bytes())
        return Message::tr("Run “smartctl -a /dev/%1” on %2, and replace the disk", place);
    return Message::tr("Run “smartctl -a /dev/%1” on %2, and replace the disk (%3)",
                       place + QList<Argument>{disk.size});
}

// A disk can get another name at each boot, so its serial number identifies it.
Problem smartProblem(const Machine &node, const SmartDisk &disk, const char *title,
                     const Message &consequence)
{
    const QString onNode = u'@' + node.name.text();
    const bool hasSerial = !disk.serial.isEmpty();
    const QList<Argument> names{hasSerial ? u"%1 (%2)"_s.arg(disk.name, disk.serial) : disk.name,
                                node.name.text()};
    return {.kind = ProblemKind::DiskFailing,
            .subject = (hasSerial ? disk.serial : disk.name) + onNode,
            .title = message(title, names),
            .consequence = consequence,
            .evidence = {node.smart.evidence},
            .nextStep = diskReplacementAdvice(node, disk),
            .node = node.name,
            .formerSubject = hasSerial ? QString(disk.name + onNode) : QString()};
}

Problem uncheckedDisksAdvice(const Machine &node, const Message &reason)
{
    return {.kind = ProblemKind::DiskUnchecked,
            .subject = node.name.text(),
            .consequence = reason,
            .evidence = {node.smart.evidence},
            .nextStep = Message::tr("Run “smartctl -H” on each disk of %1", {node.name.text()}),
            .node = node.name};
}

Problem missingDiskProblem(const Machine &node, const SmartDisk &disk)
{
    Problem problem = smartProblem(
        node, disk, QT_TRANSLATE_NOOP("Core", "Disk %1 missing on %2"),
        Message::tr("its RAID controller no longer lists it, so an array may be degraded"));
    problem.kind = ProblemKind::DiskMissing;
    problem.formerSubject.clear();
    problem.nextStep = Message::tr("Check the array with the controller's tool or the BMC. If you "
                                   "have replaced or removed the disk, accept this problem");
    return problem;
}

std::optional<Problem> problemOfDisk(const Machine &node, const SmartDisk &disk)
{
    if (disk.state == SmartState::Failing)
        return smartProblem(node, disk, QT_TRANSLATE_NOOP("Core", "Disk %1 failing on %2"),
                            Message::tr("it has failed its SMART health check"));
    if (disk.state == SmartState::Unresponsive)
        return smartProblem(node, disk, QT_TRANSLATE_NOOP("Core", "Disk %1 unresponsive on %2"),
                            Message::tr("its SMART health check timed out"));
    if (disk.state == SmartState::Missing)
        return missingDiskProblem(node, disk);
    return std::nullopt;
}

Problem uncheckedArraysAdvice(const Machine &node, const SmartStatus &status)
{
    const bool readsDisks = std::ranges::any_of(status.disks, [](const SmartDisk &disk) {
        return isBehindController(disk) && disk.state != SmartState::Unknown;
    });
    const QList<Argument> arrays{shortList(status.arrays)};
    return {
        .kind = ProblemKind::RaidUnchecked,
        .subject = node.name.text(),
        .consequence = readsDisks
            ? Message::tr("the disks behind %1 are checked, but not the state of the array, so "
                          "a degraded array may go unnoticed",
                          arrays)
            : Message::tr("neither the state of the array nor the disks behind %1 are "
                          "checked, so a degraded array goes unnoticed",
                          arrays),
        .evidence = {node.smart.evidence},
        .nextStep = Message::tr(
            "Monitor the array with the controller's tool or the BMC, then accept this problem"),
        .node = node.name};
}
} // namespace

Problems poolProblems(QList<PoolStatus> pools)
{
    std::ranges::stable_sort(pools, std::ranges::greater(), &PoolStatus::state);
    Problems problems;
    for (const PoolStatus &status : std::as_const(pools)) {
        for (const PoolFault &fault : status.faults) {
            Problem problem = poolProblem(status, fault);
            problem.nextStep = nextStepForPool(fault.state, {status.pool.name, status.node.text()});
            if (fault.state == PoolState::Degraded && status.report
                && needsDiskReplacement(*status.report)) {
                problem.remedy = VerbKind::ReplaceDisk;
                problem.nextStep = Message::tr(
                    "Install a blank disk, then run “binomectl node CLUSTER replace-disk %1”",
                    {status.node.text()});
            }
            problems << problem;
        }
    }
    return problems;
}

void adviseFailoverFromLostPools(Problems &problems, const QList<Prediction> &failures)
{
    for (Problem &problem : problems) {
        const auto isBlockedByPool = [&problem](const Problem &other) {
            return other.kind == ProblemKind::GuestBlocked
                && other.evidence.contains(problem.evidence.value(0));
        };
        const auto isBadPoolOfPeer = [&problem](const Problem &other) {
            return isPoolProblem(other.kind) && other.state == VerdictState::Bad
                && other.node != problem.node;
        };
        if (problem.kind != ProblemKind::PoolUnavailable
            || std::ranges::none_of(std::as_const(problems), isBlockedByPool)
            || std::ranges::any_of(std::as_const(problems), isBadPoolOfPeer)
            || !wouldHaGuestsRestart(problem.node, failures))
            continue;
        // A shutdown hangs on the pool, and after a fence the node returns to keep its guests.
        problem.nextStep = Message::tr("%1. If the pool does not recover, cut the power of %2, on "
                                       "site or from its BMC's own page. "
                                       "Its HA guests then restart on the other node, without the "
                                       "writes since their last replication",
                                       {MessageList{problem.nextStep}, problem.node.text()});
    }
}

bool needsDiskReplacement(const ZfsPoolReport &report)
{
    return report.scan != ZfsScan::Resilvering
        && std::ranges::any_of(report.disks, [](const ZfsDisk &disk) {
               return !disk.isCacheOrSpare && (!disk.works() || disk.hasErrors());
           });
}

Problems unbootableDiskProblems(const ClusterSnapshot &snapshot)
{
    Problems problems;
    for (const NodeFact<ZfsPoolReports> &node : reportsOfFact(snapshot, &Machine::zfsReports)) {
        const QString name = node.machine.name.text();
        for (const ZfsPoolReport &pool : node.reported) {
            for (const QString &disk : pool.unbootableDisks) {
                Problem problem = makeProblem(
                    ProblemKind::DiskUnbootable, disk + u'@' + name,
                    Message::tr("it belongs to %1, but has no registered boot partition, so %2 "
                                "cannot start from it if another disk fails",
                                {pool.name, name}),
                    node.evidence);
                problem.title.args = {MessageList{Message::tr("%1 on %2", {disk, name})}};
                problem.nextStep = Message::tr("On %1, run proxmox-boot-tool format and init on "
                                               "the EFI partition of %2. If it "
                                               "has none, take it offline with “zpool offline”, "
                                               "and replace it with a blank disk",
                                               {name, disk});
                problem.node = node.machine.name;
                problems << problem;
            }
        }
    }
    return problems;
}

// The last result counts until there is a new one.
Problems failingDiskProblems(const ClusterSnapshot &snapshot)
{
    Problems problems;
    for (const Machine &node : snapshot.machines) {
        if (!isMachineReachable(node))
            continue;
        const SmartStatus status = node.smart.value.value_or(SmartStatus());
        QStringList unread;
        for (const SmartDisk &disk : status.disks) {
            // A disk that a controller passes through is listed under both of its names.
            const std::optional<Problem> problem = problemOfDisk(node, disk);
            if (problem && !firstWith(problems, &Problem::id, problem->id()))
                problems << *problem;
            if (disk.state == SmartState::Unknown)
                unread << disk.name;
        }
        if (!status.arrays.isEmpty())
            problems << uncheckedArraysAdvice(node, status);
        if (node.smart.error && node.smart.error->kind != ErrorKind::Unreachable
            && node.smart.error->kind != ErrorKind::Cancelled) {
            problems << uncheckedDisksAdvice(node, node.smart.error->what);
        } else if (firstWith(status.disks, &SmartDisk::state, SmartState::NoTool)) {
            problems << uncheckedDisksAdvice(node, Message::tr("smartctl is not installed"));
            problems.last().nextStep = Message::tr("Install the package smartmontools");
        } else if (!unread.isEmpty()) {
            problems << uncheckedDisksAdvice(
                node, Message::tr("smartctl reports no status for %1", {shortList(unread)}));
        }
    }
    return problems;
}
} // namespace Core
