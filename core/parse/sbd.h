// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/sbd.h"

namespace Core
{
// The output of resources/node/sbd-status.sh.
Expected<SbdStatus> parseSbdStatus(QByteArrayView text);
} // namespace Core
