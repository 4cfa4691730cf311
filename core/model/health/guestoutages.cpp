// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/guestoutages.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/facts/membership.h"
#include "core/model/facts/powerproof.h"

#include <algorithm>

namespace Core
{
bool isInService(const GuestView &guest)
{
    return !guest.hosts.isEmpty() && !(guest.service && guest.service->nativeState == u"FAILED");
}

bool isBlockedByDisk(const GuestView &guest)
{
    return guest.state == GuestState::IoError || guest.isSuspended;
}

void GuestOutages::record(const ClusterSnapshot &snapshot, const QDateTime &at)
{
    record(guestsOf(snapshot), snapshot, at);
}

void GuestOutages::record(const QList<GuestView> &guests, const ClusterSnapshot &snapshot,
                          const QDateTime &at)
{
    for (const GuestView &guest : guests)
        updateOutage(guest, snapshot, at);
    if (!mostReliableHaStatus(snapshot))
        return;
    for (const int id : m_hosts.keys()) {
        if (std::ranges::binary_search(guests, id, {}, &GuestView::id))
            continue;
        m_hosts.remove(id); // the guest was deleted
        m_absent.remove(id);
    }
}

void GuestOutages::forgetEndedBefore(const QDateTime &time)
{
    m_ended.removeIf([&time](const GuestOutage &outage) { return outage.until < time; });
}

bool GuestOutages::countsAsOutage(const GuestView &guest, const ClusterSnapshot &snapshot) const
{
    if (shouldRun(guest))
        return true;
    if (m_scope != Scope::AllGuests || guest.highlyAvailable)
        return false;
    return isBlockedByDisk(guest) || m_absent.contains(guest.id)
        || !isMachineReachable(machineOf(snapshot, m_hosts.value(guest.id)));
}

void GuestOutages::updateOutage(const GuestView &guest, const ClusterSnapshot &snapshot,
                                const QDateTime &at)
{
    const bool isBlocked = m_scope == Scope::AllGuests && isBlockedByDisk(guest);
    if (isInService(guest) && !isBlocked) {
        end(guest, at);
        m_hosts[guest.id] = guest.hosts.first();
        return;
    }
    if (!countsAsOutage(guest, snapshot)) {
        if (m_scope == Scope::AllGuests)
            m_hosts.remove(guest.id); // stopped on purpose, so the loss of its node changes nothing
        m_absent.remove(guest.id);
        return;
    }
    const Machine &host = machineOf(snapshot, m_hosts.value(guest.id));
    if (host.name.isEmpty())
        return; // the guest was never seen running
    // If its node is unreachable, the outage starts at the last contact with that node.
    const QDateTime gone = isMachineReachable(host) ? at : host.contact.since.value_or(at);
    if (!m_absent.contains(guest.id))
        m_absent.insert(guest.id, {gone, host.name, guest.name, false});
    const bool isOff = m_scope == Scope::AllGuests && isConfirmedOff(host, snapshot);
    const bool hasFailed = !guest.hosts.isEmpty(); // see isInService()
    if (guest.state == GuestState::Stopped || hasFailed || isOff || isDroppedByPeer(host, snapshot))
        m_absent[guest.id].certain = true;
}

void GuestOutages::end(const GuestView &guest, const QDateTime &at)
{
    const auto absent = m_absent.constFind(guest.id);
    if (absent == m_absent.cend())
        return;
    if (absent->certain || absent->lastHost != guest.hosts.first())
        m_ended << GuestOutage{guest.id, absent->from, at, guest.name, absent->lastHost};
    m_absent.erase(absent);
}

QList<GuestOutage> GuestOutages::all() const
{
    QList<GuestOutage> outages = m_ended;
    for (auto absent = m_absent.cbegin(); absent != m_absent.cend(); ++absent) {
        if (absent->certain)
            outages << GuestOutage{absent.key(), absent->from, {}, absent->name, absent->lastHost};
    }
    std::ranges::stable_sort(
        outages, [](const GuestOutage &a, const GuestOutage &b) { return a.guest < b.guest; });
    return outages;
}
} // namespace Core
