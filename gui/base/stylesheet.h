// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/theme.h"

namespace Gui
{
// Builds the application's style sheet from the colours and font sizes of a theme.
QString styleSheet(const Theme &theme);
} // namespace Gui
