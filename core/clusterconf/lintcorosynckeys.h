// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/clusterconf/corosyncsheet.h"

namespace Core
{
// Warns about what corosync accepts without a word, and then ignores or misreads.
void checkIgnoredSettings(CorosyncSheet &sheet);
} // namespace Core
