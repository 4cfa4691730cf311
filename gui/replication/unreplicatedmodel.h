// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/rowmodel.h"

namespace Gui
{
// The guests with local disks that no replication job copies.
class UnreplicatedModel : public RowModel
{
    Q_OBJECT
public:
    enum Column { Guest, Node, Reason, Disks };

    using RowModel::RowModel;
    void show(const ClusterView &view, const ClusterSource &source) override;

protected:
    QStringList headings() const override;
};
} // namespace Gui
