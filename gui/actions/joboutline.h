// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/theme.h"

#include <QFrame>
#include <QPointer>

class QLabel;

namespace Gui
{
class ActionSheet;
class StageList;

// All stages of the job whose plan a sheet shows: those that earlier plans have done, the plan's
// own, and those of later plans. Selecting a stage makes the sheet list its steps.
class JobOutline : public QFrame
{
    Q_OBJECT
public:
    explicit JobOutline(const Theme &theme, QWidget *parent = nullptr);

    void follow(ActionSheet &sheet);

private:
    void refresh();

    const Theme &m_theme;
    QPointer<ActionSheet> m_sheet;
    QLabel *m_title;
    QLabel *m_cluster;
    StageList *m_list;
    int m_currentRow = -1; // the row of the stage that runs, or is next
};
} // namespace Gui
