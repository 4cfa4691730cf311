// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/clustersource.h"
#include "gui/base/clusterview.h"

#include <QWidget>

class QHBoxLayout;
class QLabel;

namespace Gui
{
// The bottom bar: tasks at the left, the number of connected machines at the right. The tooltip
// has the round trips, the IPMI paths and the clock offset.
class ConnectionBar : public QWidget
{
    Q_OBJECT
public:
    explicit ConnectionBar(QWidget *parent = nullptr);
    void show(const ClusterView &view, const ClusterSource &source);
    void clear();
    void setTasks(QWidget *tasks);

private:
    QLabel *m_connected;
    QHBoxLayout *m_row;
};
} // namespace Gui
