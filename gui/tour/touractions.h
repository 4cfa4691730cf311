// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "gui/window/mainwindow.h"

// What the tour shows of actions: real plans of the open cluster, and made-up runs of them. Nothing
// is confirmed and nothing is sent.
namespace Gui::TourActions
{
enum class Kind { Safe, Blocked, Typed };
// The first plan of the kind that the cluster's resources have; null: there is none.
QWidget *plan(MainWindow &window, Kind kind);

enum class Moment { Running, Done, NotConfirmed };
QWidget *run(MainWindow &window, Moment moment);
// The task strip with an unconfirmed action and a running one.
QWidget *tasks(MainWindow &window);
} // namespace Gui::TourActions
