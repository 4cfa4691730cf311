// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/replication/drbdmodel.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/resourceuse.h"
#include "core/model/health/drbdruns.h"
#include "gui/base/words.h"
#include "gui/inspector/replicationfacts.h"
#include "gui/replication/resync.h"

#include <algorithm>
#include <cmath>

namespace Gui
{
namespace
{
constexpr qsizetype listedGuests = 3;

// The first line is shown, and the others go to the tooltip.
Cell multiLineCell(QStringList texts)
{
    texts.removeAll(QString());
    return plainCell(texts.join(u'\n'));
}

QString resyncState(const Core::ReplicationView &resource, const Resync &resync)
{
    switch (resync.state) {
    case Resync::State::Paused:
        return DrbdModel::tr("Resync paused");
    case Resync::State::Stalled:
        return DrbdModel::tr("Resync stalled");
    case Resync::State::Running:
        break;
    }
    const QString target = resource.target.value_or(Core::NodeName()).text();
    if (!resync.percent)
        return DrbdModel::tr("Resync to %1").arg(target);
    return DrbdModel::tr("Resync to %1, %2")
        .arg(target, Words::percent(std::floor(*resync.percent)));
}

QString shortState(const Core::ReplicationView &resource, const ClusterView &view,
                   const ClusterSource &source)
{
    if (resource.state == Core::VerdictState::Unknown)
        return DrbdModel::tr("Unknown");
    bool diskLost = false;
    bool disconnected = false;
    for (auto side = resource.sides.cbegin(); side != resource.sides.cend(); ++side) {
        if (!Core::freshFact(*view.snapshot, side.key(), &Core::Machine::drbd))
            continue;
        diskLost = diskLost || side->disk == Core::DiskState::Diskless
            || side->disk == Core::DiskState::Failed;
        disconnected = disconnected || !Core::isConnected(Core::connectionOf(*side));
    }
    const auto apart = std::ranges::find(view.apart, resource.name, &Core::Apart::volume);
    if (apart != view.apart.end() && apart->kind == Core::DisconnectCause::SplitBrain)
        return DrbdModel::tr("Split brain");
    if (diskLost)
        return DrbdModel::tr("Disk lost");
    if (disconnected)
        return DrbdModel::tr("Disconnected");
    if (const std::optional<Resync> resync = resyncOf(resource, source))
        return resyncState(resource, *resync);
    if (resource.sync)
        return DrbdModel::tr("Verifying, %1")
            .arg(Words::percent(std::floor(resource.sync->percent)));
    return resource.state == Core::VerdictState::Ok ? DrbdModel::tr("In sync")
                                                    : DrbdModel::tr("Out of sync");
}

Cell stateCell(const Core::ReplicationView &resource, const ClusterView &view,
               const ClusterSource &source)
{
    Cell cell = multiLineCell({shortState(resource, view, source), Core::rendered(resource.summary),
                               ReplicationFacts::remark(resource, view, source)});
    cell.tone = toneOf(resource.state);
    cell.sign = true;
    cell.order = int(resource.state);
    return cell;
}

QString roleAndDiskOf(const Core::DrbdResource &side)
{
    return QStringLiteral("%1, %2").arg(Core::word(side.role), Core::word(side.disk));
}

// The last report of an unreachable node is stale, so it appears only in the tooltip.
Cell drbdSideCell(const Core::ReplicationView &resource, const Core::Machine &machine)
{
    const auto side = resource.sides.constFind(machine.name);
    const bool answers = Core::isMachineReachable(machine);
    if (answers && side == resource.sides.cend())
        return plainCell(DrbdModel::tr("Not configured"));
    if (answers && machine.drbd.known())
        return multiLineCell({roleAndDiskOf(*side), ReplicationFacts::connection(*side)});
    QStringList texts{answers ? DrbdModel::tr("Unknown") : DrbdModel::tr("Unreachable")};
    if (answers && machine.drbd.error)
        texts << Core::rendered(machine.drbd.error->what);
    if (!answers && machine.contact.since)
        texts << DrbdModel::tr("Last contact: %1").arg(Words::moment(*machine.contact.since));
    if (side != resource.sides.cend())
        texts << DrbdModel::tr("Last known state: %1").arg(roleAndDiskOf(*side));
    Cell cell = multiLineCell(texts);
    cell.tone = Tone::Unknown;
    cell.sign = true;
    return cell;
}

Cell guestsCell(const Core::ReplicationView &resource, const ClusterView &view)
{
    const Core::ResourceUse use
        = Core::resourceUseOf(*view.snapshot, resource.name, resource.minor);
    QStringList ids;
    for (const int id : use.guests) {
        const Core::GuestView *guest = Core::firstWith(view.guests, &Core::GuestView::id, id);
        ids << Core::shortGuestName(id, guest ? guest->name : Core::VmName());
    }
    if (ids.isEmpty())
        return plainCell(use.guestsKnown ? DrbdModel::tr("None") : DrbdModel::tr("Unknown"));
    const QString all = ids.join(QStringLiteral(", "));
    if (ids.size() <= listedGuests)
        return plainCell(all);
    return multiLineCell({DrbdModel::tr("%n guest(s)", nullptr, int(ids.size())), all});
}

Cell verifiedCell(const Core::ReplicationView &resource, const ClusterView &view,
                  const QDateTime &now)
{
    const Core::DrbdRuns runs = Core::lastRuns(resource, *view.snapshot);
    const ReplicationFacts::Run verify = ReplicationFacts::lastVerify(resource, view);
    const QString resync = runs.resync.isValid()
        ? DrbdModel::tr("Last resync: %1").arg(Words::moment(runs.resync))
        : QString();
    if (!runs.verify.isValid())
        return multiLineCell({DrbdModel::tr("Unknown"), verify.result, resync});
    const std::chrono::milliseconds age(std::max<qint64>(0, runs.verify.msecsTo(now)));
    Cell cell
        = multiLineCell({Words::ago(age), Words::joined({verify.when, verify.result}), resync});
    cell.order = runs.verify;
    if (runs.differing.value > 0) {
        cell.tone = Tone::Warning;
        cell.sign = true;
    }
    return cell;
}

// The nodes of the two columns, if the cluster has exactly two.
QStringList columnNodeNames(const ClusterView &view)
{
    const QList<Core::NodeName> nodes = Core::nodesOf(*view.snapshot);
    return nodes.size() == 2 ? QStringList{nodes[0].text(), nodes[1].text()}
                             : QStringList{QString(), QString()};
}

// In a larger cluster, resources are on different pairs, so each cell names its node.
Cell nodeColumnCell(const Core::ReplicationView &resource, const ClusterView &view, int index,
                    const QStringList &nodes)
{
    const Core::NodeName node = nodes[index].isEmpty() ? resource.sides.keys().value(index)
                                                       : Core::NodeName(nodes[index]);
    if (node.isEmpty())
        return plainCell(DrbdModel::tr("Unknown"));
    Cell cell = drbdSideCell(resource, view.snapshot->machines.value(node));
    if (nodes[index].isEmpty())
        cell.text = Words::joined({node.text(), cell.text});
    return cell;
}
} // namespace

QStringList DrbdModel::headings() const
{
    return {tr("Resource"),
            tr("State"),
            m_nodes[0].isEmpty() ? tr("First node") : m_nodes[0],
            m_nodes[1].isEmpty() ? tr("Second node") : m_nodes[1],
            tr("Guests"),
            tr("Last verified"),
            QString()};
}

void DrbdModel::show(const ClusterView &view, const ClusterSource &source)
{
    if (const QStringList nodes = columnNodeNames(view); nodes != m_nodes) {
        m_nodes = nodes;
        emit headerDataChanged(Qt::Horizontal, FirstSide, SecondSide);
    }
    QList<Row> rows;
    for (const Core::ReplicationView &resource : view.replication) {
        rows << Row{resource.name.text(),
                    resourceSubject(resource.name),
                    {plainCell(resource.name.text()), stateCell(resource, view, source),
                     nodeColumnCell(resource, view, 0, m_nodes),
                     nodeColumnCell(resource, view, 1, m_nodes), guestsCell(resource, view),
                     verifiedCell(resource, view, source.now()), Cell()}};
    }
    setRows(rows);
}
} // namespace Gui
