// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/commandline.h"

namespace Ctl
{
Form restoreNodeForm();
QList<Option> restoreNodeOptions(); // besides the action options
} // namespace Ctl
