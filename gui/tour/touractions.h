// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/window/mainwindow.h"

// The actions shown in the tour: real plans for the open cluster, with fake runs. Nothing is
// confirmed and nothing is sent.
namespace Gui::TourActions
{
enum class Kind { Safe, Blocked, Typed };
// Opens the first plan of that kind for the cluster's resources; null if there is none.
QWidget *plan(MainWindow &window, Kind kind);

enum class Moment { Running, Done, NotConfirmed };
QWidget *run(MainWindow &window, Moment moment);
// The task strip with an unconfirmed action and a running one.
QWidget *tasks(MainWindow &window);
} // namespace Gui::TourActions
