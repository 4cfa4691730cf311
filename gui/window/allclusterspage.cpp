// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/allclusterspage.h"

#include "core/incidents/failoverproofs.h"
#include "core/incidents/incidentstore.h"
#include "core/stack/stacks.h"
#include "gui/base/languagechange.h"
#include "gui/base/languages.h"
#include "gui/base/rowdelegate.h"
#include "gui/base/rowmodel.h"
#include "gui/base/widgets.h"
#include "gui/window/openclusters.h"

#include <QAction>
#include <QFrame>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QTreeWidget>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr int clusterNameRole = MutedRole + 1;
constexpr QSize clusterRowSize(1, 56); // three lines; the header sets the width

Cell clusterStateCell(const QString &text, Tone tone)
{
    return {.text = text, .tone = tone, .sign = true};
}

Cell verdictCell(const Core::Verdict &verdict)
{
    return clusterStateCell(Core::rendered(verdict.headline), toneOf(verdict.state));
}

// Not "never": a failover may precede this computer's records.
Cell lastFailoverCell(const OpenCluster &cluster)
{
    const Core::IncidentStore &incidents = cluster.monitor.incidents();
    if (incidents.isLoading())
        return {};
    const auto at = Core::lastFailoverTime(incidents.records(), *cluster.view.snapshot);
    return plainCell(at ? QLocale().toString(at->toLocalTime().date(), QStringLiteral("d MMM yyyy"))
                        : AllClustersPage::tr("None recorded"));
}

void fillClusterRow(QTreeWidgetItem &row, const QString &name, const QList<Cell> &cells)
{
    row.setData(AllClustersPage::Name, clusterNameRole, name);
    for (int column = 0; column <= AllClustersPage::LastTest; ++column) {
        const Cell cell = cells.value(column);
        row.setText(column, cell.text);
        row.setData(column, ToneRole, int(cell.tone));
        row.setData(column, SignRole, cell.sign);
        row.setData(column, MutedRole, !cell.sign);
        row.setData(column, Qt::TextAlignmentRole, int(Qt::AlignLeft | Qt::AlignVCenter));
    }
}
} // namespace

AllClustersPage::AllClustersPage(const Theme &theme, const OpenClusters &clusters, QWidget *parent)
    : QWidget(parent), m_clusters(clusters), m_rowSize(clusterRowSize * theme.textScale()),
      m_summary(textLabel({}, "muted")), m_table(new QTreeWidget)
{
    m_table->setColumnCount(LastTest + 1);
    m_table->setRootIsDecorated(false);
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setItemDelegate(new RowDelegate(theme, m_table));
    m_table->header()->setSectionResizeMode(QHeaderView::Stretch);
    m_table->header()->setStretchLastSection(false);
    m_table->header()->setSectionResizeMode(LastTest, QHeaderView::ResizeToContents);
    addRowActions();
    QLabel *title = withText(textLabel({}, "title"), [] { return tr("All clusters"); });
    title->setWordWrap(false);
    auto *add = withText(new QPushButton, [] { return tr("Add an existing cluster…"); });
    auto *setUp = withText(new QPushButton, [] { return tr("Set up two new servers…"); });
    QWidget *card = panelCard(
        vbox({hbox({title, {m_summary, 1}, add, setUp}, 10, {8, 4, 4, 0}), {m_table, 1}}));
    setLayout(vbox({card}, 0, {12, 12, 12, 12}));
    setFocusProxy(m_table);

    connect(add, &QPushButton::clicked, this, &AllClustersPage::addClusterRequested);
    connect(setUp, &QPushButton::clicked, this, &AllClustersPage::setupRequested);
    for (const auto chosen : {&QTreeWidget::itemClicked, &QTreeWidget::itemActivated})
        connect(m_table, chosen, this, [this] { emit clusterChosen(currentRowName()); });
    m_second.setInterval(1000);
    connect(&m_second, &QTimer::timeout, this, &AllClustersPage::refresh);
    whenLanguageChanges(this, [this] {
        m_table->setAccessibleName(tr("All clusters"));
        m_table->setHeaderLabels(
            {tr("Cluster"), tr("Service"), tr("Data"), tr("Failover"), tr("Last failover")});
        refresh();
    });
}

void AllClustersPage::addRowActions()
{
    auto *change = new QAction(m_table);
    auto *forget = new QAction(m_table);
    m_table->addActions({change, forget});
    m_table->setContextMenuPolicy(Qt::ActionsContextMenu);
    connect(change, &QAction::triggered, this,
            [this] { emit changeRequested(m_saved.value(currentRowName())); });
    connect(forget, &QAction::triggered, this,
            [this] { emit forgetRequested(m_saved.value(currentRowName())); });
    const auto update = [this, change, forget] {
        change->setText(tr("Edit…"));
        forget->setText(tr("Remove…"));
        for (QAction *action : {change, forget})
            action->setEnabled(m_saved.contains(currentRowName()));
    };
    connect(m_table, &QTreeWidget::currentItemChanged, change, update);
    whenLanguageChanges(m_table, update);
}

void AllClustersPage::setSavedClusters(const QMap<QString, QString> &filesByName)
{
    m_saved = filesByName;
    emit listChanged();
    refresh();
}

void AllClustersPage::setAwaitsLogin(const QString &name, bool awaits)
{
    if (awaits == m_awaitingLogin.contains(name))
        return;
    if (awaits)
        m_awaitingLogin.insert(name);
    else
        m_awaitingLogin.remove(name);
    emit listChanged();
    refresh();
}

QStringList AllClustersPage::names() const
{
    QStringList all = m_saved.keys() + m_clusters.names();
    all.removeDuplicates();
    all.sort(Qt::CaseInsensitive);
    return all;
}

QString AllClustersPage::currentRowName() const
{
    const QTreeWidgetItem *row = m_table->currentItem();
    return row ? row->data(Name, clusterNameRole).toString() : QString();
}

QList<SidebarEntry> AllClustersPage::sidebarEntries() const
{
    QList<SidebarEntry> entries;
    for (const QString &name : isOffered() ? names() : m_clusters.names()) {
        SidebarEntry entry{
            .id = name, .text = name, .tone = Tone::Unknown, .toolTip = tr("Not connected")};
        if (const OpenCluster *cluster = m_clusters.find(name)) {
            const Core::ClusterSummary summary = cluster->summary();
            entry.tone = toneOf(summary.state);
            entry.toolTip = Core::rendered(summary.headline);
        }
        entries << entry;
    }
    if (!isOffered())
        return entries;
    SidebarEntry all{.id = {}, .text = tr("All clusters"), .icon = QStringLiteral("network")};
    int affected = 0;
    for (const SidebarEntry &entry : std::as_const(entries)) {
        if (entry.tone != Tone::Bad && entry.tone != Tone::Warning)
            continue;
        all.tone = worse(all.tone, entry.tone);
        all.badge = QString::number(++affected);
    }
    entries.prepend(all);
    return entries;
}

QList<PaletteEntry> AllClustersPage::paletteEntries(QObject *owner)
{
    QList<PaletteEntry> entries;
    if (!isOffered())
        return entries;
    const auto add = [&](const QString &name, const QStringList &texts) {
        auto *action = new QAction(owner);
        connect(action, &QAction::triggered, this, [this, name] { emit clusterChosen(name); });
        entries << PaletteEntry{action, texts};
    };
    add({}, namesInAllLanguages("Gui::AllClustersPage", QT_TR_NOOP("All clusters")));
    const QStringList patterns
        = namesInAllLanguages("Gui::AllClustersPage", QT_TR_NOOP("Open cluster %1"));
    for (const QString &name : names()) {
        QStringList texts;
        for (const QString &pattern : patterns)
            texts << pattern.arg(name);
        add(name, texts);
    }
    return entries;
}

QList<Cell> AllClustersPage::cellsOf(const QString &name) const
{
    const OpenCluster *cluster = m_clusters.find(name);
    if (!cluster)
        return {clusterStateCell(name, Tone::Unknown), plainCell(tr("Not connected"))};
    const Core::ClusterSummary summary = cluster->summary();
    QList<Cell> cells{clusterStateCell(name, toneOf(summary.state)), verdictCell(summary.service),
                      verdictCell(summary.data), verdictCell(summary.nextFailure),
                      lastFailoverCell(*cluster)};
    const bool awaitsLogin = m_awaitingLogin.contains(name);
    const std::optional<Core::TrackedProblem> &banner = summary.banner;
    QString detail = Core::platformNameOf(*cluster->view.snapshot);
    if (awaitsLogin && summary.service.state == Core::VerdictState::Unknown) {
        cells[Service] = clusterStateCell(tr("Login required\nClick to log in"), Tone::Unknown);
        cells[Data] = cells[Failover] = {};
    } else if (banner && banner->problem.kind == Core::ProblemKind::ClusterUnreachable) {
        cells[Service] = clusterStateCell(Core::rendered(banner->problem.summary),
                                          toneOf(banner->problem.state));
    } else if (awaitsLogin) {
        detail = tr("Login required");
    } else if (banner) {
        detail = Core::rendered(banner->problem.title);
    }
    if (!detail.isEmpty())
        cells[Name].text += u'\n' + detail;
    return cells;
}

void AllClustersPage::refresh()
{
    if (!isVisible())
        return;
    QList<Row> rows;
    for (const QString &name : names())
        rows << Row{name, {}, cellsOf(name)};
    const auto toneOfRow = [](const Row &row) { return row.cells.first().tone; };
    std::ranges::stable_sort(
        rows, [](Tone a, Tone b) { return a != b && worse(a, b) == a; }, toneOfRow);

    const QString selected = currentRowName();
    while (m_table->topLevelItemCount() > rows.size())
        delete m_table->takeTopLevelItem(m_table->topLevelItemCount() - 1);
    for (int i = 0; i < rows.size(); ++i) {
        if (i == m_table->topLevelItemCount())
            m_table->addTopLevelItem(new QTreeWidgetItem);
        m_table->topLevelItem(i)->setSizeHint(Name, m_rowSize);
        fillClusterRow(*m_table->topLevelItem(i), rows[i].key, rows[i].cells);
        if (rows[i].key == selected && m_table->currentItem() != m_table->topLevelItem(i))
            m_table->setCurrentItem(m_table->topLevelItem(i));
    }
    const auto affected = std::ranges::count(rows, Tone::Bad, toneOfRow)
        + std::ranges::count(rows, Tone::Warning, toneOfRow);
    m_summary->setText(
        affected == 0 ? QString()
                      : tr("%n of %1 need(s) attention", nullptr, int(affected)).arg(rows.size()));
}

void AllClustersPage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    m_second.start();
    refresh();
    emit shown();
}

void AllClustersPage::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    m_second.stop();
}
} // namespace Gui
