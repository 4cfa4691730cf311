// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/theme.h"

namespace Gui
{
// The application's style sheet from one theme's colours.
QString styleSheet(const Tokens &tokens);
} // namespace Gui
