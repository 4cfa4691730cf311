// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/inspector/inspectorfacts.h"

namespace Gui
{
// The predictions of the failure model, as inspector rows.
QList<Fact> predictionFacts(const ClusterView &view); // each failure, then the harmful pairs
QList<Fact> timelineFacts(const Core::Prediction &prediction); // one row per timed event
QString
outcomeLine(const Core::Prediction &prediction); // "node1 hangs · 100 and 101 would restart"
} // namespace Gui
