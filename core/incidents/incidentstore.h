// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"
#include "core/incidents/incidentrecord.h"
#include "core/model/health/problem.h"

#include <QObject>

#include <memory>

namespace Core
{
// The incidents of one cluster, in memory and, after open(), in a file that several processes can
// use at once. Main thread; the file is read and written on another thread.
class IncidentStore : public QObject
{
    Q_OBJECT
public:
    static constexpr qsizetype longestNote = 10'000; // characters

    IncidentStore();
    ~IncidentStore() override; // pending writes finish in the background

    // Reads the file, emits loaded(), then stores every change and follows other writers. A new
    // file imports the incidents that earlier releases stored in `historyFile`. Only the first
    // call has an effect.
    void open(const QString &file, const QString &historyFile = {});
    bool isLoading() const; // between open() and loaded()
    // Until the nodes' logs are first read, incidents and outages may be missing.
    bool awaitsLogs() const;
    void setAwaitsLogs(bool awaits);
    // Describes a failing write or a file that was set aside. Empty if there is no problem.
    Message storageProblem() const;

    const QList<IncidentRecord> &records() const; // the latest start first
    std::optional<IncidentRecord> find(const QString &id) const;

    // Adds incidents from the logs or from a watcher. One that is already known under another id
    // (same type and subject, overlapping times) completes the known one, which keeps its id.
    void merge(const QList<IncidentRecord> &records);
    // Stores the current state of observed incidents. Keeps their notes and acknowledgements.
    void update(const QList<IncidentRecord> &records);
    // The next two functions fail for an unknown id, or for a text longer than longestNote.
    Expected<void> addNote(const QString &id, const IncidentNote &note);
    Expected<void> acknowledge(const QString &id, const IncidentNote &note);
    // All acceptances, including expired and revoked ones.
    const QList<Acceptance> &acceptances() const;
    // Keeps the later decision about each problem.
    void mergeAcceptances(const QList<Acceptance> &acceptances);

    void replace(const QList<IncidentRecord> &records); // for a store without a file

    // Small values that are kept with the incidents. Empty if not set.
    QString marker(const QString &name) const;
    void setMarker(const QString &name, const QString &value);

signals:
    // Emitted only by update(), once per incident and state, even across restarts. See isWorse().
    void opened(const Core::IncidentRecord &record);
    void worsened(const Core::IncidentRecord &record);
    void ended(const Core::IncidentRecord &record);
    void changed(); // records(), acceptances(), awaitsLogs() or storageProblem() changed
    void loaded();

private:
    struct Private;
    const std::unique_ptr<Private> d;
};
} // namespace Core
