// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/plantext.h"

#include "core/action/verbs/planlead.h"
#include "core/base/shortlist.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/resourceterms.h"
#include "core/plan/jobstages.h"

#include <QCoreApplication>

#include <algorithm>

namespace Gui::PlanText
{
namespace
{
struct Text {
    Q_DECLARE_TR_FUNCTIONS(Gui::PlanText)
};

constexpr qsizetype maxImpactRows = 6; // more would push the warnings out of sight

QString guestSentence(const Core::ActionPlan &plan, bool resources)
{
    const Core::Impact impact = plan.impact();
    if (impact.harm == Core::Harm::None)
        return Core::rendered(impact.text) + u'.';
    if (impact.harm == Core::Harm::Pause)
        return Text::tr("The migration is live and causes no outage.");
    const auto interrupted
        = std::ranges::count_if(plan.changes.guests, [](const Core::GuestChange &change) {
              return change.kind == Core::GuestChangeKind::Stops
                  || change.kind == Core::GuestChangeKind::Restarts;
          });
    if (resources)
        return Text::tr("%n resource(s) will be interrupted.", nullptr, int(interrupted));
    return Text::tr("%n guest(s) will be interrupted.", nullptr, int(interrupted));
}

QString stopText(Core::StoppedUntil until)
{
    switch (until) {
    case Core::StoppedUntil::NodeReturns:
        return Text::tr("Stopped until its node rejoins");
    case Core::StoppedUntil::ClusterStarts:
        return Text::tr("Stopped until the cluster starts");
    case Core::StoppedUntil::CopyDecision:
        return Text::tr("Stopped until the saved copy is restored or dropped");
    case Core::StoppedUntil::NodeFenced:
        return Text::tr("Stopped until fencing succeeds");
    case Core::StoppedUntil::Started:
        break;
    }
    return Text::tr("Stopped, not restarted");
}

QString restartText(const Core::NodeName &to, const std::optional<Core::TimeRange> &outage)
{
    const QString restart
        = to.isEmpty() ? Text::tr("Restarts") : Text::tr("Restarts on %1").arg(to.text());
    if (!outage)
        return restart;
    return Text::tr("%1 in %2 to %3")
        .arg(restart, Core::rendered(Core::lowerBoundText(*outage)),
             Core::rendered(Core::upperBoundText(*outage)));
}

ImpactRow guestRow(const QString &name, const Core::GuestChange &change,
                   const std::optional<Core::TimeRange> &outage)
{
    switch (change.kind) {
    case Core::GuestChangeKind::Stops:
        return {name, stopText(change.until), Tone::Bad};
    case Core::GuestChangeKind::Restarts:
        return {name, restartText(change.to, outage), Tone::Warning};
    case Core::GuestChangeKind::Migrates:
        return {name, Text::tr("Migrates live to %1").arg(change.to.text()), Tone::Ok};
    case Core::GuestChangeKind::Starts:
        return {name,
                change.to.isEmpty() ? Text::tr("Starts")
                                    : Text::tr("Starts on %1").arg(change.to.text()),
                Tone::Ok};
    case Core::GuestChangeKind::Unpredicted:
        break;
    }
    return {name, Text::tr("HA may start or move it"), Tone::Unknown};
}

QString countText(qsizetype count, bool resources)
{
    return resources ? Text::tr("%n resource(s)", nullptr, int(count))
                     : Text::tr("%n guest(s)", nullptr, int(count));
}

QString namesWithImpact(const QList<ImpactRow> &rows, const QString &impact)
{
    QStringList names;
    for (const ImpactRow &row : rows) {
        if (row.impact == impact)
            names << row.guests;
    }
    return Core::rendered(Core::shortList(names));
}

// Only the job page has room for the names.
QList<ImpactRow> groupedByImpact(const QList<ImpactRow> &rows, const Core::ActionPlan &plan,
                                 bool resources)
{
    QList<ImpactRow> groups;
    for (const ImpactRow &row : rows) {
        if (Core::firstWith(groups, &ImpactRow::impact, row.impact))
            continue;
        groups << row;
        const auto count = std::ranges::count(rows, row.impact, &ImpactRow::impact);
        if (Core::isStagedJob(plan))
            groups.last().guests = namesWithImpact(rows, row.impact);
        else if (count > 1)
            groups.last().guests = countText(count, resources);
    }
    return groups;
}
} // namespace

QString summary(const Core::ActionPlan &plan, const Core::ClusterSnapshot &snapshot)
{
    if (!plan.verb || plan.blocked())
        return {};
    const Core::Message lead = Core::planSummaryOf(plan, snapshot);
    const QString guests = guestSentence(plan, Core::usesResourceTerms(snapshot));
    return lead.isEmpty() ? guests : Core::rendered(lead) + u' ' + guests;
}

QList<ImpactRow> impactRows(const Core::ActionPlan &plan, const Core::EndState &end)
{
    const auto &changes = plan.changes.guests;
    QList<int> ids = changes.keys();
    std::stable_sort(ids.begin(), ids.end(),
                     [&changes](int a, int b) { return changes[a].kind > changes[b].kind; });
    QList<ImpactRow> rows;
    for (const int id : std::as_const(ids)) {
        const Core::GuestChange change = changes[id];
        const auto *guest = Core::firstWith(end.guests, &Core::GuestEndState::id, id);
        rows << guestRow(guest ? guest->name : change.name, change, plan.changes.outage);
        if (change.uncertain)
            rows.last().impact = Text::tr("%1 (worst case)").arg(rows.last().impact);
    }
    if (rows.size() > maxImpactRows)
        rows = groupedByImpact(rows, plan, end.resources);
    const auto unpredicted = std::ranges::count_if(end.guests, [](const auto &guest) {
        return !guest.change && guest.runs == Core::Presence::Unpredicted;
    });
    if (unpredicted > 0)
        rows.append({rows.isEmpty() ? countText(unpredicted, end.resources)
                                    : Text::tr("%n other(s)", nullptr, int(unpredicted)),
                     Text::tr("Not predicted"), Tone::Unknown});
    return rows;
}
} // namespace Gui::PlanText
