// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/theme.h"

#include <QDir>

// Renders each state of the action dialog into a folder, as images named NAME-ENDING.
void paintActions(Gui::Theme &theme, const QDir &folder, const QString &ending);
