// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "fd.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace Lab
{

// A message on the control socket is a list of byte strings: a count, then the length and bytes of
// each string. Numbers are 32 bits in host byte order, since the socket is local. A reply has three
// strings: exit status, standard output and standard error. If the command is still running it has
// two more: the job to resume, and the prompt for the input line that it is waiting for.
struct Reply {
    int exit = 0;
    std::string out;
    std::string err;
    std::string job = {};
    std::string prompt = {};
};
std::vector<std::string> words(const Reply &reply);

std::string encode(const std::vector<std::string> &words);
// Removes one complete list from the front of the buffer. Returns nullopt while the list is
// incomplete, and sets `broken` if the buffer is malformed.
std::optional<std::vector<std::string>> takeWords(std::string &buffer, bool &broken);

// Binds or connects a Unix socket by folder and short name, which avoids the limit on the path
// length. On failure, returns an invalid descriptor and sets errno.
Fd listenIn(const std::string &folder, const std::string &name);
Fd connectIn(const std::string &folder, const std::string &name);

// Sends a request to the supervisor of the lab in `folder` and waits for the reply. Returns nullopt
// if no supervisor responds.
std::optional<Reply> ask(const std::string &folder, const std::vector<std::string> &words);

} // namespace Lab
