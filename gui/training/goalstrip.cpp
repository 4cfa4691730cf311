// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/training/goalstrip.h"

#include "gui/base/widgets.h"

#include <QFontMetrics>
#include <QPainter>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace Gui
{
namespace
{
// Sizes in pixels.
constexpr int goalMargin = 4;
constexpr int goalLine = 20;
constexpr int goalSign = 14;
constexpr int goalIndent = goalSign + 4;
constexpr int goalGap = 16;
} // namespace

GoalStrip::GoalStrip(const Theme &theme, const ExercisePanel &exercises, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_exercises(exercises), m_title(linkButton(this))
{
    QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    connect(m_title, &QToolButton::clicked, this, &GoalStrip::exercisesRequested);
    // Also emitted for a new language or theme.
    connect(&exercises, &ExercisePanel::goalsChanged, this, &GoalStrip::refresh);
    refresh();
}

void GoalStrip::setTrainingClusterShown(bool onTraining)
{
    if (std::exchange(m_onTraining, onTraining) != onTraining)
        refresh();
}

void GoalStrip::refresh()
{
    const ExercisePanel::Goals goals = m_exercises.goals();
    m_goals = goals.list;
    setVisible(m_onTraining && !m_goals.isEmpty());
    setAccessibleName(tr("Goals of the exercise"));
    m_title->setText(goals.title.isEmpty() ? accessibleName() : goals.title);
    m_title->setToolTip(tr("Show the exercise and its hints"));
    m_title->adjustSize();
    m_title->move(goalMargin, std::max(0, goalMargin + (goalLine - m_title->height()) / 2));
    QStringList lines;
    for (const ExercisePanel::Goal &goal : std::as_const(m_goals))
        lines << (goal.reached ? tr("Reached: %1") : tr("Not reached: %1")).arg(goal.text);
    setAccessibleDescription(lines.join(u'\n'));
    m_title->setAccessibleDescription(accessibleDescription());
    updateGeometry();
    update();
}

QList<QRect> GoalStrip::goalRectsForWidth(int width) const
{
    const QFontMetrics metrics(m_theme.font(TextSize::Small));
    const int left = m_title->geometry().right() + goalGap / 2;
    QPoint next(left, goalMargin);
    QList<QRect> places;
    for (const ExercisePanel::Goal &goal : m_goals) {
        const QSize size(goalIndent + metrics.horizontalAdvance(goal.text) + 1, goalLine);
        if (next.x() > left && next.x() + size.width() > width - goalMargin)
            next = {left, next.y() + goalLine};
        places << QRect(next, size);
        next.rx() += size.width() + goalGap;
    }
    return places;
}

int GoalStrip::heightForWidth(int width) const
{
    const QList<QRect> places = goalRectsForWidth(width);
    return places.isEmpty() ? 0 : places.last().y() + goalLine + goalMargin;
}

void GoalStrip::paintEvent(QPaintEvent *)
{
    const Tokens &colors = m_theme.colors();
    QPainter painter(this);
    painter.fillRect(rect(), colors.panel);
    painter.fillRect(0, 0, width(), 1, colors.border);
    painter.setFont(m_theme.font(TextSize::Small));
    const QList<QRect> places = goalRectsForWidth(width());
    for (qsizetype i = 0; i < places.size(); ++i) {
        const ExercisePanel::Goal &goal = m_goals.at(i);
        const Tone tone = goal.reached ? Tone::Ok : Tone::Unknown;
        painter.drawPixmap(places[i].topLeft() + QPoint(0, (goalLine - goalSign) / 2),
                           tonePixmap(colors, tone, goalSign, devicePixelRatioF()));
        painter.setPen(goal.reached ? colors.muted : colors.text);
        painter.drawText(places[i].adjusted(goalIndent, 0, 0, 0), Qt::AlignVCenter, goal.text);
    }
}
} // namespace Gui
