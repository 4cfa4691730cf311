// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "fd.h"

#include <map>
#include <string>
#include <sys/types.h>
#include <vector>

namespace Lab
{

// A child that dies with the process that started it (PR_SET_PDEATHSIG), in its own process group.
struct Spawn {
    std::vector<std::string> argv; // the first is a path
    std::string folder{}; // working directory; empty: inherited
    std::map<std::string, std::string> environment{}; // added to the inherited one
    std::string logFile{}; // standard output and error; empty: inherited
    int input = -1; // standard input; -1: /dev/null
    int output = -1; // standard output; -1: the log
};

// Returns the process ID, or -1 with errno set.
pid_t spawn(const Spawn &what);
// The exit status and standard output of a finished process. The status is 127 if it could not be
// started, and 128 + n if signal n ended it.
struct Finished {
    int exit = 127;
    std::string out;
};
Finished runToEnd(Spawn what, const std::string &input = {});
int exitOf(int waitStatus);
// Searches PATH and the system folders for the program. Returns an empty string if it is not found.
std::string findProgram(const std::string &name);

} // namespace Lab
