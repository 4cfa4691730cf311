// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/clustersnapshot.h"

#include <chrono>
#include <functional>

namespace Core
{
// Listing ZFS volumes is too expensive for frequent polling. This requests a listing from both
// nodes when other facts show that the last one is outdated. Times are by Clock::elapsed().
class ReplicaWatch
{
public:
    using Poll = std::function<void(const NodeName &node, const ProbeId &probe)>;
    explicit ReplicaWatch(Poll poll) : m_poll(std::move(poll)) { }

    void tick(const ClusterSnapshot &snapshot, std::chrono::milliseconds now);
    // Does nothing on a cluster without replication jobs.
    void readNow(const ClusterSnapshot &snapshot, std::chrono::milliseconds now);

private:
    Poll m_poll;
    std::optional<size_t> m_layout; // a hash of the facts that the last listing was made under
    QList<int> m_unconfirmedGuests;
    std::chrono::milliseconds m_nextCheck{0};
    std::chrono::milliseconds m_readAt{0};
    std::chrono::milliseconds m_retryDelay{0};
};
} // namespace Core
