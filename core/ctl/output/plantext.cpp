// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/plantext.h"

#include "core/action/verbs/endstatetext.h"
#include "core/action/verbs/planlead.h"
#include "core/ctl/output/texttable.h"

#include <algorithm>

namespace Ctl
{
namespace
{
using namespace Core;
using namespace Qt::StringLiterals;

QString planSection(const Message &heading, const QList<QStringList> &rows)
{
    return rows.isEmpty() ? QString() : rendered(heading) + u'\n' + textTable(rows, u"  "_s);
}

bool willChange(const VerdictEndState &verdict)
{
    return verdict.after && verdict.after->state != verdict.before.state;
}

QList<QStringList> verdictChangeRows(const Message &name, const VerdictEndState &verdict)
{
    if (!verdict.after)
        return {};
    const Verdict &after = *verdict.after;
    Message headline = after.headline;
    // An action does not wait for the tests that the current Failover verdict needs.
    if (willChange(verdict) && verdict.before.state != VerdictState::Unknown)
        headline = Message::tr("%1; currently: %2",
                               {MessageList{headline}, MessageList{verdict.before.headline}});
    QList<QStringList> rows{renderedRow({name, headline})};
    if (after.state != VerdictState::Ok
        && !rendered(after.headline).contains(rendered(after.reason)))
        rows << QStringList{{}, rendered(after.reason)};
    return rows;
}

// Failover is always shown, because the impact on the guests does not reveal it.
QString verdictChangesText(const ActionPlan &plan, const EndState &end)
{
    QList<QStringList> rows;
    if (plan.verb && willChange(end.service))
        rows << verdictChangeRows(Message::tr("Service"), end.service);
    if (plan.verb && willChange(end.data))
        rows << verdictChangeRows(Message::tr("Data"), end.data);
    if (plan.verb || plan.changes.failover)
        rows << verdictChangeRows(Message::tr("Failover"), end.failover);
    return planSection(Message::tr("Afterwards:"), rows);
}

// If an outcome is uncertain, the impact has only the worse case, and the check result explains it.
bool repeatsImpact(const Finding &finding, const ActionPlan &plan)
{
    static const QStringList outages{u"guests.stop"_s,    u"guests.lost"_s,  u"guests.shutdown"_s,
                                     u"impact.stopped"_s, u"impact.moved"_s, u"services.down"_s};
    const auto &guests = plan.changes.guests;
    if (plan.blocked() || std::ranges::any_of(guests, &GuestChange::uncertain))
        return false;
    if (finding.id == u"outage")
        return std::ranges::count(guests, GuestChangeKind::Restarts, &GuestChange::kind) > 0;
    return outages.contains(finding.id);
}

QString preChecksText(const ActionPlan &plan, Verbosity verbosity)
{
    QList<Finding> findings = plan.findings;
    std::ranges::stable_sort(findings, std::ranges::greater(), &Finding::severity);
    QList<QStringList> rows;
    for (const Finding &finding : std::as_const(findings)) {
        QStringList row = renderedRow({message(word(finding.severity)), finding.text});
        if (verbosity == Verbosity::Verbose)
            row.last() += u"  (%1)"_s.arg(finding.source.isEmpty() ? finding.id : finding.source);
        else if (repeatsImpact(finding, plan))
            continue;
        if (!rows.contains(row))
            rows << row;
    }
    return planSection(Message::tr("Pre-checks:"), rows);
}

QString planStepsText(const ActionPlan &plan)
{
    QString text;
    for (int i = 0; i < int(plan.steps.size()); ++i) {
        const StepInfo &info = plan.steps[size_t(i)].info;
        if (i == plan.pointOfNoReturnStep())
            text += u"  -- "_s + rendered(Message::tr("point of no return")) + u'\n';
        text += u"  %1. %2\n"_s.arg(i + 1).arg(rendered(info.title));
        if (!info.preview.isEmpty())
            text += u"       %1\n"_s.arg(QString(info.preview).replace(u'\n', u"\n       "_s));
    }
    return text.isEmpty() ? text : rendered(Message::tr("Steps:")) + u'\n' + text;
}

QString planTableText(const PlanTable &table)
{
    constexpr qsizetype widestColumn = 48; // one cell may list every guest
    QList<QStringList> rows{renderedRow(table.columns)};
    for (const MessageList &row : table.rows)
        rows << renderedRow(row);
    return rendered(table.title) + u'\n' + textTable(rows, QStringLiteral("  "), widestColumn);
}

// Consecutive steps with the same safe state share a line.
QString safeStatesText(const ActionPlan &plan)
{
    QString text;
    for (size_t first = 0, end = 0; first < plan.steps.size(); first = end) {
        const SafeState &state = plan.steps[first].info.safeState;
        while (end < plan.steps.size() && plan.steps[end].info.safeState == state)
            ++end;
        if (state.text.isEmpty())
            continue;
        const QString steps = end == first + 1 ? QString::number(end)
                                               : QStringLiteral("%1-%2").arg(first + 1).arg(end);
        text += QStringLiteral("  %1  %2\n").arg(steps.leftJustified(5), rendered(state.text));
        if (!state.command.isEmpty())
            text += QStringLiteral("           %1\n").arg(state.command);
    }
    return text.isEmpty() ? text
                          : rendered(Message::tr("Safe state if a step fails:")) + u'\n' + text;
}

QString planDetailsText(const ActionPlan &plan, const EndState &end)
{
    QStringList touched;
    for (const NodeName &node : plan.touches)
        touched << node.text();
    QString text;
    if (!touched.isEmpty())
        text += rendered(Message::tr("affects: %1", {touched.join(u", "_s)})) + u'\n';
    text += safeStatesText(plan);
    if (plan.blocked() || !plan.verb)
        return text;
    QList<QStringList> rows;
    for (const EndStateRow &row : endStateRows(end))
        rows << renderedRow({row.subject, row.after});
    return text + planSection(Message::tr("Expected end state:"), rows);
}
} // namespace

QString planText(const ActionPlan &plan, const EndState &end, const ClusterSnapshot &snapshot,
                 Verbosity verbosity)
{
    QString text = rendered(plan.title) + u'\n';
    if (const Message lead = planSummaryOf(plan, snapshot); !lead.isEmpty())
        text += rendered(lead) + u'\n';
    if (!plan.blocked())
        text += rendered(plan.impact().text) + u'\n' + verdictChangesText(plan, end);
    text += preChecksText(plan, verbosity);
    for (const PlanTable &table : plan.tables)
        text += planTableText(table);
    text += planStepsText(plan);
    return verbosity == Verbosity::Verbose ? text + planDetailsText(plan, end) : text;
}
} // namespace Ctl
