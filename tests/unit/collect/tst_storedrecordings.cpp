// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/recorder.h"
#include "core/collect/recordingedit.h"
#include "core/incidents/incidentstore.h"
#include "core/session/incidentrecordings.h"
#include "core/session/replaysession.h"
#include "tests/fakecluster/fakeclock.h"
#include "tests/fakecluster/simulatedday.h"
#include "tests/incidentsample.h"
#include "tests/testmain.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Testing;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
const QString cluster = u"pve/ha"_s;
const NodeName node1 = simulatedNode(1);

// A console that polls one node every ten seconds.
struct Console {
    void open(const RecorderLimits &limits = {}, const QString &name = cluster)
    {
        recorder.reset();
        recorder = std::make_unique<Recorder>(
            place.path(), RecordingHeader{name, clock.now(), {{node1, MachineKind::Node, {}}}},
            clock, limits);
        recorder->add(node1, {ContactState::Connected, clock.now(), {}});
        recorder->add(result(u"once"_s, "only at the start"));
    }
    ProbeResult result(const QString &probe, const QByteArray &output) const
    {
        ProbeResult made;
        made.machine = node1;
        made.probe = ProbeId(probe);
        made.output = output;
        made.at = clock.now();
        return made;
    }
    void poll(std::chrono::seconds length)
    {
        for (auto passed = 0s; passed < length; passed += 10s) {
            clock.advance(10s);
            recorder->add(result(u"drbd"_s, simulatedDrbd(1, double(start.secsTo(clock.now())))));
        }
    }
    QList<RecordingFile> recordThreeHours()
    {
        open();
        poll(179min);
        recorder.reset();
        return folder.files(cluster);
    }
    QDateTime at(std::chrono::seconds time) const { return start.addSecs(time.count()); }

    QTemporaryDir place;
    const RecordingFolder folder{place.path()};
    FakeClock clock;
    const QDateTime start = clock.now();
    std::unique_ptr<Recorder> recorder;
};

Recording read(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? readRecording(file).value_or(Recording()) : Recording();
}

QByteArray outputAt(const Recording &recording, std::chrono::milliseconds position)
{
    Replay replay(std::make_shared<const Recording>(recording));
    replay.seek(position);
    return replay.store().evidence(node1, ProbeId(u"drbd"_s)).output;
}
} // namespace

class TstStoredRecordings : public QObject
{
    Q_OBJECT
private slots:
    void eachFileReplaysOnItsOwn()
    {
        Console console;
        const QList<RecordingFile> files = console.recordThreeHours();
        QCOMPARE(files.size(), 3);
        for (const RecordingFile &file : files) {
            Replay replay(std::make_shared<const Recording>(read(file.path)));
            QCOMPARE(replay.store().current()->machines[node1].contact.state,
                     ContactState::Connected);
            const ProbeResult old = replay.store().evidence(node1, ProbeId(u"once"_s));
            QCOMPARE(old.output, "only at the start");
            QCOMPARE(old.at, console.start);
        }
    }

    void aMomentIsFoundOnlyIfItWasRecorded()
    {
        Console console;
        const QList<RecordingFile> files = console.recordThreeHours();
        const RecordingFolder &folder = console.folder;
        QCOMPARE(folder.filesAround(cluster, console.at(90min)), QStringList{files[1].path});
        QCOMPARE(folder.filesAround(cluster, console.at(59min)),
                 QStringList({files[0].path, files[1].path}));
        QVERIFY(folder.filesAround(cluster, console.at(-1min)).isEmpty());
        QVERIFY(folder.filesAround(cluster, console.at(181min)).isEmpty());
        QVERIFY(folder.filesAround(u"pve"_s, console.at(90min)).isEmpty());
    }

    void consecutiveFilesPlayAsOneEvenIfOneIsCutShort()
    {
        Console console;
        const QList<RecordingFile> files = console.recordThreeHours();
        QVERIFY(QFile::resize(files[2].path, files[2].bytes / 2));
        ReplaySession session(QStringList{files[0].path, files[1].path, files[2].path});
        QSignalSpy opened(&session, &ReplaySession::opened);
        session.open();
        QVERIFY(opened.wait(20'000));
        QVERIFY(!opened.first().first().toBool());
        session.replay()->seek(90min);
        QCOMPARE(session.replay()->store().evidence(node1, ProbeId(u"drbd"_s)).output,
                 simulatedDrbd(1, 5400));
    }

    void anotherClusterDoesNotPruneIncidentRecordings()
    {
        Console console;
        console.open();
        IncidentStore incidents;
        retainIncidentRecordings(incidents, *console.recorder);
        console.poll(179min);
        incidents.merge({IncidentSample::brief(u"q-1"_s, IncidentType::QuorumServerLost, {},
                                               console.at(80min))});
        console.open({.folderBytes = 0}, u"other"_s);
        console.recorder.reset();
        const QList<RecordingFile> left = console.folder.files(cluster);
        QCOMPARE(left.size(), 1);
        QCOMPARE(left.first().period.from, console.at(1h));
    }

    void thinningKeepsIncidentsAndDownsamplesTheRest()
    {
        Console console;
        const Recording whole = read(console.recordThreeHours().first().path);
        const Recording thin = thinnedRecording(whole, periodsAround({console.at(20min)}));
        for (auto position = 900s; position <= 35min; position += 100s)
            QCOMPARE(outputAt(thin, position), simulatedDrbd(1, double(position.count())));
        QCOMPARE(outputAt(thin, 47min), simulatedDrbd(1, 2400));
        QCOMPARE(outputAt(thin, 1h), outputAt(whole, 1h));
        QVERIFY(thin.records.size() < whole.records.size() / 2);
    }

    void theRecorderThinsOnlyOldFiles()
    {
        Console console;
        const QList<RecordingFile> before = console.recordThreeHours();
        console.open({.fullDetail = 90min, .maintenanceInterval = 10ms});
        console.recorder->keep({});
        QTRY_VERIFY(!QFile::exists(before[0].path));
        console.recorder.reset();
        const QList<RecordingFile> after = console.folder.files(cluster);
        QVERIFY(after[0].isThinned() && !after[1].isThinned() && !after[2].isThinned());
        QCOMPARE(after[0].period, before[0].period);
        QVERIFY(after[0].bytes < before[0].bytes / 4);
        QVERIFY(read(after[0].path).complete);
        QCOMPARE(QFile::permissions(after[0].path), QFile::permissions(after[1].path));
    }

    void aFileThatCannotBeReadIsNotThinned()
    {
        Console console;
        const RecordingFile file = console.recordThreeHours().first();
        QVERIFY(QFile::resize(file.path, 6));
        QVERIFY(!thinFile(console.folder, file));
        QVERIFY(QFile::exists(file.path) && !QFile::exists(file.thinnedPath()));
    }
};

BINOME_TEST(TstStoredRecordings)
#include "tst_storedrecordings.moc"
