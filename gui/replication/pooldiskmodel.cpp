// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/pooldiskmodel.h"

#include "core/model/facts/freshfacts.h"
#include "core/model/health/poolreport.h"
#include "gui/base/words.h"

namespace Gui
{
namespace
{
bool isHealthyDisk(const Core::ZfsDisk &disk)
{
    return disk.works() && !disk.hasErrors();
}

Cell errorCountCell(qint64 count)
{
    Cell cell{.text = QString::number(count), .number = true};
    cell.order = count;
    return cell;
}

Row poolDiskRow(const Core::PoolStatus &status, const Core::ZfsDisk &disk,
                const Core::Machine &node)
{
    using enum Core::VerdictState;
    const Cell state{
        .text = disk.state, .tone = toneOf(isHealthyDisk(disk) ? Ok : Warning), .sign = true};
    const Core::SmartDisk smart = Core::smartDiskOf(disk, node);
    const QString size = smart.size == Core::Bytes() ? QString() : Core::sizeText(smart.size);
    // A spare that is in use is listed twice, with different states.
    return {QStringList{status.node.text(), status.pool.name, disk.name, disk.state}.join(u'/'),
            {},
            {plainCell(Core::isMissingDisk(disk) ? PoolDiskModel::tr("Missing (%1)").arg(disk.name)
                                                 : Words::joined({disk.name, smart.serial, size})),
             plainCell(status.pool.name), plainCell(status.node.text()), state,
             errorCountCell(disk.readErrors), errorCountCell(disk.writeErrors),
             errorCountCell(disk.checksumErrors)}};
}
} // namespace

QStringList PoolDiskModel::headings() const
{
    return {tr("Disk"),        tr("ZFS pool"),     tr("Node"),           tr("State"),
            tr("Read errors"), tr("Write errors"), tr("Checksum errors")};
}

void PoolDiskModel::show(const ClusterView &view, const ClusterSource &)
{
    QList<Row> faulty;
    QList<Row> healthyDisks;
    for (const Core::PoolStatus &status : Core::poolsOf(*view.snapshot)) {
        if (!status.report)
            continue;
        for (const Core::ZfsDisk &disk : status.report->disks)
            (isHealthyDisk(disk) ? healthyDisks : faulty)
                << poolDiskRow(status, disk, Core::machineOf(*view.snapshot, status.node));
    }
    setRows(faulty + healthyDisks);
}
} // namespace Gui
