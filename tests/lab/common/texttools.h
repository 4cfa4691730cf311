// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <array>
#include <string_view>

namespace Lab
{
// The only programs of the workstation that setup can run on a simulated machine. None of them
// sends traffic or configures anything, and each is started through guardedTool().
inline constexpr std::array<std::string_view, 31> textTools{
    "awk",  "base64", "cat",     "chmod",     "cut",   "flock",    "grep",     "head",
    "kill", "ls",     "mkdir",   "mktemp",    "mv",    "perl",     "readlink", "rm",
    "sed",  "setsid", "sh",      "sha256sum", "sleep", "sort",     "sync",     "tail",
    "tee",  "test",   "timeout", "tr",        "true",  "truncate", "wc"};
} // namespace Lab
