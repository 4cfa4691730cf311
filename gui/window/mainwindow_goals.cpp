// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/window/mainwindow.h"

#include "gui/training/goalstrip.h"

#include <QLayout>

namespace Gui
{
// The part of MainWindow that shows the goals of an exercise.
GoalStrip *MainWindow::addGoalStrip()
{
    auto *strip = new GoalStrip(m_theme, exercises(), m_page);
    m_page->layout()->addWidget(strip);
    connect(strip, &GoalStrip::exercisesRequested, this,
            [this] { showPanel(QStringLiteral("training")); });
    const auto follow = [this] { m_goals->setOnTraining(m_clusters.isTraining()); };
    connect(this, &MainWindow::currentClusterChanged, strip, follow);
    connect(&exercises(), &ExercisePanel::goalsChanged, strip, follow);
    return strip;
}
} // namespace Gui
