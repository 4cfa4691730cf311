// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/inspector/inspectorfacts.h"

namespace Gui
{
// What the failure model says, as lines of the inspector.
QList<Fact> predictionFacts(const ClusterView &view); // each failure, then the pairs that hurt
QList<Fact> timelineFacts(const Core::Prediction &prediction); // a line each, with its time
QString
outcomeLine(const Core::Prediction &prediction); // "node1 hangs · 100 and 101 would restart"
} // namespace Gui
