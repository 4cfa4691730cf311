// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/monitor/statehistory.h"
#include "gui/base/statusstyle.h"
#include "gui/base/subject.h"
#include "gui/base/theme.h"

#include <QWidget>

namespace Gui
{
using Core::Lane;
using Core::Span;
using Core::StateHistory;

// The state history as lanes on an axis that ends now. If not all lanes fit, guests that were down
// come first, then the other lanes with a problem.
class Timeline : public QWidget
{
    Q_OBJECT
public:
    explicit Timeline(const Theme &theme, QWidget *parent = nullptr);
    // `history` is not owned and must outlive the display; null shows nothing. Changes are painted
    // at once; otherwise the axis advances every few seconds.
    void show(const StateHistory *history, const QDateTime &now);
    void setRange(std::chrono::minutes range); // width of the axis
    std::chrono::minutes range() const { return m_range; }
    QSize minimumSizeHint() const override { return {320, 52}; }

signals:
    void picked(const Gui::Subject &subject);

protected:
    void paintEvent(QPaintEvent *) override;
    void mousePressEvent(QMouseEvent *event) override;
    bool event(QEvent *event) override; // tooltips

private:
    qsizetype visibleLaneCount() const;
    qreal xOf(const QDateTime &time) const;
    QRectF axis() const;
    QList<Lane> visibleLanes() const;
    qreal laneStep() const; // smaller when there are many lanes
    QRectF laneRect(int index) const;
    int laneAt(const QPointF &position) const;
    QDateTime start() const { return m_now.addSecs(-std::chrono::seconds(m_range).count()); }
    void paintGrid(QPainter &painter) const;
    void paintLane(QPainter &painter, const Lane &lane, const QRectF &rect) const;
    void paintNow(QPainter &painter) const;

    const Theme &m_theme;
    const StateHistory *m_history = nullptr;
    quint64 m_revision = 0; // the revision of the painted history
    QDateTime m_now;
    std::chrono::minutes m_range{10};
};
} // namespace Gui
