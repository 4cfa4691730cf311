// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/guesthomes.h"

namespace Core
{
void GuestHomes::change(int guest, const GuestHome &home)
{
    m_homes[guest] = m_changes[guest] = home;
}

void GuestHomes::record(const QList<GuestView> &guests, const QDateTime &at)
{
    for (const GuestView &guest : guests) {
        if (guest.hosts.size() != 1 || !guest.movingTo.isEmpty())
            continue;
        const NodeName host = guest.hosts.first();
        const GuestHome home = m_homes.value(guest.id, {host, {}, at});
        if (home.now != host)
            change(guest.id, {home.node, host, at});
        else if (home.isAway() && home.since.addSecs(std::chrono::seconds(settled).count()) <= at)
            change(guest.id, {host, host, home.since});
    }
}

void GuestHomes::restoreStored(const QMap<int, GuestHome> &known)
{
    for (auto was = known.cbegin(); was != known.cend(); ++was) {
        const GuestHome seen = m_homes.value(was.key());
        m_homes[was.key()] = *was;
        m_changes.remove(was.key());
        if (!seen.now.isEmpty() && seen.now != was->now)
            change(was.key(), {was->node, seen.now, seen.since});
    }
}
} // namespace Core
