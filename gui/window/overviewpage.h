// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

namespace Gui
{
class Timeline;
class TopologyPanel;

// The topology above the timeline. The timeline shrinks, and then disappears, before the topology
// hides a guest.
class OverviewPage : public QWidget
{
public:
    OverviewPage(TopologyPanel &topology, Timeline &timeline);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void shareHeight();

    TopologyPanel &m_topology;
    QWidget *m_timelineCard;
};
} // namespace Gui
