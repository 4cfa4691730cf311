// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/configurations.h"

#include "gui/actions/actioncenter.h"
#include "gui/actions/actionsheet.h"
#include "gui/base/clustersource.h"
#include "gui/configuration/confactivation.h"
#include "gui/configuration/confdrafts.h"
#include "gui/configuration/confpages.h"
#include "gui/configuration/confpanel.h"
#include "gui/window/openclusters.h"

namespace Gui
{
Configurations::Configurations(const Theme &theme, ActionCenter &center, QWidget &window)
    : QStackedWidget(&window), m_theme(theme), m_center(center), m_window(window)
{
}

void Configurations::add(const QString &cluster, ClusterSource &source)
{
    if (!m_sources.contains(cluster))
        m_sources.insert(cluster, &source);
}

ConfPanel *Configurations::panel(const QString &cluster)
{
    if (ConfPanel *built = m_panels.value(cluster))
        return built;
    ClusterSource *source = m_sources.value(cluster);
    return source ? buildPanel(cluster, *source) : nullptr;
}

ConfPanel *Configurations::buildPanel(const QString &cluster, ClusterSource &source)
{
    auto *panel = new ConfPanel(m_theme, source, this);
    m_panels.insert(cluster, panel);
    addWidget(panel);
    new ConfPages(m_theme, source, *panel);
    connect(panel, &ConfPanel::activationRequested, &m_center,
            [this, cluster, panel](const Core::Planner &planner) {
                if (const ActionSheet *sheet = m_center.presentPlan(cluster, planner)) {
                    panel->beginReview();
                    connect(sheet, &ActionSheet::closed, panel, &ConfPanel::endReview);
                }
            });
    if (cluster == m_current) {
        setCurrentWidget(panel);
        refresh();
    }
    return panel;
}

void Configurations::remove(const QString &cluster)
{
    m_sources.remove(cluster);
    delete m_panels.take(cluster);
}

void Configurations::setCurrent(const QString &cluster)
{
    m_current = cluster;
    if (ConfPanel *current = isVisible() ? panel(cluster) : m_panels.value(cluster))
        setCurrentWidget(current);
}

void Configurations::refresh()
{
    if (ConfPanel *current = m_panels.value(m_current))
        current->show(m_sources.value(m_current)->monitor().view());
}

QString Configurations::activationDisabledReason() const
{
    if (const ConfPanel *current = m_panels.value(m_current))
        return current->activationDisabledReason();
    return m_sources.contains(m_current) ? ConfActivation::tr("There are no changes.")
                                         : OpenClusters::noClusterMessage();
}

void Configurations::requestHaRecipe(int guest, bool underHa)
{
    ConfPanel *current = panel(m_current);
    if (!current)
        return;
    current->showPage(ConfPage::Form);
    current->openRecipeWhenReady(underHa ? ConfRecipeId::GuestUnderHa : ConfRecipeId::GuestOutOfHa,
                                 guest);
}

QStringList Configurations::drafts() const
{
    QStringList clusters;
    for (auto panel = m_panels.begin(); panel != m_panels.end(); ++panel) {
        if (panel.value()->isOpen() && panel.value()->isChanged())
            clusters << panel.key();
    }
    return clusters;
}

void Configurations::askToDiscard(const QStringList &clusters, std::function<void()> discarded)
{
    if (m_question)
        m_question->close();
    m_question = confirmDiscardingDrafts(clusters, m_window, std::move(discarded));
}

void Configurations::confirmDiscardDraft(const QString &cluster, std::function<void()> then)
{
    if (drafts().contains(cluster))
        askToDiscard({cluster}, std::move(then));
    else
        then();
}

void Configurations::focusInEvent(QFocusEvent *event)
{
    QStackedWidget::focusInEvent(event);
    if (auto *panel = qobject_cast<ConfPanel *>(currentWidget()))
        panel->focusPage();
}

void Configurations::showEvent(QShowEvent *event)
{
    QStackedWidget::showEvent(event);
    setCurrent(m_current);
}
} // namespace Gui
