// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/faults/screenjudge.h"

#include "core/ctl/output/checkreport.h"
#include "core/ctl/output/statustext.h"
#include "core/incidents/incidentstore.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/problemrows.h"
#include "core/monitor/clustersummary.h"
#include "core/plan/problemfix.h"
#include "core/stack/stacks.h"

#include <QRegularExpression>

#include <algorithm>

namespace Faults
{
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
// In seconds. The token of the Article cluster expires after a minute, and only then is a loss a
// fact.
constexpr qint64 factIsReadWithin = 100;
constexpr qint64 promiseIsKeptWithin = 60;

bool isCountedAsNotServing(int guest, const Problems &problems)
{
    return std::ranges::any_of(problems, [guest](const Problem &problem) {
        return problem.verdict == VerdictKind::Service
            && (problem.guest == guest || problem.kind == ProblemKind::ServiceUnknown);
    });
}

QStringList wrongCounts(const Health &health, const GuestTruth &truth)
{
    QStringList wrong;
    for (const int guest : truth.missed) {
        if (!isCountedAsNotServing(guest, health.problems))
            wrong << u"guest %1 is down, and Service does not count it"_s.arg(guest);
    }
    for (const Problem &problem : health.problems) {
        if (problem.kind == ProblemKind::GuestDown && truth.serving.contains(problem.guest))
            wrong << u"guest %1 runs, and is shown as down"_s.arg(problem.subject);
    }
    static const QRegularExpression counted(
        uR"(^(?:(\d+) \S+ (?:down|not running)|\w+ .* is not running)(?:, and possibly (\d+) more)?$)"_s);
    const QString headline = logText(health.service.headline);
    if (const QRegularExpressionMatch match = counted.match(headline); match.hasMatch()) {
        const size_t named = std::max(match.captured(1).toUInt(), 1U);
        if (named + match.captured(2).toUInt() < truth.missed.size())
            wrong << u"%1 guests are down, and Service says “%2”"_s.arg(truth.missed.size())
                         .arg(headline);
    }
    return wrong;
}

bool isRed(const ProblemRow &row)
{
    return row.lead().state == VerdictState::Bad;
}

QStringList wrongColours(const Health &health, const QList<ProblemRow> &rows,
                         const std::optional<TrackedProblem> &banner)
{
    QStringList wrong;
    for (const Verdict *verdict : {&health.service, &health.data, &health.nextFailure}) {
        if (verdict->state != VerdictState::Bad)
            continue;
        if (!banner || banner->problem.state != VerdictState::Bad)
            wrong << u"the banner is not red above “%1”"_s.arg(logText(verdict->headline));
        if (std::ranges::none_of(rows, isRed))
            wrong << u"no row is red below “%1”"_s.arg(logText(verdict->headline));
    }
    return wrong;
}

// Every row that needs attention is in `status`, and `check` fails for a red one.
QStringList differencesInTerminal(const ClusterView &view, const QList<ProblemRow> &rows)
{
    QStringList wrong;
    const QString status
        = Ctl::statusText(*view.snapshot, view.health, Ctl::Verbosity::Normal).simplified();
    const Ctl::CheckState checked
        = Ctl::worstCheckState(Ctl::checkItems(*view.snapshot, view.health));
    for (const ProblemRow &row : rows) {
        const Problem lead = row.lead();
        const Message &text = lead.summary.isEmpty() ? lead.title : lead.summary;
        if (row.needsAttention() && !status.contains(rendered(text).simplified()))
            wrong << u"status lacks the row %1"_s.arg(row.id);
        if (row.needsAttention() && isRed(row) && checked != Ctl::CheckState::Critical)
            wrong << u"check is not critical, but the row %1 is"_s.arg(row.id);
    }
    return wrong;
}

QStringList rowsWithoutWayOut(const QList<ProblemRow> &rows, const ClusterSnapshot &snapshot)
{
    QStringList wrong;
    for (const ProblemRow &row : rows) {
        const Problem problem = row.lead();
        if (problem.state < VerdictState::Warning || !problem.nextStep.isEmpty())
            continue;
        const std::optional<Verb> fix = fixOf(problem, snapshot);
        const bool hasPlan
            = fix ? !planVerb(*fix, snapshot).blocked() : problem.remedy != Remedy::None;
        if (!hasPlan)
            wrong << u"%1 has neither a step nor a plan that is accepted"_s.arg(row.id);
    }
    return wrong;
}

bool namesPastTime(const Message &text, const QDateTime &now)
{
    return std::ranges::any_of(text.args, [&now](const Argument &argument) {
        if (const auto *parts = std::get_if<MessageList>(&argument))
            return std::ranges::any_of(
                *parts, [&now](const Message &part) { return namesPastTime(part, now); });
        const auto *time = std::get_if<QDateTime>(&argument);
        return time && time->secsTo(now) > promiseIsKeptWithin;
    });
}

QStringList brokenPromises(const Problems &problems, const QDateTime &now)
{
    QStringList wrong;
    for (const Problem &problem : problems) {
        if (logText(problem.nextStep).contains(u"at about") && namesPastTime(problem.nextStep, now))
            wrong << u"%1 still promises: %2"_s.arg(problem.id(), logText(problem.nextStep));
    }
    return wrong;
}

// An incident is not resolved while a guest that it took down is still missed. It may end if a
// later one takes the guest over.
QStringList untrueAlerts(const QList<Watch::Alert> &alerts, const ClusterMonitor &monitor,
                         const GuestTruth &truth)
{
    QStringList wrong;
    for (const Watch::Alert &alert : alerts) {
        const IncidentRecord *record
            = firstWith(monitor.incidents().records(), &IncidentRecord::id, alert.incident);
        if (!record || alert.event != Watch::AlertEvent::Ended || record->endedByAcceptance)
            continue;
        for (const IncidentOutage &outage : record->outages) {
            const auto takesOver = [&outage](const IncidentRecord &other) {
                return !other.until.isValid()
                    && firstWith(other.outages, &IncidentOutage::guest, outage.guest);
            };
            const bool isHandedOver = !alert.title.contains(u"Resolved")
                && std::ranges::any_of(monitor.incidents().records(), takesOver);
            if (!outage.until.isValid() && truth.missed.contains(outage.guest.toInt())
                && !isHandedOver)
                wrong << u"“%1” is sent while guest %2 is down"_s.arg(alert.title, outage.guest);
        }
    }
    return wrong;
}
} // namespace

QStringList ScreenJudge::check(const ClusterMonitor &monitor, const GuestTruth &truth,
                               const QDateTime &now, const QList<Watch::Alert> &alerts)
{
    const ClusterView &view = monitor.view();
    QStringList complaints = untrueAlerts(alerts, monitor, truth);
    if (std::exchange(m_judged, view.snapshot) == view.snapshot)
        return complaints;
    const QList<ProblemRow> rows = problemRowsOf(view.health.problems);
    complaints << wrongColours(view.health, rows, clusterSummaryOf(monitor, now).banner)
               << differencesInTerminal(view, rows) << rowsWithoutWayOut(rows, *view.snapshot)
               << brokenPromises(view.health.problems, now);
    const QMap<QString, QDateTime> earlier = std::exchange(m_wrongSince, {});
    for (const QString &wrong : wrongCounts(view.health, truth)) {
        if (m_wrongSince.insert(wrong, earlier.value(wrong, now))->secsTo(now) > factIsReadWithin)
            complaints << wrong;
    }
    return complaints;
}
} // namespace Faults
