// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentstore.h"

#include "core/base/messagejson.h"
#include "core/incidents/incidentfile.h"
#include "core/incidents/incidentjson.h"
#include "core/incidents/incidentsummary.h"
#include "core/monitor/pastnotes.h"
#include "core/store/historyfile.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/fulldisk.h"
#include "tests/unit/incidents/incidentsample.h"

#include <QJsonArray>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
using IncidentSample::at;
using IncidentSample::nodeFailure;

bool loadIncidents(IncidentStore &store, const QString &file, const QString &history = {})
{
    QSignalSpy loaded(&store, &IncidentStore::loaded);
    store.open(file, history);
    return loaded.wait();
}

QList<IncidentRecord> incidentsIn(const QString &file)
{
    return IncidentFile(file).read().value().records;
}

bool storeIncident(const QString &file, const IncidentRecord &record)
{
    return IncidentFile(file).write({{IncidentChange::Kind::Merge, record}}).has_value();
}

QByteArray bytesOfIncidentFile(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

bool runOnIncidentFile(const QString &file, const QString &sql)
{
    Sqlite database(file, "%1");
    return database.open({}) && database.run(sql);
}

QByteArray bytesOfQuarantinedFile(const QTemporaryDir &folder)
{
    const QStringList files = QDir(folder.path()).entryList({u"*.bad-*"_s});
    return files.size() == 1 ? bytesOfIncidentFile(folder.filePath(files.first())) : QByteArray();
}
} // namespace

class TstIncidentStore : public QObject
{
    Q_OBJECT
private slots:
    void oneLogDoesNotReplaceAReadingOfBoth()
    {
        IncidentRecord ofBoth = nodeFailure("a", 400, 490, IncidentOrigin::Logs);
        ofBoth.timeline << TimelineEntry{
            .at = at(480), .text = message("booted"), .machine = u"node1"_s, .quote = u"Linux"_s};
        IncidentRecord ofOne = nodeFailure("b", 0, 490, IncidentOrigin::Logs);
        ofOne.timeline.fill(TimelineEntry(ofOne.timeline.first()), 4);
        IncidentStore store;
        store.merge({ofBoth});
        store.merge({ofOne});
        QCOMPARE(store.records().size(), 1);
        QCOMPARE(store.records().first().outages, ofBoth.outages);
    }

    void everyFieldSurvivesJson()
    {
        IncidentRecord record = nodeFailure("a", 0, 90, IncidentOrigin::Watcher);
        record.type = IncidentType::FenceLoop;
        record.planned = true;
        record.dataLoss = DataLoss::Some;
        record.dataLossDetail = message("12 minutes of writes");
        record.timeline << TimelineEntry{
            at(9),     TimeBasis::Inferred, Actor::Person, message("fence"),
            u"root"_s, u"desk"_s,           u"<b>"_s,      {u"true"_s}};
        record.notes = {{at(100), u"root"_s, u"é\n\"x\""_s}};
        record.acknowledgement = IncidentNote{at(101), u"root"_s};
        record.during = {.at = at(5), .guests = {{u"100"_s, Tone::Bad, message("stopped")}}};
        QCOMPARE(incidentFromJson(incidentToJson(record)).value(), record);
    }

    void anIncidentWithoutIdentityIsRejected()
    {
        for (const QString &key : {u"id"_s, u"type"_s, u"from"_s}) {
            QJsonObject json = incidentToJson(nodeFailure("a", 0, 90));
            json[key] = u"../x"_s;
            QVERIFY(logText(incidentFromJson(json).error().what).contains(key));
        }
    }

    void notesAndAcknowledgementsSurviveARestart()
    {
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"lab.db"_s);
        QList<IncidentRecord> before;
        {
            IncidentStore store;
            store.open(file);
            store.merge({nodeFailure("a", 0, 90), nodeFailure("b", 500, 590)});
            QVERIFY(store.addNote(u"a"_s, {at(100), u"root"_s, u"new power supply"_s}));
            QVERIFY(store.acknowledge(u"b"_s, {at(600), u"root"_s}));
            store.setMarker(u"name"_s, u"value"_s);
            before = store.records();
        }
        IncidentStore store;
        QVERIFY(loadIncidents(store, file));
        QCOMPARE(store.records(), before);
        QCOMPARE(store.records().first().id, u"b"_s);
        QVERIFY(store.records().first().acknowledgement);
        QCOMPARE(store.marker(u"name"_s), u"value"_s);
    }

    // The lock is released only after the destructor has returned.
    void closingDoesNotWaitForALockedFileAndLosesNothing()
    {
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"lab.db"_s);
        Sqlite other(file, "%1");
        {
            IncidentStore store;
            QVERIFY(loadIncidents(store, file));
            QVERIFY(other.open({}) && other.run(u"BEGIN IMMEDIATE"_s));
            store.merge({nodeFailure("a", 0, 90)});
        }
        QVERIFY(other.run(u"ROLLBACK"_s));
        QCOMPARE(incidentsIn(file), QList{nodeFailure("a", 0, 90)});
    }

    void aBadNoteIsRefused()
    {
        IncidentStore store;
        store.merge({nodeFailure("a", 0, 90)});
        QVERIFY(!store.addNote(u"other"_s, {at(100), u"root"_s, u"text"_s}));
        QVERIFY(!store.addNote(
            u"a"_s, {at(100), u"root"_s, QString(IncidentStore::longestNote + 1, u'x')}));
        QVERIFY(store.records().first().notes.isEmpty());
    }

    void twoWritersShareOneIncidentAndTheirNotes()
    {
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"lab.db"_s);
        IncidentStore window;
        IncidentStore watcher;
        QVERIFY(loadIncidents(window, file) && loadIncidents(watcher, file));
        QStringList announced;
        const auto announce
            = [&announced](const IncidentRecord &record) { announced << record.id; };
        connect(&watcher, &IncidentStore::opened, this, announce);
        connect(&watcher, &IncidentStore::ended, this, announce);

        window.update({nodeFailure("window", 0, -1)});
        watcher.update({nodeFailure("watcher", 1, -1)});
        QVERIFY(window.addNote(u"window"_s, {at(20), u"first"_s, u"one"_s}));
        QVERIFY(watcher.addNote(u"watcher"_s, {at(21), u"second"_s, u"two"_s}));
        QTRY_COMPARE(watcher.records().first().notes.size(), 2);
        watcher.update({nodeFailure("watcher", 1, 90)});
        QTRY_COMPARE(window.records(), watcher.records());
        QCOMPARE(window.records().size(), 1);
        QCOMPARE(window.records().first().timeline.size(), 1);
        QCOMPARE(window.records().first().outages.size(), 1);
        QCOMPARE(announced, (QStringList{u"watcher"_s, u"watcher"_s}));
    }

    void theLogsCompleteAnIncidentThatBeganBeforeTheSession()
    {
        IncidentStore store;
        IncidentRecord live = nodeFailure("live", 3600, -1);
        live.cause = message("unknown");
        live.outages.first().fromBasis = TimeBasis::Inferred;
        store.update({live});
        store.merge({nodeFailure("logs", 0, -1, IncidentOrigin::Logs)});
        store.update({live});
        QCOMPARE(store.records().size(), 1);
        const IncidentRecord record = store.records().first();
        QCOMPARE(record.id, u"live"_s);
        QCOMPARE(record.from, at(0));
        QCOMPARE(record.cause, nodeFailure("", 0, 0).cause);
        QCOMPARE(record.outages.size(), 1);
        QCOMPARE(record.outages.first().from, at(0));
    }

    void aLaterFenceIsNotTheCauseOfALoss()
    {
        IncidentStore store;
        store.update({nodeFailure("live", 0, 600)});
        IncidentRecord fence = nodeFailure("logs", 120, 600, IncidentOrigin::Logs);
        fence.cause = message("An administrator fenced node1.");
        fence.causeIsStated = true;
        store.merge({fence});
        QCOMPARE(store.records().size(), 1);
        QCOMPARE(store.records().first().cause, nodeFailure("", 0, 0).cause);
    }

    void aLaterReadingOfTheLogsReplacesAnEarlierOne()
    {
        IncidentStore store;
        store.merge({nodeFailure("first", 0, -1, IncidentOrigin::Logs)});
        QVERIFY(store.acknowledge(u"first"_s, {at(30), u"root"_s}));
        IncidentRecord later = nodeFailure("second", 1, 90, IncidentOrigin::Logs);
        store.merge({later});
        later.timeline.clear(); // rotated away
        store.merge({later});
        QCOMPARE(store.records().size(), 1);
        QCOMPARE(store.records().first().from, at(1));
        QCOMPARE(store.records().first().until, at(90));
        QCOMPARE(store.records().first().timeline.size(), 1);
        QVERIFY(store.find(u"first"_s).value().acknowledgement);
    }

    void anAbandonedIncidentDoesNotAbsorbLaterOnes()
    {
        IncidentStore store;
        store.update({nodeFailure("abandoned", 0, -1)});
        store.merge({nodeFailure("night", 7200, 7300, IncidentOrigin::Logs)});
        QCOMPARE(store.records().size(), 2);
    }

    void anUnusableFileIsSetAsideUnchanged_data()
    {
        QTest::addColumn<QString>("sql");
        QTest::addColumn<int>("salvaged");
        QTest::newRow("not a database") << QString() << 0;
        QTest::newRow("newer") << u"PRAGMA user_version=2"_s << 0;
        QTest::newRow("torn record") << u"UPDATE incident SET record='{' WHERE id='a'"_s << 1;
    }

    void anUnusableFileIsSetAsideUnchanged()
    {
        QFETCH(const QString, sql);
        QFETCH(const int, salvaged);
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"lab.db"_s);
        QVERIFY(storeIncident(file, nodeFailure("a", 0, 90)));
        QVERIFY(storeIncident(file, nodeFailure("b", 500, 590)));
        if (sql.isEmpty()) {
            QFile damaged(file);
            QVERIFY(damaged.open(QIODevice::ReadWrite) && damaged.write(QByteArray(200, 'x')) > 0);
        } else {
            QVERIFY(runOnIncidentFile(file, sql));
        }
        const QByteArray before = bytesOfIncidentFile(file);
        IncidentStore store;
        QVERIFY(loadIncidents(store, file));
        QCOMPARE(bytesOfQuarantinedFile(folder), before);
        QVERIFY(logText(store.storageProblem()).contains(u".bad-"));
        QCOMPARE(store.records().size(), salvaged);
        store.merge({nodeFailure("c", 900, 990)});
        QTRY_COMPARE(incidentsIn(file).size(), salvaged + 1);
    }

    // The logs date the loss of a quorum disk one timeout before their only line about it.
    void anOpenLoggedFaultMergesWithTheNextObservedOne()
    {
        const auto serverLoss = [](const char *id, qint64 from, qint64 until) {
            return IncidentRecord{.id = QString::fromLatin1(id),
                                  .type = IncidentType::QuorumServerLost,
                                  .from = at(from),
                                  .until = at(until)};
        };
        IncidentRecord observed = serverLoss("observed", 55, 235);
        observed.timeline << unobservedEndEntry(at(235), at(312));
        IncidentRecord logged = serverLoss("logged", 0, 54);
        logged.origin = IncidentOrigin::Logs;
        logged.timeline << unloggedEndEntry(at(54));
        QVERIFY(!findIncident({serverLoss("later", 154, 200)}, logged));
        QVERIFY(findIncident({logged}, observed) != nullptr);

        const QTemporaryDir folder;
        const QString file = folder.filePath(u"lab.db"_s);
        QVERIFY(storeIncident(file, observed) && storeIncident(file, logged));
        const QList<IncidentRecord> stored = incidentsIn(file);
        QCOMPARE(stored.size(), 1);
        QCOMPARE(stored.first().until, at(235));
        QVERIFY(hasUnknownEnd(stored.first()));
    }

    void aFullDiskLosesNothing()
    {
#ifndef Q_OS_UNIX
        QSKIP("needs a limit on the file size");
#endif
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"lab.db"_s);
        QVERIFY(storeIncident(file, nodeFailure("a", 0, 90)));
        IncidentStore store;
        bool wasReported = false;
        {
            const FullDisk full(16);
            store.open(file);
            store.update({nodeFailure("b", 500, -1)});
            wasReported = QTest::qWaitFor([&store] { return !store.storageProblem().isEmpty(); });
        }
        QVERIFY(wasReported);
        QCOMPARE(store.records().size(), 2);
        QTRY_VERIFY(store.storageProblem().isEmpty());
        QCOMPARE(incidentsIn(file).size(), 2);
    }

    // The copy holds what kill -9 would leave: changed pages, and the rollback journal.
    void anInterruptedWriteIsRolledBack()
    {
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"lab.db"_s);
        const QString crashed = folder.filePath(u"crashed.db"_s);
        QVERIFY(storeIncident(file, nodeFailure("a", 0, 90)));
        const QByteArray before = bytesOfIncidentFile(file);
        Sqlite writer(file, "%1");
        QVERIFY(writer.open({}) && writer.run(u"PRAGMA cache_size=1"_s) && writer.run(u"BEGIN"_s));
        QVERIFY(writer.run(u"UPDATE incident SET record=hex(zeroblob(200000))"_s));
        QVERIFY(QFile::copy(file, crashed)
                && QFile::copy(file + u"-journal"_s, crashed + u"-journal"_s));
        QVERIFY(bytesOfIncidentFile(crashed) != before);
        QCOMPARE(incidentsIn(crashed), QList{nodeFailure("a", 0, 90)});
    }

    void incidentsOfEarlierReleasesAreImported()
    {
        const QTemporaryDir folder;
        const QString history = folder.filePath(u"history.db"_s);
        const auto ms = [](qint64 second) { return at(second).toMSecsSinceEpoch(); };
        QJsonObject stored{
            {u"from"_s, ms(0)},
            {u"until"_s, ms(176)},
            {u"what"_s,
             toJson(message("%1 cannot fence %2: %n guest(s) stay down (%3) until %2 is known to "
                            "be off",
                            {u"node2"_s, u"node1"_s, u"100"_s}, 1))},
            {u"outages"_s,
             QJsonArray{
                 QJsonObject{{u"guest"_s, 100}, {u"from"_s, ms(0)}, {u"until"_s, ms(170)}}}}};
        QList<PastNote> notes{PastNotes::of({.at = at(-60), .event = {.text = message("before")}}),
                              PastNotes::of({.at = at(60), .event = {.text = message("during")}}),
                              {ms(176), u"incident"_s, stored}};
        stored[u"read"_s] = true;
        notes << PastNote{ms(176), u"incident"_s, stored};
        HistoryFile old(history);
        QVERIFY(old.open(HistoryFile::Access::Write) && old.keep(notes));
        old.close();

        IncidentStore store;
        QVERIFY(loadIncidents(store, folder.filePath(u"lab.db"_s), history));
        QCOMPARE(store.records().size(), 1);
        const IncidentRecord record = store.records().first();
        QCOMPARE(record.type, IncidentType::FencingFailure);
        QCOMPARE(record.subject, u"node1"_s);
        QCOMPARE(record.until, at(176));
        QCOMPARE(record.outages, (QList<IncidentOutage>{{u"100"_s, at(0), at(170)}}));
        QCOMPARE(record.timeline.size(), 1);
        QCOMPARE(logText(record.timeline.first().text), u"during"_s);
        QVERIFY(record.acknowledgement);
    }

    void theHistoryOfTheFirstReleaseHasNoIncidents()
    {
        const QTemporaryDir folder;
        const QString history = folder.filePath(u"history.db"_s);
        QVERIFY(QFile::copy(Testing::source(u"tests/unit/session/released/history.db"_s), history));
        const QByteArray before = bytesOfIncidentFile(history);
        IncidentStore store;
        QVERIFY(loadIncidents(store, folder.filePath(u"lab.db"_s), history));
        QVERIFY(store.records().isEmpty() && store.storageProblem().isEmpty());
        QCOMPARE(bytesOfIncidentFile(history), before);
    }
};

BINOME_TEST(TstIncidentStore)
#include "tst_incidentstore.moc"
