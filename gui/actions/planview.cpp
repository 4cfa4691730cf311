// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/planview.h"

#include "gui/actions/actionfindings.h"
#include "gui/actions/actionsteps.h"
#include "gui/actions/endstateview.h"
#include "gui/base/languagechange.h"
#include "gui/base/widgets.h"

#include <QLabel>
#include <QPointer>
#include <QScrollBar>
#include <QTimer>

namespace Gui
{
PlanView::PlanView(const Theme &theme, QWidget *parent)
    : QScrollArea(parent),
      m_findingsLabel(worded(textLabel({}, "section"), [] { return tr("FINDINGS"); })),
      m_findings(new ActionFindings(theme)), m_endState(new EndStateView(theme)),
      m_steps(new ActionSteps(theme))
{
    m_findings->setContentsMargins(0, 0, 0, 8); // goes with it when it is hidden
    auto *steps = worded(textLabel({}, "section"), [] { return tr("STEPS"); });
    auto *content = new QWidget;
    content->setObjectName(QStringLiteral("panelText"));
    content->setLayout(inColumn({m_findingsLabel, m_findings, m_endState, steps, m_steps, space}, 8,
                                {12, 12, 12, 12}));
    setWidget(content);
    setWidgetResizable(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setObjectName(QStringLiteral("plan"));
    setFrameShape(QFrame::StyledPanel);
}

void PlanView::show(const Core::ActionPlan &plan, const std::optional<Core::ActionPlan> &before,
                    const ClusterSource *facts)
{
    setAccessibleName(tr("The plan"));
    m_findings->show(plan, before, facts);
    m_steps->show(plan, before);
    m_hasEndState = facts && plan.verb && !plan.blocked();
    if (m_hasEndState)
        m_endState->show(Core::predictEndState(plan, *facts->snapshot()));
}

void PlanView::setAsking(bool asking)
{
    m_findingsLabel->setVisible(asking);
    m_findings->setVisible(asking);
    m_endState->setVisible(asking && m_hasEndState);
}

// The step that runs, or where it ended, comes into view once; the reader may scroll away again.
void PlanView::showProgress(const ActionRecord &record)
{
    m_steps->show(record);
    const int step = record.step();
    if (step == m_stepSeen || step < 0 || step >= m_steps->rows().size())
        return;
    m_stepSeen = step;
    QTimer::singleShot(0, this, [this, row = QPointer<QWidget>(m_steps->rows()[step])] {
        if (row)
            ensureWidgetVisible(row, 0, 12);
    });
}

void PlanView::scrollToTop()
{
    verticalScrollBar()->setValue(0);
}
} // namespace Gui
