// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/rowmodel.h"

#include <any>

namespace Gui
{
// One row per guest, then one per template, Pacemaker group, clone and fence device.
class GuestModel : public RowModel
{
    Q_OBJECT
public:
    enum Column {
        Id,
        Name,
        State,
        Cpu,
        MemoryUse,
        Uptime,
        UsualNode,
        Ha,
        HaSince,
        Memory,
        Type,
        Backup,
        Replica,
        Failover
    };

    using RowModel::RowModel;
    // Builds the rows that show() then takes from the source. Any thread.
    static std::any prepare(const ClusterView &view, const Core::AgeOf &age, const QDateTime &now);
    void show(const ClusterView &view, const ClusterSource &source) override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    QList<int> secondaryColumns() const override
    {
        return {UsualNode, HaSince, Memory, Type, Ha, Uptime, Backup, MemoryUse, Cpu, Replica};
    }

protected:
    QStringList headings() const override;
    QList<int> numericColumns() const override { return {Id, Cpu, MemoryUse, Uptime, Memory}; }
};
} // namespace Gui
