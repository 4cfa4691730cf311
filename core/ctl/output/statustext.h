// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/collect/snapshotstore.h"

namespace Ctl
{
// The status as translated text: the current activity, the three verdicts with their reasons, one
// line per machine, and the findings.
QString statusText(const Core::SnapshotStore &store, const QDateTime &at);
QString powerText(Core::PowerState state); // "power on"
} // namespace Ctl
