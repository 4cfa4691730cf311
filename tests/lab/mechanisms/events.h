// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace Lab
{

class Simulation;

// Applies one event, given as words. Returns an error message if it is refused.
std::optional<std::string> applyEvent(Simulation &simulation,
                                      const std::vector<std::string> &words);
// Lists every event with its arguments, one per line.
std::string eventHelp();
std::vector<std::string> eventNames();

} // namespace Lab
