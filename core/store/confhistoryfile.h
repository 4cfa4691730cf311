// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/model/facts/confversion.h"
#include "core/store/sqlite.h"

#include <QHash>

namespace Core
{
// The oldest versions are pruned first. A version that is currently on a node is always kept.
struct ConfHistoryLimits {
    int versions = 1'000;
    qint64 bytes = 32 * 1024 * 1024; // total size of the stored texts
    int maxObservations = 20'000;
};

// An SQLite file with the versions of one cluster's cluster.conf. Tables: conf(id, sum, number,
// wellFormed, bytes, text), one row per text; sight(id, conf, node, place, first), where and when a
// text was first seen, with a null conf for a missing file; author(id, conf, user, host, reason,
// at). Several programs may write to it. Use it only in the thread that opened it.
class ConfHistoryFile
{
public:
    explicit ConfHistoryFile(const QString &path, ConfHistoryLimits limits = {});

    // Creates the file if needed. A damaged file is renamed and replaced by a new one. Fails with
    // Storage if the file cannot be created or written, or is from a newer release.
    Expected<void> open();
    bool isOpen() const { return m_database.isOpen(); }
    void close() { m_database.close(); }
    // The new path of the damaged file that open() renamed; empty if the file was intact.
    QString damagedFilePath() const { return m_database.damagedFilePath(); }

    // Records the observation atomically. Returns true if the file differs from the last one seen
    // at that location.
    Expected<bool> recordObservation(const ConfObservation &sight);
    Expected<void> recordAuthor(const RedactedConf &file, const ConfAuthor &author);
    Expected<ConfVersions> versions(); // all versions seen so far
    // Fails with Storage if the version no longer exists or its text is damaged.
    Expected<QByteArray> text(qint64 id);

private:
    Expected<qint64> idOf(const RedactedConf &file);
    Expected<void> prune();
    Expected<void> readPeriods(QHash<qint64, ConfVersion> &versions);
    Expected<void> readAuthors(QHash<qint64, ConfVersion> &versions);

    Sqlite m_database;
    const ConfHistoryLimits m_limits;
};
} // namespace Core
