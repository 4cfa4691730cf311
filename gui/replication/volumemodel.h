// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/rowmodel.h"

namespace Gui
{
// One row per replicated ZFS volume. Those of the worst job come first.
class VolumeModel : public RowModel
{
    Q_OBJECT
public:
    enum Column { Volume, State, Target, Age, WrittenSince, OnlyOnTarget };

    using RowModel::RowModel;
    void show(const ClusterView &view, const ClusterSource &source) override;
    QList<int> secondaryColumns() const override { return {Target, OnlyOnTarget}; }

protected:
    QStringList headings() const override;
    QList<int> numericColumns() const override { return {Age, WrittenSince, OnlyOnTarget}; }
};
} // namespace Gui
