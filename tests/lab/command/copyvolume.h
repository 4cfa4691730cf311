// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "shell.h"

#include <string>
#include <vector>

namespace Lab
{

// dd. A copy of a simulated device is a sparse file of its size, with a line "NAME MARK" at the
// start of each GiB. Without of= it prints these marks instead of the bytes, so that a checksum
// takes no time. Anything else goes to the real program. Returns the exit status.
int copyVolume(const Place &place, const std::vector<std::string> &words);

} // namespace Lab
