// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/failover/failuredetails.h"

#include "core/model/health/resourceterms.h"
#include "gui/base/widgets.h"
#include "gui/failover/sequenceview.h"

#include <QGridLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QStyle>

namespace Gui
{
namespace
{
void setPrimaryRole(QPushButton &button, bool primary)
{
    const QString role = primary ? QStringLiteral("primary") : QString();
    if (button.property("role").toString() == role)
        return;
    button.setProperty("role", role);
    button.style()->unpolish(&button);
    button.style()->polish(&button);
}
} // namespace

FailureDetails::FailureDetails(const Theme &theme, QWidget *parent)
    : QFrame(parent), m_title(textLabel({}, "title")), m_sequence(new SequenceView(theme, this)),
      m_simulate(new QPushButton(this)), m_drill(new QPushButton(this)),
      m_fixTitle(textLabel({}, "title")), m_fixGrid(new QGridLayout),
      m_lastDrill(textLabel({}, "muted"))
{
    setObjectName(QStringLiteral("panelCard"));
    m_simulate->setObjectName(QStringLiteral("simulate"));
    m_drill->setObjectName(QStringLiteral("drill"));
    m_lastDrill->setObjectName(QStringLiteral("lastDrill"));
    m_fixGrid->setColumnStretch(0, 1);
    m_fixGrid->setHorizontalSpacing(12);
    m_fixGrid->setVerticalSpacing(6);
    auto *fixes = new QWidget;
    fixes->setObjectName(QStringLiteral("panelText"));
    fixes->setLayout(vbox({m_fixGrid, space, m_lastDrill}, 6, {0, 0, 4, 0}));
    QScrollArea *fixArea = makeScrollArea(fixes);
    fixArea->setFocusPolicy(Qt::NoFocus);
    QLayout *left = vbox({m_title, {m_sequence, 1}, hbox({m_simulate, m_drill, space})}, 6);
    QLayout *right = vbox({m_fixTitle, {fixArea, 1}}, 6);
    setLayout(hbox({{left, 6}, {right, 5}}, 24, {16, 10, 12, 10}));
    connect(m_simulate, &QPushButton::clicked, this, &FailureDetails::simulationRequested);
    connect(m_drill, &QPushButton::clicked, this, &FailureDetails::drillRequested);
    connect(m_sequence, &SequenceView::evidenceToggled, this, &FailureDetails::refreshRequested);
    showDrill({});
}

void FailureDetails::show(const Scenario &scenario, const QString &filter, const ClusterView &view,
                          const ClusterSource &source)
{
    if (const QString title = scenario.title(); title != m_title->text()) {
        m_title->setText(title);
        m_sequence->reset();
    }
    const bool resources = Core::usesResourceTerms(*view.snapshot);
    m_sequence->setSteps(failureSequenceSteps(scenario, filter, resources),
                         openRequirementsOf(scenario, filter, resources), source);
    QList<GapFix> fixes = gapFixes(scenario, filter, view, source);
    if (fixes.isEmpty())
        fixes << GapFix{tr("No action is required for this failure.")};
    showFixes(fixes);
}

void FailureDetails::showFixes(const QList<GapFix> &fixes)
{
    if (fixes == m_fixes)
        return;
    m_fixes = fixes;
    while (m_fixRows.size() < fixes.size())
        addFixRow();
    for (qsizetype i = 0; i < m_fixRows.size(); ++i) {
        const GapFix fix = fixes.value(i);
        const FixRow &row = m_fixRows[i];
        row.text->setText(fix.text);
        row.text->setVisible(i < fixes.size());
        row.button->setText(fix.button);
        row.button->setAccessibleDescription(fix.text);
        row.button->setVisible(fix.action != GapFix::Action::None);
        const bool repairs
            = fix.action == GapFix::Action::Recipe || fix.action == GapFix::Action::Plan;
        setPrimaryRole(*row.button, i == 0 && repairs);
    }
}

void FailureDetails::addFixRow()
{
    const int index = int(m_fixRows.size());
    const FixRow row{textLabel(), new QPushButton};
    row.button->setObjectName(QStringLiteral("fix"));
    m_fixGrid->addWidget(row.text, index, 0);
    m_fixGrid->addWidget(row.button, index, 1);
    setTabOrder(m_fixRows.isEmpty() ? m_drill : m_fixRows.constLast().button, row.button);
    connect(row.button, &QPushButton::clicked, this,
            [this, index] { emit fixRequested(m_fixes.value(index)); });
    m_fixRows << row;
}

void FailureDetails::showDrill(const DrillStatus &drill)
{
    m_drill->setVisible(drill.isOffered);
    m_lastDrill->setText(drill.text);
}

void FailureDetails::retranslate()
{
    m_simulate->setText(tr("Show on topology"));
    m_simulate->setToolTip(tr("Simulates this failure without changing the cluster"));
    m_drill->setText(tr("Run as a drill…"));
    m_drill->setToolTip(tr("Opens a plan that causes this failure on this cluster"));
    m_fixTitle->setText(tr("Mitigation"));
    m_sequence->setAccessibleName(tr("Sequence of events"));
    m_sequence->rebuild();
}
} // namespace Gui
