// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/theme.h"

#include <QDir>

// Renders the configuration panel with lint results, as PNGs named conf-*-ENDING.
void paintConfiguration(Gui::Theme &theme, const QDir &folder, const QString &ending);
