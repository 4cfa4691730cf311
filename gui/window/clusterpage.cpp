// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/clusterpage.h"

#include "core/incidents/incidentstore.h"
#include "gui/actions/actioncenter.h"
#include "gui/actions/actionoffers.h"
#include "gui/actions/journalpanel.h"
#include "gui/actions/sheethost.h"
#include "gui/alerts/alertspage.h"
#include "gui/base/tablepage.h"
#include "gui/base/tablepanel.h"
#include "gui/base/widgets.h"
#include "gui/configuration/confpanel.h"
#include "gui/failover/failovercontrol.h"
#include "gui/failover/failoverpage.h"
#include "gui/incidents/incidentspage.h"
#include "gui/inspector/inspector.h"
#include "gui/problems/problemspage.h"
#include "gui/problems/problemwords.h"
#include "gui/replication/curvepanel.h"
#include "gui/replication/replicationpanel.h"
#include "gui/setup/jobfollower.h"
#include "gui/setup/setuppage.h"
#include "gui/tables/comparisontable.h"
#include "gui/tables/eventmodel.h"
#include "gui/tables/guestmodel.h"
#include "gui/tables/hapage.h"
#include "gui/tables/taskspage.h"
#include "gui/timeline/replaybar.h"
#include "gui/timeline/timeline.h"
#include "gui/topology/topologypanel.h"
#include "gui/training/exercisepanel.h"
#include "gui/window/bannerjob.h"
#include "gui/window/configurations.h"
#include "gui/window/healthbanner.h"
#include "gui/window/inspectorcard.h"
#include "gui/window/nodespage.h"
#include "gui/window/overviewpage.h"
#include "gui/window/pagetabs.h"
#include "gui/window/panel.h"
#include "gui/window/rowbuttons.h"

#include <QEvent>
#include <QGuiApplication>

#include <algorithm>

namespace Gui
{
ClusterPage::ClusterPage(Theme &theme, Selection &selection, const OpenClusters &clusters,
                         ActionCenter &center, QWidget &window)
    : QWidget(&window), m_theme(theme), m_selection(selection), m_clusters(clusters),
      m_center(center), m_replayBar(new ReplayBar(theme, this)),
      m_banner(new HealthBanner(theme, this)), m_pages(new PageStack(this)),
      m_tabs(new PageTabs(clusters, *m_pages, this)),
      m_topology(*new TopologyPanel(theme, selection, this)),
      m_inspector(new Inspector(theme, this)),
      m_inspectorCard(new InspectorCard(*m_inspector, this)), m_pageArea(new QWidget(this)),
      m_jobs(new JobFollower(center, this)), m_timeline(new Timeline(theme, this)),
      m_replication(new ReplicationPanel(theme, selection, this)),
      m_journal(new JournalPanel(theme, this)),
      m_configurations(new Configurations(theme, center, window)),
      m_exercises(new ExercisePanel(theme, this)), m_failover(new FailoverPage(theme, this)),
      m_failoverControl(
          new FailoverControl(*m_failover, m_topology, center, m_journal->model(), this)),
      m_setup(new SetupPage(theme, this)), m_incidents(new IncidentsPage(theme, this)),
      m_problems(new ProblemsPage(theme, this)), m_ha(new HaPage(theme, selection, this)),
      m_tasks(new TasksPage(theme, this)), m_alerts(new AlertsPage(theme, this)),
      m_nodes(new NodesPage(theme, selection, this))
{
    m_pageArea->setLayout(vbox({m_tabs, {m_pages, 1}}, 6));
    m_pageArea->setMinimumWidth(1); // in a narrow window, the page gives way and not the sheet
    QLayout *row = hbox({{m_pageArea, 1}, m_inspectorCard, &center.host()}, 10);
    setLayout(vbox({m_replayBar, {vbox({m_banner, {row, 1}}, 10, {12, 12, 12, 12}), 1}}, 0));
    m_inspectorCard->setFixedWidth(theme.scaled(InspectorCard::standardWidth));
    m_inspectorCard->hide();
    m_second.setInterval(1000);
    m_awaitRelease.setInterval(30);
    m_awaitRelease.setSingleShot(true);
    addPages();
    connectParts();
    connectFailover();
    connectIncidents();
    connectJobs();
}

void ClusterPage::addPages()
{
    m_pages->add(PageStack::overviewId, new OverviewPage(m_topology, *m_timeline), &m_topology);
    m_pages->add(QStringLiteral("diagnosis"), m_problems, m_problems);
    m_pages->add(QStringLiteral("failover"), m_failover, m_failover);
    m_pages->add(QStringLiteral("replication"), m_replication, m_replication);
    m_pages->add(QStringLiteral("nodes"), m_nodes, &m_nodes->table());
    m_pages->add(QStringLiteral("incidents"), m_incidents, m_incidents);
    m_pages->add(QStringLiteral("alerts"), m_alerts, m_alerts->findChild<TablePanel *>());
    m_pages->add(QStringLiteral("ha"), panelCard(vbox({m_ha})), m_ha->findChild<TablePanel *>());
    m_pages->add(QStringLiteral("tasks"), panelCard(vbox({m_tasks})), m_tasks);
    for (const Panel &panel : Panel::all()) {
        if (panel.table.rows)
            addTable(panel);
    }
    m_tables[QStringLiteral("guests")]->setSelectionMode(QAbstractItemView::ExtendedSelection);
    TablePanel &events = *m_tables[QStringLiteral("events")];
    events.setOpensAtTop();
    m_events = static_cast<EventModel *>(&events.rows());
    m_pages->add(QStringLiteral("journal"), panelCard(vbox({m_journal})), m_journal);
    m_pages->add(QStringLiteral("configuration"), panelCard(vbox({m_configurations})),
                 m_configurations);
    m_pages->add(QStringLiteral("setup"), m_setup, m_setup);
    m_pages->add(QStringLiteral("training"), panelCard(vbox({m_exercises})), m_exercises);
}

void ClusterPage::connectJobs()
{
    SheetHost *host = &m_center.host();
    host->installEventFilter(this); // the inspector gives way to the sheet
    connect(host, &SheetHost::jobPageChanged, this, [this, host] {
        m_pageArea->setVisible(!host->isJobPage());
        refresh();
    });
    connect(m_pages, &PageStack::currentChanged, this, [host] {
        if (host->isJobPage())
            host->sheet()->close();
    });
    connect(m_banner, &HealthBanner::actionRequested, this, [this] {
        if (const ActionRecord *action = m_center.runningActionOn(m_clusters.currentName()))
            m_center.open(*action);
    });
    connect(&m_center, &ActionCenter::changed, this, [this] {
        if (m_clusters.current())
            showVerdicts();
    });
    m_center.setRedirect(std::bind_front(&JobFollower::takeOver, m_jobs));
    connect(m_setup, &SetupPage::replacementRequested, m_jobs, &JobFollower::applyStage);
    connect(m_jobs, &JobFollower::stageRequested, this, [this](const QString &stage) {
        m_pages->showPage(QStringLiteral("setup"));
        m_setup->showStage(stage);
    });
}

bool ClusterPage::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::ShowToParent || event->type() == QEvent::HideToParent) {
        placeInspector();
        makeRoomForSheet();
    }
    const auto *table = qobject_cast<TablePanel *>(watched);
    if (const auto *cluster
        = table && event->type() == QEvent::Show ? m_clusters.current() : nullptr) {
        prepareGuestRowsIfShown();
        table->rows().show(cluster->view, *cluster->source);
    }
    return QWidget::eventFilter(watched, event);
}

void ClusterPage::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    makeRoomForSheet();
}

// On a low screen, the incident would leave the sheet too little height for its plan and buttons.
void ClusterPage::makeRoomForSheet()
{
    constexpr int heightForBoth = 520;
    m_banner->showOnlyVerdicts(!m_center.host().isHidden() && height() < heightForBoth);
}

void ClusterPage::placeInspector()
{
    // A mouse press selects an item. Resizing the page now would move the target of a click or a
    // drag.
    if (QGuiApplication::mouseButtons().testFlag(Qt::LeftButton))
        return m_awaitRelease.start();
    const SubjectKind selected = m_selection.subject().kind;
    const Panel &page = *std::ranges::find(Panel::all(), m_pages->current(), &Panel::id);
    const bool simulating = m_pages->current() == PageStack::overviewId && m_topology.isWhatIf();
    const bool showsInspector = selected == SubjectKind::Verdict || simulating
        || (selected != SubjectKind::Nothing && page.inspects);
    m_inspectorCard->setVisible(showsInspector && m_center.host().isHidden());
}

void ClusterPage::addTable(const Panel &panel)
{
    auto *page = new TablePage(m_theme, *panel.table.rows(this), m_selection, this);
    page->table().setStretchColumn(panel.table.filling);
    m_tables.insert(panel.id, &page->table());
    page->table().installEventFilter(this);
    QVBoxLayout *column = vbox({{page, 1}}, 4);
    if (panel.table.buttonsFor != SubjectKind::Nothing)
        column->insertWidget(0, new RowButtons(panel.table.buttonsFor));
    m_pages->add(panel.id, panelCard(column), page);
}

void ClusterPage::connectParts()
{
    connect(&m_second, &QTimer::timeout, this, [this] {
        if (const OpenCluster *cluster = m_clusters.current())
            cluster->monitor.refreshAges();
    });
    connect(&m_clusters, &OpenClusters::agesRefreshed, this, &ClusterPage::refreshAges);
    connect(&m_awaitRelease, &QTimer::timeout, this, &ClusterPage::placeInspector);
    connect(m_pages, &PageStack::currentChanged, this, [this] {
        if (m_pages->current() == PageStack::overviewId)
            m_topology.focusTopologyView();
        placeInspector();
    });
    connect(m_inspectorCard, &InspectorCard::closeRequested, this, [this] {
        if (m_selection.subject().kind == SubjectKind::Nothing)
            m_topology.setWhatIf(false);
        m_selection.select({});
        placeInspector();
    });
    connect(m_banner, &HealthBanner::picked, &m_selection, &Selection::select);
    connect(&m_center, &ActionCenter::auditLogRequested, this, [this](qint64 id) {
        m_pages->showPage(QStringLiteral("journal"));
        m_journal->showEntry(id);
    });
    connect(m_replication, &ReplicationPanel::planRequested, this, [this](const Core::Verb &verb) {
        if (const OpenCluster *cluster = m_clusters.current())
            m_center.presentPlan(cluster->name, offerOf(verb, cluster->view).planner);
    });
    const auto ask = [this](const Core::Planner &planner) {
        m_center.presentPlan(m_clusters.currentName(), planner);
    };
    connect(m_setup, &SetupPage::planRequested, this, ask);
    connect(m_alerts, &AlertsPage::planRequested, this, ask);
    connect(&m_center, &ActionCenter::changed, m_alerts, &AlertsPage::poll);
    connect(m_alerts, &AlertsPage::setupRequested, this, [this] {
        m_pages->showPage(QStringLiteral("setup"));
        m_setup->showStage(QStringLiteral("alerts"));
    });
    connect(m_nodes, &NodesPage::shown, this, &ClusterPage::showNodes);
    connect(m_timeline, &Timeline::picked, &m_selection, &Selection::select);
    connect(&m_topology, &TopologyPanel::whatIfChanged, this, &ClusterPage::onWhatIfToggled);
    connect(&m_topology.whatIf(), &WhatIf::simulationEdited, this, [this] {
        m_selection.select({}); // the inspector shows the most recent interaction
        showFacts();
    });
}

// ---- the current cluster

void ClusterPage::refresh()
{
    OpenCluster *cluster = m_clusters.current();
    m_replayBar->setControl(cluster ? cluster->source->replay() : nullptr);
    m_events->setLog(cluster ? &cluster->log : nullptr);
    m_incidents->setCluster(m_clusters.currentName(), cluster ? cluster->source : nullptr);
    m_problems->setCluster(cluster ? cluster->nameInCommands() : QString(),
                           cluster ? cluster->source : nullptr);
    m_setup->show(cluster ? cluster->setup() : nullptr, cluster ? cluster->view.snapshot : nullptr);
    m_jobs->setCluster(m_clusters.currentName(), cluster ? cluster->setup() : nullptr);
    m_alerts->setChecks(cluster ? cluster->setupChecks : nullptr);
    if (!cluster) {
        m_replication->clear();
        return m_timeline->show(nullptr, {});
    }
    m_banner->setRepairAvailable(needsSplitBrainAssistant(cluster->view));
    showVerdicts();
    m_topology.show(cluster->view, *cluster->source);
    showNodes();
    prepareGuestRowsIfShown();
    for (const TablePanel *table : std::as_const(m_tables)) {
        if (table->isVisible()) // the others are filled when they are shown
            table->rows().show(cluster->view, *cluster->source);
    }
    m_replication->show(cluster->view, *cluster->source, &cluster->log,
                        cluster->source->monitor().incidents().records());
    m_ha->show(cluster->view, *cluster->source);
    m_tasks->show(cluster->view, *cluster->source);
    m_timeline->show(&cluster->lanes, cluster->source->now());
    if (m_clusters.isTraining())
        m_exercises->show(cluster->view);
    refreshFailover();
    m_configurations->refresh();
}

void ClusterPage::prepareGuestRowsIfShown()
{
    const bool isShown = m_tables[QStringLiteral("guests")]->isVisible();
    m_clusters.current()->monitor.setPreparation(isShown ? &GuestModel::prepare : nullptr);
}

// The cards of the topology have the load, which takes two readings.
void ClusterPage::showNodes()
{
    if (const OpenCluster *cluster = m_clusters.current(); cluster && m_nodes->isVisible())
        m_nodes->show(m_topology.scene().cards(), cluster->view, *cluster->source);
}

void ClusterPage::showVerdicts()
{
    const OpenCluster &cluster = *m_clusters.current();
    Core::ClusterSummary summary = cluster.summary();
    const Core::Message progress = cluster.setup() ? cluster.setup()->progress() : Core::Message();
    if (!progress.isEmpty()) {
        summary.service = {.headline = Core::Message::tr("No cluster yet")};
        summary.nextFailure = {.headline = progress};
    }
    m_banner->show(summary);
    showBanner(summary.banner, !progress.isEmpty());
}

void ClusterPage::showBanner(std::optional<Core::TrackedProblem> leading, bool isBeingSetUp)
{
    const OpenCluster &cluster = *m_clusters.current();
    const Core::ClusterSnapshot &snapshot = *cluster.view.snapshot;
    const Core::Problems &problems = cluster.view.health.problems;
    const ActionRecord *action = m_center.runningActionOn(cluster.name);
    const std::optional<BannerJob> running = runningJobOf(m_center, cluster.name, snapshot);
    if (running) // before the cluster exists, a stage of the setup explains every problem
        leading = isBeingSetUp ? std::nullopt : problemAboveJob(*running, leading, problems);
    else if (action && explainsBanner(action->plan(), leading, cluster.view))
        return m_banner->showProgress(*action);
    if (leading)
        insertClusterName(leading->problem, cluster.nameInCommands());
    const bool isOnJobPage = m_center.host().isJobPage();
    if (leading || !running) {
        const bool reminds = !cluster.source->replay() && !isOnJobPage;
        m_banner->showProblem(leading,
                              reminds ? makeIncidentReminder(cluster.monitor) : IncidentReminder());
    } else if (!action) {
        m_banner->showJob(running->job, m_center.wasInterrupted(cluster.name, running->job));
    } else if (isOnJobPage && m_center.sheet()->record() == action) {
        m_banner->showProblem(std::nullopt, {});
    } else {
        m_banner->showProgress(*action);
    }
}

// Updates the values that change with time alone.
void ClusterPage::refreshAges()
{
    OpenCluster *cluster = m_clusters.current();
    if (!cluster)
        return;
    prepareGuestRowsIfShown();
    showVerdicts();
    m_topology.show(cluster->view, *cluster->source);
    showNodes();
    if (const TablePanel *guests = m_tables[QStringLiteral("guests")]; guests->isVisible())
        guests->rows().show(cluster->view, *cluster->source);
    if (m_replication->isVisible()) { // the remaining time decreases
        m_replication->show(cluster->view, *cluster->source, &cluster->log,
                            cluster->source->monitor().incidents().records());
        m_replication->curves().tick();
    }
    if (m_timeline->isVisible())
        m_timeline->show(&cluster->lanes, cluster->source->now());
    m_incidents->refreshAges();
    m_problems->refresh();
    refreshFailover();
    showFacts();
    emit agesRefreshed();
}

void ClusterPage::showFacts()
{
    const OpenCluster *cluster = m_clusters.current();
    if (!cluster)
        return;
    const Subject &subject = m_selection.subject();
    const bool nothing = subject.kind == SubjectKind::Nothing;
    if (nothing && m_topology.isWhatIf())
        m_inspector->show(m_failoverControl->facts());
    else
        m_inspector->show(inspect(subject, cluster->view, *cluster->source));
    placeInspector();
}

void ClusterPage::connectIncidents()
{
    connect(m_banner, &HealthBanner::detailsRequested, this, &ClusterPage::showIncident);
    connect(m_problems, &ProblemsPage::incidentRequested, this, &ClusterPage::showIncident);
    connect(m_banner, &HealthBanner::acknowledged, this, [this](const QStringList &ids) {
        for (const QString &id : ids)
            m_incidents->acknowledge(id);
    });
    connect(m_replayBar, &ReplayBar::closeRequested, this, &ClusterPage::replayCloseRequested);
}

void ClusterPage::showIncident(const QString &id)
{
    m_pages->showPage(QStringLiteral("incidents"));
    m_incidents->select(id);
}

void ClusterPage::showTask(const QString &upid)
{
    m_pages->showPage(QStringLiteral("tasks"));
    m_tasks->selectTask(upid);
}

void ClusterPage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    m_second.start();
}

void ClusterPage::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    m_second.stop();
}

// ---- simulations and drills

// Clear the selection during a simulation, so that no action is offered for a simulated state.
void ClusterPage::onWhatIfToggled(bool on)
{
    m_selection.select({});
    if (on)
        m_pages->showPage(PageStack::overviewId);
    if (const OpenCluster *cluster = m_clusters.current())
        m_topology.show(cluster->view, *cluster->source);
}

void ClusterPage::connectFailover()
{
    connect(m_failoverControl, &FailoverControl::topologyRequested, this, [this] {
        m_selection.select({});
        m_pages->showPage(PageStack::overviewId);
        showFacts();
    });
    connect(m_failover, &FailoverPage::pageRequested, m_pages, &PageStack::showPage);
    connect(m_failover, &FailoverPage::recipeRequested, this, [this](ConfRecipeId id, int guest) {
        m_pages->showPage(QStringLiteral("configuration"));
        if (ConfPanel *panel = m_configurations->panel(m_clusters.currentName())) {
            panel->showPage(ConfPage::Form);
            panel->openRecipeWhenReady(id, guest);
        }
    });
}

void ClusterPage::refreshFailover()
{
    const OpenCluster &cluster = *m_clusters.current();
    m_failoverControl->show(cluster.name, cluster.view, *cluster.source);
}

// ---- texts and colours

void ClusterPage::retranslate()
{
    if (const OpenCluster *cluster = m_clusters.current())
        cluster->monitor.setPreparation(nullptr); // discards the rows in the other language
    updatePageTitles();
    updateTableNames();
    m_topology.retranslate();
    m_inspector->retranslate();
    m_exercises->retranslate();
    m_replication->retranslate();
    m_journal->retranslate();
}

void ClusterPage::updatePageTitles()
{
    for (const Panel &panel : Panel::all())
        m_pages->page(panel.id)->setWindowTitle(
            QStringLiteral("%1 — %2").arg(m_clusters.currentName(), Panel::tr(panel.title)));
}

void ClusterPage::updateTableNames()
{
    for (const Panel &panel : Panel::all()) {
        if (TablePanel *table = m_tables.value(panel.id)) {
            table->setAccessibleName(Panel::tr(panel.title));
            table->setEmptyText(Panel::tr(panel.table.whenEmpty));
            table->rows().retranslate();
        }
    }
}
} // namespace Gui
