// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/training/exercisepanel.h"

#include <QWidget>

class QToolButton;

namespace Gui
{
// The goals of the running exercise, on as few lines as the width allows, for display below every
// page. Hidden while there is no exercise.
class GoalStrip : public QWidget
{
    Q_OBJECT
public:
    GoalStrip(const Theme &theme, const ExercisePanel &exercises, QWidget *parent = nullptr);
    void setTrainingClusterShown(bool onTraining); // whether the window shows the training cluster

    QList<QRect> goalRectsForWidth(int width) const; // one for each goal
    int heightForWidth(int width) const override;
    QSize sizeHint() const override { return {0, heightForWidth(width())}; }

signals:
    void exercisesRequested();

protected:
    void paintEvent(QPaintEvent *) override;

private:
    void refresh();

    const Theme &m_theme;
    const ExercisePanel &m_exercises;
    QToolButton *m_title;
    QList<ExercisePanel::Goal> m_goals;
    bool m_onTraining = false;
};
} // namespace Gui
