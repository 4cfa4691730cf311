// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

namespace Core
{
struct RecordedPeriod {
    QDateTime from; // UTC
    QDateTime until;

    // Returns the period around the moment that a replay shows. Its recordings are not pruned.
    static RecordedPeriod around(const QDateTime &moment);
    bool overlaps(const RecordedPeriod &other) const
    {
        return from <= other.until && other.from <= until;
    }
    friend bool operator==(const RecordedPeriod &, const RecordedPeriod &) = default;
};
// Returns the periods around the moments, sorted and without overlaps.
QList<RecordedPeriod> periodsAround(QList<QDateTime> moments);

struct RecordingFile {
    QString path;
    RecordedPeriod period; // from the time in its name to its modification time
    qint64 bytes = 0;

    bool isThinned() const;
    QString thinnedPath() const;
};

// The folder that holds the recordings of all clusters, as "CLUSTER-yyyyMMdd-HHmmss.binrec" (UTC).
// Any thread.
class RecordingFolder
{
public:
    static QString standardPath();
    explicit RecordingFolder(QString path = standardPath()) : m_path(std::move(path)) { }

    const QString &path() const { return m_path; }
    QString unusedPath(const QString &cluster, const QDateTime &start) const;
    QList<RecordingFile> files(const QString &cluster) const; // oldest first
    // The files for a replay of that moment, oldest first; empty if it was not recorded.
    QStringList filesAround(const QString &cluster, const QDateTime &moment) const;

    // The periods that the incidents of a cluster refer to. They are stored in the folder, because
    // the recorder of any cluster may prune it.
    Expected<void> keep(const QString &cluster, const QList<RecordedPeriod> &periods) const;
    QList<RecordedPeriod> keptPeriods(const QString &cluster) const;

    // Deletes the oldest files above the limit, except those that overlap a kept period.
    void prune(qint64 limit) const;

private:
    QString keptPeriodsPath(const QString &cluster) const;

    QString m_path;
};
} // namespace Core
