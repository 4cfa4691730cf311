// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/tables/nodecomparison.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/health/nodedifferences.h"
#include "core/stack/pve/haoverview.h"
#include "gui/base/words.h"
#include "gui/tables/nodecells.h"

#include <QCoreApplication>

#include <algorithm>
#include <functional>

namespace Gui
{
using namespace Qt::StringLiterals;

namespace
{
constexpr qsizetype mostDifferingLines = 4;

Cell differingCell(const QString &text)
{
    return {.text = text, .tone = Tone::Warning, .sign = true};
}

class NodeComparison
{
    Q_DECLARE_TR_FUNCTIONS(Gui::NodeComparison)
public:
    NodeComparison(const QList<CardFacts> &nodes, const ClusterView &view,
                   const ClusterSource &source)
        : m_nodes(nodes), m_view(view), m_snapshot(*view.snapshot), m_source(source)
    {
        addSystem();
        addCluster();
        addPower();
    }
    const QList<Row> &rows() const { return m_rows; }

private:
    using CellOf = std::function<Cell(const Core::Machine &, const CardFacts &)>;
    using TextOf = std::function<QString(const Core::Machine &)>;

    void addSystem();
    void addCluster();
    void addPower();
    void addGauges();
    void addBridges();
    void addDifferences();
    void addSection(const QString &key, const QString &title);
    bool add(const QString &key, const QString &title, const CellOf &cellOf); // false if left out
    bool addText(const QString &key, const QString &title, const TextOf &textOf);
    void markIfDifferent(); // the last row

    const QList<CardFacts> &m_nodes;
    const ClusterView &m_view;
    const Core::ClusterSnapshot &m_snapshot;
    const ClusterSource &m_source;
    QList<Row> m_rows;
};

void NodeComparison::addSection(const QString &key, const QString &title)
{
    m_rows << Row{ComparedKey::sectionPrefix + key,
                  {},
                  QList{plainCell(title)} + QList<Cell>(m_nodes.size())};
}

bool NodeComparison::add(const QString &key, const QString &title, const CellOf &cellOf)
{
    QList<Cell> cells;
    for (const CardFacts &card : m_nodes)
        cells << cellOf(Core::machineOf(m_snapshot, card.name), card);
    if (std::ranges::all_of(cells, &QString::isEmpty, &Cell::text))
        return false;
    m_rows << Row{key, {}, QList{plainCell(title)} + cells};
    return true;
}

bool NodeComparison::addText(const QString &key, const QString &title, const TextOf &textOf)
{
    return add(key, title, [&textOf](const Core::Machine &node, const CardFacts &) {
        return plainCell(textOf(node));
    });
}

// A missing value is unknown, not different.
void NodeComparison::markIfDifferent()
{
    QList<Cell> &cells = m_rows.last().cells;
    QStringList texts;
    for (const Cell &cell : cells.mid(1))
        texts << cell.text;
    texts.removeAll(QString());
    texts.removeDuplicates();
    for (qsizetype i = 1; texts.size() > 1 && i < cells.size(); ++i) {
        if (!cells[i].text.isEmpty())
            cells[i] = differingCell(cells[i].text);
    }
}

void NodeComparison::addSystem()
{
    addSection(u"system"_s, tr("System"));
    add(u"notes"_s, tr("Status"), [](const Core::Machine &, const CardFacts &card) {
        QStringList lines = QStringList{card.reason} + card.lines + card.views;
        lines.removeAll(QString());
        return plainCell(lines.join(u'\n'));
    });
    addText(u"connection"_s, tr("Connection"), [this](const Core::Machine &node) {
        return Words::joined(
            {node.address, Words::contact(node.contact), NodeCells::lastSeen(node, m_source)});
    });
    addText(u"uptime"_s, tr("Uptime"), NodeCells::uptime);
    addGauges();
    if (addText(u"software"_s, tr("Software"), [this](const Core::Machine &node) {
            return NodeCells::software(node, m_snapshot);
        }))
        markIfDifferent();
    addBridges();
    addDifferences();
    add(u"disks"_s, tr("Disks"), [this](const Core::Machine &node, const CardFacts &card) {
        return NodeCells::disks(node, card, m_view);
    });
}

void NodeComparison::addGauges()
{
    const QList<GaugeFacts> gauges = m_nodes.value(0).gauges;
    for (qsizetype i = 0; i < gauges.size(); ++i) {
        add(ComparedKey::gaugePrefix + QString::number(i), gauges[i].name,
            [i](const Core::Machine &, const CardFacts &card) {
                const GaugeFacts gauge = card.gauges.value(i);
                return gauge.fraction ? Cell{.text = gauge.text, .order = *gauge.fraction}
                                      : plainCell(gauge.text);
            });
    }
}

void NodeComparison::addBridges()
{
    QStringList all;
    for (const CardFacts &card : m_nodes)
        all << NodeCells::bridges(Core::machineOf(m_snapshot, card.name)).value_or(QStringList());
    all.removeDuplicates();
    add(u"bridges"_s, tr("Bridges"), [&all](const Core::Machine &node, const CardFacts &) {
        const std::optional<QStringList> own = NodeCells::bridges(node);
        if (!own)
            return Cell();
        QStringList missing = all;
        missing.removeIf([&own](const QString &bridge) { return own->contains(bridge); });
        if (missing.isEmpty())
            return plainCell(own->join(u", "));
        return differingCell(
            Words::joined({own->join(u", "), tr("Missing: %1").arg(missing.join(u", "))}));
    });
}

void NodeComparison::addDifferences()
{
    for (const Core::NodeDifference &difference :
         Core::nodeDifferencesOf(m_snapshot).value_or(QList<Core::NodeDifference>())) {
        if (std::ranges::any_of(difference.texts, &QString::isEmpty))
            continue; // a missing bridge, which has its own row
        const QStringList diff = difference.diff();
        const QString key = u"difference/%1/"_s.arg(int(difference.kind)) + difference.name;
        add(key, difference.name, [&diff](const Core::Machine &node, const CardFacts &) {
            const QString prefix = node.name.text() + u": "_s;
            QStringList lines;
            for (const QString &line : diff) {
                if (line.startsWith(prefix))
                    lines << line.mid(prefix.size()).trimmed();
            }
            if (lines.size() > mostDifferingLines)
                lines = lines.first(mostDifferingLines) << u"…"_s;
            return lines.isEmpty() ? Cell() : differingCell(lines.join(u'\n'));
        });
    }
}

void NodeComparison::addCluster()
{
    addSection(u"cluster"_s, tr("Cluster"));
    const Core::NodeName master = Core::haOverviewOf(m_snapshot).master;
    add(u"membership"_s, tr("Membership"), [&master](const Core::Machine &node, const CardFacts &) {
        return NodeCells::membership(node, master);
    });
    addText(u"ha"_s, tr("HA manager"),
            [this](const Core::Machine &node) { return NodeCells::haManager(node, m_snapshot); });
    add(u"fencing"_s, tr("Fencing"), [this](const Core::Machine &node, const CardFacts &card) {
        return plainCell(Words::joined({NodeCells::fenceDevices(node, m_snapshot), card.watchdog}));
    });
    addText(u"fenceDomain"_s, tr("Fence domain"), NodeCells::fenceDomain);
    if (addText(u"version"_s, tr("Configuration"), NodeCells::configurationVersion))
        markIfDifferent();
    addText(ComparedKey::log, tr("Logs"), [](const Core::Machine &) { return tr("Cluster log"); });
}

void NodeComparison::addPower()
{
    addSection(u"power"_s, tr("Power"));
    const auto isChecked = [](const CardFacts &card) { return !card.bmc.isEmpty(); };
    add(u"bmc"_s, tr("BMC"), [](const Core::Machine &node, const CardFacts &card) {
        if (card.bmc.isEmpty())
            return plainCell(tr("Not checked. To add its address, edit the cluster."));
        return Cell{.text = Words::joined({card.bmc, NodeCells::bmcAddress(node)}),
                    .tone = card.bmcTone,
                    .sign = true};
    });
    using enum NodeCells::BmcPath;
    add(u"bmcFromHere"_s, tr("Checked from here"),
        [this](const Core::Machine &node, const CardFacts &) {
            return NodeCells::bmcReadings(node, Workstation, m_snapshot, m_source);
        });
    add(u"bmcFromPeer"_s, tr("Checked from the peer"),
        [this](const Core::Machine &node, const CardFacts &) {
            return NodeCells::bmcReadings(node, Peers, m_snapshot, m_source);
        });
    if (std::ranges::any_of(m_nodes, isChecked))
        addText(ComparedKey::sensors, tr("Supplies and fans"),
                [](const Core::Machine &) { return tr("Sensors and events"); });
}
} // namespace

QList<Row> compareNodes(const QList<CardFacts> &nodes, const ClusterView &view,
                        const ClusterSource &source)
{
    return NodeComparison(nodes, view, source).rows();
}

QString quorumServerSummary(const CardFacts &server, const ClusterView &view,
                            const ClusterSource &source)
{
    const Core::Machine &machine = Core::machineOf(*view.snapshot, server.name);
    const QString uptime = NodeCells::uptime(machine);
    return Words::joined(
        QStringList{server.name.text(), server.reason} + server.lines + server.views
        + QStringList{uptime.isEmpty() ? uptime : NodeComparison::tr("up %1").arg(uptime),
                      NodeCells::lastSeen(machine, source)});
}
} // namespace Gui
