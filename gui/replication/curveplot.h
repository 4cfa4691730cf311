// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/eventlog.h"
#include "gui/base/statusstyle.h"
#include "gui/base/theme.h"
#include "gui/replication/curvegroup.h"
#include "gui/replication/plotting.h"

#include <QDateTime>

namespace Gui
{
struct PlottedCurve {
    Core::HistoryCurve curve;
    CurveStyle curveStyle;
    bool shown = true;
    bool filled = false; // fills the area down to the axis
};

// Seconds since the epoch.
struct TimeSpan {
    double from = 0;
    double to = 0;
    double length() const { return to - from; }
    friend bool operator==(const TimeSpan &, const TimeSpan &) = default;
};

// A straight line from an amount at the start of `time` to zero at its end.
struct Projection {
    TimeSpan time;
    double amount = 0;
    QString label;
};

// A time-series plot with one value axis. Unknown values are gaps, and aggregated points have a
// min-max band. The wheel and keys zoom, dragging pans, and hovering shows values.
class CurvePlot : public QCustomPlot
{
    Q_OBJECT
public:
    static constexpr double shortest = 10; // shortest time axis, in seconds
    static constexpr double longest = 92.0 * 86'400;

    explicit CurvePlot(const Theme &theme, QWidget *parent = nullptr);

    // `step` is the time between points, in seconds.
    void setCurves(CurveGroup group, const QList<PlottedCurve> &curves, qint64 step);
    void setEvents(const QList<TimedEvent> &events) { m_events = events; } // drawn with the curves
    void setSpan(const TimeSpan &span); // emits no signal
    TimeSpan span() const;
    void setMessage(const QString &message); // shown in the middle while there is no curve
    void setCaption(const QString &caption) { m_caption = caption; }
    // Takes effect at the next setSpan().
    void setProjection(const std::optional<Projection> &projection);
    void restyle(); // updates the colours and number formats

    const QList<PlottedCurve> &curves() const { return m_curves; }
    QList<PlottedCurve> shownCurves() const;
    const QList<TimedEvent> &events() const { return m_events; }
    const QString &caption() const { return m_caption; }
    const std::optional<Projection> &projection() const { return m_projection; }
    qint64 step() const { return m_step; }
    CurveGroup group() const { return m_group; }
    const Theme &theme() const { return m_theme; }
    // Returns nullopt if there is no value at that time.
    std::optional<Core::HistoryPoint> pointAt(const Core::HistoryCurve &curve, double at) const;
    std::optional<double> crosshair() const { return m_crosshair; }
    void setCrosshair(const std::optional<double> &at);
    QSize minimumSizeHint() const override { return {320, 100}; }
    QSize sizeHint() const override { return minimumSizeHint(); }

signals:
    void spanChosen(const Gui::TimeSpan &span); // emitted on wheel, drag or key input
    void liveViewRequested(); // emitted on a double click or the End key
    void crosshairMoved();

protected:
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void leaveEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    bool event(QEvent *event) override;

private:
    void buildAxes();
    QPen penForCurve(const PlottedCurve &plotted) const;
    void addCurve(const PlottedCurve &plotted);
    void fitAxes(); // fits the axes to the visible data
    void clampTimeRange(const QCPRange &range);
    void moveBy(double share);
    void zoomBy(double factor);
    void placeCrosshair();

    const Theme &m_theme;
    CurveGroup m_group = CurveGroup::OutOfSync;
    QList<PlottedCurve> m_curves;
    qint64 m_step = 1;
    QList<TimedEvent> m_events;
    QString m_caption;
    std::optional<Projection> m_projection;
    QCPItemStraightLine *m_line;
    QCPItemText *m_time;
    QCPItemText *m_message;
    std::optional<double> m_crosshair;
};
} // namespace Gui
