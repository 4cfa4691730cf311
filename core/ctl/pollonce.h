// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/session/session.h"

#include <functional>

namespace Ctl
{
// Polls the cluster until every probe has returned, then returns the exit code from `report`.
// `report` is not called if there is no such cluster or no node is reachable.
int pollOnce(const QString &cluster, const char *commandName,
             const std::function<int(Core::Session &session)> &report);
// The same, but also queries the BMCs, and calls `report` even if no node is reachable.
int pollWithBmcs(const QString &cluster, const char *commandName,
                 const std::function<int(Core::Session &session)> &report);

// Prints the errors and returns the exit code unless a node is reachable.
std::optional<int> refuseUnreachable(const Core::ClusterSnapshot &snapshot);
// Prints an error and returns the exit code unless the cluster runs Proxmox VE 4 to 9.
std::optional<int> refuseOtherStacks(const Core::ClusterSnapshot &snapshot);
} // namespace Ctl
