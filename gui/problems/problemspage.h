// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/health/problemrows.h"
#include "core/monitor/clustermonitor.h"
#include "gui/base/clustersource.h"
#include "gui/base/subject.h"

#include <QPointer>
#include <QWidget>

#include <functional>

class QLabel;

namespace Core
{
struct ActionPlan;
}

namespace Gui
{
class ProblemDetails;
class ProblemList;
class Switcher;
class Theme;

// The problems of the current cluster, beside the details of the selected one. A problem that
// another one explains is listed in the details of its cause.
class ProblemsPage : public QWidget
{
    Q_OBJECT
public:
    explicit ProblemsPage(const Theme &theme, QWidget *parent = nullptr);
    ~ProblemsPage() override;

    void setCluster(const QString &name, ClusterSource *source); // the source may be null
    // Returns null if no action is running.
    using PlanLookup = std::function<const Core::ActionPlan *()>;
    void setRunningPlanLookup(PlanLookup lookup) { m_runningPlan = std::move(lookup); }
    void refresh(); // does nothing while the page is hidden
    void acceptOrReopen(const QString &id); // one problem; also while the page is hidden
    ProblemList &list() const { return *m_list; }

signals:
    void remedyRequested(const Core::Problem &problem);
    void pageRequested(const QString &page, const Gui::Subject &subject);
    // Requests the fix of the problem on the page that was just opened.
    void revealRequested(const Core::Problem &problem);
    void incidentRequested(const QString &id);
    void manualRequested(const QString &problemId);
    void menuRequested(const Gui::Subject &subject, const QPoint &at);

protected:
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void connectParts();
    std::optional<Core::TrackedProblem> problemWithId(const QString &id) const;
    void completeRows(); // adds the ages, the running action and the name of the cluster
    void showCounts(const Core::ProblemSummary &summary);
    void showSelected();
    void fix(const QString &id);
    std::optional<Core::ProblemRow> rowStartingWith(const QString &id) const;
    void askToAccept(const Core::ProblemRow &row);
    void reopen(const Core::ProblemRow &row);

    QLabel *m_title;
    Switcher *m_filter;
    ProblemList *m_list;
    QLabel *m_empty;
    ProblemDetails *m_details;
    QString m_cluster;
    QPointer<ClusterSource> m_source;
    PlanLookup m_runningPlan;
    QList<Core::TrackedProblem> m_problems; // the members of m_rows
    QList<Core::ProblemRow> m_rows; // those that are listed
};
} // namespace Gui
