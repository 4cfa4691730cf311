// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/pagetabs.h"

#include "gui/base/switcher.h"
#include "gui/base/widgets.h"
#include "gui/setup/setupstatus.h"
#include "gui/window/openclusters.h"
#include "gui/window/pagestack.h"
#include "gui/window/panel.h"

#include <QToolButton>

#include <algorithm>

namespace Gui
{
namespace
{
bool isOffered(const Panel &panel, const OpenClusters &clusters, const QString &current)
{
    const OpenCluster *cluster = clusters.current();
    if (!cluster)
        return false;
    if (panel.isSetup())
        return cluster->setup() && (panel.id == current || isSetupUnfinished(*cluster->setup()));
    return (!panel.isTraining() || clusters.isTraining()) && panel.appliesTo(cluster->view);
}
} // namespace

PageTabs::PageTabs(const OpenClusters &clusters, PageStack &pages, QWidget *parent)
    : QWidget(parent), m_clusters(clusters), m_pages(pages), m_tabs(new Switcher(0, this)),
      m_logs(linkButton(this)), m_logMenu(attachDropDownMenu(*m_logs))
{
    setObjectName(QStringLiteral("pageTabs"));
    setLayout(hbox({m_tabs, m_logs, space}));
    connect(m_tabs, &Switcher::chosen, this,
            [this](int tab) { m_pages.showPage(m_ids.value(tab)); });
}

void PageTabs::refresh(Sidebar &sidebar)
{
    const QString current
        = std::ranges::find(Panel::all(), m_pages.current(), &Panel::id)->pageId();
    QList<SidebarEntry> pages;
    QStringList titles;
    m_ids.clear();
    for (const Panel &panel : Panel::all()) {
        if (!isOffered(panel, m_clusters, current))
            continue;
        const OpenCluster &cluster = *m_clusters.current();
        if (panel.pageId() == current) {
            m_ids << panel.id;
            titles << panel.titleForCluster(cluster.view);
        }
        if (panel.tabOf)
            continue;
        const PanelBadge badge = panel.badge ? panel.badge(cluster) : PanelBadge();
        pages << SidebarEntry{.id = panel.id,
                              .text = panel.pageTitle ? Panel::tr(panel.pageTitle)
                                                      : panel.titleForCluster(cluster.view),
                              .icon = QString::fromLatin1(panel.icon),
                              .tone = badge.tone,
                              .badge = badge.text};
    }
    sidebar.setPanels(pages, current);
    for (; m_tabCount < titles.size(); ++m_tabCount)
        m_tabs->addChoice();
    m_tabs->setTexts(titles);
    for (int tab = 0; tab < m_tabCount; ++tab)
        m_tabs->setChoiceVisible(tab, tab < titles.size());
    if (m_ids.contains(m_pages.current()))
        m_tabs->choose(int(m_ids.indexOf(m_pages.current())));
    m_logs->setText(Panel::tr("Machine logs ▾"));
    m_logs->setVisible(current == u"events");
    setVisible(titles.size() > 1);
}
} // namespace Gui
