// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/plan/plan.h"

#include <QMenu>

namespace Gui
{
class ActionCenter;
class OpenClusters;

// Selects the user's role in the current cluster.
class RoleMenu : public QMenu
{
    Q_OBJECT
public:
    RoleMenu(const ActionCenter &center, const OpenClusters &clusters, QWidget *parent = nullptr);

signals:
    void chosen(Core::UserRole role);

private:
    void showRole();

    const ActionCenter &m_center;
    const OpenClusters &m_clusters;
};
} // namespace Gui
