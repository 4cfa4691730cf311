// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/tables/hamodels.h"

#include "core/stack/pve/haoverview.h"

namespace Gui
{
namespace
{
Cell haTextOrDashCell(const QString &text)
{
    return plainCell(text.isEmpty() ? QStringLiteral("–") : text);
}
} // namespace

QStringList HaNodeModel::headings() const
{
    return {tr("Node"),     tr("HA state"),  tr("LRM state"), tr("LRM mode"),
            tr("Watchdog"), tr("HA guests"), tr("State")};
}

void HaNodeModel::show(const ClusterView &view, const ClusterSource &)
{
    const Core::HaOverview overview = Core::haOverviewOf(*view.snapshot);
    QList<Row> updated;
    for (const Core::HaNodeOverview &node : overview.nodes) {
        Cell guests = haTextOrDashCell(node.guests ? QString::number(*node.guests) : QString());
        guests.number = true;
        guests.order = node.guests.value_or(-1);
        updated << Row{
            node.name.text(),
            machineSubject(node.name),
            {plainCell(node.name.text()),
             haTextOrDashCell(node.state),
             haTextOrDashCell(node.lrmState),
             haTextOrDashCell(node.lrmMode),
             haTextOrDashCell(Core::rendered(Core::watchdogTextOf(node))),
             guests,
             {.text = Core::rendered(node.summary), .tone = toneOf(node.verdict), .sign = true}}};
    }
    setRows(updated);
}

QStringList HaRuleModel::headings() const
{
    return {tr("Rule"), tr("Type"), tr("Nodes"), tr("HA guests")};
}

QVariant HaRuleModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (section == Nodes && orientation == Qt::Horizontal && role == Qt::ToolTipRole)
        return tr("The node with the highest priority is preferred");
    return RowModel::headerData(section, orientation, role);
}

void HaRuleModel::show(const ClusterView &view, const ClusterSource &)
{
    const QList<Core::PveHaRule> rules
        = Core::haOverviewOf(*view.snapshot).rules.value_or(QList<Core::PveHaRule>());
    QList<Row> updated;
    for (const Core::PveHaRule &rule : rules)
        updated << Row{rule.isGroup ? QStringLiteral("group:") + rule.name : rule.name,
                       {},
                       {plainCell(rule.name), plainCell(Core::rendered(Core::kindTextOf(rule))),
                        haTextOrDashCell(Core::nodesTextOf(rule)),
                        haTextOrDashCell(Core::servicesTextOf(rule))}};
    setRows(updated);
}
} // namespace Gui
