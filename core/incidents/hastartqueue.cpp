// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/hastartqueue.h"

#include "core/incidents/guestrecovery.h"

#include <algorithm>
#include <iterator>
#include <optional>

namespace Core
{
namespace
{
bool reportsMissingNode(const IncidentCondition &condition)
{
    const IncidentFamily family = familyOf(condition.type);
    return family == IncidentFamily::Membership || family == IncidentFamily::Unreachable;
}

// Such a guest was not stopped by the loss of the node, so it does not wait for its return.
bool isOnSurvivor(const GuestView *guest, const QList<IncidentCondition> &missingNodes)
{
    return guest && !guest->home.isEmpty()
        && std::ranges::none_of(missingNodes, [guest](const IncidentCondition &condition) {
               return condition.type != IncidentType::NodeFailure
                   || condition.subject == guest->home.text();
           });
}

// A guest in the failed state, or with a disk error, is not waiting.
bool reportsUnstartedGuest(const IncidentCondition &condition)
{
    return condition.type == IncidentType::GuestFailure && condition.mayBeSideEffect;
}
} // namespace

void HaStartQueue::update(const ClusterView &view, const QList<IncidentCondition> &conditions,
                          const QDateTime &now)
{
    QList<IncidentCondition> missing;
    std::ranges::copy_if(conditions, std::back_inserter(missing), reportsMissingNode);
    if (!missing.isEmpty()) {
        m_nodeMissingAt = now;
        m_seenRunning.removeIf([&](int id) { return !isOnSurvivor(guestOf(view, id), missing); });
        m_waiting.clear();
        return;
    }
    std::optional<Wait> longestEnded;
    for (const GuestView &guest : view.guests) {
        if (!shouldRun(guest))
            m_waiting.remove(guest.id);
        if (guest.hosts.isEmpty())
            continue;
        m_seenRunning << guest.id;
        if (!m_waiting.contains(guest.id))
            continue;
        if (const Wait ended = m_waiting.take(guest.id);
            !longestEnded || ended.since < longestEnded->since)
            longestEnded = ended;
    }
    if (longestEnded)
        extendAfterStart(*longestEnded, now);
    for (const IncidentCondition &condition : conditions) {
        if (!reportsUnstartedGuest(condition) || m_waiting.contains(condition.guest))
            continue;
        if (!condition.isHaGuest && m_seenRunning.contains(condition.guest))
            continue; // nothing will restart it
        Wait wait{.since = now, .deadline = now};
        if (m_nodeMissingAt.isValid() && !m_seenRunning.contains(condition.guest))
            wait.deadline = condition.isHaGuest
                ? firstStartDeadline(m_nodeMissingAt, kindOf(*view.snapshot))
                : nextStartDeadline(m_nodeMissingAt);
        m_waiting.insert(condition.guest, wait);
    }
}

// A guest that began to wait much later was not ahead in the queue. If its start counted, a guest
// that keeps crashing would hide the others forever.
void HaStartQueue::extendAfterStart(const Wait &started, const QDateTime &now)
{
    for (Wait &wait : m_waiting) {
        if (started.since <= nextStartDeadline(wait.since))
            wait.deadline = std::max(wait.deadline, nextStartDeadline(now));
    }
}

bool HaStartQueue::explains(const IncidentCondition &condition, const QDateTime &now) const
{
    const auto wait = m_waiting.constFind(condition.guest);
    return reportsUnstartedGuest(condition) && wait != m_waiting.cend() && now < wait->deadline;
}
} // namespace Core
