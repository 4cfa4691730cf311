// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/ctl/subcommand.h"

#include <QStringList>

namespace Ctl
{
inline constexpr Option newDiskOption{
    "--new-disk", "NODE:DEVICE", QT_TRANSLATE_NOOP("Core", "The blank disk that gets the copy.")};

Subcommand setupSubcommand();
} // namespace Ctl
