// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/rowmodel.h"

namespace Gui
{
// One row per DRBD option that affects the safety of the data, with its effect.
class PolicyModel : public RowModel
{
    Q_OBJECT
public:
    enum Column { Resource, Effect, Option, Value, Source };

    using RowModel::RowModel;
    void show(const ClusterView &view, const ClusterSource &source) override;
    QList<int> secondaryColumns() const override { return {Source, Value}; }

protected:
    QStringList headings() const override;
};
} // namespace Gui
