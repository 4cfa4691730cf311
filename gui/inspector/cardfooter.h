// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/inspector/cardfacts.h"

namespace Gui
{
// Sets the pools, the watchdog and the power state of a machine's card.
void fillCardFooter(CardFacts &facts, const Core::Machine &machine,
                    const Core::ClusterSnapshot &snapshot, const ClusterSource &source);
} // namespace Gui
