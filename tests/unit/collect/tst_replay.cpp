// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/historyfeed.h"
#include "core/collect/replay.h"
#include "core/session/replaysession.h"
#include "tests/fakecluster/simulatedday.h"
#include "tests/testmain.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <cmath>

using namespace Core;
using namespace std::chrono_literals;
using Milliseconds = std::chrono::milliseconds;

namespace
{
const NodeName alpha(QStringLiteral("alpha"));
const QDateTime started = QDateTime::fromSecsSinceEpoch(1'772'400'000, Qt::UTC);

QByteArray procDrbd(qint64 sentKiB, qint64 outOfSyncKiB)
{
    return "version: 8.3.13 (api:88/proto:86-96)\n"
           " 1: cs:Connected ro:Primary/Primary ds:UpToDate/UpToDate C r-----\n"
           "    ns:"
        + QByteArray::number(sentKiB)
        + " nr:0 dw:0 dr:0 al:0 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:b oos:"
        + QByteArray::number(outOfSyncKiB) + "\n";
}

Record answer(Milliseconds at, const char *probe, const QByteArray &output, int exitCode = 0)
{
    ProbeResult result;
    result.machine = alpha;
    result.probe = ProbeId(QString::fromLatin1(probe));
    result.output = output;
    result.exitCode = exitCode;
    result.at = started.addMSecs(at.count());
    return {at, result};
}

Record timedOutRecord(Milliseconds at, const char *probe)
{
    Record record = answer(at, probe, {});
    std::get<ProbeResult>(record.what).error
        = Error{ErrorKind::Timeout, message("no answer within %1"), {}};
    return record;
}

Record contact(Milliseconds at, ContactState state)
{
    return {at, RecordedContact{alpha, Contact{state, started.addMSecs(at.count()), {}}}};
}

// A one-minute recording of a node that sends 1 MiB per second. Its probe is late in second 20, and
// its BMC replies once.
std::shared_ptr<const Recording> oneMinuteRecording()
{
    auto recording = std::make_shared<Recording>();
    recording->header = {QStringLiteral("pair"), started, {{alpha, MachineKind::Node, {}}}};
    recording->records << contact(0ms, ContactState::Connecting)
                       << contact(100ms, ContactState::Connected);
    for (int half = 1; half < 120; ++half) {
        const Milliseconds at(half * 500);
        recording->records << (half == 40 ? timedOutRecord(at, "drbd")
                                          : answer(at, "drbd", procDrbd(half * 512, half)));
        if (half == 10)
            recording->records << answer(at, "bmc.power", "on");
    }
    recording->complete = true;
    return recording;
}

bool writeMinute(const QString &name)
{
    QFile file(name);
    if (!file.open(QIODevice::WriteOnly))
        return false;
    const std::shared_ptr<const Recording> recording = oneMinuteRecording();
    RecordingWriter writer(file, recording->header);
    for (const Record &record : recording->records) {
        if (!writer.add(record))
            return false;
    }
    return writer.finish().has_value();
}

std::optional<qint64> outOfSync(Replay &replay)
{
    const auto &status = replay.store().current()->machines[alpha].drbd.value;
    return status ? std::optional(status->resources.first().counters.outOfSync->value / 1024)
                  : std::nullopt;
}

template <typename T> T awaitReplayResult(QFuture<T> future)
{
    future.waitForFinished();
    return future.result();
}
} // namespace

class TstReplay : public QObject
{
    Q_OBJECT
private slots:
    void nothingIsKnownBeforePlayback()
    {
        Replay replay(oneMinuteRecording());
        QCOMPARE(replay.store().current()->clusterName, QStringLiteral("pair"));
        QCOMPARE(outOfSync(replay), std::nullopt);
        QCOMPARE(replay.duration(), Milliseconds(59'500));
    }

    void factsAppearAsPlaybackAdvances()
    {
        Replay replay(oneMinuteRecording());
        replay.advance(10s);
        QCOMPARE(outOfSync(replay), std::optional<qint64>(20));
        QCOMPARE(replay.clock().now(), started.addSecs(10));
        QCOMPARE(replay.store().age({alpha, ProbeId(QStringLiteral("drbd")), 0, 0}),
                 std::optional(Milliseconds(0)));
        const Machine &machine = replay.store().current()->machines[alpha];
        QCOMPARE(machine.bmc.value(Observer(Workstation())).value,
                 std::optional(BmcState{PowerState::On}));
        QCOMPARE(machine.providers, QStringList{QStringLiteral("drbd8")});
    }

    void everyStepIsPublished()
    {
        Replay replay(oneMinuteRecording());
        QSignalSpy published(&replay.store(), &SnapshotStore::published);
        replay.advance(5s);
        QVERIFY(published.size() >= 10);
    }

    void anOverdueProbeIsReplayedAsOverdue()
    {
        Replay replay(oneMinuteRecording());
        replay.advance(20s);
        QVERIFY(!replay.store().current()->machines[alpha].drbd.known());
        QCOMPARE(outOfSync(replay), std::optional<qint64>(39));
        QVERIFY(replay.store().lastSeen(alpha, ProbeId(QStringLiteral("drbd")))->overdue);
        replay.advance(500ms);
        QVERIFY(replay.store().current()->machines[alpha].drbd.known());
    }

    void seekingGivesTheSameStateAsPlayback_data()
    {
        QTest::addColumn<int>("ms");
        for (const int ms : {0, 50, 100, 4999, 5000, 20'000, 20'400, 59'500})
            QTest::addRow("%d ms", ms) << ms;
    }
    void seekingGivesTheSameStateAsPlayback()
    {
        QFETCH(int, ms);
        Replay played(oneMinuteRecording());
        played.advance(Milliseconds(ms));
        Replay sought(oneMinuteRecording());
        sought.advance(33s);
        sought.seek(Milliseconds(ms));
        QVERIFY(*sought.store().current() == *played.store().current());
        QCOMPARE(sought.clock().now(), played.clock().now());
        played.advance(3s);
        sought.advance(3s);
        QVERIFY(*sought.store().current() == *played.store().current());
    }

    void positionsAreClamped()
    {
        Replay replay(oneMinuteRecording());
        replay.seek(-5s);
        QCOMPARE(replay.position(), Milliseconds(0));
        replay.seek(1h);
        QCOMPARE(replay.position(), replay.duration());
        replay.advance(1h);
        QCOMPARE(replay.position(), replay.duration());
    }

    void speedsAreClamped()
    {
        Replay replay(oneMinuteRecording());
        replay.setSpeed(1e9);
        QCOMPARE(replay.speed(), Replay::quickest);
        replay.setSpeed(-1);
        QCOMPARE(replay.speed(), Replay::slowest);
        replay.setSpeed(std::nan(""));
        QCOMPARE(replay.speed(), Replay::slowest);
    }

    void playbackReachesTheEnd()
    {
        Replay replay(oneMinuteRecording());
        QSignalSpy playing(&replay, &Replay::playingChanged);
        replay.setSpeed(Replay::quickest);
        replay.play();
        QVERIFY(replay.playing());
        QTRY_VERIFY_WITH_TIMEOUT(!replay.playing(), 30'000);
        QCOMPARE(replay.position(), replay.duration());
        QCOMPARE(playing.size(), 2);
        replay.play(); // from the beginning
        QVERIFY(replay.position() < replay.duration());
    }

    void anEmptyRecordingIsHandled()
    {
        auto recording = std::make_shared<Recording>();
        recording->header.started = started;
        Replay replay(recording);
        replay.play();
        replay.advance(10s);
        replay.seek(10s);
        QCOMPARE(replay.position(), Milliseconds(0));
    }

    void aFileOpensWithItsGraphs()
    {
        const QTemporaryDir folder;
        const QString name = folder.filePath(QStringLiteral("a.binrec"));
        QVERIFY(writeMinute(name));
        ReplaySession session(name);
        QSignalSpy opened(&session, &ReplaySession::opened);
        QSignalSpy ready(&session, &ReplaySession::graphsReady);
        session.open();
        QTRY_COMPARE_WITH_TIMEOUT(ready.size(), 1, 30'000);
        QCOMPARE(opened.size(), 1);
        QVERIFY(opened.first().first().toBool());
        session.replay()->seek(10s);
        QCOMPARE(outOfSync(*session.replay()), std::optional<qint64>(20));
        const auto keys = awaitReplayResult(session.history()->series());
        QVERIFY(keys && !keys->isEmpty());
    }

    void aSeekRestartsTheMonitor()
    {
        const QTemporaryDir folder;
        const QString name = folder.filePath(QStringLiteral("a.binrec"));
        QVERIFY(writeMinute(name));
        ReplaySession session(name);
        session.open();
        QTRY_VERIFY_WITH_TIMEOUT(session.past(), 30'000);
        ClusterMonitor &monitor = *session.monitor();
        session.replay()->advance(30s);
        QCOMPARE(monitor.view().snapshot, session.replay()->store().current());
        monitor.update(monitor.view().snapshot, {Event()});
        const auto hasLaterEvent
            = [&monitor] { return monitor.past().log.events().value(0).at > started.addSecs(10); };
        QVERIFY(hasLaterEvent());
        session.replay()->seek(10s);
        QVERIFY(!hasLaterEvent());
        QCOMPARE(monitor.view().snapshot, session.replay()->store().current());
    }

    void otherFileFormatsAreRefused_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::newRow("not there") << QByteArray();
        QTest::newRow("something else") << QByteArray("a photo of a cat");
    }
    void otherFileFormatsAreRefused()
    {
        QFETCH(QByteArray, content);
        const QTemporaryDir folder;
        const QString name = folder.filePath(QStringLiteral("a.binrec"));
        QFile file(name);
        if (!content.isEmpty()) {
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write(content);
            file.close();
        }
        ReplaySession session(name);
        QSignalSpy failed(&session, &ReplaySession::failed);
        session.open();
        QTRY_COMPARE_WITH_TIMEOUT(failed.size(), 1, 30'000);
        QVERIFY(!session.replay());
    }

    void aSessionMayEndWhileGraphsAreBuilt()
    {
        const QTemporaryDir folder;
        const QString name = folder.filePath(QStringLiteral("a.binrec"));
        QVERIFY(writeMinute(name));
        ReplaySession session(name);
        QSignalSpy opened(&session, &ReplaySession::opened);
        session.open();
        QTRY_COMPARE_WITH_TIMEOUT(opened.size(), 1, 30'000);
    }

    void aGapOfYearsDoesNotHang()
    {
        const std::atomic_bool stop(false);
        auto recording = std::make_shared<Recording>(*oneMinuteRecording());
        recording->records << answer(std::chrono::hours(24 * 3650), "drbd", procDrbd(1, 1));
        const QTemporaryDir folder;
        History history(folder.filePath(QStringLiteral("history.db")));
        QVERIFY(awaitReplayResult(history.open()));
        QVERIFY(recordHistory(*recording, history));
        const ClusterPast past
            = RecordedPast::of(*recording, stop).clusterHistoryAt(started.addYears(11));
        QVERIFY(!past.lanes.lanes().isEmpty());
    }

    // bench_replay runs the same test on a 24-hour recording.
    void aLongFileHasCompleteGraphs()
    {
        constexpr qint64 length = 5400; // seconds
        const QTemporaryDir folder;
        const QString name = folder.filePath(QStringLiteral("long.binrec"));
        QFile file(name);
        QVERIFY(file.open(QIODevice::WriteOnly));
        QVERIFY(Testing::writeSimulatedRecording(file, std::chrono::seconds(length)));
        file.close();
        ReplaySession session(name);
        QSignalSpy ready(&session, &ReplaySession::graphsReady);
        session.open();
        QTRY_COMPARE_WITH_TIMEOUT(ready.size(), 1, 600'000);
        const qint64 from = Testing::simulatedStart().toSecsSinceEpoch();
        const SeriesKey behind{Testing::simulatedNode(1), QStringLiteral("drbd1"),
                               Quantity::OutOfSync};
        const auto answer
            = awaitReplayResult(session.history()->query({{behind}, from, from + length, 500}));
        QVERIFY(answer);
        const QList<HistoryPoint> &points = answer->curves.first().points;
        QVERIFY(!points.isEmpty());
        QVERIFY(points.first().at - from <= answer->step);
        QVERIFY(from + length - points.last().at <= 2 * answer->step);
        for (qsizetype i = 1; i < points.size(); ++i)
            QCOMPARE(points[i].at - points[i - 1].at, answer->step); // no gap
        for (const HistoryPoint &point : points) {
            // The KiB remaining at the middle of the point's interval. This falls by 10 MiB per
            // second.
            const auto truly = double(
                Testing::simulatedOutOfSync(double(point.at - from) + double(answer->step) / 2));
            const double near = 10.0 * 1024 * 1024 * double(answer->step + 2);
            QVERIFY(std::abs(double(point.mean) - truly * 1024) <= near);
        }
    }

    void graphsCoverTheWholeRecording()
    {
        const QTemporaryDir folder;
        History history(folder.filePath(QStringLiteral("history.db")));
        QVERIFY(awaitReplayResult(history.open()));
        QVERIFY(recordHistory(*oneMinuteRecording(), history));
        const SeriesKey sent{alpha, QStringLiteral("drbd1"), Quantity::NetworkSent};
        const qint64 from = started.toSecsSinceEpoch();
        const auto answer = awaitReplayResult(history.query({{sent}, from, from + 60, 1000}));
        QVERIFY(answer);
        const QList<HistoryPoint> &points = answer->curves.first().points;
        // The sampler waits ten seconds for a resource name that never arrives. There is no rate
        // before the second sample, or for the one-second gap in the samples.
        QVERIFY2(points.size() >= 46 && points.size() <= 49,
                 QByteArray::number(points.size()).constData());
        for (const HistoryPoint &point : points)
            QCOMPARE(point.mean, 1048576.0F);
    }
};

BINOME_TEST(TstReplay)
#include "tst_replay.moc"
