// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/messagejson.h"
#include "core/store/journal.h"
#include "core/store/journalfile.h"
#include "tests/testmain.h"
#include "tests/unit/fulldisk.h"

#include <QJsonDocument>
#include <QSignalSpy>
#include <QSqlDatabase>
#include <QSqlError>
#include <QSqlQuery>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
const QDateTime day(QDate(2014, 3, 1), QTime(2, 14, 5, 250), Qt::UTC);

template <typename T> T awaitStoreResult(QFuture<T> future)
{
    future.waitForFinished();
    return future.result();
}

JournalEntry makeAuditEntry(const QString &cluster = u"c"_s)
{
    JournalEntry entry;
    entry.user = u"ann"_s;
    entry.host = u"desk"_s;
    entry.cluster = cluster;
    entry.at = day;
    entry.title = message("Disconnect %1 on %2", {u"r1"_s, u"node2"_s});
    entry.touches = {NodeName(u"node2"_s)};
    Finding finding;
    finding.id = u"x"_s;
    finding.severity = Severity::Warning;
    finding.text = message("%1 behind", {Bytes{5'000'000'000}});
    entry.findings = {finding};
    entry.steps = {{message("disconnect"), u"drbdadm disconnect 'r1'"_s, true}};
    entry.reason = u"“it hung”\nagain"_s;
    return entry;
}

JournalLine makeAuditLine(JournalEvent kind, int step = 0)
{
    JournalLine line;
    line.event = kind;
    line.at = day.addSecs(1);
    line.step = step;
    return line;
}

// Accesses the file directly, as another program could.
class Tamperer
{
public:
    explicit Tamperer(const QString &path)
    {
        QSqlDatabase database = QSqlDatabase::addDatabase(u"QSQLITE"_s, u"tamperer"_s);
        database.setDatabaseName(path);
        database.open();
    }
    ~Tamperer() { QSqlDatabase::removeDatabase(u"tamperer"_s); }
    bool run(const QString &sql)
    {
        QSqlQuery query(QSqlDatabase::database(u"tamperer"_s));
        return query.exec(sql);
    }
    bool runWithoutTriggers(const QString &sql) // bypasses the triggers
    {
        return run(u"DROP TRIGGER kept"_s) && run(u"DROP TRIGGER unchanged"_s) && run(sql);
    }
};
} // namespace

class TstJournal : public QObject
{
    Q_OBJECT
private slots:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }
    void messagesRoundTrip();
    void everyErrorKindRoundTrips();
    void entryIsReadBackWhole();
    void newestEntryComesFirst();
    void unfinishedEntriesAreFilteredByCluster();
    void droppedWriterLeavesTheEntryUnfinished();
    void twoProgramsShareOneChain();
    void aNewEntryWaitsForALongReader();
    void untouchedAuditLogIsIntact();
    void aLineSurvivesAPowerLoss();
    void historyFileIsPrivate();
    void theDatabaseRejectsUpdatesAndDeletes();
    void changedLineIsFound();
    void deletedLineIsFound();
    void truncatedTailIsDetected();
    void recomputedHashIsDetectedByTheNextLine();
    void damagedFileIsMovedAside();
    void aLineIsNeverAddedToTheWrongAction();
    void aFileMovedAsideIsNeverOverwritten();
    void readOnlyFolderIsAnError();
    void fullDiskIsAnErrorAndLaterWritesWork();
    void newerReleaseIsLeftAlone();
    void pendingCallsFinishOnDestruction();

private:
    QString path() const { return m_folder->filePath(u"journal.db"_s); }
    void fill(int actions) const;
    std::unique_ptr<QTemporaryDir> m_folder;
};

void TstJournal::fill(int actions) const
{
    Journal journal(path());
    for (int i = 0; i < actions; ++i) {
        const auto id = awaitStoreResult(journal.recordIntent(makeAuditEntry()));
        QVERIFY(id);
        QVERIFY(awaitStoreResult(journal.add(*id, makeAuditLine(JournalEvent::StepBegan))));
        QVERIFY(awaitStoreResult(journal.recordFinalOutcome(*id, {OutcomeKind::Done, 0, {}}, day)));
    }
}

void TstJournal::messagesRoundTrip()
{
    const Message nested = message("%1 and %2",
                                   {MessageList{message("one", {qint64(1) << 60}), message("two")},
                                    Rate{1.5}, 90'000ms, day, Bytes{7}, 2.25, u"%1 \"q\" é"_s},
                                   3);
    const QByteArray text = QJsonDocument(toJson(nested)).toJson(QJsonDocument::Compact);
    QCOMPARE(messageFromJson(QJsonDocument::fromJson(text).object()), nested);
    QCOMPARE(messageFromJson({}), Message());
}

void TstJournal::everyErrorKindRoundTrips()
{
    for (int kind = 0; kind <= int(ErrorKind::Internal); ++kind) {
        const Error error{ErrorKind(kind), message("why %1", {u"x"_s}), u"raw"_s};
        QCOMPARE(errorFromJson(toJson(error)), error);
    }
}

void TstJournal::entryIsReadBackWhole()
{
    Journal journal(path());
    JournalEntry entry = makeAuditEntry();
    const auto id = awaitStoreResult(journal.recordIntent(entry));
    QVERIFY(id);
    JournalLine output = makeAuditLine(JournalEvent::Output);
    output.machine = NodeName(u"node2"_s);
    output.text = u"$ drbdadm\n= 0\n"_s;
    JournalLine progress = makeAuditLine(JournalEvent::Progress);
    progress.message = message("%1 of %2", {Bytes{1}, Bytes{2}});
    entry.lines = {makeAuditLine(JournalEvent::StepBegan), output, progress,
                   makeAuditLine(JournalEvent::StepEnded)};
    for (const JournalLine &line : entry.lines)
        QVERIFY(awaitStoreResult(journal.add(*id, line)));
    entry.outcome = Outcome{OutcomeKind::NotConfirmed, 0,
                            Error{ErrorKind::Timeout, message("late"), u"raw"_s},
                            message("guest 100 is running on %1", {u"node2"_s})};
    entry.endedAt = day.addSecs(9);
    QVERIFY(awaitStoreResult(journal.recordFinalOutcome(*id, *entry.outcome, entry.endedAt)));
    entry.id = *id;
    const auto entries = awaitStoreResult(journal.entries());
    QVERIFY(entries);
    QCOMPARE(entries->size(), 1);
    QVERIFY(entries->first() == entry);
}

void TstJournal::newestEntryComesFirst()
{
    Journal journal(path());
    for (const QString &cluster : {u"a"_s, u"b"_s, u"c"_s})
        QVERIFY(awaitStoreResult(journal.recordIntent(makeAuditEntry(cluster))));
    const auto entries = awaitStoreResult(journal.entries(2));
    QVERIFY(entries);
    QCOMPARE(entries->size(), 2);
    QCOMPARE(entries->at(0).cluster, u"c"_s);
    QCOMPARE(entries->at(1).cluster, u"b"_s);
}

void TstJournal::unfinishedEntriesAreFilteredByCluster()
{
    Journal journal(path());
    const auto open = awaitStoreResult(journal.recordIntent(makeAuditEntry(u"a"_s)));
    const auto closed = awaitStoreResult(journal.recordIntent(makeAuditEntry(u"a"_s)));
    QVERIFY(awaitStoreResult(journal.recordIntent(makeAuditEntry(u"b"_s))));
    QVERIFY(
        awaitStoreResult(journal.recordFinalOutcome(*closed, {OutcomeKind::Failed, 0, {}}, day)));
    const auto unfinished = awaitStoreResult(journal.unfinished(u"a"_s));
    QVERIFY(unfinished);
    QCOMPARE(unfinished->size(), 1);
    QCOMPARE(unfinished->first().id, *open);
    QVERIFY(awaitStoreResult(
        journal.recordFinalOutcome(*open, {OutcomeKind::Unknown, 0, {}}, day, true)));
    QVERIFY(awaitStoreResult(journal.unfinished(u"a"_s))->isEmpty());
    QVERIFY(awaitStoreResult(journal.entries())->at(2).foundAtStart);
}

void TstJournal::droppedWriterLeavesTheEntryUnfinished()
{
    {
        Journal journal(path());
        const auto id = awaitStoreResult(journal.recordIntent(makeAuditEntry()));
        QVERIFY(awaitStoreResult(journal.add(*id, makeAuditLine(JournalEvent::StepBegan, 3))));
    }
    Journal journal(path());
    const auto unfinished = awaitStoreResult(journal.unfinished(u"c"_s));
    QVERIFY(unfinished);
    QCOMPARE(unfinished->size(), 1);
    QCOMPARE(unfinished->first().lines.last().step, 3);
}

void TstJournal::twoProgramsShareOneChain()
{
    Journal one(path());
    Journal other(path());
    QList<QFuture<Expected<qint64>>> ids;
    for (int i = 0; i < 20; ++i)
        ids << one.recordIntent(makeAuditEntry()) << other.recordIntent(makeAuditEntry());
    for (const auto &id : ids)
        QVERIFY(awaitStoreResult(id));
    const auto check = awaitStoreResult(one.check());
    QVERIFY(check);
    QCOMPARE(check->lines, 40);
    QVERIFY(!check->firstBad);
}

void TstJournal::aNewEntryWaitsForALongReader()
{
    fill(1);
    Journal journal(path(), nullptr, {60s, 0ms});
    QVERIFY(awaitStoreResult(journal.open()));
    Tamperer reader(path());
    const auto read = [&] { return reader.run(u"BEGIN"_s) && reader.run(u"SELECT * FROM line"_s); };
    QVERIFY(read());
    const auto intended = journal.recordIntent(makeAuditEntry());
    QTRY_VERIFY(QFile::exists(path() + u"-journal"_s)); // written, not yet committed
    QVERIFY(!intended.isFinished());
    QVERIFY(reader.run(u"COMMIT"_s));
    const auto id = awaitStoreResult(intended);
    QVERIFY(id);
    QVERIFY(read());
    QVERIFY(!awaitStoreResult(journal.add(*id, makeAuditLine(JournalEvent::StepBegan))));
}

void TstJournal::untouchedAuditLogIsIntact()
{
    Journal empty(path());
    QVERIFY(!awaitStoreResult(empty.check())->firstBad);
    fill(3);
    const auto check = awaitStoreResult(empty.check());
    QVERIFY(check);
    QCOMPARE(check->lines, 9);
    QVERIFY(!check->firstBad);
}

// Only EXTRA syncs the folder after the rollback journal is deleted (sqlite.org, pragma.html).
void TstJournal::aLineSurvivesAPowerLoss()
{
    constexpr int extra = 3;
    JournalFile file(path());
    QVERIFY(file.open());
    int found = 0;
    for (const QString &name : QSqlDatabase::connectionNames()) {
        const QSqlDatabase database = QSqlDatabase::database(name, false);
        QSqlQuery query(database);
        if (database.databaseName() != path())
            continue;
        QVERIFY(query.exec(u"PRAGMA synchronous"_s) && query.next());
        QCOMPARE(query.value(0).toInt(), extra);
        ++found;
    }
    QCOMPARE(found, 1);
}

void TstJournal::historyFileIsPrivate()
{
#ifdef Q_OS_WIN
    QSKIP("permissions are kept by the profile's folder there");
#endif
    fill(1);
    const auto others = QFile::ReadGroup | QFile::WriteGroup | QFile::ReadOther | QFile::WriteOther;
    QVERIFY(!(QFile::permissions(path()) & others));
}

void TstJournal::theDatabaseRejectsUpdatesAndDeletes()
{
    fill(1);
    Tamperer tamperer(path());
    QVERIFY(!tamperer.run(u"DELETE FROM line"_s));
    QVERIFY(!tamperer.run(u"UPDATE line SET body='x'"_s));
}

void TstJournal::changedLineIsFound()
{
    fill(2);
    QVERIFY(Tamperer(path()).runWithoutTriggers(
        u"UPDATE line SET body=replace(body, 'begin', 'nigeb') WHERE id=2"_s));
    Journal journal(path());
    const auto check = awaitStoreResult(journal.check());
    QVERIFY(check);
    QCOMPARE(check->firstBad, std::optional<qint64>(2));
    QVERIFY(logText(check->what).contains(u"was modified"_s));
}

void TstJournal::deletedLineIsFound()
{
    fill(2);
    QVERIFY(Tamperer(path()).runWithoutTriggers(u"DELETE FROM line WHERE id=3"_s));
    Journal journal(path());
    const auto check = awaitStoreResult(journal.check());
    QVERIFY(check);
    QCOMPARE(check->firstBad, std::optional<qint64>(3));
    QVERIFY(logText(check->what).contains(u"missing"_s));
}

void TstJournal::truncatedTailIsDetected()
{
    fill(2);
    QVERIFY(Tamperer(path()).runWithoutTriggers(u"DELETE FROM line WHERE id>=5"_s));
    Journal journal(path());
    const auto check = awaitStoreResult(journal.check());
    QVERIFY(check);
    QCOMPARE(check->lines, 4);
    QCOMPARE(check->firstBad, std::optional<qint64>(5));
}

void TstJournal::recomputedHashIsDetectedByTheNextLine()
{
    fill(1);
    QVERIFY(Tamperer(path()).runWithoutTriggers(
        u"UPDATE line SET body='{}', hash=(SELECT hash FROM line WHERE id=3) WHERE id=1"_s));
    Journal journal(path());
    QCOMPARE(awaitStoreResult(journal.check())->firstBad, std::optional<qint64>(1));
}

void TstJournal::damagedFileIsMovedAside()
{
    QFile file(path());
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(QByteArray(8192, 'x'));
    file.close();
    Journal journal(path());
    QSignalSpy aside(&journal, &Journal::quarantined);
    const auto first = awaitStoreResult(journal.recordIntent(makeAuditEntry()));
    QVERIFY(!first); // so that the user is notified
    QVERIFY(logText(first.error().what).contains(u".bad-"_s));
    QVERIFY(awaitStoreResult(journal.recordIntent(makeAuditEntry())));
    QTRY_COMPARE(aside.size(), 1);
    QFile kept(aside.first().first().toString());
    QVERIFY(kept.open(QIODevice::ReadOnly));
    QCOMPARE(kept.readAll(), QByteArray(8192, 'x'));
    const auto check = awaitStoreResult(journal.check());
    QCOMPARE(check->lines, 2); // the first line records the damage
    QVERIFY(!check->firstBad);
}

void TstJournal::aLineIsNeverAddedToTheWrongAction()
{
    Journal journal(path());
    const auto id = awaitStoreResult(journal.recordIntent(makeAuditEntry()));
    QVERIFY(id);
    QFile file(path()); // simulates disk corruption
    QVERIFY(file.open(QIODevice::ReadWrite));
    file.write(QByteArray(int(file.size()), 'x'));
    file.close();
    // This write detects the damage.
    QVERIFY(!awaitStoreResult(journal.add(*id, makeAuditLine(JournalEvent::StepBegan))));
    QVERIFY(!awaitStoreResult(journal.recordFinalOutcome(*id, {OutcomeKind::Done, 0, {}}, day)));
    // This call reports the damage.
    QVERIFY(!awaitStoreResult(journal.recordIntent(makeAuditEntry())));
    QVERIFY(awaitStoreResult(journal.recordIntent(makeAuditEntry())));
    QVERIFY(!awaitStoreResult(journal.recordFinalOutcome(*id, {OutcomeKind::Done, 0, {}}, day)));
    const auto entries = awaitStoreResult(journal.entries());
    QCOMPARE(entries->size(), 1);
    QVERIFY(!entries->first().outcome);
}

void TstJournal::aFileMovedAsideIsNeverOverwritten()
{
    for (int i = 0; i < 3; ++i) {
        QFile file(path());
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(QByteArray(8192, char('a' + i)));
        file.close();
        Journal journal(path());
        QVERIFY(awaitStoreResult(journal.open()));
    }
    QCOMPARE(QDir(m_folder->path()).entryList({u"journal.db.bad-*"_s}).size(), 3);
}

void TstJournal::readOnlyFolderIsAnError()
{
    // A file in place of the folder makes the path unwritable, even for root.
    QFile file(m_folder->filePath(u"no"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.close();
    Journal journal(m_folder->filePath(u"no/journal.db"_s));
    const auto id = awaitStoreResult(journal.recordIntent(makeAuditEntry()));
    QVERIFY(!id);
    QCOMPARE(id.error().kind, ErrorKind::Storage);
    QVERIFY(!awaitStoreResult(journal.entries()));
    QVERIFY(!awaitStoreResult(journal.check()));
}

void TstJournal::fullDiskIsAnErrorAndLaterWritesWork()
{
    if (!FullDisk::possible)
        QSKIP("no such limit on this system");
    fill(1);
    Journal journal(path());
    JournalEntry large = makeAuditEntry();
    large.reason = QString(200'000, u'x');
    {
        FullDisk full(64 * 1024);
        const auto id = awaitStoreResult(journal.recordIntent(large));
        QVERIFY(!id);
        QCOMPARE(id.error().kind, ErrorKind::Storage);
    }
    QVERIFY(awaitStoreResult(journal.recordIntent(large)));
    const auto check = awaitStoreResult(journal.check());
    QCOMPARE(check->lines, 4);
    QVERIFY(!check->firstBad);
}

void TstJournal::newerReleaseIsLeftAlone()
{
    fill(1);
    QVERIFY(Tamperer(path()).run(u"PRAGMA user_version=99"_s));
    Journal journal(path());
    const auto id = awaitStoreResult(journal.recordIntent(makeAuditEntry()));
    QVERIFY(!id);
    QCOMPARE(id.error().kind, ErrorKind::Storage);
    QVERIFY(QDir(m_folder->path()).entryList({u"*.bad-*"_s}).isEmpty());
}

void TstJournal::pendingCallsFinishOnDestruction()
{
    QList<QFuture<Expected<qint64>>> ids;
    {
        Journal journal(path());
        for (int i = 0; i < 10; ++i)
            ids << journal.recordIntent(makeAuditEntry());
    }
    for (const auto &id : ids) {
        QVERIFY(id.isFinished());
        QVERIFY(id.result());
    }
}

BINOME_TEST(TstJournal)
#include "tst_journal.moc"
