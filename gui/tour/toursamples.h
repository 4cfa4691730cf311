// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/configuration/confpanel.h"

#include <QWidget>

// Dialogs that the tour fills with sample data, because the open cluster would not cause them.
namespace Gui::TourSamples
{
QWidget *discoveredClusterDialog(QWidget &window);
QWidget *hostKeyPrompt(QWidget &window);
QWidget *passwordPrompt(QWidget &window);
// Creates or removes a cluster.conf draft to compare. Nothing is activated.
void setDraft(ConfPanel &panel, bool drafted);
} // namespace Gui::TourSamples
