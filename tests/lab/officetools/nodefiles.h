// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "office/host.h"
#include "render/files.h"

namespace Lab::Office
{
Files filesOf(Host host);
Files hardwareFiles(Host host); // memory and processors
std::string replicationStateFile(Host host);
} // namespace Lab::Office
