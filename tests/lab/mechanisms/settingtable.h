// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "world.h"

#include <optional>
#include <string>

namespace Lab
{

// `set KEY VALUE`: changes a setting at run time, for a test or a trainer. Times are in
// milliseconds. Returns an error message if the change is refused.
std::optional<std::string> changeSetting(World &world, const std::string &key,
                                         const std::string &value);
std::string settingHelp();

} // namespace Lab
