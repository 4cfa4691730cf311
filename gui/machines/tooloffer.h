// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/diagnostics/nodelog.h"

#include <functional>

namespace Gui
{
// A tool for inspecting a machine. It changes nothing on that machine.
struct ToolOffer {
    Core::Message title;
    QString whyNot; // empty: it can be opened
    std::function<void()> open;
    QString shortTitle = {}; // for the menu of its own machine or guest; empty: the title
};
} // namespace Gui
