// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/memorycheck.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/prediction/nodeprovisions.h"

namespace Core
{
namespace
{
constexpr Bytes defaultGuestMemory{512LL * 1024 * 1024}; // the default in qm.conf(5)
} // namespace

Bytes memoryNeededBy(const QList<int> &guests, const Machine &node, const GuestStorage &files,
                     GuestArrival arrival)
{
    Bytes needed;
    for (const int guest : guests) {
        const GuestSettings settings = arrival == GuestArrival::Start
            ? startupOf(guest, files).settings
            : files.settings.value(guest);
        const Bytes configured = settings.memory.value_or(defaultGuestMemory);
        needed.value += containerMemoryOf(guest, node).value_or(configured).value;
    }
    return needed;
}

Consequence checkMemoryForGuests(const QList<GuestView> &guests, const NodeName &to,
                                 const ClusterSnapshot &snapshot, const GuestStorage *files)
{
    const Machine &machine = machineOf(snapshot, to);
    const Capacity *there = freshFact(machine, machine.capacity);
    QList<EvidenceRef> evidence{machine.capacity.evidence};
    const auto line = [&](VerdictState state, const char *text, const QList<Argument> &arguments) {
        return Consequence{state, message(text, arguments), QStringLiteral("rule 20"), evidence};
    };
    const char *const unknown = QT_TRANSLATE_NOOP("Core", "free memory on %1 could not be checked");
    if (!there)
        return line(VerdictState::Unknown, unknown, {to.text()});
    if (files) {
        QList<int> ids;
        for (const GuestView &guest : guests)
            ids << guest.id;
        const Bytes needed = memoryNeededBy(ids, machine, *files);
        return needed <= there->freeMemory
            ? line(VerdictState::Ok,
                   QT_TRANSLATE_NOOP("Core", "%1 has enough memory for these guests"), {to.text()})
            : line(VerdictState::Warning,
                   QT_TRANSLATE_NOOP("Core", "%1 has %2 of free memory; %3 required"),
                   {to.text(), there->freeMemory, needed});
    }
    // Per-guest memory is unknown, so the other node's total usage is the upper bound.
    for (const Machine &other : snapshot.machines) {
        const Capacity used = other.capacity.value.value_or(Capacity());
        if (other.name == to || !used.usedMemory)
            continue;
        evidence << other.capacity.evidence;
        return *used.usedMemory <= there->freeMemory
            ? line(VerdictState::Ok,
                   QT_TRANSLATE_NOOP("Core", "%1 has enough memory for the load of %2"),
                   {to.text(), other.name.text()})
            : line(VerdictState::Unknown,
                   QT_TRANSLATE_NOOP("Core",
                                     "%1 may not have enough memory for the VMs: %2 is free, and "
                                     "%4 is in use on %3"),
                   {to.text(), there->freeMemory, other.name.text(), *used.usedMemory});
    }
    return line(VerdictState::Unknown, unknown, {to.text()});
}
} // namespace Core
