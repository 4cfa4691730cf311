// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/tables/guestmodel.h"

#include "core/model/health/replicationjob.h"
#include "core/monitor/subjectstates.h"
#include "core/stack/pve/clustertasks.h"
#include "core/stack/pve/guestbackups.h"
#include "core/stack/pve/guestfailures.h"
#include "gui/base/sourceages.h"
#include "gui/base/words.h"
#include "gui/failover/scenario.h"
#include "gui/inspector/cardfacts.h"
#include "gui/inspector/guestfacts.h"
#include "gui/inspector/otherresourcefacts.h"

#include <algorithm>

namespace Gui
{
namespace
{
Cell memoryCell(Core::Bytes size)
{
    if (size.value == 0)
        return {.number = true};
    return {.text = Core::sizeText(size), .number = true, .order = qlonglong(size.value)};
}

// Includes outdated reports, so that the columns stay in place while a node is unreachable.
bool reportsGuestLoad(const Core::ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(snapshot.machines, [](const Core::Machine &machine) {
        return machine.pveUsage.value && !machine.pveUsage.value->loads.isEmpty();
    });
}

Cell loadShareCell(int percent)
{
    return {.text = loadShareText(percent), .number = true, .order = percent};
}

struct LoadCells {
    Cell cpu = {};
    Cell memory = {};
    Cell uptime = {};
};

LoadCells loadCells(const Core::GuestView &guest, const Core::ClusterSnapshot &snapshot)
{
    const std::optional<Core::GuestLoad> load = guestLoadOf(guest, snapshot);
    if (!load)
        return {};
    return {.cpu = loadShareCell(load->cpuPercent),
            .memory = loadShareCell(load->memoryPercent),
            .uptime = {.text = guestUptimeText(*load),
                       .number = true,
                       .order = qlonglong(load->uptime.count())}};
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

Cell guestStateCell(const Core::GuestView &guest, const QMap<int, Core::GuestFailure> &failures,
                    const Core::SubjectStates &states)
{
    if (guest.isTemplate)
        return plainCell(GuestModel::tr("template"));
    Cell cell{
        .text = guestPlacementText(guest, states), .tone = states.toneOfGuest(guest), .sign = true};
    if (const auto failure = failures.constFind(guest.id); failure != failures.cend()) {
        cell.text = Words::joined({cell.text, Core::rendered(Core::summaryOf(*failure))});
        cell.tone = cell.tone == Tone::Bad ? Tone::Bad : Tone::Warning;
    }
    return cell;
}

QHash<int, Cell> replicaCells(const Core::ClusterSnapshot &snapshot)
{
    QHash<int, Cell> cells;
    for (const Core::GuestReplication &job : Core::replicationJobsOf(snapshot)) {
        const Core::ReplicationJob replica = Core::assessReplicationJob(job, snapshot);
        const bool isLate = isReplicaLate(replica);
        cells[job.guest] = {.text = replicaAgeText(replica),
                            .tone = isLate ? Tone::Warning : Tone::Neutral,
                            .sign = isLate,
                            .order = replica.age ? qlonglong(replica.age->count()) : -1LL};
    }
    return cells;
}

// The same as the guest's cell on the Failover page.
QHash<int, Cell> failoverCells(const ClusterView &view, const Core::AgeOf &age)
{
    QHash<int, Cell> cells;
    for (const Core::Prediction &prediction : view.health.failures) {
        if (!prediction.shared.isEmpty() || !includes(prediction, Core::FailureKind::Hang))
            continue;
        Scenario scenario{prediction, guestImpacts(prediction, view)};
        markStaleEvidence(scenario, age);
        for (qsizetype index = 0; index < prediction.guests.size(); ++index) {
            const Core::GuestFate &guest = prediction.guests[index];
            const Tone tone = impactTone(scenario.impact(index));
            if (!guest.requirements.isEmpty()) // it runs on the node that fails
                cells.insert(guest.id,
                             {.text = impactText(scenario.impact(index), scenario.outage()),
                              .tone = tone,
                              .sign = tone != Tone::Neutral});
        }
    }
    return cells;
}

// Sorts by age, with the unknown ones after the oldest.
Cell backupCell(const Core::GuestBackup &backup, const QDateTime &now)
{
    const bool failed = backup.failed.isValid();
    const QString age = Core::rendered(Core::backupAgeOf(backup, now));
    return {.text = failed ? age + u'\n' + backup.error : age,
            .tone = failed ? Tone::Warning : Tone::Neutral,
            .sign = failed,
            .order = backup.succeeded.isValid() ? -backup.succeeded.toSecsSinceEpoch() : 0LL};
}

QList<Row> guestRowsOf(const ClusterView &view, const Core::AgeOf &age, const QDateTime &now)
{
    const Core::ClusterSnapshot &snapshot = *view.snapshot;
    const QDate today = now.toLocalTime().date();
    const Core::SubjectStates states(view);
    const auto failures = Core::guestFailuresOf(view.guests, snapshot, now);
    const auto backups = Core::guestBackupsOf(snapshot);
    const QHash<int, Cell> replicas = replicaCells(snapshot);
    const QHash<int, Cell> failovers = failoverCells(view, age);
    QList<Row> rows;
    for (const Core::GuestView &guest : view.guests + Core::templatesOf(snapshot)) {
        const LoadCells load = loadCells(guest, snapshot);
        rows << Row{
            QString::number(guest.id),
            guestSubject(guest.id),
            {{Core::shortGuestName(guest.id, guest.name), Tone::Neutral, false, true, guest.id},
             plainCell(guest.name.text()),
             guestStateCell(guest, failures, states),
             load.cpu,
             load.memory,
             load.uptime,
             plainCell(view.homes.value(guest.id, {guest.home, {}, {}}).node.text()),
             plainCell(guest.isTemplate ? QString() : haText(guest)),
             haSinceCell(guest, today),
             memoryCell(guest.memory.value_or(Core::Bytes())),
             plainCell(guestTypeText(guest)),
             backupCell(backups.value(guest.id), now),
             replicas.value(guest.id),
             failovers.value(guest.id)}};
    }
    for (const Core::OtherResource &other : Core::otherResources(snapshot)) {
        const InspectorFacts facts = otherResourceFacts(other);
        QList<Cell> cells(GuestModel::Failover + 1);
        cells[GuestModel::Id] = {other.name, Tone::Neutral, false, true, other.number};
        cells[GuestModel::Name] = plainCell(facts.note);
        cells[GuestModel::State] = {facts.badge, facts.tone, true, false, {}};
        rows << Row{QString::number(other.number), guestSubject(other.number), cells};
    }
    return rows;
}
} // namespace

QStringList GuestModel::headings() const
{
    return {tr("ID"),
            tr("Name"),
            tr("State"),
            tr("CPU"),
            tr("RAM"),
            tr("Uptime"),
            tr("Usual node"),
            tr("HA state"),
            tr("Last HA change"),
            tr("Memory"),
            tr("Type"),
            tr("Last backup"),
            tr("Replica"),
            tr("If its node fails")};
}

QVariant GuestModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if ((section == Cpu || section == MemoryUse) && orientation == Qt::Horizontal
        && role == Qt::ToolTipRole)
        return tr("The share of the guest's own cores or memory that is in use, rounded down to a "
                  "multiple of 5");
    if (section == UsualNode && orientation == Qt::Horizontal && role == Qt::ToolTipRole)
        return tr("The node where the guest was first detected, or the last node where it ran for "
                  "a full week");
    if (section == Backup && orientation == Qt::Horizontal && role == Qt::ToolTipRole)
        return tr(
            "From the vzdump logs of the nodes. Unknown does not mean that there is no backup");
    return RowModel::headerData(section, orientation, role);
}

std::any GuestModel::prepare(const ClusterView &view, const Core::AgeOf &age, const QDateTime &now)
{
    return guestRowsOf(view, age, now);
}

void GuestModel::show(const ClusterView &view, const ClusterSource &source)
{
    const Core::ClusterSnapshot &snapshot = *view.snapshot;
    // The HA manager of Proxmox VE 4 to 9 does not report when a service changed.
    QList<int> unused = Core::isProxmoxVe4OrLater(snapshot) ? QList<int>{HaSince}
                                                            : QList<int>{Type, Backup, Replica};
    if (!reportsGuestLoad(snapshot))
        unused << Cpu << MemoryUse << Uptime;
    setUnusedColumns(unused);
    const std::any prepared = source.prepared();
    const auto *rows = std::any_cast<QList<Row>>(&prepared);
    setRows(rows ? *rows : guestRowsOf(view, factAgeLookup(source), source.now()));
}
} // namespace Gui
