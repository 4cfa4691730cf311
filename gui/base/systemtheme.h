// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFont>

namespace Gui
{
// Whether the desktop theme is dark. The first call must precede setting the application's palette:
// on Linux, Qt 6.4 exposes the theme only through the initial palette and reports no changes. Main
// thread.
bool systemIsDark();

// The size of the interface font until the user enlarges it. The theme's fonts correspond to it.
qreal standardFontPoints();

// The system's terminal font, for command output. Main thread.
QFont fixedFont();
} // namespace Gui
