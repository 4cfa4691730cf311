// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/clustersource.h"
#include "gui/base/eventlog.h"
#include "gui/replication/curveloader.h"
#include "gui/replication/curveplot.h"
#include "gui/replication/resync.h"

#include <QTimer>
#include <QWidget>

namespace Gui
{
class CurveLegend;
class CurveToolbar;

// Replication graphs from the cluster's history, which is read only while the panel is visible.
// Unless the user has chosen something else since the panel was opened, it shows the running
// resync: the amount left with its projection, and the rate below it.
class CurvePanel : public QWidget
{
    Q_OBJECT
public:
    explicit CurvePanel(const Theme &theme, QWidget *parent = nullptr);

    // The source and the log must outlive their use here. Either may be null.
    void setSource(const ClusterSource *source, const EventLog *log);
    void updateResyncs(const ClusterView &view); // `view` must belong to the current source
    void tick(); // once a second
    void retranslate();

    void showGroup(CurveGroup group);
    void showSubject(const QString &subject); // an empty subject overlays all subjects
    void showResource(const QString &name); // shows the resource's resync, if there is one
    void showRange(int range); // index into ranges(); resumes live updates
    void setFollowing(bool following);

    static QList<std::chrono::seconds> ranges(); // 1 min to 30 days
    QStringList subjects() const { return subjectsOf(m_group, m_loader.known()); }
    CurveGroup group() const { return m_group; }
    const QString &subject() const { return m_subject; }
    const Resync *resync() const; // the resync of the current subject, or null
    bool isFollowing() const { return m_following; }
    bool isLoading() const { return m_loader.isLoading(); }

    CurvePlot &plot() { return *m_plot; }
    CurvePlot &ratePlot() { return *m_ratePlot; }
    CurveLegend &legend() { return *m_legend; }

signals:
    void loaded(); // new data is on the plot
    void viewChanged();

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void connectControls();
    void connectPlots(CurvePlot &plot, CurvePlot &other);
    bool showsResync() const { return m_group == CurveGroup::OutOfSync && resync(); }
    void showResync();
    static constexpr int defaultRange = 2; // an hour

    // Until the user chooses a range, it follows the period that has data. True if it has changed.
    bool fitRangeToData(const Core::HistoryResult &answer);
    void setRange(int range);
    void changeView();
    void updateControls();
    void scrollToNow();
    void onSpanChosen(const TimeSpan &span);
    QList<Core::SeriesKey> seriesToLoad() const;
    void listSeries();
    void load();
    void showQueryResult(const Core::HistoryResult &answer);
    void clearPlots(const QString &message);
    void toggle(int entry);
    QString emptyText(CurveGroup group) const;

    const Theme &m_theme;
    const ClusterSource *m_source = nullptr;
    const EventLog *m_log = nullptr;
    CurveLoader m_loader;
    QList<Resync> m_resyncs;
    QStringList m_hidden; // names of the curves that the user has hidden
    QList<CurveGroup> m_groups; // the groups that apply to the cluster
    CurveGroup m_group = CurveGroup::OutOfSync;
    QString m_subject; // empty for all subjects
    int m_range = 0; // a range index of CurveToolbar
    TimeSpan m_loadedSpan; // with a margin on both sides, for panning
    bool m_following = true;
    bool m_chosenByUser = false;
    bool m_isRangeChosen = false; // by the user; unlike the above, it outlasts a change of page
    int m_ticks = 0;
    QTimer m_loadTimer; // coalesces rapid view changes into one query

    CurveToolbar *m_toolbar;
    CurvePlot *m_plot;
    CurvePlot *m_ratePlot;
    CurveLegend *m_legend;
};
} // namespace Gui
