// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/curvepanel.h"

#include "gui/base/widgets.h"
#include "gui/replication/curveexport.h"
#include "gui/replication/curvegaps.h"
#include "gui/replication/curvelegend.h"
#include "gui/replication/curveplot.h"
#include "gui/replication/curvetoolbar.h"
#include "gui/replication/resyncgraph.h"

#include <algorithm>

namespace Gui
{
namespace
{
constexpr qsizetype manyCurves = 6;
constexpr int maxCurvePoints = 1000; // per curve, in the visible span
constexpr int seriesCheckInterval = 10; // s between checks for new series
constexpr double spanMargin = 0.5; // fraction of the visible span that is loaded on each side
} // namespace

QList<std::chrono::seconds> CurvePanel::ranges()
{
    return {CurveToolbar::ranges.begin(), CurveToolbar::ranges.end()};
}

CurvePanel::CurvePanel(const Theme &theme, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_toolbar(new CurveToolbar(this)),
      m_plot(new CurvePlot(theme, this)), m_ratePlot(new CurvePlot(theme, this)),
      m_legend(new CurveLegend(theme, this))
{
    QLayout *plots = vbox({{m_plot, 3}, {m_ratePlot, 2}}, 0);
    setLayout(vbox({m_toolbar, {hbox({{plots, 1}, m_legend}), 1}}, 4));
    connectControls();
    connectPlots(*m_plot, *m_ratePlot);
    connectPlots(*m_ratePlot, *m_plot);
    m_loadTimer.setSingleShot(true);
    setRange(defaultRange);
    retranslate();
}

void CurvePanel::connectControls()
{
    connect(&m_loadTimer, &QTimer::timeout, this, &CurvePanel::load);
    connect(m_legend, &CurveLegend::toggled, this, &CurvePanel::toggle);
    connect(m_toolbar, &CurveToolbar::groupChosen, this, &CurvePanel::showGroup);
    connect(m_toolbar, &CurveToolbar::subjectChosen, this, &CurvePanel::showSubject);
    connect(m_toolbar, &CurveToolbar::liveChosen, this, &CurvePanel::setFollowing);
    connect(m_toolbar, &CurveToolbar::rangeChosen, this, [this](int range) {
        range == CurveToolbar::resyncRange ? showResync() : showRange(range);
    });
    connect(m_toolbar, &CurveToolbar::exportRequested, this, [this] {
        promptAndExportCurves(
            *m_plot, {m_source ? m_source->snapshot()->clusterName : QString(), m_subject});
    });
    connect(&m_loader, &CurveLoader::loaded, this, &CurvePanel::showQueryResult);
    connect(&m_loader, &CurveLoader::seriesListed, this, [this] {
        updateControls();
        load();
    });
    connect(&m_loader, &CurveLoader::failed, this, [this](const Core::Error &error) {
        m_ticks = seriesCheckInterval - 1; // the history may still be opening
        clearPlots(Core::rendered(error.what));
    });
}

void CurvePanel::connectPlots(CurvePlot &plot, CurvePlot &other)
{
    connect(&m_theme, &Theme::changed, &plot, [this, &plot] {
        plot.restyle();
        load();
    });
    connect(&plot, &CurvePlot::liveViewRequested, this, [this] { setFollowing(true); });
    connect(&plot, &CurvePlot::spanChosen, this, [this, &other](const TimeSpan &span) {
        other.setSpan(span);
        onSpanChosen(span);
    });
    connect(&plot, &CurvePlot::crosshairMoved, this, [this, &plot, &other] {
        other.setCrosshair(plot.crosshair());
        m_legend->showValuesOf(*m_plot);
    });
}

// ---- the view

void CurvePanel::setSource(const ClusterSource *source, const EventLog *log)
{
    m_log = log;
    if (source == m_source)
        return;
    m_source = source;
    m_loader.setSource(source);
    m_resyncs.clear();
    m_subject.clear();
    m_hidden.clear();
    if (m_range == CurveToolbar::resyncRange)
        setRange(defaultRange);
    m_chosenByUser = false;
    m_following = true;
    changeView();
    listSeries();
}

const Resync *CurvePanel::resync() const
{
    const auto found
        = std::ranges::find(m_resyncs, Core::ResourceName(m_subject), &Resync::resource);
    return found == m_resyncs.end() ? nullptr : &*found;
}

void CurvePanel::updateResyncs(const ClusterView &view)
{
    const bool hadResync = resync() != nullptr;
    m_groups = curveGroupsOf(view);
    m_resyncs = resyncsOf(view, *m_source, m_resyncs);
    if (!m_resyncs.isEmpty() && !m_chosenByUser
        && (!resync() || m_range != CurveToolbar::resyncRange)) {
        showResync();
    } else if (hadResync != (resync() != nullptr)) {
        changeView();
        listSeries(); // the first resync adds the series of its rate
    }
    updateControls();
}

void CurvePanel::showResync()
{
    if (!resync())
        m_subject = m_resyncs.first().resource.text();
    m_group = CurveGroup::OutOfSync;
    m_range = CurveToolbar::resyncRange;
    m_following = true;
    m_chosenByUser = false;
    changeView();
    listSeries();
}

void CurvePanel::showResource(const QString &name)
{
    m_subject = name;
    if (resync())
        return showResync();
    if (!isDrbdCurveGroup(m_group))
        m_group = CurveGroup::OutOfSync;
    showSubject(name);
}

void CurvePanel::showGroup(CurveGroup group)
{
    if (group != m_group && !(isDrbdCurveGroup(group) && isDrbdCurveGroup(m_group)))
        m_subject.clear();
    m_group = group;
    // A group that was chosen before DRBD was detected must not prevent a later resync from being
    // shown.
    m_chosenByUser = m_source && !Core::replicationOf(*m_source->snapshot()).isEmpty();
    changeView();
}

void CurvePanel::showSubject(const QString &subject)
{
    m_subject = subject;
    m_chosenByUser = true;
    changeView();
}

void CurvePanel::setFollowing(bool following)
{
    m_following = following;
    updateControls();
    scrollToNow();
    load();
}

void CurvePanel::changeView()
{
    if (m_range == CurveToolbar::resyncRange && !resync())
        setRange(CurveToolbar::rangeCovering(m_plot->span().length()));
    clearPlots({});
    setFollowing(m_following);
    emit viewChanged();
}

void CurvePanel::updateControls()
{
    m_toolbar->setState({.group = m_group,
                         .groups = m_groups,
                         .subjects = subjects(),
                         .subject = m_subject,
                         .range = m_range,
                         .offersResync = !m_resyncs.isEmpty(),
                         .live = m_following});
    m_ratePlot->setVisible(showsResync());
    m_legend->setVisible(!showsResync());
    m_plot->setCaption(showsResync() ? tr("Left to sync") : curveGroupName(m_group));
    m_plot->setProjection(showsResync() ? projectionOf(*resync(), m_source->now()) : std::nullopt);
}

void CurvePanel::scrollToNow()
{
    if (!m_source || !m_following)
        return;
    const double now = axisTime(m_source->now());
    const TimeSpan span = m_range == CurveToolbar::resyncRange
        ? spanOf(*resync(), m_source->now())
        : TimeSpan{now - m_plot->span().length(), now};
    m_plot->setSpan(span);
    m_ratePlot->setSpan(span);
}

// The axis stays where the user has moved it, unless it still ends now.
void CurvePanel::onSpanChosen(const TimeSpan &span)
{
    const double now = m_source ? axisTime(m_source->now()) : span.to;
    m_following = m_range != CurveToolbar::resyncRange && span.to >= now && span.from < now;
    m_chosenByUser = m_isRangeChosen = true;
    updateControls();
    m_legend->showValuesOf(*m_plot);
    if (span.from < m_loadedSpan.from || span.to > m_loadedSpan.to
        || span.length() < m_loadedSpan.length() / (1 + 2 * spanMargin) / 2)
        m_loadTimer.start(20);
}

void CurvePanel::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (!m_resyncs.isEmpty() && !m_chosenByUser)
        return showResync();
    scrollToNow();
    listSeries();
}

void CurvePanel::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    if (!event->spontaneous()) // ignore minimizing the window
        m_chosenByUser = false;
}

void CurvePanel::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    m_loadTimer.start(50);
}

// ---- the data

void CurvePanel::tick()
{
    if (!isVisible() || !m_source)
        return;
    if (++m_ticks % seriesCheckInterval == 0)
        listSeries();
    scrollToNow();
    if (!m_following && m_plot->span().to < axisTime(m_source->now()))
        return;
    // The points of a long range rarely change, so they are reloaded less often.
    if (m_ticks % std::clamp(int(m_plot->span().length() / maxCurvePoints), 1, 30) == 0)
        load();
    else
        m_legend->showValuesOf(*m_plot);
}

void CurvePanel::listSeries()
{
    if (m_source && m_source->history() && isVisible())
        m_loader.listSeries();
    else
        m_plot->setMessage(emptyText(m_group));
}

QList<Core::SeriesKey> CurvePanel::seriesToLoad() const
{
    return showsResync() ? seriesOf(*resync(), m_loader.known())
                         : seriesOf(m_group, m_subject, m_loader.known());
}

void CurvePanel::load()
{
    if (!m_source || !isVisible())
        return;
    Core::HistoryQuery query{.series = seriesToLoad()};
    if (query.series.isEmpty() || !m_source->history())
        return clearPlots(emptyText(m_group));
    const TimeSpan seen = m_plot->span();
    m_loadedSpan = {seen.from - seen.length() * spanMargin, seen.to + seen.length() * spanMargin};
    query.from = qint64(m_loadedSpan.from);
    query.to = qint64(m_loadedSpan.to) + 1;
    const int pixels = query.series.size() > manyCurves ? 3 : 2; // per point; a frame has 16 ms
    const int visible = std::clamp(m_plot->axisRect()->width() / pixels, 200, maxCurvePoints);
    query.points = int(visible * (1 + 2 * spanMargin));
    m_loader.load(query);
}

void CurvePanel::showQueryResult(const Core::HistoryResult &answer)
{
    QList<Core::SeriesKey> series;
    for (const Core::HistoryCurve &curve : answer.curves)
        series << curve.key;
    if (series != seriesToLoad())
        return; // the view has changed meanwhile
    if (fitRangeToData(answer))
        return load();
    const auto draw = [&](CurvePlot &plot, CurveGroup group, const QList<PlottedCurve> &curves) {
        const bool empty = std::ranges::all_of(
            curves, [](const PlottedCurve &plotted) { return plotted.curve.points.isEmpty(); });
        plot.setMessage(empty ? emptyText(group) : QString());
        plot.setCurves(group, curves, answer.step);
    };
    QList<TimedEvent> events = m_log ? m_log->events() : QList<TimedEvent>();
    m_plot->setEvents(events);
    events.removeIf(
        [](const TimedEvent &timed) { return timed.event.kind != Core::EventKind::Contact; });
    m_ratePlot->setEvents(events); // only those that interrupt its curve
    if (showsResync()) {
        draw(*m_plot, m_group, resyncCurves(*resync(), m_group, answer, m_theme));
        draw(*m_ratePlot, CurveGroup::ResyncRate,
             resyncCurves(*resync(), CurveGroup::ResyncRate, answer, m_theme));
    } else {
        const QList<CurveStyle> seriesStyles = curveStyles(series, m_theme.dark());
        QList<PlottedCurve> curves;
        for (qsizetype i = 0; i < series.size(); ++i)
            curves << PlottedCurve{answer.curves[i], seriesStyles[i],
                                   !m_hidden.contains(seriesStyles[i].name)};
        draw(*m_plot, m_group, curves);
    }
    m_legend->showValuesOf(*m_plot);
    emit loaded();
}

void CurvePanel::clearPlots(const QString &message)
{
    const auto clear = [](CurvePlot &plot, CurveGroup group) {
        if (!plot.curves().isEmpty() || plot.group() != group) // an empty plot needs no repaint
            plot.setCurves(group, {}, 1);
    };
    m_plot->setMessage(message);
    clear(*m_plot, m_group);
    clear(*m_ratePlot, CurveGroup::ResyncRate);
    m_legend->showValuesOf(*m_plot);
}

QString CurvePanel::emptyText(CurveGroup group) const
{
    if (!m_source)
        return {};
    if (!m_source->history())
        return tr("No history is stored for this cluster.");
    if (group == CurveGroup::ResyncRate)
        return tr("No resync rate was recorded in this time range.");
    if (group == CurveGroup::Resilver)
        return tr("No resilver was recorded in this time range.");
    return tr("No data in this time range. Graphs are recorded while the cluster is open.");
}

void CurvePanel::retranslate()
{
    m_toolbar->retranslate();
    m_plot->setAccessibleName(tr("Graph"));
    m_ratePlot->setCaption(curveGroupName(CurveGroup::ResyncRate));
    m_ratePlot->setAccessibleName(m_ratePlot->caption());
    m_legend->setAccessibleName(tr("Legend and values"));
    updateControls();
    for (CurvePlot *plot : {m_plot, m_ratePlot}) {
        plot->setAccessibleDescription(tr(
            "Use the arrow keys to pan, + and - to zoom, and End to return to the current time."));
        plot->restyle();
    }
    listSeries();
    m_legend->showValuesOf(*m_plot);
}

void CurvePanel::toggle(int entry)
{
    QList<PlottedCurve> curves = m_plot->curves();
    PlottedCurve &curve = curves[entry];
    curve.shown = !curve.shown;
    if (curve.shown)
        m_hidden.removeAll(curve.curveStyle.name);
    else
        m_hidden << curve.curveStyle.name;
    m_plot->setCurves(m_group, curves, m_plot->step());
    m_legend->showValuesOf(*m_plot);
}

void CurvePanel::setRange(int range)
{
    m_range = range;
    const double to = m_plot->span().to;
    m_plot->setSpan({to - double(CurveToolbar::ranges[size_t(range)].count()), to});
}

void CurvePanel::showRange(int range)
{
    setRange(range);
    m_chosenByUser = m_isRangeChosen = true;
    setFollowing(true);
}

// Without any point, the next longer range is tried.
bool CurvePanel::fitRangeToData(const Core::HistoryResult &answer)
{
    if (m_isRangeChosen || !m_following || m_range == CurveToolbar::resyncRange)
        return false;
    const std::optional<double> duration
        = durationWithData(answer.curves, double(m_source->now().toSecsSinceEpoch()),
                           double(CurveToolbar::ranges[defaultRange].count()));
    const int range = duration ? CurveToolbar::rangeCovering(*duration)
                               : std::min(m_range + 1, int(CurveToolbar::ranges.size()) - 1);
    if (range == m_range)
        return false;
    setRange(range);
    updateControls();
    scrollToNow();
    return true;
}
} // namespace Gui
