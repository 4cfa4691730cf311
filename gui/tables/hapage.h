// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/clusterview.h"
#include "gui/base/subject.h"

#include <QWidget>

class QLabel;

namespace Gui
{
class TablePage;
class Theme;

// How HA is configured and running on Proxmox VE 4 to 9: the manager, the nodes and the rules.
class HaPage : public QWidget
{
    Q_OBJECT
public:
    HaPage(const Theme &theme, Selection &selection, QWidget *parent = nullptr);
    void show(const ClusterView &view, const ClusterSource &source);

private:
    QWidget *m_summary;
    QLabel *m_manager;
    QLabel *m_master;
    QLabel *m_policy;
    TablePage *m_nodes;
    TablePage *m_rules;
};
} // namespace Gui
