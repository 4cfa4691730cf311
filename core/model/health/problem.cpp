// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/problem.h"

#include "core/model/facts/firstof.h"
#include "core/model/health/verdicts.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace Core
{
namespace
{
using KindCode = StateWord<ProblemKind>;

// These codes are a public interface. Add new ones, but never rename them.
constexpr std::array problemKindCodes{
    KindCode{ProblemKind::RunsTwice, "guest.twice"},
    KindCode{ProblemKind::QuorumLost, "quorum.lost"},
    KindCode{ProblemKind::FencingFails, "node.fencingFailed"},
    KindCode{ProblemKind::FenceLoop, "cluster.fenceLoop"},
    KindCode{ProblemKind::Fencing, "node.fencing"},
    KindCode{ProblemKind::SplitBrain, "replication.splitBrain"},
    KindCode{ProblemKind::Diverging, "replication.diverging"},
    KindCode{ProblemKind::GuestFailed, "guest.failed"},
    KindCode{ProblemKind::GuestsStarting, "node.recovering"},
    KindCode{ProblemKind::QuorumForced, "quorum.forced"},
    KindCode{ProblemKind::NodeSilent, "node.silent"},
    KindCode{ProblemKind::NodeLost, "node.lost"},
    KindCode{ProblemKind::SwitchedOff, "node.poweredOff"},
    KindCode{ProblemKind::RepairUnfinished, "repair.unfinished"},
    KindCode{ProblemKind::SavedCopy, "repair.copy"},
    KindCode{ProblemKind::PowerFailure, "job.powerFailure"},
    KindCode{ProblemKind::JobUnfinished, "job.unfinished"},
    KindCode{ProblemKind::JobUnreadable, "job.unreadable"},
    KindCode{ProblemKind::JobsUnknown, "job.unknown"},
    KindCode{ProblemKind::QuorumNodeEligible, "failover.quorumNode"},
    KindCode{ProblemKind::NewerWrites, "data.newerWrites"},
    KindCode{ProblemKind::NodeUnreachable, "node.unreachable"},
    KindCode{ProblemKind::ClusterUnreachable, "cluster.unreachable"},
    KindCode{ProblemKind::NodesSeparated, "cluster.separated"},
    KindCode{ProblemKind::QuorumServerLost, "quorum.serverLost"},
    KindCode{ProblemKind::NodeMaintenance, "maintenance.node"},
    KindCode{ProblemKind::ClusterMaintenance, "maintenance.cluster"},
    KindCode{ProblemKind::ClusterStopped, "cluster.stopped"},
    KindCode{ProblemKind::GuestDown, "guest.down"},
    KindCode{ProblemKind::GuestPaused, "guest.paused"},
    KindCode{ProblemKind::GuestBlocked, "guest.blocked"},
    KindCode{ProblemKind::GuestFrozen, "guest.frozen"},
    KindCode{ProblemKind::GuestUnknown, "guest.unknown"},
    KindCode{ProblemKind::GuestRestarted, "guest.restarted"},
    KindCode{ProblemKind::ResourceFailed, "resource.failed"},
    KindCode{ProblemKind::ResourceStopped, "resource.stopped"},
    KindCode{ProblemKind::IoSuspended, "io.suspended"},
    KindCode{ProblemKind::ServiceUnknown, "service.unknown"},
    KindCode{ProblemKind::DiskLost, "replication.diskLost"},
    KindCode{ProblemKind::ReplicationInterrupted, "replication.interrupted"},
    KindCode{ProblemKind::Resync, "replication.resync"},
    KindCode{ProblemKind::OutOfSync, "replication.outOfSync"},
    KindCode{ProblemKind::DataUnknown, "replication.unknown"},
    KindCode{ProblemKind::DiskFailing, "disk.failing"},
    KindCode{ProblemKind::BackupFailed, "backup.failed"},
    KindCode{ProblemKind::BackupOverdue, "backup.overdue"},
    KindCode{ProblemKind::NoBackupJob, "backup.noJob"},
    KindCode{ProblemKind::RestartPending, "configuration.restartPending"},
    KindCode{ProblemKind::FailoverUntested, "failover.untested"},
    KindCode{ProblemKind::GuestCannotFailOver, "failover.guest"},
    KindCode{ProblemKind::NoFailover, "failover.blocked"},
    KindCode{ProblemKind::NoHaGuest, "failover.noHaGuest"},
    KindCode{ProblemKind::FailoverUnknown, "failover.unknown"},
    KindCode{ProblemKind::DesignRisk, "failover.designRisk"},
    KindCode{ProblemKind::OptionalDevice, "failover.optionalDevice"},
    KindCode{ProblemKind::MixedReleases, "cluster.mixedReleases"},
};
} // namespace

QString Problem::code() const
{
    return specificCode.isEmpty() ? stateNameIn(problemKindCodes, kind) : specificCode;
}

QString Problem::id() const
{
    return subject.isEmpty() ? code() : QString(code() + u':' + subject);
}

Problem problemFromVerdict(ProblemKind kind, const QString &subject, VerdictKind verdict,
                           const Verdict &itemVerdict)
{
    return {.kind = kind,
            .subject = subject,
            .verdict = verdict,
            .state = itemVerdict.state,
            .title = itemVerdict.headline,
            .consequence = itemVerdict.reason,
            .evidence = itemVerdict.evidence};
}

QString severityWord(VerdictState state)
{
    constexpr std::array names{"unknown", "advice", "warning", "critical"};
    return QString::fromLatin1(names.at(size_t(state)));
}

QStringList kindCodes()
{
    QStringList codes;
    for (const KindCode &code : problemKindCodes)
        codes << QString::fromLatin1(code.word);
    return codes;
}

QString problemTopicOf(const QString &id)
{
    // These persist until they are cleared, and must not hide a later fault of the pool.
    if (id.startsWith("pool.corrupted"_L1) || id.startsWith("pool.disk-errors"_L1))
        return id;
    const qsizetype colon = id.indexOf(u':');
    const QString subject = colon < 0 ? QString() : id.mid(colon);
    for (const QLatin1StringView part :
         {"backup."_L1, "job."_L1, "node."_L1, "pool."_L1, "replica."_L1, "replication."_L1}) {
        if (id.startsWith(part))
            return part + subject;
    }
    return id.startsWith("corosync.flapping"_L1) ? QString("corosync.link"_L1 + subject) : id;
}

bool isNodeProblem(ProblemKind kind)
{
    using enum ProblemKind;
    return kind == FencingFails || kind == Fencing || kind == GuestsStarting || kind == NodeSilent
        || kind == NodeLost || kind == SwitchedOff;
}

bool isFailoverProblem(ProblemKind kind)
{
    using enum ProblemKind;
    return kind == GuestCannotFailOver || kind == NoFailover || kind == NoHaGuest
        || kind == FailoverUnknown;
}

std::optional<Problem> urgentProblem(const Problems &problems)
{
    const auto precedes = [](const Problem &a, const Problem &b) {
        return a.state == b.state ? a.kind < b.kind : rank(a.state) > rank(b.state);
    };
    const Problem *urgent = nullptr;
    for (const Problem &problem : problems) {
        const bool isCandidate = !problem.summary.isEmpty() && !problem.acceptance;
        if (isCandidate && (!urgent || precedes(problem, *urgent)))
            urgent = &problem;
    }
    return urgent ? std::optional(*urgent) : std::nullopt;
}

const Problem &rootCauseOf(const Problem &problem, const Problems &problems)
{
    const Problem *cause = problem.explainedBy.isEmpty()
        ? nullptr
        : firstWith(problems, &Problem::id, problem.explainedBy);
    return cause ? rootCauseOf(*cause, problems) : problem;
}
} // namespace Core
