// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentrecord.h"
#include "core/model/health/clusterview.h"

// Guests that restarted on a ZFS replica, and so lost the writes since the last replication.
namespace Core
{
// The age of the replica when the guest went down, or nullopt if it did not restart on a replica.
std::optional<std::chrono::milliseconds> dataAgeOf(const IncidentOutage &outage);
// Sets the record's data loss if any of its outages ended on a replica.
void noteReplicaRestarts(IncidentRecord &record);
// The age of the data that guests restarted on, without advice. Empty if no age is known.
Message replicaRestartsText(const IncidentRecord &record);
// Adds that the lost writes may still be on the old node.
Message withNewerWritesHint(const Message &loss);
// The latest record with such an outage, or null. `records` has the latest first.
const IncidentRecord *lastReplicaFailover(const QList<IncidentRecord> &records);

// Remembers the replicas of the guests that are down, while their node is out of the cluster.
class ReplicaRestarts
{
public:
    void recordGuestDown(int guest, const NodeName &host);
    void observe(const ClusterView &view);
    // Call when the guest runs again. Returns an invalid time unless it runs on its replica.
    QDateTime takeReplicaTime(const GuestView &guest, const ClusterSnapshot &snapshot);

private:
    struct DownGuest {
        NodeName host;
        std::optional<QDateTime> replicaAt = {};
        bool wasElsewhere = false; // its configuration was on the other node meanwhile
    };
    QMap<int, DownGuest> m_down;
};
} // namespace Core
