// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/history.h"
#include "core/store/historyfile.h"
#include "core/store/historytail.h"
#include "tests/testmain.h"
#include "tests/unit/fulldisk.h"

#include <QFile>
#include <QFileInfo>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <cmath>

using namespace Core;
using namespace std::chrono_literals;

namespace
{
constexpr qint64 noon = 1'772'400'000; // not aligned to a chunk of any tier

SeriesKey key(Quantity quantity = Quantity::OutOfSync, const char *subject = "reed")
{
    return {NodeName(QStringLiteral("alpha")), QString::fromLatin1(subject), quantity};
}

template <typename T> T awaitHistoryResult(const QFuture<T> &future)
{
    QFuture<T> waited = future;
    waited.waitForFinished();
    return waited.result();
}

class Folder
{
public:
    QString file() const { return m_folder.filePath(QStringLiteral("a/history.db")); }

private:
    QTemporaryDir m_folder;
};

QList<HistoryPoint> points(History &history, qint64 from, qint64 to, int most = 1000)
{
    const auto answer = awaitHistoryResult(history.query({{key()}, from, to, most}));
    return answer && answer->curves.size() == 1 ? answer->curves.first().points
                                                : QList<HistoryPoint>();
}

void fill(History &history, qint64 from, int seconds, double first = 0, double step = 1)
{
    for (int i = 0; i < seconds; ++i)
        QVERIFY(awaitHistoryResult(history.add(from + i, {{key(), first + i * step}})));
}
} // namespace

class TstHistory : public QObject
{
    Q_OBJECT
private slots:
    void aChunkRoundTrips();
    void anInvalidChunkIsRejected();
    void theTierFitsTheRange_data();
    void theTierFitsTheRange();
    void theNewestSampleIsAvailableAtOnce();
    void aWaitingSampleIsSeenAndKept();
    void gapsArePreserved();
    void extremesAreKept();
    void pointCountIsLimited();
    void aRestartLosesNothing();
    void aClockSetBackLosesNothing();
    void aNanValueLeavesAGap();
    void seriesAreListed();
    void noQueryIsServedBeforeOpen();
    void aDamagedHistoryIsMovedAside_data();
    void aDamagedHistoryIsMovedAside();
    void aNewerFileIsLeftUnchanged();
    void aSecondConsoleRunsWithoutHistory();
    void aFullDiskIsReportedOnce();
    void theFileIsBounded();
    void theFileShrinksAfterABusyWeek();
};
void TstHistory::aChunkRoundTrips()
{
    for (int tier = 0; tier < int(historyTiers.size()); ++tier) {
        const qint64 start = HistoryChunk::startOf(tier, noon);
        HistoryChunk chunk(tier, start);
        chunk.add(start, 5);
        chunk.add(chunk.end() - 1, -3.25F);
        chunk.add(chunk.end() - 1, 7.75F);
        const auto back = HistoryChunk::decoded(tier, start, chunk.encoded());
        QVERIFY(back);
        for (int slot = 0; slot < slotsPerChunk; ++slot) {
            const auto was = chunk.at(slot);
            QCOMPARE(back->at(slot).has_value(), was.has_value());
            if (was)
                QCOMPARE(back->at(slot)->mean, was->mean);
            if (was && tier > 0)
                QCOMPARE(*back->at(slot), *was);
        }
    }
}

void TstHistory::anInvalidChunkIsRejected()
{
    const HistoryChunk chunk(1, HistoryChunk::startOf(1, noon));
    QVERIFY(!HistoryChunk::decoded(0, chunk.start(), chunk.encoded())); // decoded as another tier
    QVERIFY(!HistoryChunk::decoded(1, chunk.start(), chunk.encoded().chopped(9)));
    QVERIFY(!HistoryChunk::decoded(1, chunk.start(), QByteArray()));
    QVERIFY(!HistoryChunk::decoded(1, chunk.start(), QByteArray(40, 'x')));
}

void TstHistory::theTierFitsTheRange_data()
{
    QTest::addColumn<qint64>("ago"); // start of the range, in seconds before now
    QTest::addColumn<qint64>("span");
    QTest::addColumn<int>("tier");
    QTest::addColumn<int>("merged");
    QTest::newRow("a minute") << qint64(60) << qint64(60) << 0 << 1;
    QTest::newRow("an hour") << qint64(3600) << qint64(3600) << 0 << 4;
    QTest::newRow("a minute of yesterday") << qint64(86'400) << qint64(60) << 1 << 1;
    QTest::newRow("a day") << qint64(86'400) << qint64(86'400) << 2 << 2;
    QTest::newRow("a minute of last week") << qint64(7 * 86'400) << qint64(60) << 2 << 1;
    QTest::newRow("30 days") << qint64(30 * 86'400) << qint64(30 * 86'400) << 3 << 5;
}

void TstHistory::theTierFitsTheRange()
{
    QFETCH(qint64, ago);
    QFETCH(qint64, span);
    const TierChoice choice = tierFor({{}, noon - ago, noon - ago + span, 1000}, noon);
    QTEST(choice.tier, "tier");
    QTEST(choice.merged, "merged");
}

void TstHistory::theNewestSampleIsAvailableAtOnce()
{
    const Folder folder;
    History history(folder.file());
    QVERIFY(awaitHistoryResult(history.open()));
    fill(history, noon, 3);
    const QList<HistoryPoint> expected{{noon, 0, 0, 0}, {noon + 1, 1, 1, 1}, {noon + 2, 2, 2, 2}};
    QCOMPARE(points(history, noon, noon + 3), expected);
}

void TstHistory::aWaitingSampleIsSeenAndKept()
{
    const Folder folder;
    constexpr int seconds = 100; // several batches and one write
    {
        History history(folder.file());
        QVERIFY(awaitHistoryResult(history.open()));
        history.addLater(noon, {{key(), 0}});
        QCOMPARE(awaitHistoryResult(history.series())->size(), 1);
        for (int second = 1; second < seconds; ++second) {
            history.addLater(noon + second, {{key(), double(second)}});
            if (second % 23 == 0)
                QCOMPARE(points(history, noon, noon + seconds).size(), second + 1);
        }
    }
    History reopened(folder.file());
    QVERIFY(awaitHistoryResult(reopened.open()));
    reopened.addLater(noon + seconds, {{key(), seconds}});
    const QList<HistoryPoint> all = points(reopened, noon, noon + seconds + 1);
    QCOMPARE(all.size(), seconds + 1);
    for (const HistoryPoint &point : all)
        QCOMPARE(point.mean, float(point.at - noon));
}

void TstHistory::gapsArePreserved()
{
    const Folder folder;
    History history(folder.file());
    QVERIFY(awaitHistoryResult(history.open()));
    fill(history, noon, 2);
    fill(history, noon + 50, 2);
    const QList<HistoryPoint> found = points(history, noon, noon + 60);
    QCOMPARE(found.size(), 4);
    QCOMPARE(found[1].at, noon + 1);
    QCOMPARE(found[2].at, noon + 50);
}

void TstHistory::extremesAreKept()
{
    const Folder folder;
    History history(folder.file());
    QVERIFY(awaitHistoryResult(history.open()));
    fill(history, noon, 600, 10, 0);
    QVERIFY(awaitHistoryResult(history.add(noon + 300, {{key(), 999}})));
    fill(history, noon + 86'400, 1); // expires the peak from the finest tiers
    const QList<HistoryPoint> found = points(history, noon, noon + 600);
    QVERIFY(!found.isEmpty());
    float highest = 0;
    for (const HistoryPoint &point : found) {
        highest = std::max(highest, point.maximum);
        QCOMPARE(point.minimum, 10.0F);
    }
    QCOMPARE(highest, 999.0F);
}

void TstHistory::pointCountIsLimited()
{
    const Folder folder;
    History history(folder.file());
    QVERIFY(awaitHistoryResult(history.open()));
    fill(history, noon, 1000);
    for (const int most : {1, 7, 100, 999}) {
        const auto answer = awaitHistoryResult(history.query({{key()}, noon, noon + 1000, most}));
        QVERIFY(answer);
        // Aligned points may begin before the range.
        QVERIFY(answer->curves.first().points.size() <= most + 1);
        QVERIFY(answer->step >= 1000 / most);
    }
}

void TstHistory::aRestartLosesNothing()
{
    const Folder folder;
    {
        History history(folder.file());
        QVERIFY(awaitHistoryResult(history.open()));
        fill(history, noon, 400);
    }
    History history(folder.file());
    QVERIFY(awaitHistoryResult(history.open()));
    fill(history, noon + 400, 5, 400);
    const QList<HistoryPoint> found = points(history, noon, noon + 405);
    QCOMPARE(found.size(), 405);
    for (int i = 0; i < found.size(); ++i)
        QCOMPARE(found[i].mean, float(i));
}

void TstHistory::aClockSetBackLosesNothing()
{
    const Folder folder;
    History history(folder.file());
    QVERIFY(awaitHistoryResult(history.open()));
    fill(history, noon + 2000, 10);
    fill(history, noon, 10);
    fill(history, noon + 2010, 10);
    QCOMPARE(points(history, noon, noon + 2020, 3000).size(), 30);
}

void TstHistory::aNanValueLeavesAGap()
{
    const Folder folder;
    History history(folder.file());
    QVERIFY(awaitHistoryResult(history.open()));
    QVERIFY(awaitHistoryResult(history.add(noon, {{key(), std::nan("")}})));
    QVERIFY(awaitHistoryResult(history.add(noon + 1, {{key(), 1.0 / 0.0}})));
    QCOMPARE(points(history, noon, noon + 10), QList<HistoryPoint>());
}

void TstHistory::seriesAreListed()
{
    const Folder folder;
    const QList<SeriesKey> both{key(), key(Quantity::Pending)};
    {
        History history(folder.file());
        QVERIFY(awaitHistoryResult(history.open()));
        QVERIFY(awaitHistoryResult(history.add(noon, {{both[1], 1}, {both[0], 1}})));
        QCOMPARE(awaitHistoryResult(history.series()).value_or(QList<SeriesKey>()), both);
    }
    History history(folder.file());
    QVERIFY(awaitHistoryResult(history.open()));
    QCOMPARE(awaitHistoryResult(history.series()).value_or(QList<SeriesKey>()), both);
}

void TstHistory::noQueryIsServedBeforeOpen()
{
    const Folder folder;
    History history(folder.file());
    QCOMPARE(awaitHistoryResult(history.query({{key()}, 0, 1, 1})).error().kind,
             ErrorKind::Storage);
    QCOMPARE(awaitHistoryResult(history.add(noon, {})).error().kind, ErrorKind::Storage);
    QCOMPARE(awaitHistoryResult(history.bytes()).error().kind, ErrorKind::Storage);
}

void TstHistory::aDamagedHistoryIsMovedAside_data()
{
    QTest::addColumn<int>("at"); // first damaged byte
    QTest::newRow("no database at all") << 0;
    QTest::newRow("a damaged page") << 4096;
}

void TstHistory::aDamagedHistoryIsMovedAside()
{
    QFETCH(int, at);
    const Folder folder;
    {
        History history(folder.file());
        QVERIFY(awaitHistoryResult(history.open()));
        fill(history, noon, 400);
    }
    QFile file(folder.file());
    QVERIFY(file.open(QIODevice::ReadWrite) && file.seek(at));
    QVERIFY(file.write(QByteArray(3000, '\x5a')) == 3000);
    file.close();
    History history(folder.file());
    QSignalSpy aside(&history, &History::quarantined);
    QVERIFY(awaitHistoryResult(history.open()));
    QTRY_COMPARE(aside.size(), 1);
    QVERIFY(QFile::exists(aside.first().first().toString()));
    fill(history, noon, 5);
    QCOMPARE(points(history, noon, noon + 400).size(), 5);
}

void TstHistory::aNewerFileIsLeftUnchanged()
{
    const Folder folder;
    {
        History history(folder.file());
        QVERIFY(awaitHistoryResult(history.open()));
    }
    QFile file(folder.file());
    QVERIFY(file.open(QIODevice::ReadWrite) && file.seek(60)); // user_version
    QVERIFY(file.write(QByteArray("\0\0\0\x63", 4)) == 4);
    file.close();
    History history(folder.file());
    const Expected<void> opened = awaitHistoryResult(history.open());
    QVERIFY(!opened);
    QCOMPARE(opened.error().kind, ErrorKind::Storage);
    QVERIFY(!QFile::exists(folder.file() + QStringLiteral(".bad")));
}

void TstHistory::aSecondConsoleRunsWithoutHistory()
{
    const Folder folder;
    History first(folder.file());
    QVERIFY(awaitHistoryResult(first.open()));
    History second(folder.file());
    const Expected<void> opened = awaitHistoryResult(second.open());
    QVERIFY(!opened);
    QCOMPARE(logText(opened.error().what),
             QStringLiteral("Another Binôme instance is recording the history of this cluster"));
    QVERIFY(!awaitHistoryResult(second.add(noon, {{key(), 1}})));
    fill(first, noon, 3);
    QCOMPARE(points(first, noon, noon + 3).size(), 3);
}

void TstHistory::aFullDiskIsReportedOnce()
{
    if (!FullDisk::possible)
        QSKIP("no such limit on this system");
    const Folder folder;
    History history(folder.file());
    QSignalSpy failed(&history, &History::failed);
    QVERIFY(awaitHistoryResult(history.open()));
    fill(history, noon, 3);
    {
        const FullDisk full(4096);
        for (int i = 0; i < 3; ++i) {
            QVERIFY(awaitHistoryResult(history.add(noon + 10 + i, {{key(), 1}})));
            QVERIFY(!awaitHistoryResult(history.flush()));
        }
    }
    QTRY_COMPARE(failed.size(), 1);
    QVERIFY(awaitHistoryResult(history.add(noon + 20, {{key(), 1}})));
    QVERIFY(awaitHistoryResult(history.flush()));
    QCOMPARE(points(history, noon + 20, noon + 21).size(), 1);
}

void TstHistory::theFileIsBounded()
{
    const Folder folder;
    constexpr qint64 limit = 200 * 1024;
    History history(folder.file(), {limit});
    QVERIFY(awaitHistoryResult(history.open()));
    quint32 noise = 1;
    for (int i = 0; i < 15'000; ++i) {
        noise = noise * 1'664'525 + 1'013'904'223;
        history.add(noon + i * 10,
                    {{key(), double(noise)}, {key(Quantity::DiskRead), double(~noise)}});
    }
    QVERIFY(awaitHistoryResult(history.flush()));
    QVERIFY(
        awaitHistoryResult(history.add(noon + 150'600, {{key(), 1}}))); // triggers the next check
    const Expected<qint64> bytes = awaitHistoryResult(history.bytes());
    QVERIFY(bytes);
    QVERIFY2(*bytes < limit + 100 * 1024, QByteArray::number(*bytes).constData());
    QVERIFY(!points(history, noon + 149'000, noon + 150'000).isEmpty());
}

void TstHistory::theFileShrinksAfterABusyWeek()
{
    const Folder folder;
    QList<std::pair<SeriesKey, HistoryChunk>> chunks;
    for (int i = 0; i < 400; ++i) {
        HistoryChunk chunk(0, HistoryChunk::startOf(0, noon) + i * HistoryChunk::length(0));
        for (int slot = 0; slot < slotsPerChunk; ++slot) // incompressible data
            chunk.add(chunk.start() + slot, float(std::sin(i * slotsPerChunk + slot)));
        chunks << std::pair(key(), chunk);
    }
    qint64 full = 0;
    {
        HistoryFile file(folder.file());
        QVERIFY(file.open(HistoryFile::Access::Write));
        QVERIFY(file.write(chunks));
        full = file.bytes().value_or(0);
        QVERIFY(file.prune(noon + 30 * 86'400, {}));
    }
    QVERIFY2(full > 400'000, qPrintable(QString::number(full)));
    const qint64 left = QFileInfo(folder.file()).size();
    QVERIFY2(left < full / 4, qPrintable(QStringLiteral("%1 of %2").arg(left).arg(full)));
}

BINOME_TEST(TstHistory)
#include "tst_history.moc"
