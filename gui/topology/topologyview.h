// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/topology/topologyscene.h"

#include <QGraphicsView>

namespace Gui
{
// Shows the topology at 100 % and lets the layout adapt to the viewport. Only the user changes the
// scale, with Ctrl and the wheel or with the zoom actions. Dragging the background pans.
// Tab visits the view, then each button on its cards and links.
class TopologyView : public QGraphicsView
{
    Q_OBJECT
public:
    explicit TopologyView(TopologyScene &scene, QWidget *parent = nullptr);

    void fit(); // back to 100 %, at which the layout fits the viewport
    void zoomBy(qreal factor);
    qreal zoom() const { return transform().m11() / m_scene.textScale(); } // 1 is 100 %

signals:
    void zoomChanged(qreal zoom);

protected:
    bool event(QEvent *event) override;
    bool focusNextPrevChild(bool next) override;
    void focusInEvent(QFocusEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void wheelEvent(QWheelEvent *event) override;

private:
    void setZoom(qreal zoom);
    void focusButton(ButtonItem *button); // null focuses the view itself

    TopologyScene &m_scene;
};
} // namespace Gui
