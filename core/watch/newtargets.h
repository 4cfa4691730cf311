// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/watch/outbox.h"
#include "core/watch/target.h"

namespace Watch
{
// Queues the open incidents, and the alerts that have reached nobody, for each target that could
// not receive them in the previous run: its name or destination is new, or it took only critical
// alerts.
// The outbox of release 1.0 does not list its targets. They are then taken from `namesInStatus`,
// and without that list no target counts as new.
void catchUpNewTargets(Outbox &outbox, const QList<NamedTarget> &targets, const QList<Alert> &open,
                       const std::optional<QStringList> &namesInStatus);
} // namespace Watch
