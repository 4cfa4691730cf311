// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/clusterview.h"
#include "gui/base/subject.h"

#include <QPointer>
#include <QWidget>

class QCheckBox;
class QLabel;

namespace Gui
{
class TablePage;
class TaskLogPane;
class TaskModel;
class Theme;

// The recent Proxmox VE tasks of both nodes, above the log of the selected one.
class TasksPage : public QWidget
{
    Q_OBJECT
public:
    explicit TasksPage(const Theme &theme, QWidget *parent = nullptr);
    void show(const ClusterView &view, const ClusterSource &source);
    void selectTask(const QString &upid); // clears the filters

protected:
    void showEvent(QShowEvent *event) override;

private:
    void refill();
    void showSelectedLog();
    void retranslate();

    ClusterView m_view;
    QPointer<const ClusterSource> m_source;
    Selection m_selection; // tasks are not subjects of the window's selection
    TaskModel *m_model;
    TablePage *m_table;
    QCheckBox *m_failedOnly;
    QLabel *m_gaps;
    TaskLogPane *m_log;
};
} // namespace Gui
