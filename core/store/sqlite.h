// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/error.h"

#include <QSqlDatabase>
#include <QSqlQuery>
#include <QVariant>

#include <functional>

namespace Core
{
// A connection to a database file, for the thread that opened it. Every error is Storage.
class Sqlite
{
public:
    // `errorText` is a translatable sentence (context Core) with %1 that describes what fails
    // without the database.
    Sqlite(QString path, const char *errorText);
    ~Sqlite();

    const QString &path() const { return m_path; }
    bool isOpen() const { return QSqlDatabase::contains(m_connection); }
    Expected<void> open(const QString &options); // options for QSqlDatabase::setConnectOptions()
    // Also creates the file, readable only by this user, and calls `prepare` to set up its schema.
    // A damaged file is renamed and replaced by a new one.
    Expected<void> openOrRecreate(const QString &options,
                                  const std::function<Expected<void>()> &prepare);
    QString damagedFilePath() const
    {
        return m_damagedFilePath;
    } // set by the last openOrRecreate(); empty if the file was intact
    void close();

    // Creates missing tables and checks every page. `newer` is the error message for a file from a
    // later release, which is left unchanged.
    Expected<void> ensureSchema(const char *newer, std::initializer_list<const char *> statements);
    // `values` are bound to the question marks.
    Expected<void> run(const QString &sql, const QVariantList &values = {});
    Expected<void> runForEach(const QString &sql, const QList<QVariantList> &rows); // parses once
    // For a query that returns at most one row; 0 if it returns none.
    Expected<qint64> number(const QString &sql, const QVariantList &values = {});
    using LineHandler = std::function<void(const QSqlQuery &row)>;
    Expected<void> read(const QString &sql, const QVariantList &values, const LineHandler &take);
    // Runs `job` atomically. No other program can write between its reads and its writes.
    template <typename Job> auto transaction(Job job) -> decltype(job())
    {
        if (const Expected<void> begun = run(QStringLiteral("BEGIN IMMEDIATE")); !begun)
            return tl::unexpected(begun.error());
        decltype(job()) done = job();
        if (done) {
            if (const Expected<void> kept = run(QStringLiteral("COMMIT")); !kept)
                done = tl::unexpected(kept.error());
        }
        if (!done)
            static_cast<void>(run(QStringLiteral("ROLLBACK")));
        return done;
    }

    static bool isCorruptionError(const Error &error); // not an SQLite file, or corrupt
    static bool isLocked(const Error &error); // by another connection
    static bool isDiskFull(const Error &error);

private:
    // Closes the file and renames it to an unused name, PATH.bad-DATE, so that nothing is
    // overwritten. Returns the new name.
    Expected<QString> renameDamagedFile();
    tl::unexpected<Error> sqlFailure(const QSqlError &error) const;

    const QString m_path;
    const QString m_connection;
    const char *const m_errorText;
    QString m_damagedFilePath;
};
} // namespace Core
