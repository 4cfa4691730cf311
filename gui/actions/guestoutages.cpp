// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/actions/guestoutages.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/guests.h"
#include "core/plan/verbs.h"

#include <QCoreApplication>

#include <algorithm>

namespace Gui
{
namespace
{
struct OutageText {
    Q_DECLARE_TR_FUNCTIONS(Gui::GuestOutages)
};

constexpr qsizetype outagesListed = 4;
} // namespace

GuestOutages::GuestOutages(const Core::ActionPlan &plan, const Core::ClusterSnapshot &before)
{
    if (plan.verb && Core::isDrill(plan.verb->kind))
        return; // a drill measures its own outage, starting at the failure
    for (const Core::GuestView &guest : Core::guestsOf(before)) {
        const Core::GuestChangeKind change = plan.changes.guests.value(guest.id).kind;
        const bool interrupted
            = change == Core::GuestChangeKind::Stops || change == Core::GuestChangeKind::Restarts;
        if (interrupted && !guest.hosts.isEmpty())
            m_outages.append({guest.id, Core::longGuestName(guest.id, guest.name),
                              change == Core::GuestChangeKind::Restarts});
    }
}

void GuestOutages::observe(const Core::ClusterSnapshot &snapshot, std::chrono::milliseconds now)
{
    if (std::ranges::all_of(m_outages,
                            [](const Outage &entry) { return entry.duration.has_value(); }))
        return;
    const QList<Core::GuestView> guests = Core::guestsOf(snapshot);
    for (Outage &outage : m_outages) {
        const Core::GuestView *guest = Core::firstWith(guests, &Core::GuestView::id, outage.guest);
        const bool running = guest && !guest->hosts.isEmpty();
        if (!running && !outage.since)
            outage.since = now;
        else if (running && outage.since && !outage.duration)
            outage.duration = now - *outage.since;
    }
}

void GuestOutages::actionEnded()
{
    m_outages.removeIf([](const Outage &outage) { return !outage.since; });
}

QStringList GuestOutages::lines() const
{
    QStringList lines;
    std::chrono::milliseconds longest{0};
    int open = 0;
    for (const Outage &outage : m_outages) {
        if (outage.duration) {
            longest = std::max(longest, *outage.duration);
            lines << OutageText::tr("%1 was down for about %2.")
                         .arg(outage.name, Core::durationText(*outage.duration));
        } else if (outage.since && outage.restartPlanned) {
            ++open;
            lines << OutageText::tr("The restart of %1 is not confirmed.").arg(outage.name);
        }
    }
    if (lines.size() <= outagesListed)
        return lines;
    QStringList summary;
    if (const int back = int(lines.size()) - open; back > 0)
        summary << OutageText::tr("%n restart(s) completed. Longest outage: about %1.", nullptr,
                                  back)
                       .arg(Core::durationText(longest));
    if (open > 0)
        summary << OutageText::tr("%n restart(s) not confirmed.", nullptr, open);
    return summary;
}
} // namespace Gui
