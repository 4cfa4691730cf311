// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/savedcopies.h"

#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/facts/guests.h"
#include "core/model/health/copydisks.h"

#include <algorithm>

namespace Core
{
namespace
{
bool hasRunAgain(const SavedCopy &copy, const ClusterSnapshot &snapshot)
{
    const int guest = copy.owner.guest;
    return copy.superseded
        || (guest > 0
            && (isRunningAnywhere(guest, snapshot)
                || hasStartedSince(copy.lastStarts, guest, snapshot)));
}

// A transition is weak evidence, since a failed start also causes one. It counts only where the
// nodes log no starts.
bool mayHaveRunAgain(const SavedCopy &copy, const ClusterSnapshot &snapshot)
{
    return copy.lastTransition > 0 && lastStartsOf(copy.owner.guest, snapshot).isEmpty()
        && lastTransitionOf(copy.owner.guest, snapshot) > copy.lastTransition;
}

CopyState stateOf(const SavedVersion &version, const ClusterSnapshot &snapshot)
{
    CopyState state = CopyState::Waiting;
    for (const CopyPart &part : version.parts) {
        if (part.copy.restoring)
            return CopyState::PartlyRestored;
        if (hasRunAgain(part.copy, snapshot))
            state = CopyState::Superseded;
    }
    return state;
}

Message restoreObstacleOf(const SavedVersion &version, const ClusterSnapshot &snapshot)
{
    for (const CopyPart &part : version.parts) {
        if (part.record.stage < RepairStage::Verified)
            return Message::tr("The repair of %1 is not finished.", {part.record.resource.text()});
        if (part.record.wholeDisks)
            return Message::tr("The copy is an image of the whole disk. Extract the data you need "
                               "by hand, then drop the copy.");
        if (const SavedVolume *lost = firstWith(part.copy.volumes, &SavedVolume::file, QString()))
            return Message::tr("%1 was not saved, so a restore would mix old and new disks.",
                               {lost->path});
        if (const QStringList gone = detachedVolumesOf(part.copy, snapshot); !gone.isEmpty())
            return Message::tr("The guest no longer uses %1. Move the disk back and restore, or "
                               "recover the data by hand and drop the copy.",
                               {gone.join(QStringLiteral(", "))});
    }
    return {};
}

QString filesOf(const SavedCopy &copy)
{
    QStringList files;
    for (const SavedVolume &volume : copy.volumes)
        files << volume.file;
    files.removeAll(QString());
    return files.join(QStringLiteral(", "));
}

// The task logs may have been rotated, so they are only a hint.
Message guestStartHint(const CopyPart &part)
{
    const QList<NodeName> nodes = part.copy.lastStarts.keys();
    if (nodes.isEmpty())
        return Message::tr("The task logs show no start of the guest.");
    if (nodes.size() > 1)
        return Message::tr(
            "The task logs show starts on both nodes: last on %1 at %2, and on %3 at %4.",
            {nodes.first().text(),
             formatLocalDateTime(QDateTime::fromSecsSinceEpoch(part.copy.lastStarts.first())),
             nodes.last().text(),
             formatLocalDateTime(QDateTime::fromSecsSinceEpoch(part.copy.lastStarts.last()))});
    if (nodes.first() == part.record.discarded)
        return Message::tr(
            "The task logs show starts on %1 only, so the saved copy is probably newer.",
            {nodes.first().text()});
    return Message::tr(
        "The task logs show starts on %1 only, so the current version is probably newer.",
        {nodes.first().text()});
}

Message unknownOriginReason(const CopyPart &part)
{
    if (part.copy.owner.guest > 0 && !part.record.splitAt.isValid() && !part.record.keptChanged)
        return Message::tr("The time of the split brain is not in the kernel logs, so it is "
                           "unknown where the guest ran meanwhile. %1",
                           {MessageList{guestStartHint(part)}});
    return Message::tr(
        "There is no evidence that writes occurred only on %1. The version from %2 may be newer.",
        {part.record.discarded.text(), part.record.kept.text()});
}

Message restoreWarning(const SavedVersion &version, const ClusterSnapshot &snapshot)
{
    const CopyPart *waiting = firstOf(version.olderParts, [&](const CopyPart &older) {
        return version.owner.guest > 0 && !hasRunAgain(older.copy, snapshot);
    });
    for (const CopyPart &part : version.parts) {
        if (hasRunAgain(part.copy, snapshot))
            return Message::tr("The disks have been in use since the repair. Restoring will "
                               "overwrite the data written since then.");
        if (const QStringList added = addedDisksOf(part.copy, snapshot); !added.isEmpty())
            return Message::tr("The guest has new disks that the copy does not include: %1",
                               {added.join(QStringLiteral(", "))});
        if (mayHaveRunAgain(part.copy, snapshot))
            return Message::tr("The guest's HA state has changed since the repair, so the guest "
                               "may have run in the meantime.");
        if (part.copy.origin != WriteOrigin::DiscardedSide && waiting)
            return Message::tr("An earlier saved copy contains the guest's latest data, unless the "
                               "guest has run since: %1",
                               {filesOf(waiting->copy)});
        if (part.copy.origin != WriteOrigin::DiscardedSide)
            return unknownOriginReason(part);
        if (firstWith(part.copy.volumes, &SavedVolume::baseline, QString()))
            return Message::tr("The repair recorded no checksum, so later writes to the disks "
                               "cannot be ruled out.");
    }
    return {};
}

// Records arrive oldest first for each resource.
void addPart(QList<SavedVersion> &versions, const CopyPart &part)
{
    SavedVersion *version = firstOf(versions, [&part](const SavedVersion &saved) {
        return saved.owner == part.copy.owner && saved.node == part.record.discarded;
    });
    if (!version)
        version = &versions.emplaceBack(SavedVersion{part.copy.owner, part.record.discarded});
    CopyPart *older = firstOf(version->parts, [&part](const CopyPart &item) {
        return item.record.resource == part.record.resource;
    });
    if (older)
        version->olderParts << std::exchange(*older, part);
    else
        version->parts << part;
}
} // namespace

RepairRecords repairRecordsOf(const ClusterSnapshot &snapshot)
{
    // A repair that was abandoned without one node must not hide a stage that only that node
    // stored.
    const auto precedence = [](const RepairRecord &record) {
        return std::pair(record.revision, record.stage != RepairStage::Finished);
    };
    QMap<std::pair<ResourceName, int>, RepairRecord> current;
    for (const Machine &machine : snapshot.machines) {
        for (const RepairRecord &record : machine.repairRecords.value.value_or(RepairRecords())) {
            const auto known = current.constFind({record.resource, record.number});
            if (known == current.cend() || precedence(*known) < precedence(record))
                current.insert({record.resource, record.number}, record);
        }
    }
    return current.values();
}

RepairRecords unfinishedRepairs(const ClusterSnapshot &snapshot)
{
    RepairRecords records = repairRecordsOf(snapshot);
    records.removeIf([](const RepairRecord &item) { return item.stage == RepairStage::Finished; });
    return records;
}

QList<SavedVolume> SavedVersion::volumes() const
{
    QList<SavedVolume> all;
    for (const CopyPart &part : parts)
        all << part.copy.volumes;
    return all;
}

QDateTime SavedVersion::savedAt() const
{
    return parts.constFirst().record.savedAt;
}

QList<SavedVersion> savedVersions(const ClusterSnapshot &snapshot)
{
    QList<SavedVersion> versions;
    for (const RepairRecord &record : repairRecordsOf(snapshot)) {
        for (const SavedCopy &copy : record.copies)
            addPart(versions, {record, copy});
    }
    for (SavedVersion &version : versions) {
        if (isIdFromGuestName(version.owner.guest))
            version.owner.name
                = guestWithId(version.owner.guest, snapshot).value_or(GuestView()).name.text();
        version.state = stateOf(version, snapshot);
        version.obstacle = restoreObstacleOf(version, snapshot);
        version.usedSince = std::ranges::any_of(
            version.parts, [&](const CopyPart &part) { return hasRunAgain(part.copy, snapshot); });
        version.objection = restoreWarning(version, snapshot);
    }
    for (SavedVersion &version : versions) {
        const bool contested = firstOf(versions, [&version](const SavedVersion &other) {
            return other.owner == version.owner && other.node != version.node
                && other.state != CopyState::Superseded;
        });
        if (contested && version.objection.isEmpty())
            version.objection = Message::tr("Both nodes hold a saved copy of this data.");
    }
    return versions;
}

bool waitsForSavedCopy(int guest, const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(savedVersions(snapshot), [guest](const SavedVersion &version) {
        return version.owner.guest == guest && version.blocksStart();
    });
}

QString formatLocalDateTime(const QDateTime &time)
{
    return time.toLocalTime().toString(QStringLiteral("yyyy-MM-dd HH:mm:ss"));
}

Message labelOf(const CopyOwner &owner)
{
    return owner.guest > 0 ? Message::tr("Guest %1", {owner.text()}) : message("%1", {owner.name});
}

Message currentDataAgeText(const SavedVersion &version, const ClusterSnapshot &snapshot)
{
    const auto &[record, copy] = version.parts.constFirst();
    if (version.state == CopyState::PartlyRestored)
        return Message::tr("mixed data from an interrupted restore");
    if (version.state == CopyState::Superseded) {
        qint64 since = record.savedAt.toSecsSinceEpoch();
        for (const qint64 start : lastStartsOf(copy.owner.guest, snapshot))
            since = std::max(since, start);
        return Message::tr("written after %1",
                           {formatLocalDateTime(QDateTime::fromSecsSinceEpoch(since, Qt::UTC))});
    }
    if (std::ranges::all_of(version.volumes(), [](const SavedVolume &volume) {
            return volume.baseline == absentVolume;
        }))
        return Message::tr("none: the volume existed on %1 only", {version.node.text()});
    if (copy.origin == WriteOrigin::DiscardedSide && record.splitAt.isValid())
        return Message::tr("data from %1, as of the split brain on %2",
                           {record.kept.text(), formatLocalDateTime(record.splitAt)});
    return Message::tr("data from %1, as of the repair on %2",
                       {record.kept.text(), formatLocalDateTime(record.savedAt)});
}

bool isRunningAnywhere(int guest, const ClusterSnapshot &snapshot)
{
    return std::ranges::any_of(
        reportsOfFact(snapshot, &Machine::running),
        [guest](const NodeFact<RunningGuests> &node) { return node.reported.ids.contains(guest); });
}

QMap<NodeName, qint64> lastStartsOf(int guest, const ClusterSnapshot &snapshot)
{
    QMap<NodeName, qint64> starts;
    for (const Machine &machine : snapshot.machines) {
        for (const GuestTask &task : machine.guestTasks.value.value_or(GuestTasks())) {
            if (task.guest == guest && task.isStart)
                starts[machine.name] = std::max(starts.value(machine.name), task.endedAt);
        }
    }
    return starts;
}

qint64 lastTransitionOf(int guest, const ClusterSnapshot &snapshot)
{
    const HaService *service = guest > 0 ? serviceOf(guest, snapshot) : nullptr;
    return service && service->since ? service->since->toSecsSinceEpoch() : 0;
}

bool hasStartedSince(const QMap<NodeName, qint64> &lastStarts, int guest,
                     const ClusterSnapshot &snapshot)
{
    const QMap<NodeName, qint64> now = lastStartsOf(guest, snapshot);
    return std::ranges::any_of(
        now.keys(), [&](const NodeName &node) { return now.value(node) > lastStarts.value(node); });
}
} // namespace Core
