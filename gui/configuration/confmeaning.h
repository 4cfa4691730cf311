// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/meaning.h"
#include "gui/base/theme.h"

#include <QTreeWidget>

namespace Gui
{
// The semantic changes between two cluster.conf files, each with when it takes effect. Main thread.
class ConfMeaning : public QTreeWidget
{
    Q_OBJECT
public:
    explicit ConfMeaning(const Theme &theme, QWidget *parent = nullptr);
    void setChanges(const QList<Core::ConfChange> &changes);

private:
    void fill();

    const Theme &m_theme;
    QList<Core::ConfChange> m_changes;
};
} // namespace Gui
