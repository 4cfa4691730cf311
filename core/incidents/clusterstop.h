// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/incidents/incidentconditions.h"

namespace Core
{
// Follows the whole cluster from a stop until both nodes have joined again.
class ClusterStop
{
public:
    // Evidence, other than the cluster's state, that a user is stopping the cluster.
    enum class Intent : quint8 {
        None,
        Requested,
        Failed // the stop or the start has just ended halfway
    };

    void update(const ClusterView &view, Intent intent, const QDateTime &now);
    void resume(const QDateTime &now); // continues a stop that an earlier session observed

    // The stop was orderly, and neither it nor the start is overdue.
    bool isPlanned(const QDateTime &now) const { return m_isStopped && now < m_deadline; }
    // After an unplanned outage of both nodes, one has booted and the other may still do so.
    bool isBooting(const QDateTime &now) const { return now < m_bootDeadline; }

    // Whether the condition is a normal part of stopping or starting.
    static bool involves(const IncidentCondition &condition);
    static IncidentCondition condition(); // the condition of the planned incident

private:
    void followBoot(const ClusterView &view, const QDateTime &now);

    bool m_isStopped = false;
    QDateTime m_deadline;
    qsizetype m_activity = 0; // changes whenever the stop or start makes progress
    QDateTime m_unreachableSince;
    QDateTime m_reachableSince;
    QDateTime m_bootDeadline;
};
} // namespace Core
