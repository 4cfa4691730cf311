// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <functional>

// Handles Ctrl+C and termination requests from the system. Implemented per platform in
// endsignals_posix.cpp and endsignals_windows.cpp.
namespace Core
{
// The first signal only calls `handler` from the main event loop; the second terminates the program
// at once. Call once, after creating the QCoreApplication. On Windows this covers Ctrl+C, and a
// closed terminal, which leaves 5 s. Qt handles the message that asks a GUI program to quit.
void onEndSignal(std::function<void()> handler);
} // namespace Core
