// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/job.h"
#include "gui/base/theme.h"

#include <QWidget>

class QMenu;
class QToolButton;

namespace Gui
{
class ActionCenter;
class TaskLine;
struct Task;

// The line at the bottom of the window. It shows the newest unresolved task and the running one,
// and lists further tasks in a menu.
class TaskStrip : public QWidget
{
    Q_OBJECT
public:
    TaskStrip(const Theme &theme, ActionCenter &center, QWidget *parent = nullptr);

private:
    QToolButton *makeButton(const char *name);
    void refresh();
    void showUnresolved(const Task *task);
    void showRunning(const Task *task);
    void showActionOfOther(const QString &cluster, const Core::Job &job);
    void showIdle();
    void fillMenu();
    void cancel();
    QString titleOf(const Task &task) const;
    QString statusOf(const Task &task) const;

    ActionCenter &m_center;
    int m_unresolvedId = 0;
    int m_currentId = 0; // the running task, or the one that just succeeded
    TaskLine *m_unresolved;
    QToolButton *m_unresolvedDetails;
    QToolButton *m_again;
    QToolButton *m_dismiss;
    TaskLine *m_current;
    QToolButton *m_cancel;
    QToolButton *m_currentDetails;
    QToolButton *m_more;
    QMenu *m_menu;
};
} // namespace Gui
