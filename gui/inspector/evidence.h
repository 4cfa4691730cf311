// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/inspector/inspectorfacts.h"

namespace Gui
{
// The name of a probe, as a user would type its command.
QString probeName(const Core::ProbeId &probe);
// The quoted lines of a piece of evidence, and the line that names their source.
QString quotedLines(const Core::EvidenceRef &ref, const ClusterSource &source);
QString sourceLine(const Core::EvidenceRef &ref, const ClusterSource &source);
} // namespace Gui
