// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/poolreport.h"

#include "core/base/shortlist.h"
#include "core/model/facts/freshfacts.h"

#include <QRegularExpression>

#include <algorithm>

namespace Core
{
namespace
{
// "sdb3 S45NNA0M". A name from /dev/disk/by-id may already contain the serial number.
QString diskWithSerial(const ZfsDisk &disk, const Machine &node)
{
    const QString serial = smartDiskOf(disk, node).serial;
    return disk.name.contains(serial) ? disk.name : QString(disk.name + u' ' + serial);
}

QString diskWithState(const ZfsDisk &disk, const Machine &node)
{
    return QStringLiteral("%1 (%2)").arg(diskWithSerial(disk, node), disk.state);
}

Message dataErrorsText(const ZfsPoolReport &report)
{
    QStringList guests;
    for (const int guest : report.damagedGuests)
        guests << QString::number(guest);
    if (guests.isEmpty())
        return Message::tr("ZFS cannot repair some of its data");
    return Message::tr("ZFS cannot repair data of these guests: %1", {shortList(guests)});
}
} // namespace

bool isMissingDisk(const ZfsDisk &disk)
{
    return !disk.works() && disk.name.toULongLong() > 0;
}

SmartDisk smartDiskOf(const ZfsDisk &disk, const Machine &node)
{
    static const QRegularExpression device(QStringLiteral(R"(^(sd[a-z]+|nvme\d+n\d+)(p?\d+)?$)"));
    const SmartStatus *smart = freshFact(node, node.smart);
    if (!smart)
        return {};
    // The kernel name of a disk that has gone may already belong to another one.
    const bool isPresent = disk.works() || disk.state == u"DEGRADED";
    const QString kernelName = isPresent ? device.match(disk.name).captured(1) : QString();
    for (const SmartDisk &known : smart->disks) {
        if (!known.serial.isEmpty()
            && (known.name == kernelName || disk.name.contains(u'_' + known.serial)))
            return known;
    }
    return {};
}

QList<PoolFault> faultsInReport(const ZfsPoolReport &report, const Machine &node)
{
    const QList<Argument> names{report.name, node.name.text()};
    QStringList unreliable;
    QStringList lost;
    for (const ZfsDisk &disk : report.disks) {
        if (disk.works() && disk.hasErrors())
            unreliable << diskWithSerial(disk, node);
        else if (!disk.works() && disk.isCacheOrSpare)
            lost << diskWithState(disk, node);
    }
    QList<PoolFault> faults;
    if (report.hasDataErrors)
        faults << PoolFault{PoolState::Corrupted,
                            {VerdictState::Bad, Message::tr("Pool %1 corrupted on %2", names),
                             dataErrorsText(report)}};
    else if (!unreliable.isEmpty())
        faults << PoolFault{
            PoolState::DiskErrors,
            {VerdictState::Warning, Message::tr("Disk errors in %1 on %2", names),
             Message::tr("read, write or checksum errors on %1", {shortList(unreliable)})}};
    else if (!lost.isEmpty())
        faults << PoolFault{
            PoolState::DiskErrors,
            {VerdictState::Warning, Message::tr("Disk errors in %1 on %2", names),
             Message::tr("cache or spare disks out of service: %1", {shortList(lost)})}};
    if (report.scan == ZfsScan::Resilvering)
        faults << PoolFault{PoolState::Resilvering,
                            {VerdictState::Warning, Message::tr("Pool %1 resilvering on %2", names),
                             scanSummaryOf(report)}};
    return faults;
}

Message degradationDetails(const ZfsPoolReport &report, const Machine &node)
{
    if (report.scan == ZfsScan::Resilvering)
        return scanSummaryOf(report);
    QStringList failed;
    QStringList working;
    for (const ZfsDisk &disk : report.disks) {
        if (!disk.works())
            failed << diskWithState(disk, node);
        else if (!disk.isCacheOrSpare)
            working << diskWithSerial(disk, node);
    }
    if (failed.size() == 1 && std::ranges::any_of(report.disks, isMissingDisk))
        return Message::tr("a disk is missing; keep these in place: %1", {shortList(working)});
    return failed.isEmpty() ? Message() : Message::tr("affected disks: %1", {shortList(failed)});
}

Message scanSummaryOf(const ZfsPoolReport &report)
{
    const QString percent = QStringLiteral("%1 %").arg(report.scanPercent.value_or(0));
    switch (report.scan) {
    case ZfsScan::Scrubbing:
        return Message::tr("scrubbing, %1 done", {percent});
    case ZfsScan::Resilvering:
        return Message::tr("resilvering, %1 done", {percent});
    case ZfsScan::Scrubbed:
        return Message::tr("last scrub: %1", {report.scannedAt});
    case ZfsScan::Resilvered:
        return Message::tr("last resilver: %1", {report.scannedAt});
    case ZfsScan::Other:
        break;
    }
    return {};
}
} // namespace Core
