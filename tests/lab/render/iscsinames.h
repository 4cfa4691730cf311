// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "mechanisms/world.h"

#include <string>

namespace Lab
{

// The name under which a node logs in to the quorum server.
std::string initiator(const Node &node);

} // namespace Lab
