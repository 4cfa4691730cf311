// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/model/facts/corosync.h"

#include <QByteArrayView>

namespace Core
{
// Reads corosync's log messages, oldest first. Lines that are not about the membership are ignored.
Expected<CorosyncDepartures> parseCorosyncDepartures(QByteArrayView text);
} // namespace Core
