// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/replication/curvegroup.h"
#include "gui/replication/plotting.h"

namespace Gui
{
// Ticks at round amounts: of bytes by powers of two, of what is counted by powers of ten.
class AmountTicker : public QCPAxisTicker
{
public:
    void setUnit(CurveUnit unit) { m_unit = unit; }
    // The smallest round step that is not below `raw`.
    static double roundStep(CurveUnit unit, double raw);
    static double shortestAxis(CurveUnit unit);

protected:
    double getTickStep(const QCPRange &range) override;
    int getSubTickCount(double) override { return 0; }
    QString getTickLabel(double tick, const QLocale &, QChar, int) override;

private:
    CurveUnit m_unit = CurveUnit::Bytes;
};
} // namespace Gui
