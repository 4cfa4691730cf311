// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/monitor/clustermonitor.h"
#include "gui/base/subject.h"
#include "gui/window/pagestack.h"

#include <QTimer>

namespace Gui
{
class ActionCenter;
class AlertsPage;
class Configurations;
class EventModel;
class ExercisePanel;
class FailoverControl;
class FailoverPage;
class HaPage;
class HealthBanner;
class IncidentsPage;
class Inspector;
class InspectorCard;
class JobFollower;
class JournalPanel;
class NodesPage;
class OpenClusters;
class PageTabs;
class ProblemsPage;
class ReplayBar;
class ReplicationPanel;
class SetupPage;
class TablePanel;
class TasksPage;
class Theme;
class Timeline;
class TopologyPanel;
struct Panel;

// The current cluster: the incident banner and the verdicts above its pages, and the inspector or
// the action sheet beside them.
class ClusterPage : public QWidget
{
    Q_OBJECT
public:
    ClusterPage(Theme &theme, Selection &selection, const OpenClusters &clusters,
                ActionCenter &center, QWidget &window);

    void refresh(); // updates the page from the latest view
    // Shows the facts of the selection or of the simulation.
    void showFacts();
    void retranslate();
    void updatePageTitles(); // of detached pages, which name their cluster

    PageStack &pages() const { return *m_pages; }
    PageTabs &tabs() const { return *m_tabs; }
    TopologyPanel &topology() const { return m_topology; }
    HealthBanner &banner() const { return *m_banner; }
    Inspector &inspector() const { return *m_inspector; }
    ReplicationPanel &replication() const { return *m_replication; }
    JournalPanel &journal() const { return *m_journal; }
    Configurations &configurations() const { return *m_configurations; }
    ExercisePanel &exercises() const { return *m_exercises; }
    FailoverPage &failover() const { return *m_failover; }
    ProblemsPage &problems() const { return *m_problems; }
    IncidentsPage &incidents() const { return *m_incidents; }
    void showIncident(const QString &id); // opens the Incidents page
    void showTask(const QString &upid); // opens the Tasks page with the task's log
    NodesPage &nodes() const { return *m_nodes; }
    SetupPage &setup() const { return *m_setup; }
    JobFollower &jobs() const { return *m_jobs; }
    AlertsPage &alerts() const { return *m_alerts; }

signals:
    void agesRefreshed(); // emitted once a second
    void replayCloseRequested();

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void addPages();
    void placeInspector();
    void makeRoomForSheet();
    void addTable(const Panel &panel);
    void connectParts();
    void updateTableNames();
    void showVerdicts();
    void showBanner(std::optional<Core::TrackedProblem> leading, bool isBeingSetUp);
    void connectJobs();
    void showNodes();
    void prepareGuestRowsIfShown();

    void refreshAges();
    void connectIncidents();
    void onWhatIfToggled(bool on);
    void connectFailover();
    void refreshFailover();

    const Theme &m_theme;
    Selection &m_selection;
    const OpenClusters &m_clusters;
    ActionCenter &m_center;
    ReplayBar *m_replayBar;
    HealthBanner *m_banner;
    PageStack *m_pages;
    PageTabs *m_tabs;
    TopologyPanel &m_topology;
    Inspector *m_inspector;
    InspectorCard *m_inspectorCard;
    QWidget *m_pageArea; // hidden while the job page takes its place
    JobFollower *m_jobs;
    Timeline *m_timeline;
    ReplicationPanel *m_replication;
    EventModel *m_events = nullptr;
    QMap<QString, TablePanel *> m_tables;
    JournalPanel *m_journal;
    Configurations *m_configurations;
    ExercisePanel *m_exercises;
    FailoverPage *m_failover;
    FailoverControl *m_failoverControl;
    SetupPage *m_setup;
    IncidentsPage *m_incidents;
    ProblemsPage *m_problems;
    HaPage *m_ha;
    TasksPage *m_tasks;
    AlertsPage *m_alerts;
    NodesPage *m_nodes;
    QTimer m_second;
    QTimer m_awaitRelease;
};
} // namespace Gui
