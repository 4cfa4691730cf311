// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/unreplicatedwrites.h"
#include "core/model/health/strandedguest.h"

namespace Core
{
// Follows the last writes of ZFS guests that are stopped away from their best volumes. No failover
// restarts them, so ReplicaRestarts does not see what they lose.
class StrandedWrites
{
public:
    struct News {
        QList<ObservedLoss> losses;
        QList<StrandedGuest> returned; // to their holder, with the writes that it had
    };
    News observe(const ClusterView &view);

private:
    QMap<int, StrandedGuest> m_guests; // as last seen
};
} // namespace Core
