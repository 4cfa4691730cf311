// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/rowmodel.h"

namespace Gui
{
// One row per volume of a DRBD resource, in the order of ClusterView::replication. The cells of
// the Actions column are empty: ResourceButtons fills them.
class DrbdModel : public RowModel
{
    Q_OBJECT
public:
    enum Column { Name, State, FirstSide, SecondSide, Guests, Verified, Actions };

    using RowModel::RowModel;
    void show(const ClusterView &view, const ClusterSource &source) override;
    QList<int> secondaryColumns() const override { return {Verified, Guests}; }

protected:
    QStringList headings() const override;

private:
    // The nodes of the two columns. If the names are empty, each cell includes its node's name.
    QStringList m_nodes{{}, {}};
};
} // namespace Gui
