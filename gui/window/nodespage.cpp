// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/nodespage.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/health/statejudgement.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"
#include "gui/tables/comparisontable.h"
#include "gui/tables/nodecomparison.h"
#include "gui/window/machineheading.h"
#include "gui/window/rowbuttons.h"

#include <QFrame>

namespace Gui
{
namespace
{
QList<CardFacts> cardsOfKind(QList<CardFacts> cards, Core::MachineKind kind)
{
    cards.removeIf([kind](const CardFacts &card) { return card.kind != kind; });
    return cards;
}

// A node in maintenance is online, but its state says that it takes no guests.
CardFacts withMaintenanceState(CardFacts node, const Core::ClusterSnapshot &snapshot)
{
    const QString maintenance = maintenanceStateText(node.name, snapshot);
    const Core::Machine &machine = Core::machineOf(snapshot, node.name);
    if (!maintenance.isEmpty() && Core::stateOf(machine, snapshot) == Core::VerdictState::Ok) {
        node.word = maintenance;
        node.tone = worse(node.tone, Tone::Warning);
        node.lines.removeAll(maintenance);
    } else if (!maintenance.isEmpty() && !node.lines.contains(maintenance)) {
        node.lines << maintenance;
    }
    return node;
}
} // namespace

NodesPage::NodesPage(const Theme &theme, Selection &selection, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_selection(selection), m_table(new ComparisonTable(theme)),
      m_nodeRow(hbox({}, 0, {theme.scaled(ComparisonTable::titleWidth), 0, 0, 0})),
      m_serverRows(vbox({})), m_serverCard(panelCard(m_serverRows))
{
    setLayout(vbox({{panelCard(vbox({m_nodeRow, {m_table, 1}}, 2)), 1}, m_serverCard}, 10));
    connect(m_table, &ComparisonTable::cellChosen, this,
            [this](const QString &key, const QString &name) {
                const Core::NodeName node(name);
                if (key == ComparedKey::log)
                    emit logRequested(node);
                else if (key == ComparedKey::sensors)
                    emit sensorsRequested(node);
                else
                    m_selection.select(machineSubject(node));
            });
    connect(m_table, &ComparisonTable::contextMenuRequested, this,
            [this](const QString &node, const QPoint &at) {
                emit menuRequested(machineSubject(Core::NodeName(node)), at);
            });
    whenLanguageChanges(this, [this] { m_table->setAccessibleName(tr("Nodes side by side")); });
}

void NodesPage::show(const QList<CardFacts> &cards, const ClusterView &view,
                     const ClusterSource &source)
{
    QList<CardFacts> nodes;
    QStringList names;
    for (const CardFacts &card : cardsOfKind(cards, Core::MachineKind::Node)) {
        nodes << withMaintenanceState(card, *view.snapshot);
        names << card.name.text();
    }
    showHeadings(m_nodes, nodes, *m_nodeRow);
    m_table->show(names, compareNodes(nodes, view, source));

    const QList<CardFacts> servers = cardsOfKind(cards, Core::MachineKind::QuorumServer);
    showHeadings(m_servers, servers, *m_serverRows);
    for (qsizetype i = 0; i < servers.size(); ++i)
        m_servers[i]->setSummary(quorumServerSummary(servers[i], view, source));
    m_serverCard->setVisible(!servers.isEmpty());
}

void NodesPage::showHeadings(QList<MachineHeading *> &headings, const QList<CardFacts> &cards,
                             QBoxLayout &layout)
{
    while (headings.size() > cards.size())
        delete headings.takeLast();
    while (headings.size() < cards.size()) {
        auto *heading = new MachineHeading(m_theme, cards[headings.size()].kind);
        layout.addWidget(heading, 1);
        connect(heading, &MachineHeading::chosen, &m_selection, &Selection::select);
        connect(&heading->buttons(), &RowButtons::contextMenuRequested, this,
                [this, heading](const QPoint &at) { emit menuRequested(heading->subject(), at); });
        headings << heading;
    }
    for (qsizetype i = 0; i < cards.size(); ++i)
        headings[i]->show(cards[i]);
}

void NodesPage::setActions(const ActionsOf &actionsOf)
{
    if (!isVisible())
        return;
    for (const MachineHeading *heading : m_nodes + m_servers)
        heading->buttons().setRowActions(actionsOf(heading->subject()));
}

void NodesPage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    emit shown();
}
} // namespace Gui
