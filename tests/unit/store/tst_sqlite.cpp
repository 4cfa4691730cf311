// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/sqlite.h"
#include "tests/testmain.h"

#include <QTemporaryDir>
#include <QTest>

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
        QVERIFY(Sqlite::isDamage(result.error()));
    }
};

BINOME_TEST(TstSqlite)
#include "tst_sqlite.moc"
