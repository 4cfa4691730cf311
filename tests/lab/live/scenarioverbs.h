// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <string>

namespace Lab
{

// `binome-lab scenarios`: each name with its title.
int listScenarios();

// `binome-lab run NAME`: runs a built-in scenario, or a file that ends in ".scenario", and prints
// its log. Returns 0 if it passes, 1 if it fails, and 64 if there is no such scenario.
int runVirtually(const std::string &name, std::uint64_t seed);
int runLive(const std::string &name, const std::string &folder);
// `binome-lab facts`: prints the facts that scenario conditions are matched against.
int printFacts(const std::string &folder);

} // namespace Lab
