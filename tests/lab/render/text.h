// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <ctime>
#include <functional>
#include <string>
#include <vector>

namespace Lab
{

// The output and exit status of a command or, while `next` is set, its output so far. The caller
// calls `next` repeatedly until it is unset: with an empty string while the command is waiting, or
// with an input line if it has a prompt.
struct Answer {
    int exit = 0;
    std::string out;
    std::string err;
    std::function<Answer(const std::string &line)> next = {};
    std::string prompt = {}; // shown on a terminal only
    // Called with the reason when the calling process is interrupted. If unset, the process exits.
    std::function<void(const std::string &why)> interrupt = {};
};

// Returns an answer that prints `outputText` now and continues with `then` once the condition
// holds.
Answer continueWhen(std::function<bool()> so, std::function<Answer()> then,
                    std::string outputText = {});

// Formats like printf.
[[gnu::format(printf, 1, 2)]] std::string stringPrintf(const char *format, ...);
// Formats a time as "Sun Nov 22 23:20:00 2026", without a line break.
std::string ctimeText(std::time_t time);
// "2026-11-22 23:20:00", as cman_tool prints it.
std::string formatJoinTime(std::time_t time);
// Appends to a list that is separated by commas.
void appendItem(std::string &list, const std::string &item);
bool has(const std::vector<std::string> &arguments, const std::string &option);
// Returns the argument after the option, or an empty string.
std::string valueOf(const std::vector<std::string> &arguments, const std::string &option);
std::vector<std::string> splitAt(const std::string &text, char separator);

} // namespace Lab
