// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/provider/provider.h"

namespace Core
{
// Reads the settings of cman, fenced and qdiskd that differ from the local copy of cluster.conf.
Probe cmanStartupProbe(const MachineContext &context, const QString &file);
} // namespace Core
