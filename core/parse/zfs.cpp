// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/zfs.h"

#include "core/parse/cursor.h"

#include <QMap>

#include <QRegularExpression>

#include <algorithm>

namespace Core
{
namespace
{
constexpr qsizetype longestZfsName = 256;
constexpr qint64 largestPool = 1LL << 61; // so that used plus available cannot overflow
constexpr qint64 latestSnapshotTime = 99'999'999'999;

bool isPoolHealth(QByteArrayView word)
{
    return !word.isEmpty() && word.size() <= longestZfsName
        && std::ranges::all_of(word, [](char c) { return c >= 'A' && c <= 'Z'; });
}

Bytes poolBytes(Cursor &cursor)
{
    const auto bytes = cursor.readRequired<qint64>();
    if (bytes < 0 || bytes > largestPool)
        throw cursor.failure(Message::tr("a size in bytes"));
    return {bytes};
}

void takePoolLine(QMap<QString, ZfsPool> &pools, Cursor cursor)
{
    cursor.skipBlanks();
    const QByteArrayView word = cursor.word();
    if (word.size() > longestZfsName)
        throw cursor.failure(Message::tr("a pool name"));
    const QString name = QString::fromUtf8(word);
    cursor.skipBlanks();
    if (isDigit(cursor.peek())) {
        const ZfsSpace space{.used = poolBytes(cursor), .available = poolBytes(cursor)};
        if (pools.contains(name)) // absent if it was imported between the two commands
            pools[name].space = space;
    } else if (isPoolHealth(Cursor(cursor).word())) {
        pools.insert(name, {.name = name, .health = QString::fromLatin1(cursor.word())});
    } else {
        throw cursor.failure(Message::tr("the health or the size of a pool"));
    }
    cursor.skipBlanks();
    if (!cursor.atEnd())
        throw cursor.failure(Message::tr("the end of the line"));
}

// "__replicate_100-0_1797810030__" holds the guest, the job number and the time.
std::optional<std::pair<int, qint64>> replicationSnapshotOf(Cursor name)
{
    if (!name.skip("__replicate_"))
        return std::nullopt;
    const std::optional<int> guest = name.number<int>();
    if (!guest || *guest <= 0 || !name.skip('-') || name.digits().isEmpty() || !name.skip('_'))
        return std::nullopt;
    const std::optional<qint64> time = name.number<qint64>();
    if (!time || *time <= 0 || *time > latestSnapshotTime || !name.skip("__"))
        return std::nullopt;
    return std::pair(*guest, *time);
}

using NewestSnapshots = QMap<std::pair<int, QByteArray>, qint64>; // by guest and dataset

void noteSnapshot(NewestSnapshots &newest, QByteArrayView dataset, const Cursor &name)
{
    if (const auto snapshot = replicationSnapshotOf(name)) {
        qint64 &time = newest[{snapshot->first, dataset.toByteArray()}];
        time = std::max(time, snapshot->second);
    }
}

NewestSnapshots newestSnapshotsIn(QByteArrayView text)
{
    NewestSnapshots newest;
    const bool isListing = isZfsVolumeListing(text);
    QByteArrayView dataset;
    for (Lines lines(text); lines.nextNonBlank();) {
        lines.limit(newest.size());
        Cursor cursor = lines.cursor();
        if (!isListing)
            dataset = withoutBlanks(cursor.until('@'));
        else if (cursor.skip("volume\t"))
            dataset = cursor.rest();
        if (dataset.size() > longestZfsName || (!isListing && !cursor.skip('@')))
            throw lines.failure(1, Message::tr("a snapshot name"));
        if (!isListing || cursor.skip("snapshot\t"))
            noteSnapshot(newest, dataset, cursor);
    }
    return newest;
}

QString datasetNameAt(const Cursor &cursor)
{
    if (cursor.atEnd() || cursor.rest().size() > longestZfsName)
        throw cursor.failure(expectedValueMessage("name"));
    return QString::fromUtf8(cursor.rest());
}

void takeVolumeSnapshot(ZfsVolumes &listing, const QString &volume, Cursor cursor)
{
    if (cursor.skip("__replicate_binome-saved__\t")) {
        cursor.readRequired<quint64>();
        if (!cursor.skip("\t-") && poolBytes(cursor) == Bytes())
            listing.savedVolumes << volume;
        return;
    }
    const auto name = replicationSnapshotOf(Cursor(cursor.until('\t')));
    if (!name)
        return;
    ReplicationSnapshot snapshot{.takenAt = QDateTime::fromSecsSinceEpoch(name->second, Qt::UTC),
                                 .guid = cursor.readRequired<quint64>()};
    if (!cursor.skip("\t-"))
        snapshot.writtenSince = poolBytes(cursor);
    listing.volumes[volume] << snapshot;
}

void takeVolumeRole(QMap<int, VolumeRole> &roles, Cursor cursor)
{
    const int guest = cursor.readRequired<int>();
    cursor.skipBlanks();
    const QByteArrayView name = cursor.word();
    const auto role = stateFromName<VolumeRole>(QLatin1StringView(name.data(), name.size()));
    if (role == VolumeRole::Replica)
        throw cursor.failure(expectedValueMessage("guest"));
    roles.insert(guest, role);
}

// Skips a dataset that someone else has put in the folder.
void takeSavedCopy(QList<ZfsSavedCopy> &copies, Cursor cursor)
{
    static const QRegularExpression name(
        QStringLiteral(R"(\A(.+)/binome-saved/(\d{1,11})-([a-z]+-(\d{1,9})-[^/]+)\z)"));
    const Bytes size = poolBytes(cursor);
    cursor.skipBlanks();
    if (const QRegularExpressionMatch found = name.match(datasetNameAt(cursor)); found.hasMatch())
        copies << ZfsSavedCopy{
            .dataset = found.captured(),
            .volume = found.captured(1) + u'/' + found.captured(3),
            .guest = found.captured(4).toInt(),
            .takenAt = QDateTime::fromSecsSinceEpoch(found.captured(2).toLongLong(), Qt::UTC),
            .size = size};
}

QDateTime listingTimeAt(Cursor cursor)
{
    if (!cursor.skip("volumes\t"))
        throw cursor.failure(expectedLineMessage("volumes"));
    const auto time = cursor.readRequired<qint64>();
    if (time <= 0 || time > latestSnapshotTime)
        throw cursor.failure(expectedValueMessage("volumes"));
    return QDateTime::fromSecsSinceEpoch(time, Qt::UTC);
}
} // namespace

Expected<ZfsPools> parseZfsPools(QByteArrayView text)
{
    return parsed([&] {
        QMap<QString, ZfsPool> pools;
        for (Lines lines(text); lines.nextNonBlank();) {
            lines.limit(pools.size());
            if (withoutBlanks(lines.line()) != QByteArrayView("no pools available"))
                takePoolLine(pools, lines.cursor());
        }
        return pools.values();
    });
}

Expected<ZfsReplicas> parseZfsReplicas(QByteArrayView text)
{
    return parsed([&] {
        const NewestSnapshots newest = newestSnapshotsIn(text);
        // A run that was interrupted leaves some disks of a guest older than the others.
        ZfsReplicas replicas;
        for (auto disk = newest.cbegin(); disk != newest.cend(); ++disk) {
            const QDateTime time = QDateTime::fromSecsSinceEpoch(*disk, Qt::UTC);
            if (replicas.isEmpty() || replicas.last().guest != disk.key().first)
                replicas << ZfsReplica{disk.key().first, time};
            replicas.last().takenAt = std::min(replicas.last().takenAt, time);
        }
        return replicas;
    });
}

Expected<ZfsVolumes> parseZfsVolumes(QByteArrayView text)
{
    return parsed([&] {
        Lines lines(text);
        lines.nextNonBlank();
        ZfsVolumes listing{.listedAt = listingTimeAt(lines.cursor())};
        QString volume;
        while (lines.nextNonBlank()) {
            lines.limit(lines.number());
            Cursor cursor = lines.cursor();
            if (cursor.skip("listed\t"))
                return listing;
            if (cursor.skip("storage\t"))
                listing.storages << datasetNameAt(cursor);
            else if (cursor.skip("unavailable\t"))
                listing.unavailableStorages << datasetNameAt(cursor);
            else if (cursor.skip("saved\t"))
                takeSavedCopy(listing.savedCopies, cursor);
            else if (cursor.skip("volume\t"))
                volume = listing.volumes.insert(datasetNameAt(cursor), {}).key();
            else if (!volume.isEmpty() && cursor.skip("snapshot\t"))
                takeVolumeSnapshot(listing, volume, cursor);
            else if (cursor.skip("guest\t"))
                takeVolumeRole(listing.roles, cursor);
            else
                throw cursor.failure(expectedLineMessage("volume"));
        }
        // The remaining volumes of a truncated listing would count as missing.
        throw failureAt(text, text.size(), expectedLineMessage("listed"));
    });
}

bool isZfsVolumeListing(QByteArrayView text)
{
    return text.startsWith("volumes\t");
}

ZfsListingSize sizeOfZfsListing(QByteArrayView text)
{
    Cursor cursor(text);
    if (!cursor.skipPast("\nlisted\t"))
        return {};
    const int datasets = cursor.number<int>().value_or(0);
    cursor.skipBlanks();
    return {.datasets = datasets, .snapshots = cursor.number<int>().value_or(0)};
}
} // namespace Core
