// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

// The QCustomPlot 2.1 header uses foreach in two templates, but this project sets QT_NO_FOREACH.
// Define it as a range-based for loop while the header is included.
#ifdef QT_NO_FOREACH
// NOLINTNEXTLINE(bugprone-macro-parentheses): a loop has none there
#define foreach(variable, container) for (variable : container)
#endif
#include <qcustomplot.h>
#ifdef QT_NO_FOREACH
#undef foreach
#endif
