// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/replication/curveplot.h"

namespace Gui
{
// Draws a min-max band behind each curve, if points aggregate several values and there are few
// curves. It is drawn one pixel column at a time: filling the area between two dense lines is a
// hundred times slower.
void drawBands(QCPPainter &painter, const CurvePlot &plot);
} // namespace Gui
