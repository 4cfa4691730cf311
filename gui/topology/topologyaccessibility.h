// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace Gui
{
// Presents the cards, links and buttons of every TopologyView to screen readers, which otherwise
// see a graphics view as one widget. Further calls do nothing.
void installTopologyAccessibility();
} // namespace Gui
