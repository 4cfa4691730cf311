// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/commandline.h"

namespace Ctl
{
// Contacts no machine. The JSON keys are a public interface; see binomectl-cluster(1).
int listDrills(const CommandLine &line);
} // namespace Ctl
