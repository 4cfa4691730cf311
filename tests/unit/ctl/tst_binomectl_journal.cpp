// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/profilefile.h"
#include "core/store/journal.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/sampleprofile.h"

#include <QProcess>
#include <QSqlDatabase>
#include <QSqlQuery>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

// binomectl journal, and which commands may close interrupted entries.
class TstBinomectlJournal : public QObject
{
    Q_OBJECT
private slots:
    void init();
    void actionsOnThisClusterAreListed();
    void aTamperedLineExitsWithOne();
    void statusLeavesUnfinishedEntriesOpen();

private:
    struct JournalCommandResult {
        int code = -1;
        QByteArray output;
        QJsonObject json() const { return QJsonDocument::fromJson(output).object(); }
    };
    JournalCommandResult run(const QStringList &arguments) const;
    QString path() const { return m_home->filePath(u"binome/state/journal.db"_s); }
    qint64 addOpenEntry(const QString &cluster) const; // the entry stays open

    std::unique_ptr<QTemporaryDir> m_home;
    QString m_profile;
};

void TstBinomectlJournal::init()
{
    m_home = std::make_unique<QTemporaryDir>();
    QVERIFY(QDir(m_home->path()).mkpath(u"binome/state"_s));
    ProfileMachine node = Sample::machine("node1");
    node.address = u"127.0.0.1"_s;
    node.port = 1; // nothing listens here
    m_profile = m_home->filePath(u"pair.json"_s);
    QVERIFY(saveProfile({u"pair"_s, {node}, false}, m_profile));
}

TstBinomectlJournal::JournalCommandResult
TstBinomectlJournal::run(const QStringList &arguments) const
{
    QProcess process;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"BINOME_DATA"_s, m_home->filePath(u"binome"_s));
    process.setProcessEnvironment(environment);
    process.start(Testing::program("binomectl"), QStringList{u"--lang=en"_s} + arguments);
    process.closeWriteChannel();
    return process.waitForFinished(60'000)
        ? JournalCommandResult{process.exitCode(), process.readAllStandardOutput()}
        : JournalCommandResult();
}

qint64 TstBinomectlJournal::addOpenEntry(const QString &cluster) const
{
    Journal journal(path());
    JournalEntry entry;
    entry.user = u"ann"_s;
    entry.host = u"desk"_s;
    entry.cluster = cluster;
    entry.at = QDateTime(QDate(2026, 3, 1), QTime(2, 14, 5), Qt::UTC);
    entry.title = message("Fence %1", {u"node2"_s});
    entry.reason = u"it hangs"_s;
    auto id = journal.recordIntent(entry);
    id.waitForFinished();
    return id.result().value_or(0);
}

void TstBinomectlJournal::actionsOnThisClusterAreListed()
{
    const qint64 id = addOpenEntry(u"pair"_s);
    QVERIFY(id > 0 && addOpenEntry(u"another"_s) > 0);
    {
        Journal journal(path());
        journal.recordFinalOutcome(id, {OutcomeKind::Done, 2, {}}, QDateTime::currentDateTimeUtc());
    }
    const JournalCommandResult reported = run({u"journal"_s, m_profile, u"--json"_s});
    QCOMPARE(reported.code, 0);
    const QJsonObject json = reported.json();
    QCOMPARE(json[u"check"_s][u"whole"_s].toBool(), true);
    QCOMPARE(json[u"entries"_s].toArray().size(), 1);
    const QJsonObject entry = json[u"entries"_s].toArray().first().toObject();
    QCOMPARE(entry[u"title"_s].toString(), u"Fence node2"_s);
    QCOMPARE(entry[u"outcome"_s][u"result"_s].toString(), u"done"_s);
    const JournalCommandResult text = run({u"journal"_s, m_profile});
    QVERIFY2(text.output.contains("ann@desk  Fence node2: it hangs"), text.output.constData());
}

void TstBinomectlJournal::aTamperedLineExitsWithOne()
{
    QVERIFY(addOpenEntry(u"pair"_s) > 0);
    {
        QSqlDatabase database = QSqlDatabase::addDatabase(u"QSQLITE"_s, u"tamperer"_s);
        database.setDatabaseName(path());
        QVERIFY(database.open());
        QSqlQuery query(database);
        QVERIFY(query.exec(u"DROP TRIGGER unchanged"_s));
        QVERIFY(query.exec(u"UPDATE line SET body = replace(body, 'ann', 'bob')"_s));
    }
    QSqlDatabase::removeDatabase(u"tamperer"_s);
    const JournalCommandResult reported = run({u"journal"_s, m_profile, u"--json"_s});
    QCOMPARE(reported.code, 1);
    QCOMPARE(reported.json()[u"check"_s][u"firstBad"_s].toInt(), 1);
}

// The notice about unfinished entries is meant for the user who opens the window.
void TstBinomectlJournal::statusLeavesUnfinishedEntriesOpen()
{
    QVERIFY(addOpenEntry(u"pair"_s) > 0);
    QCOMPARE(run({u"status"_s, m_profile}).code, 69);
    Journal journal(path());
    auto unfinished = journal.unfinished(u"pair"_s);
    unfinished.waitForFinished();
    QVERIFY(unfinished.result());
    QCOMPARE(unfinished.result()->size(), 1);
}

BINOME_TEST(TstBinomectlJournal)
#include "tst_binomectl_journal.moc"
