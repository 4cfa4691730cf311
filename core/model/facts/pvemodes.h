// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/names.h"
#include "core/model/health/finding.h"

// Determines when a Proxmox VE node entered maintenance mode, or when HA was disarmed. No file
// records these times; the node that is HA master at the time logs them in its systemd journal.
namespace Core
{
struct PveModeChange {
    qint64 at = 0; // seconds since the epoch
    NodeName node; // the node in maintenance; empty if HA was disarmed or armed
    bool on = false;
    friend bool operator==(const PveModeChange &, const PveModeChange &) = default;
};

struct PveModeChanges {
    QList<PveModeChange> list;
    friend bool operator==(const PveModeChanges &, const PveModeChanges &) = default;
};

// `turns` are the changes logged by all nodes, in any order. Returns nullopt if the start was not
// logged.
std::optional<Since> modeSince(const NodeName &node, PveModeChanges turns);
} // namespace Core
