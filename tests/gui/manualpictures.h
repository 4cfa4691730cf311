// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/base/theme.h"

#include <QDir>

// Renders the manual's images in one language: one panel each, at its natural size and with few
// colours, to keep the files small. Regenerate them with `gui_pictures docs/manual manual`.
void paintManual(Gui::Theme &theme, const QDir &folder);
// Only the pictures of the emergency chapters: `gui_pictures docs/manual emergencies`.
void paintEmergencies(Gui::Theme &theme, const QDir &folder);
