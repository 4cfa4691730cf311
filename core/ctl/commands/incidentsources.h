// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/config/clusterprofile.h"

// The parts of `binomectl incidents` that connect to other machines. Each returns an exit code, and
// has reported any failure.
namespace Ctl
{
// Polls the cluster once, and stores the incidents found in its state and the nodes' logs.
int readIncidentsFromCluster(const Core::ClusterProfile &profile);
// One complete exchange with the profile's watcher. `hostKeys`: fingerprints to accept.
int exchangeWithWatcher(const Core::ClusterProfile &profile, const QStringList &hostKeys = {});
// The watcher's side: answers the request on standard input.
int serveExchangeRequest(const QString &cluster);
} // namespace Ctl
