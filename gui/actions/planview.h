// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/actions/actionrecord.h"
#include "gui/base/clustersource.h"
#include "gui/base/theme.h"

#include <QScrollArea>

class QLabel;
class QToolButton;

namespace Gui
{
class ActionFindings;
class ActionSteps;
class EndStateView;
class FailoverChange;
class ImpactView;
class PlanTablesView;

// The scrolling part of the action sheet: the impact, the problems, and the folded details.
class PlanView : public QScrollArea
{
    Q_OBJECT
public:
    // `cluster` is the name that binomectl expects, which may differ from corosync's.
    PlanView(const Theme &theme, QString cluster, QWidget *parent = nullptr);

    // Marks the differences from `before`. If `facts` is null, the evidence and the impact are
    // omitted.
    void show(const Core::ActionPlan &plan, const std::optional<Core::ActionPlan> &before,
              const ClusterSource *facts);
    // The impact and the problems are shown only until the plan is confirmed; the steps stay
    // visible.
    void setAwaitingConfirmation(bool awaitingConfirmation);
    void showProgress(const ActionRecord &record);
    void showOnlySteps(int first, int last); // until the next show()
    void unfoldSteps();
    void scrollToTop();

private:
    QToolButton *makeFoldButton(const char *name);
    void updateParts();

    const Theme &m_theme;
    const QString m_cluster;
    ImpactView *m_impact;
    FailoverChange *m_failover;
    ActionFindings *m_problems;
    PlanTablesView *m_tables;
    QToolButton *m_detailsFold;
    ActionFindings *m_details;
    QToolButton *m_endStateFold;
    EndStateView *m_endState;
    QToolButton *m_stepsFold;
    ActionSteps *m_steps;
    QLabel *m_notes; // those that a running job has reported
    QToolButton *m_saveRunbook;
    QString m_runbook; // empty unless the plan is a job that offers one
    bool m_asking = true;
    bool m_hasEndState = false;
    bool m_hasFailover = false;
    bool m_hasImpact = false;
    // Whether the steps are listed before the confirmation, even if their commands are collapsed.
    bool m_listsSteps = false;
    int m_stepSeen = -1; // the last step that was scrolled into view
};
} // namespace Gui
