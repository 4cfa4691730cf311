// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/guests.h"
#include "core/model/health/problem.h"

namespace Core
{
// Whether the guest runs on no reachable node, and was running on `node` at the last contact.
bool wasLastSeenOn(const Machine &node, const GuestView &guest);
// A member that has lost SSH and the cluster link of the same network has lost its users too.
void addNetworkLosses(Problems &problems, const QList<GuestView> &guests,
                      const ClusterSnapshot &snapshot);

// Makes the banner and the Service verdict of a lost node count its guests outside HA too.
void countGuestsOfLostNodes(Problems &problems, const QList<GuestView> &guests,
                            const ClusterSnapshot &snapshot);
} // namespace Core
