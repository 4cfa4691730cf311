// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

// The name of the local user, implemented per platform (username_posix.cpp, _windows.cpp).
namespace Core
{
// From the environment, else from the system, as timers and services have no USER. Any thread.
QString userName();
} // namespace Core
