// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/problemtypes.h"

#include <QHash>

namespace Core
{
using namespace std::chrono_literals;

namespace
{
using Kind = ProblemKind;
constexpr VerdictState adviceOnly = VerdictState::Ok;

constexpr auto pollsAgreeWithin = 5s; // the facts of one change arrive at different moments
constexpr auto resourceRestartsWithin = 30s;
constexpr auto storageMountsWithin = 3min;
constexpr std::chrono::seconds bothNodesAreReadWithin = std::chrono::minutes(15);
constexpr auto leaseIsRestoredWithin = 30s; // on a node that has rebooted
constexpr auto firstReplicationStartsWithin = 5min;
constexpr auto clusterNoticesWithin = 10min; // the problem normally changes its kind much earlier

constexpr ProblemType adviceType(const char *code, const char *title, Remedy remedy = Remedy::None)
{
    return {.code = code,
            .remedy = remedy,
            .title = title,
            .severity = adviceOnly,
            .inStatus = Severity::Warning};
}

constexpr ProblemType allProblemTypes[] = {
    {.code = "guest.twice", .kind = Kind::RunsTwice},
    {.code = "quorum.lost", .kind = Kind::QuorumLost, .delay = pollsAgreeWithin},
    {.code = "node.fencingFailed", .kind = Kind::FencingFails},
    {.code = "cluster.fenceLoop", .kind = Kind::FenceLoop},
    {.code = "node.fencing", .kind = Kind::Fencing},
    {.code = "replication.splitBrain", .kind = Kind::SplitBrain},
    {.code = "replication.diverging", .kind = Kind::Diverging},
    {.code = "guest.failed", .kind = Kind::GuestFailed},
    {.code = "node.recovering", .kind = Kind::GuestsStarting},
    {.code = "quorum.forced", .kind = Kind::QuorumForced},
    {.code = "node.silent", .kind = Kind::NodeSilent, .delay = clusterNoticesWithin},
    {.code = "node.lost", .kind = Kind::NodeLost},
    {.code = "node.poweredOff", .kind = Kind::SwitchedOff},
    {.code = "repair.unfinished", .kind = Kind::RepairUnfinished},
    {.code = "repair.copy", .kind = Kind::SavedCopy},
    {.code = "job.powerFailure", .kind = Kind::PowerFailure},
    {.code = "job.unfinished", .kind = Kind::JobUnfinished, .delay = leaseIsRestoredWithin},
    {.code = "job.unreadable", .kind = Kind::JobUnreadable},
    {.code = "job.unknown", .kind = Kind::JobsUnknown},
    {.code = "failover.quorumNode", .kind = Kind::QuorumNodeEligible},
    {.code = "data.newerWrites", .kind = Kind::NewerWrites, .delay = pollsAgreeWithin},
    {.code = "node.unreachable", .kind = Kind::NodeUnreachable},
    {.code = "cluster.unreachable", .kind = Kind::ClusterUnreachable},
    {.code = "cluster.separated", .kind = Kind::NodesSeparated},
    {.code = "quorum.serverLost", .kind = Kind::QuorumServerLost},
    {.code = "maintenance.node", .kind = Kind::NodeMaintenance},
    {.code = "maintenance.cluster", .kind = Kind::ClusterMaintenance},
    {.code = "cluster.stopped",
     .kind = Kind::ClusterStopped,
     .remedy = Remedy::StartCluster,
     .delay = resourceRestartsWithin},
    {.code = "guest.down", .kind = Kind::GuestDown},
    {.code = "guest.paused", .kind = Kind::GuestPaused},
    {.code = "guest.blocked", .kind = Kind::GuestBlocked},
    {.code = "guest.frozen", .kind = Kind::GuestFrozen},
    {.code = "guest.unknown", .kind = Kind::GuestUnknown},
    {.code = "guest.restarted", .kind = Kind::GuestRestarted, .delay = pollsAgreeWithin},
    {.code = "resource.failed", .kind = Kind::ResourceFailed, .delay = pollsAgreeWithin},
    {.code = "resource.stopped", .kind = Kind::ResourceStopped, .delay = resourceRestartsWithin},
    {.code = "io.suspended", .kind = Kind::IoSuspended, .delay = pollsAgreeWithin},
    {.code = "service.unknown", .kind = Kind::ServiceUnknown},
    {.code = "replication.diskLost", .kind = Kind::DiskLost},
    {.code = "replication.interrupted", .kind = Kind::ReplicationInterrupted},
    {.code = "replication.resync", .kind = Kind::Resync},
    {.code = "replication.outOfSync", .kind = Kind::OutOfSync},
    {.code = "replication.unknown", .kind = Kind::DataUnknown},
    {.code = "disk.failing", .kind = Kind::DiskFailing},
    {.code = "backup.failed", .kind = Kind::BackupFailed},
    {.code = "backup.overdue", .kind = Kind::BackupOverdue},
    {.code = "backup.noJob", .kind = Kind::NoBackupJob},
    {.code = "configuration.restartPending", .kind = Kind::RestartPending},
    {.code = "failover.untested", .kind = Kind::FailoverUntested},
    {.code = "failover.guest", .kind = Kind::GuestCannotFailOver},
    {.code = "failover.blocked", .kind = Kind::NoFailover},
    {.code = "failover.noHaGuest", .kind = Kind::NoHaGuest},
    {.code = "failover.unknown", .kind = Kind::FailoverUnknown},
    {.code = "failover.designRisk", .kind = Kind::DesignRisk},
    {.code = "failover.optionalDevice", .kind = Kind::OptionalDevice},
    {.code = "cluster.mixedReleases", .kind = Kind::MixedReleases},
    {.code = "pool.unknown", .kind = Kind::Pool},
    {.code = "pool.degraded", .kind = Kind::Pool},
    {.code = "pool.unavailable", .kind = Kind::Pool},
    {.code = "pool.not-imported", .kind = Kind::Pool},
    {.code = "pool.corrupted", .kind = Kind::Pool},
    {.code = "pool.disk-errors", .kind = Kind::Pool},
    {.code = "pool.resilvering", .kind = Kind::Pool},
    {.code = "pool.nearly-full", .kind = Kind::Pool},
    {.code = "pool.full", .kind = Kind::Pool},
    {.code = "replica.unknown", .kind = Kind::Replica},
    {.code = "replica.behind", .kind = Kind::Replica},
    {.code = "replica.diverged", .kind = Kind::Replica},
    {.code = "replica.disabled", .kind = Kind::Replica, .remedy = Remedy::Replicate},
    {.code = "replica.failing", .kind = Kind::Replica, .remedy = Remedy::Replicate},
    {.code = "replica.overdue", .kind = Kind::Replica, .remedy = Remedy::Replicate},
    {.code = "replica.missing", .kind = Kind::Replica, .remedy = Remedy::Replicate},
    {.code = "replica.only-copy", .kind = Kind::Replica, .delay = pollsAgreeWithin},
    {.code = "replica.first-run", .kind = Kind::Replica, .delay = firstReplicationStartsWithin},
    {.code = "repair.unreadable", .kind = Kind::RepairNotice},
    {.code = "repair.keptChanged", .kind = Kind::RepairNotice},
    {.code = "drbd.autoDiscard", .kind = Kind::RepairNotice},
    {.code = "disk.unchecked", .kind = Kind::DiskFailing},
    {.code = "backup.unchecked", .kind = Kind::NoBackupJob},
    {.code = "configuration.warning"},
    {.code = "setup.failed"},
    {.code = "alerts.noWatcher"},
    {.code = "node.networkLost",
     .kind = Kind::NetworkLost,
     .delay = pollsAgreeWithin,
     .title = QT_TRANSLATE_NOOP("Core", "%1 has lost its network"),
     .verdict = VerdictKind::Service,
     .severity = VerdictState::Bad},
    {.code = "node.held",
     .remedy = Remedy::RestoreNode,
     .title = QT_TRANSLATE_NOOP("Core", "%1 is held"),
     .verdict = VerdictKind::Failover},
    {.code = "data.savedWrites",
     .remedy = Remedy::DiscardWrites,
     .title = QT_TRANSLATE_NOOP("Core", "Saved copy of guest %1"),
     .severity = adviceOnly},
    {.code = "disk.unbootable", .title = QT_TRANSLATE_NOOP("Core", "Disk cannot boot: %1")},
    {.code = "nodes.differ",
     .delay = bothNodesAreReadWithin,
     .title = QT_TRANSLATE_NOOP("Core", "%1 differs between the nodes"),
     .verdict = VerdictKind::Failover},
    {.code = "nodes.packages",
     .title = QT_TRANSLATE_NOOP("Core", "The cluster packages differ between the nodes"),
     .severity = adviceOnly},
    {.code = "replication.singleCopy",
     .kind = Kind::OutOfSync,
     .title = QT_TRANSLATE_NOOP("Core", "%1 has only one copy"),
     .verdict = VerdictKind::Data},
    {.code = "storage.systemFull",
     .kind = Kind::NodeStorage,
     .title = QT_TRANSLATE_NOOP("Core", "System disk full: %1"),
     .verdict = VerdictKind::Failover,
     .severity = VerdictState::Bad},
    {.code = "storage.readOnly",
     .kind = Kind::NodeStorage,
     .title = QT_TRANSLATE_NOOP("Core", "System disk read-only: %1"),
     .verdict = VerdictKind::Failover,
     .severity = VerdictState::Bad},
    {.code = "storage.nearlyFull",
     .kind = Kind::NodeStorage,
     .title = QT_TRANSLATE_NOOP("Core", "Storage nearly full: %1")},
    {.code = "storage.full",
     .kind = Kind::NodeStorage,
     .title = QT_TRANSLATE_NOOP("Core", "Storage full: %1"),
     .verdict = VerdictKind::Data,
     .severity = VerdictState::Bad},
    {.code = "storage.inactive",
     .kind = Kind::NodeStorage,
     .delay = storageMountsWithin,
     .title = QT_TRANSLATE_NOOP("Core", "Storage not active: %1")},
    {.code = "storage.thinPool",
     .kind = Kind::NodeStorage,
     .title = QT_TRANSLATE_NOOP("Core", "Thin pool failed: %1"),
     .verdict = VerdictKind::Data,
     .severity = VerdictState::Bad},
    {.code = "storage.raid",
     .kind = Kind::NodeStorage,
     .title = QT_TRANSLATE_NOOP("Core", "RAID array degraded: %1"),
     .verdict = VerdictKind::Data},
    {.code = "storage.unchecked",
     .kind = Kind::NodeStorage,
     .title = QT_TRANSLATE_NOOP("Core", "Storage not checked on %1"),
     .severity = adviceOnly},
    {.code = "drbd.tiebreaker",
     .kind = Kind::OutOfSync,
     .title = QT_TRANSLATE_NOOP("Core", "No DRBD tiebreaker for %1"),
     .verdict = VerdictKind::Failover},
    {.code = "logs.fault", .title = QT_TRANSLATE_NOOP("Core", "Fault logged on %1")},
    {.code = "sbd.device", .title = QT_TRANSLATE_NOOP("Core", "SBD device unreadable: %1")},
    {.code = "corosync.link",
     .title = QT_TRANSLATE_NOOP("Core", "Cluster link %1 is down"),
     .verdict = VerdictKind::Failover,
     .inStatus = Severity::Warning},
    {.code = "corosync.flapping",
     .title = QT_TRANSLATE_NOOP("Core", "Cluster link %1 is flapping"),
     .verdict = VerdictKind::Failover,
     .inStatus = Severity::Warning},
    {.code = "corosync.broken",
     .title = QT_TRANSLATE_NOOP("Core", "Invalid corosync.conf on %1"),
     .verdict = VerdictKind::Failover,
     .inStatus = Severity::Error},
    {.code = "corosync.missed",
     .remedy = Remedy::JoinCluster,
     .title = QT_TRANSLATE_NOOP("Core", "%1 cannot rejoin"),
     .inStatus = Severity::Error},
    {.code = "cman.halfjoined",
     .remedy = Remedy::JoinCluster,
     .title = QT_TRANSLATE_NOOP("Core", "%1 cannot rejoin"),
     .inStatus = Severity::Error},
    {.code = "corosync.thirdvote",
     .title = QT_TRANSLATE_NOOP("Core", "%1 has no QDevice vote"),
     .inStatus = Severity::Warning},
    {.code = "corosync.qnetd",
     .title = QT_TRANSLATE_NOOP("Core", "The quorum service has failed"),
     .inStatus = Severity::Warning},
    {.code = "C15",
     .title = QT_TRANSLATE_NOOP("Core", "The nodes have different configurations"),
     .inStatus = Severity::Error},
    {.code = "fence.path",
     .title = QT_TRANSLATE_NOOP("Core", "%1 cannot fence its peer"),
     .inStatus = Severity::Error},
    {.code = "pacemaker.fencing",
     .title = QT_TRANSLATE_NOOP("Core", "Fencing is disabled"),
     .inStatus = Severity::Error},
    {.code = "pacemaker.fencedevice",
     .remedy = Remedy::ResetService,
     .title = QT_TRANSLATE_NOOP("Core", "Fence device %1 failed"),
     .inStatus = Severity::Error},
    {.code = "pacemaker.fencefailed",
     .title = QT_TRANSLATE_NOOP("Core", "Fencing of %1 failed"),
     .inStatus = Severity::Error},
    {.code = "pve.services",
     .title = QT_TRANSLATE_NOOP("Core", "HA is not working on %1"),
     .inStatus = Severity::Warning},
    {.code = "pve.failbackPaused",
     .remedy = Remedy::RestoreNode,
     .title = QT_TRANSLATE_NOOP("Core", "Failback is paused"),
     .inStatus = Severity::Warning},
    {.code = "pve.moveFailing",
     .title = QT_TRANSLATE_NOOP("Core", "The migration of %1 keeps failing"),
     .verdict = VerdictKind::Service},
    {.code = "pve.guestfailure",
     .title = QT_TRANSLATE_NOOP("Core", "Failure of %1"),
     .inStatus = Severity::Error},
    {.code = "health.host.missingHandler",
     .title = QT_TRANSLATE_NOOP("Core", "DRBD handler missing on %1"),
     .inStatus = Severity::Warning},
    {.code = "health.host.openDisk",
     .title = QT_TRANSLATE_NOOP("Core", "Unsafe disk access on %1"),
     .inStatus = Severity::Warning},
    {.code = "health.host.sectorSize",
     .title = QT_TRANSLATE_NOOP("Core", "Unsuitable sector size on %1"),
     .inStatus = Severity::Warning},
    {.code = "C21",
     .title = QT_TRANSLATE_NOOP("Core", "%1 uses an unsafe protocol"),
     .verdict = VerdictKind::Data,
     .inStatus = Severity::Blocker},
    {.code = "pacemaker.proof",
     .title = QT_TRANSLATE_NOOP("Core", "Manual fencing of %1"),
     .severity = adviceOnly,
     .inStatus = Severity::Note},
    adviceType("C20", QT_TRANSLATE_NOOP("Core", "%1 has no DRBD fencing")),
    adviceType("C22", QT_TRANSLATE_NOOP("Core", "%1 discards writes automatically")),
    adviceType("C23", QT_TRANSLATE_NOOP("Core", "%1 waits indefinitely at boot")),
    adviceType("C24", QT_TRANSLATE_NOOP("Core", "Both nodes write to %1")),
    adviceType("drbd.differs", QT_TRANSLATE_NOOP("Core", "Settings of %1 differ")),
    adviceType("corosync.version", QT_TRANSLATE_NOOP("Core", "corosync.conf not loaded on %1")),
    adviceType("qdisk.poll", QT_TRANSLATE_NOOP("Core", "quorum_dev_poll is too long")),
    adviceType("health.noPerl", QT_TRANSLATE_NOOP("Core", "Perl missing on %1")),
    adviceType("health.host.handlerRace", QT_TRANSLATE_NOOP("Core", "Outdated DRBD handler on %1")),
    adviceType("health.host.fenceHandler",
               QT_TRANSLATE_NOOP("Core", "Outdated DRBD handler on %1")),
    adviceType("health.host.dhcp", QT_TRANSLATE_NOOP("Core", "DHCP address on %1")),
    adviceType("health.host.interface", QT_TRANSLATE_NOOP("Core", "Risky host setting on %1")),
    adviceType("health.host.libvirtGuests", QT_TRANSLATE_NOOP("Core", "Risky host setting on %1")),
    adviceType("health.host.unattendedUpgrades",
               QT_TRANSLATE_NOOP("Core", "Risky host setting on %1")),
    adviceType("pacemaker.failed", QT_TRANSLATE_NOOP("Core", "Failure of %1")),
    adviceType("pacemaker.failedaction", QT_TRANSLATE_NOOP("Core", "Failed action of %1"),
               Remedy::ResetService),
    adviceType("pacemaker.failcount", QT_TRANSLATE_NOOP("Core", "%1 needs a cleanup"),
               Remedy::ResetService),
    adviceType("pacemaker.drbdfence", QT_TRANSLATE_NOOP("Core", "DRBD constraint on %1")),
    adviceType("pacemaker.ban", QT_TRANSLATE_NOOP("Core", "Constraint left on %1"),
               Remedy::ClearConstraints),
    adviceType("pacemaker.pin", QT_TRANSLATE_NOOP("Core", "Constraint left on %1"),
               Remedy::ClearConstraints),
    adviceType("pve.permissions", QT_TRANSLATE_NOOP("Core", "/etc/pve unreadable on %1")),
    adviceType("pve.unfinishedStop",
               QT_TRANSLATE_NOOP("Core", "Cluster stop or start not finished"),
               Remedy::StartCluster),
};
} // namespace

std::span<const ProblemType> problemTypes()
{
    return allProblemTypes;
}

const ProblemType &problemTypeOf(const QString &code)
{
    static constexpr ProblemType undeclared;
    static const auto byCode = [] {
        QHash<QString, const ProblemType *> types;
        for (const ProblemType &type : allProblemTypes)
            types.insert(QString::fromLatin1(type.code), &type);
        return types;
    }();
    return *byCode.value(code, &undeclared);
}

QString codeOfKind(ProblemKind kind)
{
    static const auto codes = [] {
        std::array<QString, size_t(Kind::Check) + 1> first;
        for (const ProblemType &type : allProblemTypes) {
            if (QString &code = first.at(size_t(type.kind));
                code.isEmpty() && type.kind != Kind::Check)
                code = QString::fromLatin1(type.code);
        }
        return first;
    }();
    return codes.at(size_t(kind));
}

Problem makeProblem(const QString &code, const QString &subject, const Message &consequence,
                    const EvidenceRef &evidence)
{
    const ProblemType &type = problemTypeOf(code);
    Problem problem{.kind = type.kind,
                    .subject = subject,
                    .verdict = type.verdict,
                    .state = type.severity,
                    .title = type.title ? message(type.title, {subject}) : consequence,
                    .consequence = consequence,
                    .specificCode = code};
    if (evidence != EvidenceRef())
        problem.evidence = {evidence};
    if (type.inStatus)
        problem.statusEntry = StatusEntry{code, *type.inStatus};
    return problem;
}

Problem &ProblemCollector::add(const char *code, const QString &subject, const Message &consequence)
{
    return all.emplace_back(makeProblem(QString::fromLatin1(code), subject, consequence, evidence));
}
} // namespace Core
