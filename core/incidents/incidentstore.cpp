// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentstore.h"

#include "core/base/log.h"
#include "core/base/whendone.h"
#include "core/incidents/acceptances.h"
#include "core/incidents/incidentfile.h"
#include "core/incidents/lastwrites.h"
#include "core/model/facts/firstof.h"
#include "core/store/ownthread.h"

#include <QHash>
#include <QTimer>

#include <QDeadlineTimer>
#include <utility>

namespace Core
{
namespace
{
constexpr std::chrono::seconds incidentPollInterval{2}; // for other writers, and to retry a write

// SQLite lets a waiting process try again every 100 ms, so a busy writer must pause for longer.
constexpr std::chrono::milliseconds pauseBetweenWrites{120};

struct IncidentWrites {
    QList<IncidentChange> changes;
    IncidentMarkers markers;
    bool isEmpty() const { return changes.isEmpty() && markers.isEmpty(); }
};

struct IncidentSync {
    Expected<void> written;
    Expected<IncidentBatch> batch;
    QString setAsideAs;
};

Expected<void> checkIncidentNote(const std::optional<IncidentRecord> &record, const QString &id,
                                 const IncidentNote &note)
{
    if (!record)
        return failure(ErrorKind::Refused, Message::tr("There is no incident %1", {id}));
    if (note.text.size() > IncidentStore::longestNote)
        return failure(ErrorKind::Refused,
                       Message::tr("The note is too long: the limit is %1 characters",
                                   {qint64(IncidentStore::longestNote)}));
    return {};
}
} // namespace

// `records` is always `stored` with the unwritten changes applied. The file applies the same
// changes to its own rows, so the writers never overwrite each other.
struct IncidentStore::Private {
    explicit Private(IncidentStore &store) : store(store) { }

    bool submit(const IncidentChange &change);
    std::optional<IncidentRecord> takeAnnouncedRecord(const QString &id);
    void announce(const IncidentRecord &record, const std::optional<IncidentRecord> &before);
    void scheduleIncidentWrite();
    void sync();
    void finishSync(const IncidentSync &result);
    bool applyIncidentBatch(const IncidentBatch &batch);
    bool applyStoredMarkers(const IncidentMarkers &all);

    IncidentStore &store;
    bool awaitsLogs = false;
    QList<IncidentRecord> records;
    IncidentMarkers markers;
    QList<Acceptance> acceptances; // parsed from `markers`
    QHash<QString, IncidentRecord> announced; // open incidents, by the id that update() was given
    Message problem;
    bool loading = false;

    QHash<QString, IncidentRecord> stored;
    IncidentCursor cursor;
    IncidentWrites queued;
    std::optional<IncidentWrites> syncing;
    QTimer timer;
    QDeadlineTimer nextWrite{0};
    std::shared_ptr<IncidentFile> file; // used in `thread`; null before open()
    std::unique_ptr<OwnThread> thread;
};

bool IncidentStore::Private::submit(const IncidentChange &change)
{
    if (!applyChange(records, change))
        return false;
    if (!file)
        return true;
    // While the disk is full, only the latest state of an observed incident is kept in the queue.
    IncidentChange *earlier = firstOf(queued.changes, [&change](const IncidentChange &pending) {
        return pending.kind == IncidentChange::Kind::Observe
            && pending.record.id == change.record.id;
    });
    if (earlier && change.kind == IncidentChange::Kind::Observe)
        *earlier = change;
    else
        queued.changes << change;
    scheduleIncidentWrite();
    return true;
}

void IncidentStore::Private::scheduleIncidentWrite()
{
    timer.start(int(nextWrite.remainingTime()));
}

// Returns whether the acceptances changed.
bool IncidentStore::Private::applyStoredMarkers(const IncidentMarkers &all)
{
    if (std::exchange(markers, all) == all)
        return false;
    const QList<Acceptance> current = acceptancesFromMarkers(all);
    return std::exchange(acceptances, current) != current;
}

// Returns nullopt if the incident is new to the observer.
std::optional<IncidentRecord> IncidentStore::Private::takeAnnouncedRecord(const QString &id)
{
    if (announced.contains(id))
        return announced.take(id);
    const std::optional<IncidentRecord> known = store.find(id);
    return known && known->origin == IncidentOrigin::Observed ? known : std::nullopt;
}

void IncidentStore::Private::announce(const IncidentRecord &record,
                                      const std::optional<IncidentRecord> &before)
{
    const IncidentRecord *merged = findIncident(records, record);
    if (!merged || record.origin != IncidentOrigin::Observed)
        return;
    // Listeners get one id per incident, even if another process stored it first under a different
    // id.
    IncidentRecord after = *merged;
    if (before)
        after.id = before->id;
    if (after.until.isValid()) {
        if (before && !before->until.isValid())
            emit store.ended(after);
        return;
    }
    announced.insert(record.id, after);
    if (!before)
        emit store.opened(after);
    else if (isWorse(*before, after))
        emit store.worsened(after);
}

void IncidentStore::Private::sync()
{
    if (syncing)
        return;
    syncing = std::exchange(queued, {});
    const auto job = [file = file.get(), writes = *syncing, after = cursor] {
        const Expected<void> written = file->write(writes.changes, writes.markers);
        const Expected<IncidentBatch> batch = file->read(after);
        return IncidentSync{written, batch, file->setAsideAs()};
    };
    whenDone(thread->run(job), &store, [this](const IncidentSync &result) { finishSync(result); });
}

void IncidentStore::Private::finishSync(const IncidentSync &result)
{
    IncidentWrites writes = std::exchange(syncing, std::nullopt).value_or(IncidentWrites());
    const bool succeeded = result.written && result.batch;
    if (!writes.isEmpty())
        nextWrite.setRemainingTime(pauseBetweenWrites);
    Message newProblem;
    if (!succeeded) {
        writes.changes << queued.changes;
        writes.markers.insert(queued.markers);
        queued = writes;
        newProblem = result.written ? result.batch.error().what : result.written.error().what;
    } else if (!result.setAsideAs.isEmpty()) {
        newProblem = quarantinedFileMessage(result.setAsideAs);
    }
    bool hasChanged = result.batch && applyIncidentBatch(*result.batch);
    if (newProblem != problem) {
        problem = newProblem;
        hasChanged = true;
        if (!problem.isEmpty())
            qCWarning(lcStore) << logText(problem);
    }
    if (succeeded && !queued.isEmpty())
        scheduleIncidentWrite();
    else
        timer.start(incidentPollInterval);
    const bool wasLoading = std::exchange(loading, false);
    if (hasChanged)
        emit store.changed();
    if (wasLoading)
        emit store.loaded();
}

bool IncidentStore::Private::applyIncidentBatch(const IncidentBatch &batch)
{
    if (!cursor.file.isEmpty() && cursor.file != batch.cursor.file) {
        // The file was replaced, so the records still in memory are written to the new file.
        for (const IncidentRecord &record : std::as_const(stored))
            queued.changes.prepend({IncidentChange::Kind::Merge, record});
        stored.clear();
    }
    cursor = batch.cursor;
    IncidentMarkers allMarkers = batch.markers;
    allMarkers.insert(queued.markers);
    const bool acceptancesChanged = applyStoredMarkers(allMarkers);
    if (batch.records.isEmpty())
        return acceptancesChanged;
    for (const IncidentRecord &record : batch.records)
        stored.insert(record.id, record);
    QList<IncidentRecord> current = stored.values();
    sortIncidents(current);
    for (const IncidentChange &change : std::as_const(queued.changes))
        applyChange(current, change);
    return std::exchange(records, current) != current || acceptancesChanged;
}

IncidentStore::IncidentStore() : d(std::make_unique<Private>(*this))
{
    d->timer.setSingleShot(true);
    connect(&d->timer, &QTimer::timeout, this, [this] { d->sync(); });
}

IncidentStore::~IncidentStore()
{
    if (!d->file)
        return;
    // The result of a running sync is not known yet. Repeating its changes is harmless.
    IncidentWrites writes = d->syncing.value_or(IncidentWrites());
    writes.changes << d->queued.changes;
    writes.markers.insert(d->queued.markers);
    startLastWrite(d->file->path(), std::move(d->thread), [file = d->file, writes] {
        const Expected<void> written = file->write(writes.changes, writes.markers);
        file->close();
        if (written)
            return LastWriteResult::Finished;
        qCWarning(lcStore) << logText(written.error().what);
        return Sqlite::isLocked(written.error()) ? LastWriteResult::Retry
                                                 : LastWriteResult::Finished;
    });
}

void IncidentStore::open(const QString &file, const QString &historyFile)
{
    if (d->file)
        return;
    d->file = std::make_shared<IncidentFile>(file, historyFile);
    d->thread = std::make_unique<OwnThread>();
    d->loading = true;
    for (const IncidentRecord &record : std::as_const(d->records))
        d->queued.changes << IncidentChange{IncidentChange::Kind::Merge, record};
    d->sync();
}

bool IncidentStore::isLoading() const
{
    return d->loading;
}

bool IncidentStore::awaitsLogs() const
{
    return d->awaitsLogs;
}

void IncidentStore::setAwaitsLogs(bool awaits)
{
    if (std::exchange(d->awaitsLogs, awaits) != awaits)
        emit changed();
}

Message IncidentStore::storageProblem() const
{
    return d->problem;
}

const QList<IncidentRecord> &IncidentStore::records() const
{
    return d->records;
}

std::optional<IncidentRecord> IncidentStore::find(const QString &id) const
{
    const IncidentRecord *record = firstWith(records(), &IncidentRecord::id, id);
    return record ? std::optional(*record) : std::nullopt;
}

void IncidentStore::merge(const QList<IncidentRecord> &records)
{
    bool hasChanged = false;
    for (const IncidentRecord &record : records)
        hasChanged = d->submit({IncidentChange::Kind::Merge, record}) || hasChanged;
    if (hasChanged)
        emit changed();
}

// One signal for all records, because each one redraws the window.
void IncidentStore::update(const QList<IncidentRecord> &records)
{
    QList<std::optional<IncidentRecord>> before;
    bool hasChanged = false;
    for (const IncidentRecord &record : records) {
        before << d->takeAnnouncedRecord(record.id);
        hasChanged = d->submit({IncidentChange::Kind::Observe, record}) || hasChanged;
    }
    if (hasChanged)
        emit changed();
    for (qsizetype i = 0; i < records.size(); ++i)
        d->announce(records[i], before[i]);
}

Expected<void> IncidentStore::addNote(const QString &id, const IncidentNote &note)
{
    std::optional<IncidentRecord> record = find(id);
    return checkIncidentNote(record, id, note).map([&] {
        record->notes << note;
        if (d->submit({IncidentChange::Kind::Annotate, *record}))
            emit changed();
    });
}

Expected<void> IncidentStore::acknowledge(const QString &id, const IncidentNote &note)
{
    std::optional<IncidentRecord> record = find(id);
    return checkIncidentNote(record, id, note).map([&] {
        record->acknowledgement = note;
        if (d->submit({IncidentChange::Kind::Annotate, *record}))
            emit changed();
    });
}

const QList<Acceptance> &IncidentStore::acceptances() const
{
    return d->acceptances;
}

void IncidentStore::mergeAcceptances(const QList<Acceptance> &acceptances)
{
    const IncidentMarkers newer = markersForNewerAcceptances(acceptances, d->markers);
    if (newer.isEmpty())
        return;
    IncidentMarkers all = d->markers;
    all.insert(newer);
    d->applyStoredMarkers(all);
    d->queued.markers.insert(newer);
    if (d->file)
        d->scheduleIncidentWrite();
    emit changed();
}

void IncidentStore::replace(const QList<IncidentRecord> &records)
{
    if (d->records == records)
        return;
    d->records = records;
    d->announced.clear();
    emit changed();
}

QString IncidentStore::marker(const QString &name) const
{
    return d->markers.value(name);
}

void IncidentStore::setMarker(const QString &name, const QString &value)
{
    if (marker(name) == value)
        return;
    d->markers.insert(name, value);
    d->queued.markers.insert(name, value);
}
} // namespace Core
