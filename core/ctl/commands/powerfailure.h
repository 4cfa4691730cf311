// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/subcommand.h"

#include <QStringList>

namespace Ctl
{
Form powerFailureForm(); // of the cluster command
} // namespace Ctl
