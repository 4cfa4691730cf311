// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/failover/failuredetails.h"

#include <QFutureWatcher>
#include <QPointer>
#include <QWidget>

#include <functional>

class QLineEdit;

namespace Gui
{
class MatrixModel;
class MatrixView;
class Switcher;

// Shows the effect of each failure on each guest, and how to cover the gaps. Predictions run on a
// worker thread, and only while the page is visible.
class FailoverPage : public QWidget
{
    Q_OBJECT
public:
    explicit FailoverPage(const Theme &theme, QWidget *parent = nullptr);

    // Call it for each snapshot, and every second so that evidence ages.
    void show(const ClusterView &view, const ClusterSource &source);
    using DrillLookup = std::function<DrillStatus(const QList<Core::Failure> &)>;
    void setDrillLookup(DrillLookup lookup) { m_drillLookup = std::move(lookup); }
    bool isPredicting() const { return m_predicting; }
    const Scenario *selected() const; // null if no row is selected
    MatrixView &matrix() const { return *m_matrix; }

signals:
    void simulationRequested(const QList<Core::Failure> &failures);
    void drillRequested(const QList<Core::Failure> &failures);
    void partsRequested(); // requests the editor of power supplies and switches
    void planRequested(const Core::Verb &verb);
    void recipeRequested(Gui::ConfRecipeId recipe, int guest);
    void pageRequested(const QString &id);
    void riskDecisionRequested(const QString &risk); // to accept it, or to reopen it

protected:
    void showEvent(QShowEvent *event) override;

private:
    void connectParts();
    FailureDepth depth() const;
    void discardScenarios();
    void refresh();
    void predict();
    void showScenarios();
    void restoreSelection(const std::optional<Scenario> &before);
    void showDetails();
    QString emptyText() const; // empty if there is a matrix to show
    void applyFix(const GapFix &fix);
    void retranslate();

    QLabel *m_title;
    QLineEdit *m_filter;
    Switcher *m_depth;
    QPushButton *m_parts;
    MatrixModel *m_model;
    MatrixView *m_matrix;
    QLabel *m_empty;
    FailureDetails *m_details;
    DrillLookup m_drillLookup;

    ClusterView m_view;
    QPointer<const ClusterSource> m_source;
    QFutureWatcher<QList<Scenario>> m_watcher;
    bool m_predicting = false;
    Core::SnapshotPtr m_predicted; // the input of the most recently started prediction
    std::optional<QList<Scenario>> m_scenarios; // unset until the first prediction has finished
};
} // namespace Gui
