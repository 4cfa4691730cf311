// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/commandline.h"

namespace Ctl
{
// The JSON keys are a public interface; see binomectl-cluster(1).
int listUpdates(const CommandLine &line);
} // namespace Ctl
