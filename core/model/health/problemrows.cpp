// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/problemrows.h"

#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/verdicts.h"

#include <QHash>

#include <algorithm>

namespace Core
{
using namespace Qt::StringLiterals;

namespace
{
struct SharedCause {
    QLatin1StringView name;
    const char *title;
    QStringView idStarts = {}; // separated by spaces
};

constexpr std::array sharedCauses{
    SharedCause{"fence-method"_L1, QT_TRANSLATE_NOOP("Core", "No second fence method"),
                u"failover.designRisk:node-power configuration.warning:C05"},
    SharedCause{"drbd-fencing"_L1, QT_TRANSLATE_NOOP("Core", "No DRBD fencing"),
                u"C20 failover.designRisk:replication-link"},
    SharedCause{
        "fence-race"_L1, QT_TRANSLATE_NOOP("Core", "The nodes can fence each other"),
        u"failover.designRisk:cluster-link configuration.warning:C07 configuration.warning:C11"},
    SharedCause{"vote-timeout"_L1, QT_TRANSLATE_NOOP("Core", "quorum_dev_poll is too long"),
                u"qdisk.poll configuration.warning:qdisk.poll"},
    SharedCause{"tiebreaker"_L1, QT_TRANSLATE_NOOP("Core", "No DRBD tiebreaker"),
                u"drbd.tiebreaker"},
    SharedCause{"boot-wait"_L1, QT_TRANSLATE_NOOP("Core", "DRBD waits indefinitely at boot"),
                u"C23"},
    SharedCause{"client-network"_L1, QT_TRANSLATE_NOOP("Core", "No redundant client network"),
                u"failover.designRisk:node-network"},
    SharedCause{"host-settings"_L1, QT_TRANSLATE_NOOP("Core", "Risky host settings"),
                u"health.host.handlerRace health.host.fenceHandler health.host.interface "
                u"health.host.libvirtGuests health.host.unattendedUpgrades"},
    SharedCause{"replication-link"_L1, QT_TRANSLATE_NOOP("Core", "Replication interrupted"),
                u"replication.interrupted"},
    SharedCause{"newer-writes"_L1, QT_TRANSLATE_NOOP("Core", "Newer writes at risk"),
                u"data.newerWrites"},
    SharedCause{"backup-job"_L1, QT_TRANSLATE_NOOP("Core", "No backup job"), u"backup.noJob"},
    SharedCause{"smart"_L1, QT_TRANSLATE_NOOP("Core", "Disks not checked"), u"disk.unchecked"},
};
constexpr SharedCause noQuorumServer{"quorum-server"_L1,
                                     QT_TRANSLATE_NOOP("Core", "No quorum server")};

constexpr SharedCause noFencing{"no-fencing"_L1,
                                QT_TRANSLATE_NOOP("Core", "Resources restart without fencing")};

// What the whole cluster lacks, which several problems may then report.
struct ClusterGaps {
    bool quorumServer = false;
    bool fencing = false;
};

bool isVoteWarning(const Problem &problem)
{
    return problem.title == Message::tr("two nodes without a quorum server");
}

const SharedCause *sharedCauseOf(const Problem &problem, ClusterGaps lacks)
{
    if (lacks.fencing && problem.unmet.contains(RequirementKind::Fencing))
        return &noFencing;
    if (lacks.quorumServer
        && (isVoteWarning(problem) || problem.unmet.contains(RequirementKind::Quorum)))
        return &noQuorumServer;
    const QString id = problem.id();
    return firstOf(sharedCauses, [&id](const SharedCause &cause) {
        return std::ranges::any_of(cause.idStarts.split(u' '),
                                   [&id](QStringView start) { return id.startsWith(start); });
    });
}

// Pacemaker reports one failure as a state, a failed action and a fail count.
bool isAboutGuestFailure(const Problem &problem)
{
    using enum ProblemKind;
    constexpr std::array kinds{GuestFailed,     GuestDown,    GuestRestarted,  ResourceFailed,
                               FailureRecorded, FailedAction, FailCountReached};
    return problem.guest > 0 && std::ranges::count(kinds, problem.kind) > 0;
}

QString rowKeyOf(const Problem &problem, const SharedCause *cause)
{
    if (cause)
        return "cause:"_L1 + cause->name;
    return isAboutGuestFailure(problem) ? QString::number(problem.guest) : problem.id();
}

Message titleWithSubjects(const SharedCause &cause, const Problems &members)
{
    QStringList names;
    for (const Problem &member : members) {
        if (member.kind == ProblemKind::DesignRisk)
            names << member.subject.section(u':', 1);
        else if (member.kind != ProblemKind::ConfigurationWarning)
            names << member.subject.section(u'/', 0, 0);
    }
    names.removeAll(QString());
    names.removeDuplicates();
    if (names.isEmpty())
        return message(cause.title);
    return Message::tr("%1 (%2)", {MessageList{message(cause.title)}, shortList(names)});
}

Problem withEffects(Problem cause, const Problems &effects)
{
    QStringList down;
    for (const Problem &effect : effects) {
        if (effect.verdict == VerdictKind::None)
            continue;
        if (rank(effect.state) > std::max(rank(cause.state), rank(VerdictState::Unknown)))
            cause.state = effect.state;
        if (effect.kind == ProblemKind::GuestDown && effect.guest != cause.guest)
            down << effect.subject;
    }
    // A problem of a node that affects the service counts its guests itself.
    if (down.isEmpty() || (isNodeProblem(cause.kind) && cause.verdict == VerdictKind::Service))
        return cause;
    const Message names = cause.guest > 0 ? Message::tr("Also down: %1", {shortList(down)})
                                          : Message::tr("Down: %1", {shortList(down)});
    const auto withNames = [&names](const Message &text) {
        return text.isEmpty() ? names
                              : Message::tr("%1. %2", {MessageList{text}, MessageList{names}});
    };
    cause.consequence = withNames(cause.consequence);
    if (!cause.summary.isEmpty())
        cause.summary = withNames(cause.summary);
    return cause;
}
} // namespace

Problem ProblemRow::shown(Problem member) const
{
    if (id.startsWith("cause:"_L1))
        member.title = title;
    return withEffects(std::move(member), effects);
}

bool ProblemRow::needsAttention() const
{
    return !members.first().isAdvice() && !members.first().acceptance;
}

QList<ProblemRow> problemRowsOf(const Problems &problems)
{
    const ClusterGaps lacks{
        .quorumServer = std::ranges::any_of(problems, isVoteWarning),
        .fencing = firstWith(problems, &Problem::kind, ProblemKind::FencingDisabled) != nullptr};
    QList<ProblemRow> rows;
    QHash<std::pair<QString, bool>, qsizetype> rowByKey;
    QHash<QString, qsizetype> rowByProblem;
    for (const Problem &problem : problems) {
        if (!problem.explainedBy.isEmpty() && !problem.acceptance)
            continue;
        const SharedCause *cause = sharedCauseOf(problem, lacks);
        const std::pair key(rowKeyOf(problem, cause), problem.acceptance.has_value());
        const qsizetype index = *rowByKey.insert(key, rowByKey.value(key, rows.size()));
        if (index == rows.size())
            rows << ProblemRow{problem.id(), problem.title, {}};
        rowByProblem.insert(problem.id(), index);
        ProblemRow &row = rows[index];
        row.members << problem;
        if (cause && row.members.size() > 1) {
            row.id = key.first;
            row.title = titleWithSubjects(*cause, row.members);
        }
    }
    for (const Problem &problem : problems) {
        const qsizetype index = rowByProblem.value(rootCauseOf(problem, problems).id(), -1);
        if (index >= 0 && !rowByProblem.contains(problem.id()))
            rows[index].effects << problem;
    }
    std::stable_partition(rows.begin(), rows.end(), [](const ProblemRow &row) {
        return row.lead().state == VerdictState::Bad;
    });
    return rows;
}

const ProblemRow *ProblemSummary::openRowOf(const QString &memberId) const
{
    return firstOf(open, [&memberId](const ProblemRow &row) {
        return firstWith(row.members, &Problem::id, memberId) != nullptr;
    });
}

ProblemSummary problemSummaryOf(const Problems &problems, Readings readings)
{
    return summaryOfRows(problemRowsOf(problems), readings);
}

ProblemSummary summaryOfRows(const QList<ProblemRow> &rows, Readings readings)
{
    ProblemSummary summary;
    for (const ProblemRow &row : rows) {
        const Problem lead = row.lead();
        if (lead.acceptance) {
            summary.accepted << row;
        } else if (readings == Readings::Complete || lead.state != VerdictState::Unknown) {
            summary.open << row;
            summary.faultCount += row.needsAttention() ? 1 : 0;
            summary.state = std::max(summary.state, lead.state, isMilder);
        }
    }
    return summary;
}
} // namespace Core
