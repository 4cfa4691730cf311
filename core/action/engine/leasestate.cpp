// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/engine/leasestate.h"

#include <algorithm>
#include <utility>

namespace Core
{
namespace
{
// The margin gives a command time to reach its node before the lease expires there.
constexpr std::chrono::milliseconds leaseTrustPeriod = leaseDuration - std::chrono::seconds(15);
} // namespace

LeaseState::LeaseState(std::shared_ptr<const Clock> clock)
    : m_clock(std::move(clock)), m_lastAttempt(now())
{
}

LeaseState::Moment LeaseState::now() const
{
    return {.steady = m_clock->elapsed(), .calendar = m_clock->now()};
}

bool LeaseState::isRecent(const Moment &moment) const
{
    const Moment current = now();
    const std::chrono::milliseconds calendarAge(moment.calendar.msecsTo(current.calendar));
    return current.steady - moment.steady < leaseTrustPeriod
        && std::chrono::abs(calendarAge) < leaseTrustPeriod;
}

bool LeaseState::wasSuspended() const
{
    return !m_grantedAt.isEmpty() && !isRecent(m_lastAttempt);
}

void LeaseState::addNode(const NodeName &node)
{
    const std::lock_guard lock(m_mutex);
    m_nodes << node;
}

QList<NodeName> LeaseState::takeNodes()
{
    const std::lock_guard lock(m_mutex);
    return std::exchange(m_nodes, {});
}

LeaseState::Renewal LeaseState::beginRenewal()
{
    const std::lock_guard lock(m_mutex);
    if (wasSuspended())
        m_inDoubt = true;
    m_lastAttempt = now();
    // Renewing the remaining nodes after a loss would only block the new holder.
    if (!m_lostOn.isEmpty())
        return {.startedAt = m_lastAttempt};
    // While the lease is in doubt, restoring it would hide that another console may have rebooted
    // the node.
    return {.nodes = m_nodes,
            .request = m_inDoubt ? LeaseRequest::Renew : LeaseRequest::RenewOrRestore,
            .startedAt = m_lastAttempt};
}

void LeaseState::record(const NodeName &node, const LeaseReply &reply, const Moment &requestedAt)
{
    const std::lock_guard lock(m_mutex);
    if (reply.kind == LeaseReply::Kind::Granted) {
        m_grantedAt.insert(node, requestedAt);
        if (isRecent(requestedAt))
            m_inDoubt = false;
    }
    // A node that never granted the lease can report a holder from before this action.
    const bool lost = reply.kind == LeaseReply::Kind::Lost && m_grantedAt.contains(node);
    if (lost && m_lostTo.isEmpty()) {
        m_lostOn = node;
        m_lostTo = reply.owner;
    }
}

bool LeaseState::isValid() const
{
    const std::lock_guard lock(m_mutex);
    return std::any_of(m_grantedAt.cbegin(), m_grantedAt.cend(),
                       [this](const Moment &granted) { return isRecent(granted); });
}

std::optional<Error> LeaseState::leaseLostError() const
{
    const std::lock_guard lock(m_mutex);
    if (m_lostOn.isEmpty())
        return std::nullopt;
    if (m_lostTo.isEmpty())
        return Error{
            ErrorKind::Refused,
            Message::tr("Binôme stopped the action because another instance or an administrator "
                        "removed its lock on %1. Check the cluster before you continue.",
                        {m_lostOn.text()})};
    return Error{ErrorKind::Refused,
                 Message::tr("Binôme stopped the action because %1 took over the action lock on "
                             "%2. Check the cluster before you continue.",
                             {m_lostTo, m_lostOn.text()})};
}

bool LeaseState::isInDoubt() const
{
    const std::lock_guard lock(m_mutex);
    // The system may have been suspended since the last renewal started.
    return m_inDoubt || wasSuspended();
}
} // namespace Core
