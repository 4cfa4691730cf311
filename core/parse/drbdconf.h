// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/drbdconfig.h"

#include <QByteArrayView>

namespace Core
{
// Parses DRBD's configuration in the syntax of 8.3 and 8.4 (drbd.conf(5)). With several files, each
// follows a line "#binome-file PATH". The first is drbdadm's main file, and "include" selects the
// others by pattern, each once. A ParseFailed error gives the line (in the whole text), the column
// and what was expected. The presence of a shared secret is recorded, never its value.
Expected<DrbdConfig> parseDrbdConf(QByteArrayView text);
} // namespace Core
