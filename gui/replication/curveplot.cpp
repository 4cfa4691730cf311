// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/curveplot.h"

#include "gui/base/words.h"
#include "gui/replication/curveaxis.h"
#include "gui/replication/curvebands.h"
#include "gui/replication/curvegaps.h"
#include "gui/replication/curvemarks.h"
#include "gui/replication/curvenotes.h"

#include <QHelpEvent>
#include <QToolTip>

#include <algorithm>
#include <limits>

namespace Gui
{
namespace
{
constexpr double gapValue = std::numeric_limits<double>::quiet_NaN();
constexpr int densePixels = 4; // minimum point spacing in px for drawing with a wide pen
constexpr double headroom = 1.15;

// The time format, as precise as the span requires.
QString axisTimeFormat(double span) // `span` is in seconds
{
    constexpr double day = 86'400;
    if (span > 4 * day)
        return QCoreApplication::translate("Gui::Curves", "d MMM", "a day on an axis");
    if (span > day)
        return QCoreApplication::translate("Gui::Curves", "d MMM HH:mm", "a moment on an axis");
    return span > 600 ? QStringLiteral("HH:mm") : QStringLiteral("HH:mm:ss");
}

double timeOf(const Core::HistoryPoint &point, qint64 step)
{
    return double(point.at) + (step > 1 ? double(step) / 2 : 0);
}

// An isolated value is drawn as a short stroke.
QVector<QCPGraphData> graphDataWithGaps(const Core::HistoryCurve &curve, qint64 step,
                                        const QList<TimedEvent> &events)
{
    const QList<Core::HistoryPoint> &points = curve.points;
    QVector<QCPGraphData> data;
    data.reserve(points.size() + 8);
    bool gapAfter = true;
    for (qsizetype i = 0; i < points.size(); ++i) {
        const double at = timeOf(points[i], step);
        const bool gapBefore = gapAfter;
        gapAfter = i + 1 == points.size()
            || isCurveInterrupted(curve.key.node, points[i].at, points[i + 1].at, step, events);
        data << QCPGraphData(at, double(points[i].mean));
        if (gapBefore && gapAfter)
            data << QCPGraphData(at + double(step) / 2, double(points[i].mean));
        if (gapAfter)
            data << QCPGraphData(at + double(step) * 0.75, gapValue);
    }
    return data;
}

void fill(QCPGraph &graph, const QVector<QCPGraphData> &data)
{
    QSharedPointer<QCPGraphDataContainer> container(new QCPGraphDataContainer);
    container->set(data, true);
    graph.setData(container);
}

// A custom drawing on the plot that cannot be selected.
class Drawing : public QCPAbstractItem
{
public:
    using Draw = void (*)(QCPPainter &painter, const CurvePlot &plot);
    Drawing(CurvePlot &plot, Draw draw) : QCPAbstractItem(&plot), m_plot(plot), m_draw(draw)
    {
        setSelectable(false);
        setClipToAxisRect(false); // an icon at the end of the axis is not clipped
    }
    double selectTest(const QPointF &, bool, QVariant *) const override { return -1; }

protected:
    void draw(QCPPainter *painter) override { m_draw(*painter, m_plot); }

private:
    const CurvePlot &m_plot;
    const Draw m_draw;
};
} // namespace

CurvePlot::CurvePlot(const Theme &theme, QWidget *parent)
    : QCustomPlot(parent), m_theme(theme), m_line(new QCPItemStraightLine(this)),
      m_time(new QCPItemText(this)), m_message(new QCPItemText(this))
{
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setMinimumSize(160, 60); // QCustomPlot warns when it draws into an empty buffer
    setInteractions(QCP::iRangeDrag | QCP::iRangeZoom);
    setNoAntialiasingOnDrag(true);
    setPlottingHint(QCP::phFastPolylines, true);
    buildAxes();
    auto *bands = new Drawing(*this, drawBands);
    bands->setClipToAxisRect(true);
    bands->setLayer(QStringLiteral("background"));
    for (const Drawing::Draw draw : {drawMarks, drawNotes}) // the plot owns its items
        (new Drawing(*this, draw))->setLayer(QStringLiteral("axes"));
    for (QCPLayerable *above : QList<QCPLayerable *>{m_line, m_time, m_message})
        above->setLayer(QStringLiteral("overlay"));
    m_line->setVisible(false);
    m_time->setVisible(false);
    m_time->position->setTypeX(QCPItemPosition::ptPlotCoords);
    m_time->position->setTypeY(QCPItemPosition::ptAxisRectRatio);
    m_time->setPositionAlignment(Qt::AlignTop | Qt::AlignHCenter);
    m_time->setPadding(QMargins(4, 2, 4, 2));
    m_message->position->setType(QCPItemPosition::ptAxisRectRatio);
    m_message->position->setCoords(0.5, 0.5);
    m_message->setText({}); // the default is "text"
    restyle();
}

void CurvePlot::buildAxes()
{
    axisRect()->setRangeDrag(Qt::Horizontal);
    axisRect()->setRangeZoom(Qt::Horizontal);
    axisRect()->setupFullAxesBox(false);
    axisRect()->setMinimumMargins(QMargins(80, 28, 28, 4)); // stacked plots line up
    xAxis->setTicker(QSharedPointer<TimeTicker>::create(*xAxis));
    yAxis->setTicker(QSharedPointer<AmountTicker>::create());
    yAxis->ticker()->setTickCount(4);
    for (QCPAxis *axis : {xAxis, yAxis}) {
        axis->setSubTicks(false);
        axis->setTickLength(0, 4);
    }
    for (QCPAxis *axis : {xAxis2, yAxis2})
        axis->setVisible(false);
    connect(xAxis, QOverload<const QCPRange &>::of(&QCPAxis::rangeChanged), this,
            &CurvePlot::clampTimeRange);
}

void CurvePlot::restyle()
{
    const Tokens &colors = m_theme.colors();
    setBackground(QBrush(colors.panel));
    for (QCPAxis *axis : {xAxis, yAxis}) {
        axis->setBasePen(QPen(colors.border));
        axis->setTickPen(QPen(colors.border));
        axis->setTickLabelColor(colors.muted);
        axis->setTickLabelFont(m_theme.font(TextSize::Small));
        axis->grid()->setPen(QPen(colors.border, 1, Qt::SolidLine));
        axis->grid()->setZeroLinePen(QPen(colors.border, 1, Qt::SolidLine));
    }
    xAxis->grid()->setVisible(false);
    setLocale(QLocale());
    m_line->setPen(QPen(colors.focus, 1));
    m_time->setFont(m_theme.font(TextSize::Small));
    m_time->setColor(colors.text);
    m_time->setBrush(colors.panel);
    m_time->setPen(QPen(colors.border));
    m_message->setFont(m_theme.font(TextSize::Body));
    m_message->setColor(colors.muted);
    m_message->setBrush(colors.panel);
    setCurves(m_group, QList(m_curves), m_step);
}

// ---- content

void CurvePlot::setCurves(CurveGroup group, const QList<PlottedCurve> &curves, qint64 step)
{
    m_group = group;
    m_curves = curves;
    m_step = std::max<qint64>(1, step);
    clearGraphs();
    for (const PlottedCurve &curve : shownCurves())
        addCurve(curve);
    yAxis->ticker().staticCast<AmountTicker>()->setUnit(unitOf(group));
    fitAxes();
    placeCrosshair();
    replot(rpQueuedReplot);
}

QList<PlottedCurve> CurvePlot::shownCurves() const
{
    QList<PlottedCurve> shown = m_curves;
    shown.removeIf([](const PlottedCurve &curve) { return !curve.shown; });
    return shown;
}

// Filling the stroke of a line that oscillates within each pixel takes seconds. Dense curves are
// therefore one device pixel wide, which Qt draws point by point.
QPen CurvePlot::penForCurve(const PlottedCurve &plotted) const
{
    QPen pen(plotted.curveStyle.color, 1.5, plotted.curveStyle.style);
    if (plotted.curve.points.size() > axisRect()->width() / densePixels) {
        pen.setWidthF(1);
        pen.setCosmetic(true);
    }
    return pen;
}

void CurvePlot::addCurve(const PlottedCurve &plotted)
{
    QCPGraph *graph = addGraph();
    graph->setName(plotted.curveStyle.name);
    graph->setPen(penForCurve(plotted));
    if (plotted.filled) {
        graph->setBrush(m_theme.colors().linkFill);
        graph->setAntialiasedFill(false);
    }
    fill(*graph, graphDataWithGaps(plotted.curve, m_step, m_events));
}

void CurvePlot::setMessage(const QString &message)
{
    if (message != m_message->text())
        replot(rpQueuedReplot);
    m_message->setText(message);
    m_message->setVisible(!message.isEmpty());
}

void CurvePlot::setProjection(const std::optional<Projection> &projection)
{
    m_projection = projection;
}

// ---- the axes

void CurvePlot::setSpan(const TimeSpan &span)
{
    const QSignalBlocker quiet(xAxis);
    xAxis->setRange(span.from, span.to);
    fitAxes();
    placeCrosshair();
    replot(rpQueuedReplot);
}

TimeSpan CurvePlot::span() const
{
    return {xAxis->range().lower, xAxis->range().upper};
}

void CurvePlot::clampTimeRange(const QCPRange &range)
{
    const double length = std::clamp(range.size(), shortest, longest);
    if (length != range.size()) {
        const QSignalBlocker quiet(xAxis);
        xAxis->setRange(range.center() - length / 2, range.center() + length / 2);
    }
    fitAxes();
    placeCrosshair();
    emit spanChosen(span());
}

void CurvePlot::fitAxes()
{
    const TimeSpan seen = span();
    xAxis->ticker().staticCast<QCPAxisTickerDateTime>()->setDateTimeFormat(
        axisTimeFormat(seen.length()));
    const bool showsProjection
        = m_projection && m_projection->time.from < seen.to && m_projection->time.to > seen.from;
    double highest = showsProjection ? m_projection->amount : 0;
    for (const PlottedCurve &plotted : shownCurves()) {
        const auto &points = plotted.curve.points;
        const auto from = std::lower_bound(
            points.begin(), points.end(), seen.from,
            [](const Core::HistoryPoint &point, double at) { return double(point.at) < at; });
        for (auto point = from; point != points.end() && double(point->at) <= seen.to; ++point)
            highest = std::max(highest, double(point->maximum));
    }
    const double least = AmountTicker::minimumAxisRange(unitOf(m_group));
    yAxis->setRange(0, std::max(highest * headroom, least));
}

// ---- the crosshair

std::optional<Core::HistoryPoint> CurvePlot::pointAt(const Core::HistoryCurve &curve,
                                                     double at) const
{
    const auto behind = std::upper_bound(
        curve.points.begin(), curve.points.end(), at,
        [](double time, const Core::HistoryPoint &point) { return time < double(point.at); });
    if (behind == curve.points.begin())
        return std::nullopt;
    const Core::HistoryPoint &point = *std::prev(behind);
    if (behind != curve.points.end()
        && !isCurveInterrupted(curve.key.node, point.at, behind->at, m_step, m_events))
        return point;
    // A value is held until the next is due; live ones arrive up to two seconds late.
    const double held = double(m_step) + (m_step == 1 ? 2 : 0);
    return at - double(point.at) <= held ? std::optional(point) : std::nullopt;
}

void CurvePlot::setCrosshair(const std::optional<double> &at)
{
    if (at == m_crosshair)
        return;
    m_crosshair = at;
    placeCrosshair();
    replot(rpQueuedReplot);
    emit crosshairMoved();
}

void CurvePlot::placeCrosshair()
{
    const bool isInView = m_crosshair && xAxis->range().contains(*m_crosshair);
    m_line->setVisible(isInView);
    m_time->setVisible(isInView);
    if (!isInView)
        return;
    const double at = *m_crosshair;
    m_line->point1->setCoords(at, 0);
    m_line->point2->setCoords(at, 1);
    const QDateTime time = QDateTime::fromMSecsSinceEpoch(qint64(at * 1000), Qt::UTC);
    QStringList texts{span().length() > 86'400 ? Words::moment(time) : Words::clock(time)};
    if (const auto point = m_curves.size() == 1 ? pointAt(m_curves[0].curve, at) : std::nullopt)
        texts << formatGraphValue(unitOf(m_group), double(point->mean));
    m_time->setText(Words::joined(texts));
    const double share = (at - span().from) / span().length();
    const Qt::Alignment side = share < 0.1 ? Qt::AlignLeft
        : share > 0.9                      ? Qt::AlignRight
                                           : Qt::AlignHCenter;
    m_time->setPositionAlignment(Qt::AlignTop | side);
    m_time->position->setCoords(at, 0);
}

// ---- input

void CurvePlot::mouseMoveEvent(QMouseEvent *event)
{
    QCustomPlot::mouseMoveEvent(event);
    const bool inside = axisRect()->rect().contains(event->position().toPoint());
    setCrosshair(inside ? std::optional(xAxis->pixelToCoord(event->position().x())) : std::nullopt);
}

void CurvePlot::leaveEvent(QEvent *event)
{
    QCustomPlot::leaveEvent(event);
    setCrosshair(std::nullopt);
}

void CurvePlot::mouseDoubleClickEvent(QMouseEvent *event)
{
    QCustomPlot::mouseDoubleClickEvent(event);
    emit liveViewRequested();
}

void CurvePlot::moveBy(double share)
{
    xAxis->moveRange(share * span().length());
    replot(rpQueuedReplot);
}

void CurvePlot::zoomBy(double factor)
{
    xAxis->scaleRange(factor, m_crosshair.value_or(xAxis->range().center()));
    replot(rpQueuedReplot);
}

void CurvePlot::keyPressEvent(QKeyEvent *event)
{
    switch (event->key()) {
    case Qt::Key_Left:
        return moveBy(-0.1);
    case Qt::Key_Right:
        return moveBy(0.1);
    case Qt::Key_PageUp:
        return moveBy(-0.8);
    case Qt::Key_PageDown:
        return moveBy(0.8);
    case Qt::Key_Plus:
        return zoomBy(0.8);
    case Qt::Key_Minus:
        return zoomBy(1.25);
    case Qt::Key_End:
        emit liveViewRequested();
        return;
    default:
        QCustomPlot::keyPressEvent(event);
    }
}

void CurvePlot::paintEvent(QPaintEvent *event)
{
    QCustomPlot::paintEvent(event);
    if (!hasFocus())
        return;
    QPainter painter(this);
    painter.setPen(m_theme.colors().focus);
    painter.drawRect(rect().adjusted(0, 0, -1, -1));
}

bool CurvePlot::event(QEvent *event)
{
    if (event->type() != QEvent::ToolTip)
        return QCustomPlot::event(event);
    const auto *help = static_cast<QHelpEvent *>(event);
    QToolTip::showText(help->globalPos(), markerToolTipAt(help->pos(), *this), this);
    return true;
}
} // namespace Gui
