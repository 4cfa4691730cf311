// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/guestneeds.h"

#include "core/parse/cursor.h"

#include <algorithm>

namespace Core
{
namespace
{
NeedState takeNeedState(Cursor &cursor)
{
    if (cursor.skip(" present "))
        return NeedState::Present;
    if (cursor.skip(" missing "))
        return NeedState::Missing;
    if (cursor.skip(" optional "))
        return NeedState::Optional;
    if (cursor.skip(" shared "))
        return NeedState::Shared;
    if (cursor.skip(" unchecked"))
        return NeedState::Unchecked;
    throw cursor.failure(Message::tr("the state of a file or device"));
}

// The script of release 1.0, which a read-only login may still run, reports optional devices as
// missing.
NeedState stateOfOldNeed(const GuestNeed &need)
{
    if (need.state != NeedState::Missing)
        return need.state;
    if (need.key.startsWith(u"usb") && need.name.contains(u':'))
        return NeedState::Optional;
    return need.key == u"lxc.mount.entry" ? NeedState::Unchecked : NeedState::Missing;
}

QStringList hardwareWordsOf(Cursor &cursor)
{
    constexpr qsizetype longestLine = 16'384;
    const QByteArrayView rest = cursor.rest();
    return QString::fromUtf8(rest.first(std::min(rest.size(), longestLine)))
        .split(u' ', Qt::SkipEmptyParts);
}

void takeNodeOffer(Hypervisor &node, Cursor &cursor)
{
    if (cursor.skip("cpus "))
        node.cpus = cursor.readRequired<int>();
    else if (cursor.skip("flags "))
        node.cpuFlags = hardwareWordsOf(cursor);
    else if (cursor.skip("release "))
        node.release = hardwareWordsOf(cursor).value(0);
    else if (cursor.skip("qemu "))
        node.qemu = hardwareWordsOf(cursor).value(0);
    else if (cursor.skip("machines "))
        node.machines = hardwareWordsOf(cursor);
    else if (cursor.skip("revisions "))
        node.revisions = hardwareWordsOf(cursor);
}

void takeVirtualHardware(Hypervisor &node, Cursor &cursor)
{
    enum Field : quint8 { When, Cpus, Version, Model, Flags };
    const int guest = cursor.readRequired<int>();
    const QStringList words = hardwareWordsOf(cursor);
    QMap<int, VirtualHardware> &all
        = words.value(When) == u"current" ? node.currentHardware : node.nextHardware;
    all.insert(guest,
               {.cpus = words.value(Cpus).toInt(),
                .machine = words.value(Version).remove(u'-'),
                .cpuModel = words.value(Model),
                .cpuFlags = words.mid(Flags)});
}
} // namespace

Expected<GuestNeeds> parseGuestNeeds(QByteArrayView text)
{
    return parsed([text] {
        GuestNeeds needs;
        for (Lines lines(text); lines.nextNonBlank();) {
            lines.limit(needs.size());
            Cursor cursor = lines.cursor();
            if (cursor.skip("node ") || cursor.skip("vm "))
                continue;
            GuestNeed need{.guest = cursor.readRequired<int>()};
            cursor.skipBlanks();
            need.key = QString::fromUtf8(cursor.word());
            need.state = takeNeedState(cursor);
            need.name = QString::fromUtf8(cursor.rest());
            if (!text.startsWith("node "))
                need.state = stateOfOldNeed(need);
            needs << need;
        }
        return needs;
    });
}

Expected<Hypervisor> parseHypervisor(QByteArrayView text)
{
    return parsed([text] {
        Hypervisor node;
        for (Lines lines(text); lines.nextNonBlank();) {
            lines.limit(node.nextHardware.size() + node.currentHardware.size());
            Cursor cursor = lines.cursor();
            if (cursor.skip("node "))
                takeNodeOffer(node, cursor);
            else if (cursor.skip("vm "))
                takeVirtualHardware(node, cursor);
        }
        node.cpuFlags.sort();
        return node;
    });
}

Expected<PveUsage> parsePveUsage(QByteArrayView text)
{
    return parsed([text] {
        PveUsage usage;
        for (Lines lines(text); lines.nextNonBlank();) {
            lines.limit(usage.activeStorages.size() + usage.containerMemory.size()
                        + usage.loads.size());
            Cursor cursor = lines.cursor();
            if (cursor.skip("storage ")) {
                usage.activeStorages << QString::fromUtf8(cursor.word());
                if (!cursor.atEnd())
                    usage.usedPercent.insert(usage.activeStorages.last(),
                                             cursor.readRequired<int>());
            } else if (cursor.skip("memory ")) {
                const int guest = cursor.readRequired<int>();
                usage.containerMemory.insert(guest,
                                             fromKiB(1024LL * cursor.readRequired<quint32>()));
            } else if (cursor.skip("load ")) {
                GuestLoad &load = usage.loads[cursor.readRequired<int>()];
                load.cpuPercent = cursor.readRequired<int>();
                load.memoryPercent = cursor.readRequired<int>();
                load.uptime = std::chrono::seconds(cursor.readRequired<quint32>());
            }
        }
        usage.activeStorages.sort();
        return usage;
    });
}
} // namespace Core
