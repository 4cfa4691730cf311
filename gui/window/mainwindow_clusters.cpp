// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/allclusterspage.h"
#include "gui/window/configurations.h"
#include "gui/window/connectionbar.h"
#include "gui/window/machineaccess.h"
#include "gui/window/mainwindow.h"
#include "gui/window/pagetabs.h"
#include "gui/window/sidebar.h"
#include "gui/window/welcomepage.h"

#include <QStackedWidget>
#include <QTimer>

namespace Gui
{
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
} // namespace Gui
