// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/tables/guestmodel.h"

#include "gui/base/words.h"
#include "gui/inspector/cardfacts.h"
#include "gui/inspector/otherresourcefacts.h"

#include <QHash>

namespace Gui
{
namespace
{
QHash<int, Core::Bytes> memoryByGuest(const ClusterView &view)
{
    QHash<int, Core::Bytes> sizes;
    for (const Core::Machine &machine : view.snapshot->machines) {
        if (!machine.vms.value)
            continue;
        for (const Core::Vm &vm : *machine.vms.value) {
            if (vm.memory.value > 0 && !sizes.contains(vm.id))
                sizes.insert(vm.id, vm.memory);
        }
    }
    return sizes;
}

Cell memoryCell(Core::Bytes size)
{
    if (size.value == 0)
        return {.number = true};
    return {.text = Core::sizeText(size), .number = true, .order = qlonglong(size.value)};
}

QString haText(const Core::GuestView &guest)
{
    if (!guest.highlyAvailable)
        return GuestModel::tr("not under HA");
    if (!guest.service)
        return GuestModel::tr("configured");
    const QString word = Core::word(*guest.service);
    return guest.service->frozen ? GuestModel::tr("%1, frozen").arg(word) : word;
}

Cell haSinceCell(const Core::GuestView &guest, const QDate &today)
{
    if (!guest.service || !guest.service->since)
        return {};
    const QDateTime &at = *guest.service->since;
    return {.text = at.toLocalTime().date() == today ? Words::clock(at) : Words::moment(at),
            .order = at.toMSecsSinceEpoch()};
}
} // namespace

QStringList GuestModel::headings() const
{
    return {tr("ID"),       tr("Name"),           tr("State"), tr("Usual node"),
            tr("HA state"), tr("Last HA change"), tr("Memory")};
}

QVariant GuestModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (section == UsualNode && orientation == Qt::Horizontal && role == Qt::ToolTipRole)
        return tr("The node where the guest was first detected, or the last node where it ran for "
                  "a full week");
    return RowModel::headerData(section, orientation, role);
}

void GuestModel::show(const ClusterView &view, const ClusterSource &source)
{
    const QHash<int, Core::Bytes> memory = memoryByGuest(view);
    const QDate today = source.now().toLocalTime().date();
    QList<Row> rows;
    for (const Core::GuestView &guest : view.guests) {
        rows << Row{
            QString::number(guest.id),
            guestSubject(guest.id),
            {{Core::shortGuestName(guest.id, guest.name), Tone::Neutral, false, true, guest.id},
             plainCell(guest.name.text()),
             {guestWord(guest), guestTone(guest), true, false, {}},
             plainCell(view.homes.value(guest.id, {guest.home, {}, {}}).node.text()),
             plainCell(haText(guest)),
             haSinceCell(guest, today),
             memoryCell(memory.value(guest.id))}};
    }
    for (const Core::OtherResource &other : Core::otherResources(*view.snapshot)) {
        const InspectorFacts facts = otherResourceFacts(other);
        rows << Row{QString::number(other.number),
                    guestSubject(other.number),
                    {{other.name, Tone::Neutral, false, true, other.number},
                     plainCell(facts.note),
                     {facts.badge, facts.tone, true, false, {}},
                     {},
                     {},
                     {},
                     memoryCell({})}};
    }
    setRows(rows);
}
} // namespace Gui
