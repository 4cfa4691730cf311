// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"
#include "core/monitor/statehistory.h"
#include "gui/base/theme.h"

#include <QWidget>

namespace Gui
{
// The states of the nodes, DRBD resources and guests that an incident affected, on one time axis.
class IncidentLanes : public QWidget
{
    Q_OBJECT
public:
    struct Bar {
        QString title;
        QList<Core::Span> spans; // oldest first
        QString duration = {}; // the duration of a guest's outages
    };

    explicit IncidentLanes(const Theme &theme, QWidget *parent = nullptr);
    // `observed` provides the lanes of the nodes and resources, if it covers the time of the
    // incident.
    void setIncident(const Core::IncidentRecord &incident, const QList<Core::Lane> &observed,
                     const QDateTime &now);
    const QList<Bar> &bars() const { return m_bars; }

protected:
    void paintEvent(QPaintEvent *) override;

private:
    void addObservedLanes(const Core::IncidentRecord &incident, const QList<Core::Lane> &observed);
    void addGuests(const Core::IncidentRecord &incident, const QDateTime &now);
    QRectF axis() const;
    qreal xOf(const QDateTime &time, const QRectF &axis) const;
    void paintBar(QPainter &painter, const Bar &bar, const QRectF &rect) const;
    void paintTimes(QPainter &painter, const QRectF &axis) const;

    const Theme &m_theme;
    const qreal m_step; // the height of a lane
    QList<Bar> m_bars;
    QDateTime m_from;
    QDateTime m_until;
};
} // namespace Gui
