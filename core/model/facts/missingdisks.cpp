// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/missingdisks.h"

#include "core/model/facts/firstof.h"

#include <algorithm>

namespace Core
{
namespace
{
QList<SmartDisk> disksBehindControllers(QList<SmartDisk> disks)
{
    disks.removeIf([](const SmartDisk &disk) { return !isBehindController(disk); });
    return disks;
}
} // namespace

bool isBehindController(const SmartDisk &disk)
{
    return disk.name.contains(u':');
}

// The count decides how many disks are missing, because the numbers of the others may shift, and a
// sleeping disk reports no serial number.
SmartStatus withMissingDisks(SmartStatus now, const SmartStatus &before)
{
    if (now.arrays.isEmpty())
        return now;
    const QList<SmartDisk> listed = disksBehindControllers(now.disks);
    QList<SmartDisk> gone = disksBehindControllers(before.disks);
    const qsizetype lacking = gone.size() - listed.size();
    if (lacking <= 0)
        return now;
    gone.removeIf([&listed](const SmartDisk &disk) {
        return !disk.serial.isEmpty() && firstWith(listed, &SmartDisk::serial, disk.serial);
    });
    std::ranges::stable_sort(gone, {}, [&listed](const SmartDisk &disk) {
        return firstWith(listed, &SmartDisk::name, disk.name) != nullptr;
    });
    const bool isListComplete
        = !listed.isEmpty() && !firstWith(now.disks, &SmartDisk::state, SmartState::Unresponsive);
    for (SmartDisk disk : gone.mid(0, lacking)) {
        // The problem of a faulty disk outlasts it; see keepUnconfirmedProblems().
        if (disk.state == SmartState::Failing || disk.state == SmartState::Unresponsive)
            continue;
        if (disk.state != SmartState::Missing)
            disk.state = isListComplete ? SmartState::Missing : SmartState::Unknown;
        now.disks << disk;
    }
    return now;
}
} // namespace Core
