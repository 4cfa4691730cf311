// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

namespace Lab
{

struct Place {
    std::string folder; // the lab's folder
    std::string machine; // the machine that runs the command
};

// sshd runs this for each session. It executes the requested command in a clean environment, in the
// machine's folder. The command dies with the session. Returns only on failure.
int shell(const Place &place);

} // namespace Lab
