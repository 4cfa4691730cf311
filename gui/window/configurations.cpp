// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/configurations.h"

#include "gui/actions/actioncenter.h"
#include "gui/actions/actionsheet.h"
#include "gui/configuration/confdrafts.h"
#include "gui/configuration/confpages.h"
#include "gui/configuration/confpanel.h"

namespace Gui
{
Configurations::Configurations(const Theme &theme, ActionCenter &center, QWidget &window)
    : QStackedWidget(&window), m_theme(theme), m_center(center), m_window(window)
{
}

void Configurations::add(const QString &cluster, ClusterSource &source)
{
    if (m_panels.contains(cluster))
        return;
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
}

void Configurations::remove(const QString &cluster)
{
    delete m_panels.take(cluster);
}

void Configurations::setCurrent(const QString &cluster)
{
    if (ConfPanel *clusterPanel = panel(cluster))
        setCurrentWidget(clusterPanel);
}

void Configurations::requestHaRecipe(int guest, bool underHa)
{
    auto *panel = qobject_cast<ConfPanel *>(currentWidget());
    if (!panel)
        return;
    panel->showPage(ConfPage::Form);
    panel->openRecipeWhenReady(underHa ? ConfRecipeId::GuestUnderHa : ConfRecipeId::GuestOutOfHa,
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
} // namespace Gui
