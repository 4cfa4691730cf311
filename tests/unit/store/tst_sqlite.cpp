// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/sqlite.h"

#include "core/incidents/incidentfile.h"
#include "core/store/historyfile.h"
#include "core/store/journalfile.h"
#include "core/store/ownthread.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/incidentsample.h"

#include <QTemporaryDir>
#include <QTest>

#include <array>

using namespace Core;
using namespace Qt::StringLiterals;

class TstSqlite : public QObject
{
    Q_OBJECT
private slots:
    void aQueryWithoutRowsSucceeds()
    {
        Sqlite database(u":memory:"_s, "%1");
        QVERIFY(database.open({}).has_value());
        QCOMPARE(database.number(u"SELECT 1 WHERE 0"_s).value_or(-1), 0);
    }

    void damageAfterTheFirstRowIsAnError()
    {
        const QTemporaryDir folder;
        Sqlite database(folder.filePath(u"rows.db"_s), "%1");
        QVERIFY(database.open({}).has_value());
        QVERIFY(database
                    .run(u"CREATE TABLE entries AS WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL "
                         "SELECT i + 1 FROM n LIMIT 100) SELECT zeroblob(500) FROM n"_s)
                    .has_value());
        const qint64 pageSize = database.number(u"PRAGMA page_size"_s).value_or(0);
        database.close();
        QFile file(database.path());
        QVERIFY(file.open(QIODevice::ReadWrite) && file.seek(file.size() - pageSize));
        file.write(QByteArray(pageSize, '\xff'));
        file.close();

        QVERIFY(database.open({}).has_value());
        int rows = 0;
        const Expected<void> result
            = database.read(u"SELECT * FROM entries"_s, {}, [&rows](const QSqlQuery &) { ++rows; });
        QVERIFY(rows > 0 && rows < 100);
        QVERIFY(!result.has_value());
        QVERIFY(Sqlite::isCorruptionError(result.error()));
    }

    void aStoreOpensWhileAnotherProgramWrites()
    {
        const QTemporaryDir folder;
        Sqlite auditWriter(folder.filePath(u"journal.db"_s), "%1");
        Sqlite historyWriter(folder.filePath(u"history.db"_s), "%1");
        QVERIFY(JournalFile(auditWriter.path()).open());
        QVERIFY(HistoryFile(historyWriter.path()).open(HistoryFile::Access::Write));
        for (Sqlite *writer : {&auditWriter, &historyWriter})
            QVERIFY(writer->open({}) && writer->run(u"BEGIN IMMEDIATE"_s));
        QVERIFY(JournalFile(auditWriter.path()).open());
        QVERIFY(HistoryFile(historyWriter.path()).open(HistoryFile::Access::Write));
        QCOMPARE(historyWriter.number(u"PRAGMA auto_vacuum"_s).value_or(0), 2); // incremental
    }

    void theSwitchToWalWaitsForAWriter()
    {
        const QTemporaryDir folder;
        OwnThread thread;
        Sqlite writer(folder.filePath(u"new.db"_s), "%1");
        QVERIFY(writer.open({}) && writer.run(u"CREATE TABLE early(a)"_s)
                && writer.run(u"BEGIN IMMEDIATE"_s));
        const QFuture<Expected<void>> laidOut = thread.run([path = writer.path()] {
            Sqlite other(path, "%1");
            return other.open(u"QSQLITE_BUSY_TIMEOUT=60000"_s).and_then([&other] {
                return other.ensureSchema("newer", {"PRAGMA journal_mode=WAL"});
            });
        });
        QVERIFY(!QTest::qWaitFor([&laidOut] { return laidOut.isFinished(); }, 200));
        QVERIFY(writer.run(u"COMMIT"_s));
        QVERIFY(laidOut.result());
    }

    void severalWritersCreateAndFillOneIncidentFile()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"incidents.db"_s);
        std::array<OwnThread, 8> threads;
        QList<QFuture<Expected<void>>> results;
        for (size_t i = 0; i < 3 * threads.size(); ++i) {
            const qint64 from = qint64(i) * 1000;
            const IncidentRecord record
                = IncidentSample::nodeFailure(QByteArray::number(from).constData(), from, from + 9);
            results << threads.at(i % threads.size()).run([path, record] {
                return IncidentFile(path).write({{IncidentChange::Kind::Merge, record}});
            });
        }
        for (const QFuture<Expected<void>> &result : std::as_const(results))
            QVERIFY(result.result());
        QCOMPARE(IncidentFile(path).read().value().records.size(), results.size());
    }
};

BINOME_TEST(TstSqlite)
#include "tst_sqlite.moc"
