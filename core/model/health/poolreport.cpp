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
// "sdb3 S45NNA0M (894 GiB)". A name from /dev/disk/by-id may already contain the serial number.
Message diskText(const ZfsDisk &disk, const Machine &node)
{
    const SmartDisk smart = smartDiskOf(disk, node);
    const QString name
        = disk.name.contains(smart.serial) ? disk.name : QString(disk.name + u' ' + smart.serial);
    MessageList details;
    if (smart.size != Bytes())
        details << message("%1", {smart.size});
    if (!disk.works())
        details << message("%1", {disk.state});
    return details.isEmpty() ? message("%1", {name}) : Message::tr("%1 (%2)", {name, details});
}

// A whole shelf can fail at once. The Replication page lists every disk.
MessageList firstDisks(const MessageList &disks)
{
    constexpr qsizetype most = 10;
    return disks.size() <= most ? disks : disks.first(most) << message("%1", {QStringLiteral("…")});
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
    MessageList unreliable;
    MessageList lost;
    for (const ZfsDisk &disk : report.disks) {
        if (disk.works() && disk.hasErrors())
            unreliable << diskText(disk, node);
        else if (!disk.works() && disk.isCacheOrSpare)
            lost << diskText(disk, node);
    }
    QList<PoolFault> faults;
    if (report.hasDataErrors)
        faults << PoolFault{PoolState::Corrupted, dataErrorsText(report)};
    else if (!unreliable.isEmpty())
        faults << PoolFault{
            PoolState::DiskErrors,
            Message::tr("read, write or checksum errors on %1", {firstDisks(unreliable)})};
    else if (!lost.isEmpty())
        faults << PoolFault{
            PoolState::DiskErrors,
            Message::tr("cache or spare disks out of service: %1", {firstDisks(lost)})};
    if (report.scan == ZfsScan::Resilvering)
        faults << PoolFault{PoolState::Resilvering, scanSummaryOf(report)};
    return faults;
}

Message degradationDetails(const ZfsPoolReport &report, const Machine &node)
{
    if (report.scan == ZfsScan::Resilvering)
        return scanSummaryOf(report);
    MessageList failed;
    MessageList working;
    for (const ZfsDisk &disk : report.disks) {
        if (!disk.works())
            failed << diskText(disk, node);
        else if (!disk.isCacheOrSpare)
            working << diskText(disk, node);
    }
    if (failed.size() == 1 && std::ranges::any_of(report.disks, isMissingDisk))
        return Message::tr("a disk is missing; keep these in place: %1", {firstDisks(working)});
    return failed.isEmpty() ? Message() : Message::tr("affected disks: %1", {firstDisks(failed)});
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
