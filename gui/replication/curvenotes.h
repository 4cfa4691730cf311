// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/replication/curveplot.h"

namespace Gui
{
// The caption above a plot, and the dashed projection with its label.
void drawNotes(QCPPainter &painter, const CurvePlot &plot);
} // namespace Gui
