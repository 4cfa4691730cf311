// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/planview.h"

#include "core/action/run/planrunbook.h"
#include "core/action/safety/verbcommand.h"
#include "core/plan/jobstages.h"
#include "gui/actions/actionfindings.h"
#include "gui/actions/actionsteps.h"
#include "gui/actions/endstateview.h"
#include "gui/actions/failoverchange.h"
#include "gui/actions/impactview.h"
#include "gui/actions/plantablesview.h"
#include "gui/base/openbox.h"
#include "gui/base/widgets.h"

#include <QLabel>
#include <QPointer>
#include <QScrollBar>
#include <QTimer>
#include <QToolButton>

namespace Gui
{
PlanView::PlanView(const Theme &theme, QString cluster, QWidget *parent)
    : QScrollArea(parent), m_theme(theme), m_cluster(std::move(cluster)),
      m_impact(new ImpactView(theme)), m_failover(new FailoverChange(theme)),
      m_problems(new ActionFindings(theme)), m_tables(new PlanTablesView(theme)),
      m_detailsFold(makeFoldButton("detailsFold")), m_details(new ActionFindings(theme)),
      m_endStateFold(makeFoldButton("endStateFold")), m_endState(new EndStateView(theme)),
      m_stepsFold(makeFoldButton("stepsFold")), m_steps(new ActionSteps(theme)),
      m_notes(textLabel()), m_saveRunbook(linkButton())
{
    for (ActionFindings *findings : {m_problems, m_details})
        findings->setClusterName(m_cluster);
    m_saveRunbook->setObjectName(QStringLiteral("saveRunbook"));
    connect(m_saveRunbook, &QToolButton::clicked, this, [this] {
        offerToSave(this, tr("Save the runbook"), QStringLiteral("restore-redundancy.md"),
                    QStringLiteral("Markdown (*.md)"), m_runbook.toUtf8());
    });
    auto *content = new QWidget;
    content->setObjectName(QStringLiteral("panelText"));
    content->setLayout(vbox({m_impact, m_failover, m_problems, m_tables,
                             vbox({m_detailsFold, m_details, m_endStateFold, m_endState,
                                   m_stepsFold, m_steps, m_saveRunbook},
                                  4),
                             m_notes, space},
                            10));
    setWidget(content);
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
}

QToolButton *PlanView::makeFoldButton(const char *name)
{
    QToolButton *fold = linkButton();
    fold->setObjectName(QString::fromLatin1(name));
    fold->setCheckable(true);
    fold->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    connect(fold, &QToolButton::toggled, this, &PlanView::updateParts);
    return fold;
}

void PlanView::show(const Core::ActionPlan &plan, const std::optional<Core::ActionPlan> &before,
                    const ClusterSource *facts)
{
    setAccessibleName(tr("Plan"));
    m_problems->showProblems(plan, before);
    m_tables->show(plan.tables);
    m_details->showDetails(plan, facts);
    m_steps->hide(); // rows that are added to a visible widget appear only later
    m_steps->show(plan, before);
    m_stepSeen = -1;
    m_notes->hide();
    const bool hasRunbook
        = facts && plan.verb && plan.verb->kind == Core::VerbKind::RestoreNode && !plan.blocked();
    m_runbook = hasRunbook ? Core::planRunbook(plan, m_cluster) : QString();
    // A plan without a verb has no impact to show, so its steps are listed first. The tables then
    // describe the work that follows them.
    m_listsSteps = !plan.verb && !plan.blocked() && !Core::isStagedJob(plan);
    auto *column = static_cast<QBoxLayout *>(widget()->layout());
    column->removeWidget(m_tables);
    column->insertWidget(column->indexOf(m_problems) + (m_listsSteps ? 2 : 1), m_tables);
    m_hasEndState = facts && plan.verb && !plan.blocked();
    m_hasFailover = m_hasEndState || (facts && plan.changes.failover && !plan.blocked());
    m_hasImpact = false;
    if (m_hasFailover) {
        const Core::EndState end = Core::predictEndState(plan, *facts->snapshot());
        const QList<PlanText::ImpactRow> rows = PlanText::impactRows(plan, end);
        m_hasImpact = m_hasEndState && !rows.isEmpty();
        m_impact->show(rows, end.resources);
        m_failover->show(end.failover);
        m_endState->show(end);
    }
    updateParts();
}

void PlanView::setAwaitingConfirmation(bool awaitingConfirmation)
{
    if (awaitingConfirmation == m_asking)
        return;
    m_asking = awaitingConfirmation;
    m_stepsFold->setChecked(false);
    updateParts();
}

void PlanView::unfoldSteps()
{
    m_stepsFold->setChecked(true);
}

void PlanView::updateParts()
{
    const int steps = int(m_steps->rows().size());
    m_detailsFold->setText(tr("Notes and evidence"));
    m_endStateFold->setText(tr("Expected end state"));
    m_stepsFold->setText(m_asking && !m_listsSteps ? tr("%n step(s) with commands", nullptr, steps)
                                                   : tr("Commands"));
    for (QToolButton *fold : {m_detailsFold, m_endStateFold, m_stepsFold})
        fold->setIcon(tintedIcon(fold->isChecked() ? QStringLiteral(":/icons/chevron-down.svg")
                                                   : QStringLiteral(":/icons/chevron-right.svg"),
                                 m_theme.colors().muted));
    const bool hasDetails = m_asking && !m_details->isEmpty();
    const bool hasEndState = m_asking && m_hasEndState;
    m_impact->setVisible(m_asking && m_hasImpact);
    m_failover->setVisible(m_asking && m_hasFailover);
    m_problems->setVisible(m_asking);
    m_tables->setVisible(m_asking && !m_tables->isEmpty());
    m_detailsFold->setVisible(hasDetails);
    m_details->setVisible(hasDetails && m_detailsFold->isChecked());
    m_endStateFold->setVisible(hasEndState);
    m_endState->setVisible(hasEndState && m_endStateFold->isChecked());
    m_stepsFold->setVisible(steps > 0);
    m_saveRunbook->setText(tr("Save as a runbook…"));
    m_saveRunbook->setVisible(m_asking && !m_runbook.isEmpty());
    m_steps->setVisible(!m_asking || m_listsSteps || m_stepsFold->isChecked());
    m_steps->setCommandsVisible(m_stepsFold->isChecked());
}

// Each step is scrolled into view only once, so that the user can scroll away.
void PlanView::showProgress(const ActionRecord &record)
{
    m_steps->show(record);
    QStringList notes;
    for (const Core::Finding &note : record.notes())
        notes << Core::withClusterName(Core::rendered(note.text), m_cluster);
    m_notes->setText(notes.join(QStringLiteral("\n\n")));
    // The outcome repeats those that still matter.
    m_notes->setVisible(record.running() && Core::isStagedJob(record.plan()) && !notes.isEmpty());
    const int step = record.step();
    if (step == m_stepSeen || step < 0 || step >= m_steps->rows().size())
        return;
    m_stepSeen = step;
    QTimer::singleShot(0, this, [this, row = QPointer<QWidget>(m_steps->rows()[step])] {
        if (row)
            ensureWidgetVisible(row, 0, 12);
    });
}

void PlanView::showOnlySteps(int first, int last)
{
    m_steps->showOnly(first, last);
}

void PlanView::scrollToTop()
{
    verticalScrollBar()->setValue(0);
}
} // namespace Gui
