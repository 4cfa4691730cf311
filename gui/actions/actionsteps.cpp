// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/actionsteps.h"

#include "core/base/shortlist.h"
#include "gui/actions/actiontext.h"
#include "gui/base/widgets.h"
#include "gui/base/words.h"

#include <QLabel>
#include <QPainter>
#include <QProgressBar>

#include <algorithm>

namespace Gui
{
namespace
{
constexpr int stepSignSize = 16;

QLabel *commandLabel(const Theme &theme, const QString &command)
{
    QLabel *label = makeOutputLabel(command, theme);
    label->setAccessibleName(ActionSteps::tr("Command"));
    label->setAccessibleDescription(command);
    label->hide();
    return label;
}

bool planHasStep(const Core::ActionPlan &plan, const Core::StepInfo &info)
{
    return std::any_of(plan.steps.cbegin(), plan.steps.cend(),
                       [&info](const Core::Step &step) { return step.info == info; });
}
} // namespace

StepRow::StepRow(const Theme &theme, int step, const Core::StepInfo &info, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_info(info), m_sign(new QLabel),
      m_title(textLabel(ActionText::numberedStepTitle(step, info.title))),
      m_state(textLabel({}, "muted")), m_command(commandLabel(theme, info.preview)),
      m_safeState(textLabel({}, "muted")), m_progressText(textLabel({}, "muted")),
      m_progress(new QProgressBar)
{
    m_state->hide();
    m_safeState->hide();
    if (!info.safeState.text.isEmpty())
        m_safeState->setText(
            tr("Safe state if this step fails: %1").arg(Core::rendered(info.safeState.text)));
    m_sign->setFixedSize(stepSignSize, stepSignSize);
    m_sign->hide();
    m_progress->setTextVisible(false);
    m_progress->setRange(0, 1000);
    m_progress->hide();
    m_progressText->hide();
    setLayout(hbox(
        {{m_sign, 0, Qt::AlignTop},
         {vbox({m_title, m_state, m_command, m_safeState, m_progress, m_progressText}, 2), 1}}));
}

void StepRow::showChangeLabel(const QString &word)
{
    m_state->setText(word);
    m_state->show();
    m_state->setObjectName(QStringLiteral("changedMark"));
}

void StepRow::show(const StepRecord &record, std::chrono::milliseconds elapsed)
{
    const ActionText::StatusLabel state = ActionText::outcomeStatus(record.state);
    m_sign->setPixmap(
        record.state == StepState::Running
            ? tintedIcon(QStringLiteral(":/icons/play.svg"), m_theme.colors().link)
                  .pixmap(stepSignSize)
            : tonePixmap(m_theme.colors(), state.tone, stepSignSize, devicePixelRatioF()));
    m_sign->show();
    m_state->show();
    m_state->setText(
        Words::joined({state.word, ActionText::duration(record.state, elapsed, m_info.timeout)}));
    setAccessibleName(QStringLiteral("%1, %2").arg(m_title->text(), m_state->text()));
    // The last step also reports the wait for the end state, after it is done.
    const bool hasProgress = record.progress.has_value();
    m_progress->setVisible(hasProgress && record.progress->fraction.has_value());
    m_progressText->setVisible(hasProgress);
    if (!hasProgress)
        return;
    m_progress->setValue(qRound(1000 * std::clamp(record.progress->fraction.value_or(0), 0., 1.)));
    m_progressText->setText(Core::rendered(Core::withShortLists(record.progress->text)));
    m_progress->setAccessibleName(m_progressText->text());
}

void StepRow::setCommandVisible(bool visible)
{
    m_command->setVisible(visible && !m_info.preview.isEmpty());
    m_safeState->setVisible(visible && !m_safeState->text().isEmpty());
}

QString StepRow::stateText() const
{
    return m_state->text();
}

NoReturnLine::NoReturnLine(const Theme &theme, bool grave, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_isDestructive(grave)
{
    setAccessibleName(ActionText::pointOfNoReturnText());
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
}

QSize NoReturnLine::sizeHint() const
{
    const QFontMetrics metrics(m_theme.font(TextSize::Small, true));
    return {metrics.horizontalAdvance(ActionText::pointOfNoReturnText()) + 80, 24};
}

void NoReturnLine::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const Tokens &colors = m_theme.colors();
    const QString captionText = ActionText::pointOfNoReturnText();
    painter.setFont(m_theme.font(TextSize::Small, true));
    const int half = painter.fontMetrics().horizontalAdvance(captionText) / 2 + 8;
    const int middle = width() / 2;
    painter.setPen(m_isDestructive ? QPen(colors.bad, 2) : QPen(colors.muted, 1));
    painter.drawLine(0, height() / 2, middle - half, height() / 2);
    painter.drawLine(middle + half, height() / 2, width(), height() / 2);
    painter.drawText(rect(), Qt::AlignCenter, captionText);
}

ActionSteps::ActionSteps(const Theme &theme, QWidget *parent) : QWidget(parent), m_theme(theme)
{
    setLayout(vbox({}, 8));
}

void ActionSteps::show(const Core::ActionPlan &plan, const std::optional<Core::ActionPlan> &before)
{
    qDeleteAll(findChildren<QWidget *>(Qt::FindDirectChildrenOnly));
    m_rows.clear();
    m_noReturnLine = nullptr;
    m_noReturnStep = plan.pointOfNoReturnStep();
    for (int i = 0; i < int(plan.steps.size()); ++i) {
        if (i == m_noReturnStep) {
            m_noReturnLine = new NoReturnLine(
                m_theme, plan.confirmation.kind == Core::ConfirmationKind::TypeName, this);
            layout()->addWidget(m_noReturnLine);
        }
        auto *row = new StepRow(m_theme, i, plan.steps[size_t(i)].info, this);
        if (before && !planHasStep(*before, plan.steps[size_t(i)].info))
            row->showChangeLabel(tr("new or changed"));
        m_rows << row;
        layout()->addWidget(row);
    }
    for (const Core::Step &removedStep : before ? before->steps : std::vector<Core::Step>()) {
        if (planHasStep(plan, removedStep.info))
            continue;
        layout()->addWidget(
            textLabel(tr("Removed: %1").arg(Core::rendered(removedStep.info.title)), "muted"));
    }
}

void ActionSteps::showOnly(int first, int last)
{
    for (int i = 0; i < m_rows.size(); ++i)
        m_rows[i]->setVisible(first <= i && i <= last);
    if (m_noReturnLine)
        m_noReturnLine->setVisible(first <= m_noReturnStep && m_noReturnStep <= last);
}

void ActionSteps::setCommandsVisible(bool visible)
{
    for (StepRow *row : std::as_const(m_rows))
        row->setCommandVisible(visible);
}

void ActionSteps::show(const ActionRecord &record)
{
    for (int i = 0; i < m_rows.size() && i < record.steps().size(); ++i)
        m_rows[i]->show(record.steps()[i], record.elapsed(i));
}
} // namespace Gui
