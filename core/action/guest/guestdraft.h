// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/action/steps/guestplan.h"
#include "core/action/steps/plandraft.h"

namespace Core
{
// A plan for one guest. Internal to the guest and service planners.
struct GuestDraft : PlanDraft {
    GuestView guest;

    QString name() const { return guestName(guest); }
    bool isContainer() const { return Core::isContainer(guest.id, snapshot); }
    NodeName node() const { return guest.hosts.isEmpty() ? guest.home : guest.hosts.constFirst(); }
    void requireTypedGuestId(bool reason = false)
    {
        requireTypedName(QString::number(guest.id), reason);
    }
    // Call only for a guest that has an HA service.
    ServiceState state() const { return guest.service->state; }
    NodeName owner() const { return guest.service->owner.value_or(NodeName()); }
};

// Formats the title with the guest's and the target's names. Blocked if the guest does not exist.
GuestDraft guestDraft(const Verb &verb, const ClusterSnapshot &snapshot, const char *title);
// Checks the copy of the data on which the guest would start. Call this after setting the plan's
// confirmation, since starting on an old copy requires an administrator.
void checkStart(GuestDraft &draft, const NodeName &on);
// Before a start, adds steps that confirm with two more BMC readings that each node assumed to be
// powered off is still off.
void addPowerOffChecks(GuestDraft &draft);
} // namespace Core
