// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/output/guesttext.h"

namespace Ctl
{
using namespace Core;
using namespace Qt::StringLiterals;

Message guestStateText(const GuestView &guest)
{
    if (guest.isTemplate)
        return Message::tr("template");
    if (guest.isSuspended)
        return Message::tr("suspended by DRBD");
    switch (guest.state) {
    case GuestState::Running:
        return Message::tr("running");
    case GuestState::Stopped:
        return Message::tr("stopped");
    case GuestState::Paused:
        return Message::tr("paused");
    case GuestState::IoError:
        return Message::tr("I/O error");
    case GuestState::Unknown:
        break;
    }
    return Message::tr("unknown");
}

QString guestHaText(const GuestView &guest)
{
    if (guest.service)
        return word(*guest.service);
    return guest.highlyAvailable ? rendered(Message::tr("unknown")) : u"-"_s;
}

QString guestNodesText(const GuestView &guest)
{
    QStringList nodes;
    for (const NodeName &host : guest.hosts)
        nodes << host.text();
    return nodes.isEmpty() ? guest.home.text() : nodes.join(u',');
}
} // namespace Ctl
