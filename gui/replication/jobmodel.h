// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/rowmodel.h"

namespace Gui
{
// One row per ZFS replication job of Proxmox VE.
class JobModel : public RowModel
{
    Q_OBJECT
public:
    enum Column { Guest, State, Target, Schedule, Age, Details };

    using RowModel::RowModel;
    void show(const ClusterView &view, const ClusterSource &source) override;

protected:
    QStringList headings() const override;
    QList<int> numbers() const override { return {Age}; }
};
} // namespace Gui
