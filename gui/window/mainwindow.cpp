// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/mainwindow.h"

#include "core/setup/setupchecks.h"
#include "gui/actions/journalpanel.h"
#include "gui/actions/sheethost.h"
#include "gui/actions/taskstrip.h"
#include "gui/base/languagechange.h"
#include "gui/base/tablepanel.h"
#include "gui/base/widgets.h"
#include "gui/inspector/inspector.h"
#include "gui/problems/problemspage.h"
#include "gui/replication/replicationpanel.h"
#include "gui/setup/setuppage.h"
#include "gui/topology/topologypanel.h"
#include "gui/training/goalstrip.h"
#include "gui/training/trainingfaults.h"
#include "gui/window/actionmenus.h"
#include "gui/window/allclusterspage.h"
#include "gui/window/configurations.h"
#include "gui/window/connectionbar.h"
#include "gui/window/fillingstack.h"
#include "gui/window/healthbanner.h"
#include "gui/window/machineaccess.h"
#include "gui/window/menucorner.h"
#include "gui/window/nodespage.h"
#include "gui/window/pagetabs.h"
#include "gui/window/panel.h"
#include "gui/window/rolemenu.h"
#include "gui/window/rowbuttons.h"
#include "gui/window/sidebar.h"
#include "gui/window/welcomepage.h"
#include "gui/window/whynotice.h"
#include "gui/window/windowcommands.h"

#include <QKeyEvent>
#include <QLayout>
#include <QMenuBar>
#include <QScreen>
#include <QTimer>

namespace Gui
{
namespace
{
const QString trainingId = QStringLiteral("training"); // panel of the exercises

// The initial size, which fits the screen together with the window frame.
QSize initialWindowSize(const QScreen &screen)
{
    return QSize(1440, 900).boundedTo(screen.availableSize() - QSize(4, 32));
}
} // namespace

MainWindow::MainWindow(Theme &theme, QWidget *parent)
    : QMainWindow(parent), m_theme(theme), m_actions(new WindowActions(this)),
      m_center(new ActionCenter(theme, m_clock, *this)), m_sidebar(new Sidebar(theme, this)),
      m_page(new ClusterPage(theme, m_selection, m_clusters, *m_center, *this)),
      m_machines(new MachineAccess(theme, m_clusters, *m_center, *this)),
      m_menus(new ActionMenus(theme, m_clusters, *m_center, *m_machines, journal().model(),
                              *m_actions, *this)),
      m_commands(new WindowCommands(*this, *m_menus, *m_machines)), m_pages(new FillingStack(this)),
      m_welcome(new WelcomePage(theme, this)),
      m_allClusters(new AllClustersPage(theme, m_clusters, this)),
      m_connections(new ConnectionBar(this)), m_roles(new RoleMenu(*m_center, m_clusters, this)),
      m_corner(new MenuCorner(*m_actions, *m_roles, *menuBar())), m_selected(new QMenu(this)),
      m_whyNotice(new WhyNotice(theme, *this)), m_rowButtons(findChildren<RowButtons *>())
{
    setObjectName(QStringLiteral("window"));
    resize(initialWindowSize(*screen()));
    setMinimumSize(960, 480); // a screen of 1920x1080 at scale 2, less its panel and title bar
    buildFrame();
    connectClusterList();
    connectParts();
    connectSelectionSignals();
    connectNodesPage();
    whenLanguageChanges(this, [this] { retranslate(); });
    setCurrentCluster({});
}

void MainWindow::buildFrame()
{
    m_pages->addWidget(m_welcome);
    m_pages->addWidget(m_page);
    m_pages->addWidget(m_allClusters);
    auto *center = new QWidget(this);
    center->setObjectName(QStringLiteral("center"));
    center->setLayout(vbox({{hbox({m_sidebar, {m_pages, 1}}, 0), 1}, m_connections}, 0));
    m_page->setup().setActionCenter(*m_center);
    m_connections->setTasks(new TaskStrip(m_theme, *m_center));
    setCentralWidget(center);
    m_actions->fill(*menuBar());
    m_selected->setToolTipsVisible(true);
    QMenu *actions = m_actions->actionMenu();
    actions->insertMenu(m_actions->action(ActionId::Reconnect), m_selected);
    actions->addSeparator();
    actions->addMenu(m_roles);
    connect(actions, &QMenu::aboutToShow, m_commands, &WindowCommands::updateDisabledReasons);
}

GoalStrip *MainWindow::addGoalStrip()
{
    auto *strip = new GoalStrip(m_theme, exercises(), m_page);
    m_page->layout()->addWidget(strip);
    connect(strip, &GoalStrip::exercisesRequested, this, [this] { showPanel(trainingId); });
    const auto follow = [this] { m_goals->setTrainingClusterShown(m_clusters.isTraining()); };
    connect(this, &MainWindow::currentClusterChanged, strip, follow);
    connect(&exercises(), &ExercisePanel::goalsChanged, strip, follow);
    return strip;
}

void MainWindow::connectParts()
{
    connect(&m_clusters, &OpenClusters::changed, this, [this](const QString &name) {
        if (name == currentCluster())
            refresh();
        else
            refreshSidebar();
    });
    connect(&m_page->pages(), &PageStack::currentChanged, this, [this] {
        refreshSidebar();
        refreshForSelection();
    });
    connect(m_page, &ClusterPage::agesRefreshed, this, &MainWindow::refreshConnections);
    connect(&m_page->banner(), &HealthBanner::repairPlanRequested, m_menus,
            &ActionMenus::openSplitBrain);
    connect(&replication(), &ReplicationPanel::repairRequested, m_menus,
            &ActionMenus::openSplitBrain);
    connect(&replication(), &ReplicationPanel::replacementRequested, this,
            [this] { m_actions->run(ActionId::ReplaceDisk); });
    connect(&m_page->banner(), &HealthBanner::problemFixRequested, m_menus,
            &ActionMenus::openRemedyPlan);

    connect(this, &MainWindow::currentClusterChanged, m_center, &ActionCenter::setCurrentCluster);
    connect(this, &MainWindow::currentClusterChanged, m_menus, &ActionMenus::closeSplitBrain);
    connect(m_machines, &MachineAccess::taskRequested, m_page, &ClusterPage::showTask);
    QMenu *logs = &m_page->tabs().logMenu();
    connect(logs, &QMenu::aboutToShow, this, [this, logs] { m_machines->fillWithLogs(*logs); });
    connect(m_sidebar, &Sidebar::panelChosen, this, &MainWindow::showPanel);
    connect(m_actions, &WindowActions::refused, m_whyNotice, &WhyNotice::showRefusal);
    connect(m_welcome, &WelcomePage::officeTrainingRequested,
            m_actions->action(ActionId::OpenOfficeTraining), &QAction::trigger);
    connect(m_welcome, &WelcomePage::trainingRequested, m_actions->action(ActionId::OpenTraining),
            &QAction::trigger);
    connect(m_center, &ActionCenter::showClusterRequested, this, [this](const QString &name) {
        if (name != currentCluster())
            setCurrentCluster(name);
    });
    connect(m_roles, &RoleMenu::chosen, this, [this](Core::UserRole role) {
        emit roleChosen(currentCluster(), role);
        refreshForSelection();
    });
}

void MainWindow::connectSelectionSignals()
{
    connect(&m_selection, &Selection::changed, this, &MainWindow::refreshForSelection);
    for (const TablePanel *table : findChildren<TablePanel *>())
        connect(table, &TablePanel::contextMenuRequested, this,
                [this, table](const Subject &of, const QPoint &at) {
                    if (m_menus->openForGuests(table->selectedSubjects(), at))
                        return;
                    m_selection.select(of);
                    m_menus->open(of, at);
                });
    for (const RowButtons *buttons : std::as_const(m_rowButtons))
        connect(buttons, &RowButtons::contextMenuRequested, this,
                [this](const QPoint &at) { m_menus->open(m_selection.subject(), at); });
    ProblemsPage *problems = &m_page->problems();
    connect(problems, &ProblemsPage::remedyRequested, m_menus, &ActionMenus::openRemedyPlan);
    connect(problems, &ProblemsPage::menuRequested, this,
            [this](const Subject &of, const QPoint &at) { m_menus->open(of, at); });
    connect(problems, &ProblemsPage::pageRequested, this,
            [this](const QString &page, const Subject &subject) {
                showPanel(page);
                m_selection.select(subject);
            });
    connect(&inspector(), &Inspector::contextMenuRequested, this,
            [this](QMenu &menu) { m_menus->fill(menu, m_selection.subject()); });
    connect(m_selected, &QMenu::aboutToShow, this,
            [this] { m_menus->fill(*m_selected, m_selection.subject()); });
    connect(&inspector(), &Inspector::refused, m_whyNotice, &WhyNotice::showRefusal);
    connect(m_menus, &ActionMenus::guestRecipeRequested, this, [this](int guest, bool underHa) {
        showPanel(QStringLiteral("configuration"));
        configurations().requestHaRecipe(guest, underHa);
    });
    connect(&topology(), &TopologyPanel::opened, this,
            [this](const Subject &subject) { showPanel(Panel::of(subject)); });
    connect(&topology().scene(), &TopologyScene::guestDropped, m_menus, &ActionMenus::moveGuest);
    connect(&topology().scene(), &TopologyScene::buttonClicked, m_menus, &ActionMenus::clickButton);
    connect(m_menus, &ActionMenus::refused, m_whyNotice, &WhyNotice::showRefusal);
    connect(&m_menus->faults(), &TrainingFaults::changed, this, &MainWindow::refreshForSelection);
    connect(&topology(), &TopologyPanel::whatIfChanged, this, &MainWindow::refreshForSelection);
}

void MainWindow::connectNodesPage()
{
    const NodesPage *nodes = &m_page->nodes();
    connect(nodes, &NodesPage::menuRequested, this, [this](const Subject &of, const QPoint &at) {
        m_selection.select(of); // for Reconnect and the other commands of the window
        m_menus->open(of, at);
    });
    const auto open = [this](const ToolOffer &tool) {
        if (!tool.disabledReason.isEmpty())
            m_whyNotice->showRefusal(Core::rendered(tool.title), tool.disabledReason);
        else if (tool.open)
            tool.open();
    };
    connect(nodes, &NodesPage::logRequested, this, [this, open](const Core::NodeName &node) {
        open(m_machines->offersFor(machineSubject(node)).value(0));
    });
    connect(nodes, &NodesPage::sensorsRequested, this,
            [this, open](const Core::NodeName &node) { open(m_machines->sensorsOffer(node)); });
    connect(nodes, &NodesPage::shown, this, &MainWindow::refreshForSelection);
}

// ---- clusters

void MainWindow::connectClusterList()
{
    const auto choose = [this](const QString &name) {
        const QString file = m_allClusters->savedClusters().value(name);
        if (m_clusters.find(name) || file.isEmpty())
            return setCurrentCluster(name);
        emit openClusterRequested(file);
        refreshSidebar(); // its profile may have been unreadable
    };
    connect(m_sidebar, &Sidebar::clusterChosen, this, choose);
    connect(m_allClusters, &AllClustersPage::clusterChosen, this, choose);
    connect(m_allClusters, &AllClustersPage::addClusterRequested,
            m_actions->action(ActionId::AddCluster), &QAction::trigger);
    connect(&m_clusters, &OpenClusters::listChanged, this, &MainWindow::refreshSidebar);
    connect(m_allClusters, &AllClustersPage::listChanged, this, [this] {
        showCurrentPage();
        refreshSidebar();
    });
}

void MainWindow::addCluster(const QString &name, ClusterSource &source, Core::ActionSource *actions)
{
    addBackgroundCluster(name, source, actions);
    setCurrentCluster(name);
}

void MainWindow::addBackgroundCluster(const QString &name, ClusterSource &source,
                                      Core::ActionSource *actions)
{
    m_center->add(name, source, actions);
    m_clusters.add(name, source);
    configurations().add(name, source);
}

void MainWindow::removeCluster(const QString &name)
{
    m_machines->close(name);
    m_center->remove(name);
    configurations().remove(name);
    m_clusters.remove(name);
    if (name == currentCluster() || (currentCluster().isEmpty() && !m_allClusters->isOffered()))
        setCurrentCluster(m_clusters.names().value(0));
}

void MainWindow::showCurrentPage()
{
    if (!currentCluster().isEmpty())
        m_pages->setCurrentWidget(m_page);
    else if (m_allClusters->isOffered())
        m_pages->setCurrentWidget(m_allClusters);
    else
        m_pages->setCurrentWidget(m_welcome);
    // Later, because a cluster may replace the welcome page before the window is shown.
    QTimer::singleShot(0, m_welcome, [this] {
        if (m_welcome->isVisible())
            m_welcome->setFocus();
    });
}

void MainWindow::refreshSidebar()
{
    const QList<SidebarEntry> clusters = m_allClusters->sidebarEntries();
    m_sidebar->setClusters(clusters, currentCluster());
    // Without a cluster, the welcome page has no empty frame around it.
    m_sidebar->setVisible(!clusters.isEmpty());
    m_connections->setVisible(!clusters.isEmpty());
    m_actions->setClusterMenusVisible(!clusters.isEmpty());
    m_page->tabs().refresh(*m_sidebar);
}

ClusterSource *MainWindow::source() const
{
    return m_clusters.current() ? m_clusters.current()->source : nullptr;
}

void MainWindow::setCurrentCluster(const QString &name)
{
    const bool same = name == currentCluster() && !name.isEmpty();
    m_clusters.setCurrent(name);
    const QString &now = currentCluster();
    showCurrentPage();
    if (now.isEmpty()) // a detached page would keep showing the closed cluster
        m_page->pages().attachAll();
    setWindowTitle(now.isEmpty() ? tr("Binôme") : tr("%1 — Binôme").arg(now));
    if (!same) {
        topology().setWhatIf(false);
        m_selection.select({});
        m_page->updatePageTitles();
        emit currentClusterChanged(now);
    }
    configurations().setCurrent(now);
    refresh();
    if (currentPanel() == trainingId && !m_clusters.isTraining())
        showPanel(PageStack::overviewId);
}

void MainWindow::setSetupChecks(const QString &name, Core::SetupChecks &checks)
{
    if (OpenCluster *cluster = m_clusters.find(name)) {
        cluster->setupChecks = &checks;
        Core::ClusterMonitor *monitor = &cluster->monitor;
        connect(&checks, &Core::SetupChecks::finished, monitor,
                [&checks, monitor] { monitor->setSetupProblems(checks.problems()); });
    }
    connect(&checks, &Core::SetupChecks::finished, this, &MainWindow::refresh);
    connect(&checks, &Core::SetupChecks::watcherRead, this, &MainWindow::refreshSidebar);
    refresh();
}

void MainWindow::setTrainingCluster(const QString &name)
{
    m_clusters.setTraining(name);
    refresh();
}

// ---- pages

QStringList MainWindow::panelIds()
{
    QStringList ids;
    for (const Panel &panel : Panel::all())
        ids << panel.id;
    return ids;
}

void MainWindow::showPanel(const QString &id)
{
    m_page->pages().showPage(id);
}

void MainWindow::refresh()
{
    refreshSidebar();
    m_page->refresh();
    refreshConnections();
    refreshForSelection();
}

void MainWindow::refreshConnections()
{
    if (const OpenCluster *cluster = m_clusters.current())
        m_connections->show(cluster->view, *cluster->source);
    else
        m_connections->clear();
}

void MainWindow::refreshForSelection()
{
    m_menus->followSelection(m_selection.subject());
    m_commands->updateDisabledReasons();
    m_corner->showRole(m_center->role(currentCluster()));
    if (m_clusters.current()) // the inspector is hidden if no cluster is open
        m_menus->fill(inspector(), m_selection.subject());
    for (RowButtons *buttons : std::as_const(m_rowButtons))
        m_menus->fill(*buttons, m_selection.subject());
    m_page->nodes().setActions([this](const Subject &of) { return m_menus->machineActions(of); });
    m_menus->fill(topology().scene());
    m_page->showFacts();
}

WindowState MainWindow::state() const
{
    const PageStack &pages = m_page->pages();
    return {.geometry = saveGeometry(),
            .cluster = currentCluster(),
            .panel = pages.current(),
            .selected = m_selection.subject(),
            .moved = m_page->topology().scene().moved(),
            .detached = pages.detached(),
            .overviewBeside = pages.isOverviewBeside()};
}

void MainWindow::restore(const WindowState &state)
{
    restoreGeometry(state.geometry);
    PageStack &pages = m_page->pages();
    pages.attachAll();
    setCurrentCluster(state.cluster);
    for (auto page = state.detached.cbegin(); page != state.detached.cend(); ++page) {
        if (m_clusters.current() && page.key() != trainingId)
            pages.detach(page.key(), page.value());
    }
    if (state.panel != trainingId)
        pages.showPage(state.panel);
    pages.setOverviewBeside(state.overviewBeside);
    m_actions->action(ActionId::OverviewBeside)->setChecked(state.overviewBeside);
    m_selection.select(state.selected);
    topology().scene().setCardOffsets(state.moved);
}

void MainWindow::retranslate()
{
    m_actions->retranslate();
    m_page->retranslate();
    m_selected->setTitle(tr("&Selected item"));
    refresh();
}

void MainWindow::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Escape)
        QMainWindow::keyPressEvent(event);
    else if (topology().isWhatIf())
        topology().setWhatIf(false);
    else
        m_selection.select({});
}

// ---- drafts of cluster.conf

ConfPanel *MainWindow::configuration() const
{
    return m_page->configurations().panel(currentCluster());
}

QStringList MainWindow::drafts() const
{
    return m_page->configurations().drafts();
}

// ---- closing

void MainWindow::closeCurrent()
{
    m_center->confirmLeaving(currentCluster(), [this, name = currentCluster()] {
        configurations().confirmDiscardDraft(name,
                                             [this, name] { emit closeClusterRequested(name); });
    });
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    const bool free = std::exchange(m_closeConfirmed, false)
        || (m_center->running() == 0 && drafts().isEmpty());
    event->setAccepted(free);
    if (free)
        return;
    const auto leave = [this] {
        m_closeConfirmed = true;
        close();
    };
    m_center->confirmLeaving({}, [this, leave] {
        if (const QStringList lost = drafts(); !lost.isEmpty())
            configurations().askToDiscard(lost, leave);
        else
            leave();
    });
}
} // namespace Gui
