// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/clock.h"
#include "gui/actions/actioncenter.h"
#include "gui/base/theme.h"
#include "gui/window/clusterpage.h"
#include "gui/window/openclusters.h"
#include "gui/window/windowactions.h"
#include "gui/window/windowstate.h"

#include <QMainWindow>

class QStackedWidget;

namespace Gui
{
class ActionMenus;
class AllClustersPage;
class ConfPanel;
class ConnectionBar;
class GoalStrip;
class MachineAccess;
class MenuCorner;
class RoleMenu;
class RowButtons;
class Sidebar;
class WelcomePage;
class WhyNotice;
class WindowCommands;

// The main window. It displays the data of the cluster sources and sends no queries itself; it
// makes requests through its actions and signals.
class MainWindow : public QMainWindow
{
    Q_OBJECT
public:
    explicit MainWindow(Theme &theme, QWidget *parent = nullptr);

    // Adds a cluster and makes it current. Without `actions`, the window cannot change it.
    void addCluster(const QString &name, ClusterSource &source,
                    Core::ActionSource *actions = nullptr);
    // The same, but the current cluster stays on screen.
    void addBackgroundCluster(const QString &name, ClusterSource &source,
                              Core::ActionSource *actions);
    void removeCluster(const QString &name);
    // An empty or unknown name shows all clusters, or the welcome page if there is at most one.
    void setCurrentCluster(const QString &name);
    void closeCurrent(); // asks first if work would be lost
    const QString &currentCluster() const { return m_clusters.currentName(); }
    ClusterSource *source() const; // the current cluster's source, or null
    void setSetupChecks(const QString &name, Core::SetupChecks &checks); // kept until removal
    void setTrainingCluster(const QString &name); // the cluster for the exercises; may be empty

    void showPanel(const QString &id);
    const QString &currentPanel() const { return m_page->pages().current(); }
    static QStringList panelIds();

    Selection &selection() { return m_selection; }
    const Theme &theme() const { return m_theme; }
    const OpenClusters &clusters() const { return m_clusters; }
    WelcomePage &welcome() { return *m_welcome; }
    AllClustersPage &allClusters() { return *m_allClusters; }
    WindowActions &actions() { return *m_actions; }
    ActionCenter &actionCenter() { return *m_center; }
    ClusterPage &page() { return *m_page; }
    TopologyPanel &topology() { return m_page->topology(); }
    ActionMenus &menus() { return *m_menus; }
    Inspector &inspector() { return m_page->inspector(); }
    ReplicationPanel &replication() { return m_page->replication(); }
    JournalPanel &journal() { return m_page->journal(); }
    ExercisePanel &exercises() { return m_page->exercises(); }
    FailoverPage &failover() { return m_page->failover(); }
    Configurations &configurations() { return m_page->configurations(); }
    ConfPanel *configuration() const; // the current cluster's panel, or null
    QStringList drafts() const; // clusters whose cluster.conf was changed here and not activated

    WindowState state() const;
    void restore(const WindowState &state);

signals:
    void recordingRequested(const QString &file);
    void openClusterRequested(const QString &file); // a saved cluster that is not open
    void closeClusterRequested(const QString &name);
    void reconnectRequested(const QString &cluster, const Core::NodeName &machine);
    void roleChosen(const QString &cluster, Core::UserRole role);
    void currentClusterChanged(const QString &name);

protected:
    void closeEvent(QCloseEvent *event) override; // asks first if work would be lost
    void keyPressEvent(QKeyEvent *event) override; // Esc ends a simulation or a selection

private:
    void buildFrame();
    GoalStrip *addGoalStrip(); // below the pages
    void connectClusterList();
    void connectParts();
    void connectSelectionSignals(); // the actions for the selected subject
    void connectNodesPage();
    void retranslate();
    void refresh(); // updates the window from the current cluster's view
    void refreshConnections();
    void refreshSidebar();
    void showCurrentPage();
    void refreshForSelection(); // updates the facts and actions of the selection

    Theme &m_theme;
    const Core::SystemClock m_clock{};
    Selection m_selection;
    OpenClusters m_clusters;
    WindowActions *m_actions;
    ActionCenter *m_center;
    Sidebar *m_sidebar;
    ClusterPage *m_page;
    MachineAccess *m_machines;
    ActionMenus *m_menus;
    WindowCommands *m_commands;
    QStackedWidget *m_pages; // the welcome page, the cluster page and the page of all clusters
    WelcomePage *m_welcome;
    AllClustersPage *m_allClusters;
    ConnectionBar *m_connections;
    GoalStrip *m_goals = addGoalStrip();
    RoleMenu *m_roles;
    MenuCorner *m_corner;
    QMenu *m_selected; // the actions for the selected subject
    WhyNotice *m_whyNotice;
    QList<RowButtons *> m_rowButtons;
    bool m_closeConfirmed = false; // the user agreed to abandon drafts and actions
};
} // namespace Gui
