// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/setup/stage.h"

namespace Core
{
// Rebuilds a reinstalled Debian node from the survivor, in four plans: prepare and join, test
// fencing, copy the data, admit. The survivor's guests keep running.
Stage replaceNodeStage();
} // namespace Core
