// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/allclusterspage.h"
#include "gui/window/configurations.h"
#include "gui/window/machineaccess.h"
#include "gui/window/mainwindow.h"
#include "gui/window/pagetabs.h"
#include "gui/window/sidebar.h"
#include "gui/window/welcomepage.h"

#include <QStackedWidget>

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
}

void MainWindow::refreshSidebar()
{
    m_sidebar->setClusters(m_allClusters->sidebarEntries(), currentCluster());
    m_page->tabs().refresh(*m_sidebar);
}
} // namespace Gui
