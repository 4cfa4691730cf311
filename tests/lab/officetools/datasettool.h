// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "officetools/tools.h"

namespace Lab::Office
{
// The zfs command, on a pool that is not suspended.
Answer datasetTool(const Invocation &call);
} // namespace Lab::Office
