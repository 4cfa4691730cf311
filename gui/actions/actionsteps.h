// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/actions/actionrecord.h"
#include "gui/base/theme.h"

#include <QWidget>

class QLabel;
class QProgressBar;

namespace Gui
{
// One step: its title, its exact command and its progress.
class StepRow : public QWidget
{
    Q_OBJECT
public:
    StepRow(const Theme &theme, int step, const Core::StepInfo &info, QWidget *parent = nullptr);
    void showChangeLabel(const QString &word); // adds a badge, such as "new" for an added step
    void show(const StepRecord &record, std::chrono::milliseconds elapsed);
    void setCommandVisible(bool visible);
    QString stateText() const;

private:
    const Theme &m_theme;
    const Core::StepInfo m_info;
    QLabel *m_sign;
    QLabel *m_title;
    QLabel *m_state;
    QLabel *m_command;
    QLabel *m_safeState;
    QLabel *m_progressText;
    QProgressBar *m_progress;
};

// Marks the first step that cannot be undone. It is red only for a destructive action.
class NoReturnLine : public QWidget
{
    Q_OBJECT
public:
    NoReturnLine(const Theme &theme, bool grave, QWidget *parent = nullptr);
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *) override;

private:
    const Theme &m_theme;
    const bool m_isDestructive;
};

// The steps of a plan, with their progress once it runs.
class ActionSteps : public QWidget
{
    Q_OBJECT
public:
    explicit ActionSteps(const Theme &theme, QWidget *parent = nullptr);
    // Marks the differences from the previous plan, if there is one.
    void show(const Core::ActionPlan &plan, const std::optional<Core::ActionPlan> &before);
    void show(const ActionRecord &record); // `record` must belong to the displayed plan
    void showOnly(int first, int last);
    void setCommandsVisible(bool visible);
    const QList<StepRow *> &rows() const { return m_rows; }

private:
    const Theme &m_theme;
    QList<StepRow *> m_rows;
    NoReturnLine *m_noReturnLine = nullptr;
    int m_noReturnStep = -1;
};
} // namespace Gui
