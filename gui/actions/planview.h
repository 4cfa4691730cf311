// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/actions/actionrecord.h"
#include "gui/base/clustersource.h"
#include "gui/base/theme.h"

#include <QScrollArea>

class QLabel;

namespace Gui
{
class ActionFindings;
class ActionSteps;
class EndStateView;

// The scrolling part of the action dialog: findings, expected end state and steps.
class PlanView : public QScrollArea
{
    Q_OBJECT
public:
    explicit PlanView(const Theme &theme, QWidget *parent = nullptr);

    // Marks what differs from `before`. Without `facts` there is no evidence and no end state.
    void show(const Core::ActionPlan &plan, const std::optional<Core::ActionPlan> &before,
              const ClusterSource *facts);
    // Once the plan is confirmed, only its steps stay visible.
    void setAsking(bool asking);
    void showProgress(const ActionRecord &record);
    void scrollToTop();
    void forgetProgress() { m_stepSeen = -1; }

private:
    QLabel *m_findingsLabel;
    ActionFindings *m_findings;
    EndStateView *m_endState;
    ActionSteps *m_steps;
    bool m_hasEndState = false;
    int m_stepSeen = -1; // brought into view last
};
} // namespace Gui
