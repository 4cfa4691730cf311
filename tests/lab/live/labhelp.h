// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <vector>

namespace Lab
{

// The shell completion reads the commands, options and events from this text.
std::string labHelp();
std::vector<std::string> labOptionNames();
std::vector<std::string> labCommandNames(); // includes the events, for which `do` is optional
// "; did you mean X?" if `word` is probably a misspelling of a candidate, and else empty.
std::string spellingHint(const std::string &word, const std::vector<std::string> &candidates);

std::vector<std::string> allEventNames(); // of both clusters
} // namespace Lab
