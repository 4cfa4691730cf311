// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/rowmodel.h"

namespace Gui
{
// One row per check result, worst first.
class FindingModel : public RowModel
{
    Q_OBJECT
public:
    using RowModel::RowModel;
    enum Column { Severity, Result, ReportedBy };
    void show(const ClusterView &view, const ClusterSource &source) override;

protected:
    QStringList headings() const override;
};
} // namespace Gui
