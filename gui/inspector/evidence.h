// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/inspector/inspectorfacts.h"

namespace Gui
{
// What a probe asks, in the words of the one who would type it.
QString probeName(const Core::ProbeId &probe);
// The quoted lines and their source line, of one piece of evidence.
QString quotedLines(const Core::EvidenceRef &ref, const ClusterSource &source);
QString sourceLine(const Core::EvidenceRef &ref, const ClusterSource &source);
} // namespace Gui
