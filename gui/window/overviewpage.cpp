// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/overviewpage.h"

#include "gui/base/widgets.h"
#include "gui/timeline/timelinecard.h"
#include "gui/topology/topologypanel.h"

#include <QLayout>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr int overviewSpacing = 10;
constexpr int twoLanesHeight = 70;
constexpr int fiveLanesHeight = 114;
constexpr int tallestTimeline = 200;
} // namespace

OverviewPage::OverviewPage(TopologyPanel &topology, Timeline &timeline)
    : m_topology(topology), m_timelineCard(timelineCard(timeline))
{
    setLayout(vbox({{&topology, 1}, m_timelineCard}, overviewSpacing));
    connect(&topology.scene(), &TopologyScene::cardsChanged, this, &OverviewPage::shareHeight);
}

void OverviewPage::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    shareHeight();
}

void OverviewPage::shareHeight()
{
    const int usual = std::clamp(height() / 6, fiveLanesHeight, tallestTimeline);
    for (const int unscaled : {usual, twoLanesHeight}) {
        const int timeline = qRound(unscaled * m_topology.scene().textScale());
        if (m_topology.showsAllGuestsAt(size() - QSize(0, timeline + overviewSpacing))) {
            m_timelineCard->setFixedHeight(timeline);
            m_timelineCard->show();
            layout()->activate(); // or the next frame would have a gap, and hide guests
            return;
        }
    }
    m_timelineCard->hide();
}
} // namespace Gui
