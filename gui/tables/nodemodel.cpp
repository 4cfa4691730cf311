// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/tables/nodemodel.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/health/resourceterms.h"
#include "core/model/health/statejudgement.h"
#include "gui/base/words.h"
#include "gui/inspector/cardfacts.h"

#include <algorithm>

namespace Gui
{
namespace
{
Cell number(const QString &cellText, const QVariant &order)
{
    return {cellText, Tone::Neutral, false, true, order};
}

Cell lastSeen(const Core::Machine &machine, const ClusterSource &source)
{
    const QDateTime last = source.path(machine.name).lastByte;
    if (!last.isValid())
        return number({}, {});
    const std::chrono::milliseconds age(std::max<qint64>(0, last.msecsTo(source.now())));
    return number(Words::ago(age), qlonglong(age.count() / 1000));
}

Cell uptime(const Core::Machine &machine)
{
    if (!Core::freshFact(machine, machine.uptime))
        return number({}, {});
    const auto up = machine.uptime.value->up;
    return number(Core::durationText(std::chrono::milliseconds(up)), qlonglong(up.count() / 60));
}

Cell votes(const Core::Machine &machine)
{
    const Core::QuorumState *quorum = Core::freshFact(machine, machine.quorum);
    if (!quorum)
        return number({}, {});
    return number(QStringLiteral("%1 / %2").arg(quorum->totalVotes).arg(quorum->expectedVotes),
                  quorum->totalVotes);
}

QString fenceText(const Core::Machine &machine)
{
    if (!Core::freshFact(machine, machine.fenceDomain) || !machine.quorum.value)
        return {};
    const bool inside = machine.fenceDomain.value->members.contains(machine.quorum.value->nodeId);
    return inside ? NodeModel::tr("member") : NodeModel::tr("not a member");
}

QString powerText(const Core::Machine &machine)
{
    QStringList cellText;
    for (const auto &view : machine.bmc)
        cellText << Words::power(view.known() ? view.value->power : Core::PowerState::Unknown);
    cellText.removeDuplicates(); // if observers disagree, both states are shown
    return cellText.join(QStringLiteral(" / "));
}

QString versionText(const Core::Machine &machine)
{
    const int running = machine.quorum.value ? machine.quorum.value->configVersion : 0;
    const Core::ClusterConfig file = machine.configuration.value.value_or(Core::ClusterConfig());
    const int version = running > 0 ? running : int(file.version.value_or(0));
    return version > 0 ? QStringLiteral("v%1").arg(version) : QString();
}

QString haText(const Core::Machine &machine, const Core::ClusterSnapshot &snapshot)
{
    const Core::HaStatus *ha = Core::freshFact(machine, machine.ha);
    if (!ha)
        return {};
    if (!ha->managerResponds)
        return NodeModel::tr("not responding");
    if (!ha->disarmed)
        return NodeModel::tr("running");
    return Core::usesResourceTerms(snapshot) ? NodeModel::tr("maintenance mode")
                                             : NodeModel::tr("disarmed");
}

Cell machineStateCell(const CardFacts &card, const Core::ClusterSnapshot &snapshot)
{
    const QString maintenance = maintenanceStateText(card.name, snapshot);
    if (!maintenance.isEmpty()
        && Core::stateOf(Core::machineOf(snapshot, card.name), snapshot) == Core::VerdictState::Ok)
        return {.text = maintenance, .tone = worse(card.tone, Tone::Warning), .sign = true};
    return {.text = Words::joined({card.word, maintenance}), .tone = card.tone, .sign = true};
}
} // namespace

QStringList NodeModel::headings() const
{
    return {tr("Machine"),    tr("State"),        tr("Last seen"), tr("Uptime"), tr("Votes"),
            tr("HA manager"), tr("Fence domain"), tr("Config"),    tr("Power")};
}

void NodeModel::show(const ClusterView &view, const ClusterSource &source)
{
    const bool hasFenceDomain
        = std::ranges::any_of(view.snapshot->machines, [](const Core::Machine &machine) {
              return machine.fenceDomain.value.has_value();
          });
    setUnusedColumns(hasFenceDomain ? QList<int>() : QList<int>{FenceDomain});
    QList<Row> rows;
    for (const Core::Machine &machine : view.snapshot->machines) {
        const CardFacts card = cardFacts(machine, view, source);
        rows << Row{machine.name.text(),
                    machineSubject(machine.name),
                    {plainCell(machine.name.text()),
                     machineStateCell(card, *view.snapshot),
                     lastSeen(machine, source),
                     uptime(machine),
                     votes(machine),
                     plainCell(haText(machine, *view.snapshot)),
                     plainCell(fenceText(machine)),
                     plainCell(versionText(machine)),
                     {powerText(machine), card.bmcTone, !card.bmc.isEmpty(), false, {}}}};
    }
    setRows(rows);
}
} // namespace Gui
