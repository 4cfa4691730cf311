// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/prediction/forecast.h"
#include "tests/testmain.h"
#include "tests/unit/model/recordedruns.h"

#include <QRandomGenerator>
#include <QTest>

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <vector>

using namespace Core;
using namespace std::chrono_literals;

namespace
{
constexpr double MiB = 1024 * 1024;
constexpr qint64 mebi = 1024 * 1024;
using RateAt = std::function<double(double)>; // bytes per second at a given second

// The remaining bytes at each step, down to zero.
QList<SyncSample> makeSyncSamples(double total, const RateAt &rate, double step = 1,
                                  double limit = 1e6)
{
    QList<SyncSample> samples;
    double left = total;
    double at = 0;
    constexpr double fine = 0.05; // seconds
    double next = 0;
    while (left > 0 && at < limit) {
        if (at >= next - 1e-9) {
            // DRBD counts in blocks of 4 KiB.
            samples << SyncSample{std::chrono::milliseconds(std::llround(at * 1000)),
                                  Bytes{qint64(std::ceil(left / 4096)) * 4096}};
            next += step;
        }
        left -= rate(at) * fine;
        at += fine;
    }
    samples << SyncSample{std::chrono::milliseconds(std::llround(at * 1000)), Bytes{0}};
    return samples;
}

SyncConditions syncTargetConditions()
{
    SyncConditions conditions;
    conditions.connection = DrbdConnection::SyncTarget;
    conditions.flags = QStringLiteral("r-----");
    return conditions;
}

// Adds realistic latency: each sample is up to 0.4 s late, and one in nine 0.8 s.
QList<SyncSample> withSampleLatency(QList<SyncSample> samples, quint32 seed)
{
    QRandomGenerator random(seed);
    for (qsizetype i = 0; i + 1 < samples.size(); ++i) {
        const int delay = random.bounded(9) == 0 ? 800 : random.bounded(400);
        samples[i].at += std::chrono::milliseconds(delay);
        if (i > 0)
            samples[i].at = std::max(samples[i].at, samples[i - 1].at + 1ms);
    }
    return samples;
}

struct Error {
    double worst = 0; // as a fraction of the true remaining time
    double at = 0; // seconds
};

// The worst error of forecasts made every third second, from second `from` until `upTo` seconds
// before the end, where an error of a second no longer matters.
Error worstError(const QList<SyncSample> &samples, double from, double upTo = 5)
{
    Error error;
    const double end = double(samples.last().at.count()) / 1000;
    for (qsizetype i = 1; i < samples.size(); i += 3) {
        const double at = double(samples[i].at.count()) / 1000;
        if (at < from || end - at < upTo)
            continue;
        const Forecast said = forecast(samples.first(i + 1), syncTargetConditions());
        const double remaining = said.remaining ? double(said.remaining->count()) / 1000 : 1e9;
        const double share = std::abs(remaining - (end - at)) / (end - at);
        if (share > error.worst)
            error = {share, at};
    }
    return error;
}

// The rate changes irregularly every 45 s, as guests and other jobs start and stop.
double changingRate(double at)
{
    constexpr std::array rates{40, 20, 60, 30, 30, 60, 20, 40, 60, 20, 30, 40};
    return rates[size_t(at / 45) % rates.size()] * MiB;
}

QList<SyncSample> recorded(const RecordedRuns::Run &run)
{
    QList<SyncSample> samples;
    for (const auto &[at, left] : run)
        samples << SyncSample{std::chrono::milliseconds(at), Bytes{qint64(left) * 1024}};
    return samples;
}

// Counts how often the actual end was within the predicted range. Only forecasts that have a range
// and were made after the first 10 s are included.
struct Range {
    int reported = 0;
    int right = 0;
    double wide = 0; // median of latest / earliest
};

Range rangeOf(const QList<SyncSample> &samples)
{
    Range range;
    QList<SyncSample> seen;
    std::vector<double> wide;
    for (const SyncSample &sample : samples) {
        appendSyncSample(seen, sample);
        const Forecast said = forecast(seen, syncTargetConditions());
        const auto truth = samples.last().at - sample.at;
        if (sample.at < 10s || truth < 5s || !said.remaining)
            continue;
        ++range.reported;
        range.right += truth >= *said.earliest && (!said.latest || truth <= *said.latest) ? 1 : 0;
        wide.push_back(said.latest ? double(said.latest->count())
                               / std::max(1.0, double(said.earliest->count()))
                                   : 1e9);
    }
    std::sort(wide.begin(), wide.end());
    range.wide = wide.empty() ? 0 : wide[wide.size() / 2];
    return range;
}

QByteArray describeWorstError(const Error &error)
{
    return QByteArray::number(error.worst * 100) + " % at " + QByteArray::number(error.at) + " s";
}
} // namespace

class TstForecast : public QObject
{
    Q_OBJECT
private slots:
    void constantRateIsWithinFivePercent_data();
    void constantRateIsWithinFivePercent();
    void lateSamplesDoNotDistortAConstantRate();
    void theActualEndIsWithinThePredictedRange_data();
    void theActualEndIsWithinThePredictedRange();
    void aSteadyRateHasARangeToo();
    void forecastValuesAreNeverNegative();
    void aGrowingBacklogIsReported();
    void aDelayedEstimateIsReported();
    void anUnchangedForecastHasNoNotice();
    void aStallHasAStartTime();
    void aLongStallKeepsItsStartTime();
    void theForecastRecoversSoonAfterAStall();
    void aShortPauseIsNotAStall();
    void aPausedResyncHasNoEstimatedEnd();
    void reportsTheCauseOfAStall_data();
    void reportsTheCauseOfAStall();
    void reportsTheCauseOfASlowResync();
    void aRunWithNoRemainingBytesIsDone();
    void oneSampleIsNotEnough();
    void copyTimeIsEstimatedForAGivenRate();
};

void TstForecast::constantRateIsWithinFivePercent_data()
{
    QTest::addColumn<double>("total");
    QTest::addColumn<double>("rate");
    QTest::addColumn<double>("step");
    QTest::newRow("10 min") << 600 * 40 * MiB << 40 * MiB << 1.0;
    QTest::newRow("slow") << 300 * 0.25 * MiB << 0.25 * MiB << 1.0;
    QTest::newRow("polled twice a second") << 90 * 11.3 * MiB << 11.3 * MiB << 0.5;
    QTest::newRow("polled every third second") << 120 * 100 * MiB << 100 * MiB << 3.0;
}

void TstForecast::constantRateIsWithinFivePercent()
{
    QFETCH(double, total);
    QFETCH(double, rate);
    QFETCH(double, step);
    const Error error = worstError(makeSyncSamples(
                                       total, [rate](double) { return rate; }, step),
                                   10);
    QVERIFY2(error.worst < 0.05, describeWorstError(error).constData());
}

// After 10 s, a delay of one second can cause a 10 % error, so the whole run is evaluated.
void TstForecast::lateSamplesDoNotDistortAConstantRate()
{
    for (quint32 seed = 1; seed <= 5; ++seed) {
        const auto rate = [](double) { return 300 * MiB; };
        const Error error
            = worstError(withSampleLatency(makeSyncSamples(140 * 300 * MiB, rate), seed), 20, 30);
        QVERIFY2(error.worst < 0.05, describeWorstError(error).constData());
    }
}

void TstForecast::theActualEndIsWithinThePredictedRange_data()
{
    QTest::addColumn<QList<SyncSample>>("run");
    QTest::addColumn<int>("right"); // minimum % of the forecasts
    QTest::addColumn<double>("wide"); // maximum ratio of latest to earliest
    const auto row
        = [](const char *name, double seconds, int right, double wide, const RateAt &rate) {
              QTest::newRow(name) << withSampleLatency(makeSyncSamples(seconds * 40 * MiB, rate), 1)
                                  << right << wide;
          };
    row("constant", 600, 99, 1.8, [](double) { return 40 * MiB; });
    row("halved and doubled each minute", 600, 95, 2.6,
        [](double at) { return (int(at / 60) % 2 ? 30 : 60) * MiB; });
    row("swings in some seconds", 300, 95, 2,
        [](double at) { return (40 + 10 * std::sin(at / 7)) * MiB; });
    row("another rate again and again", 900, 95, 3.2, changingRate);
    row("held at c-min-rate a third of the time", 900, 90, 3.3,
        [](double at) { return (int(at / 25) % 3 == 0 ? 4 : 50) * MiB; });
    QTest::newRow("a real verify") << recorded(RecordedRuns::verify) << 95 << 2.4;
    // A pause cannot be predicted, and afterwards it counts as one of the slowest intervals.
    QTest::newRow("a real resync, paused") << recorded(RecordedRuns::resync) << 60 << 8.5;
}

void TstForecast::theActualEndIsWithinThePredictedRange()
{
    QFETCH(QList<SyncSample>, run);
    QFETCH(int, right);
    QFETCH(double, wide);
    const Range range = rangeOf(run);
    const QByteArray found = QByteArray::number(range.right) + " of "
        + QByteArray::number(range.reported) + ", latest to earliest "
        + QByteArray::number(range.wide);
    QVERIFY2(range.reported > 10 && range.right * 100 >= range.reported * right, found.constData());
    QVERIFY2(range.wide <= wide, found.constData());
}

// A range of zero width would be wrong because of the timing of each sample.
void TstForecast::aSteadyRateHasARangeToo()
{
    const QList<SyncSample> samples
        = makeSyncSamples(200 * 30 * MiB, [](double) { return 30 * MiB; });
    const Forecast said = forecast(samples.first(80), syncTargetConditions());
    QVERIFY(said.remaining && said.earliest && said.latest);
    QVERIFY(*said.remaining - *said.earliest >= 1s);
    QVERIFY(*said.latest - *said.remaining >= 1s);
}

void TstForecast::forecastValuesAreNeverNegative()
{
    QRandomGenerator random(7);
    QList<SyncSample> samples;
    for (int i = 0; i < 300; ++i) {
        appendSyncSample(
            samples,
            {std::chrono::milliseconds(i * 700), Bytes{qint64(random.bounded(1'000'000)) - 1000}});
        const Forecast said = forecast(samples, syncTargetConditions());
        QVERIFY(said.left.value >= 0);
        QVERIFY(said.rate.bytesPerSecond >= 0);
        QVERIFY(!said.remaining || *said.remaining >= 0ms);
        QVERIFY(!said.earliest || (*said.earliest >= 0ms && *said.earliest <= *said.remaining));
        QVERIFY(!said.latest || *said.latest >= *said.remaining);
    }
}

void TstForecast::aGrowingBacklogIsReported()
{
    QList<SyncSample> samples = makeSyncSamples(
        100 * MiB, [](double) { return MiB; }, 1, 30);
    samples.removeLast();
    QVERIFY(forecast(samples, syncTargetConditions()).notice.isEmpty());
    samples << SyncSample{samples.last().at + 1s, Bytes{samples.last().left.value + 5 * 1024}};
    QCOMPARE(logText(forecast(samples, syncTargetConditions()).notice),
             QStringLiteral("5.0 KiB more to sync because of new writes"));
}

void TstForecast::aDelayedEstimateIsReported()
{
    const auto rate = [](double at) { return (at < 60 ? 40 : 4) * MiB; };
    const QList<SyncSample> samples = makeSyncSamples(9000 * MiB, rate, 1, 90);
    QVERIFY(forecast(samples.first(59), syncTargetConditions()).notice.isEmpty());
    const Forecast now = forecast(samples.first(80), syncTargetConditions());
    QVERIFY2(
        logText(now.notice).contains(QStringLiteral(" later than estimated; the rate is now ")),
        qPrintable(logText(now.notice)));
}

void TstForecast::anUnchangedForecastHasNoNotice()
{
    const QList<SyncSample> samples = makeSyncSamples(
        9000 * MiB, [](double) { return 40 * MiB; }, 1, 90);
    QVERIFY(forecast(samples.first(60), syncTargetConditions()).notice.isEmpty());
}

void TstForecast::aStallHasAStartTime()
{
    const auto rate = [](double at) { return at < 30 ? MiB : 0; };
    QList<SyncSample> samples = makeSyncSamples(900 * MiB, rate, 1, 50);
    samples.removeLast();
    const Forecast said = forecast(samples, syncTargetConditions());
    QCOMPARE(said.state, ForecastState::Stalled);
    QCOMPARE(said.stalledSince, std::optional<std::chrono::milliseconds>(30s));
    QVERIFY(!said.remaining);
}

// The stall lasts longer than samples are kept.
void TstForecast::aLongStallKeepsItsStartTime()
{
    QList<SyncSample> samples;
    for (int second = 0; second < 4 * 3600; ++second)
        appendSyncSample(samples,
                         {std::chrono::seconds(second), Bytes{mebi * std::max(500, 600 - second)}});
    const Forecast said = forecast(samples, syncTargetConditions());
    QCOMPARE(said.state, ForecastState::Stalled);
    QCOMPARE(said.stalledSince, std::optional<std::chrono::milliseconds>(100s));
    QVERIFY(samples.size() < 1300);
}

void TstForecast::theForecastRecoversSoonAfterAStall()
{
    QList<SyncSample> samples;
    int left = 10'000;
    for (int second = 0; second < 600; ++second) {
        appendSyncSample(samples, {std::chrono::seconds(second), Bytes{mebi * left}});
        left -= second < 100 || second >= 590 ? 10 : 0;
    }
    const Forecast said = forecast(samples, syncTargetConditions());
    QCOMPARE(said.state, ForecastState::Running);
    QVERIFY(said.remaining && std::chrono::abs(*said.remaining - 891s) < 60s);
}

void TstForecast::aShortPauseIsNotAStall()
{
    const auto rate = [](double at) { return at < 30 ? MiB : 0; };
    QList<SyncSample> samples = makeSyncSamples(900 * MiB, rate, 1, 36);
    samples.removeLast();
    QCOMPARE(forecast(samples, syncTargetConditions()).state, ForecastState::Running);
}

// This holds from the first second of the pause, even if the rate was high just before.
void TstForecast::aPausedResyncHasNoEstimatedEnd()
{
    const QList<SyncSample> samples = makeSyncSamples(
        100 * MiB, [](double) { return MiB; }, 1, 30);
    SyncConditions conditions;
    for (const DrbdConnection paused :
         {DrbdConnection::PausedSyncS, DrbdConnection::PausedSyncT, DrbdConnection::WFConnection}) {
        conditions.connection = paused;
        const Forecast said = forecast(samples.first(30), conditions);
        QCOMPARE(said.state, ForecastState::Stalled);
        QVERIFY(!said.remaining && !said.earliest && !said.latest);
    }
}

void TstForecast::reportsTheCauseOfAStall_data()
{
    QTest::addColumn<QString>("flags");
    QTest::addColumn<int>("connection");
    QTest::addColumn<QString>("cause");
    const auto row = [](const char *flags, DrbdConnection connection, const char *cause) {
        QTest::addRow("%s %d", flags, int(connection))
            << QString::fromLatin1(flags) << int(connection) << QString::fromLatin1(cause);
    };
    row("r-----", DrbdConnection::WFConnection, "the replication link is down");
    row("r--u--", DrbdConnection::PausedSyncT, "paused on this side (pause-sync)");
    row("r-p---", DrbdConnection::PausedSyncS, "paused on the other side (pause-sync)");
    row("ra----", DrbdConnection::PausedSyncT, "waiting for another resource (resync-after)");
    row("s-----", DrbdConnection::SyncTarget, "I/O is suspended");
    row("r---n-", DrbdConnection::SyncTarget, "the replication link is congested");
    row("r---b-", DrbdConnection::SyncTarget, "the disk is congested");
    row("r----", DrbdConnection::SyncTarget, "DRBD reports no reason");
    row("", DrbdConnection::SyncTarget, "DRBD reports no reason");
}

void TstForecast::reportsTheCauseOfAStall()
{
    QFETCH(QString, flags);
    QFETCH(int, connection);
    QFETCH(QString, cause);
    QList<SyncSample> samples = makeSyncSamples(
        900 * MiB, [](double at) { return at < 20 ? MiB : 0; }, 1, 40);
    samples.removeLast();
    SyncConditions conditions;
    conditions.flags = flags;
    conditions.connection = DrbdConnection(connection);
    const Forecast said = forecast(samples, conditions);
    QCOMPARE(said.state, ForecastState::Stalled);
    QCOMPARE(logText(said.cause), cause);
}

void TstForecast::reportsTheCauseOfASlowResync()
{
    QList<SyncSample> samples = makeSyncSamples(
        9000 * MiB, [](double) { return 4 * MiB; }, 1, 40);
    samples.removeLast();
    SyncConditions conditions = syncTargetConditions();
    QVERIFY(forecast(samples, conditions).cause.isEmpty());
    conditions.minimum = Rate{4 * MiB};
    QVERIFY(forecast(samples, conditions).cause.isEmpty());
    conditions.guestsWrite = true;
    QCOMPARE(logText(forecast(samples, conditions).cause),
             QStringLiteral("throttled to c-min-rate while guests write"));
}

void TstForecast::aRunWithNoRemainingBytesIsDone()
{
    const Forecast said = forecast({{0ms, Bytes{10}}, {1s, Bytes{0}}}, syncTargetConditions());
    QCOMPARE(said.state, ForecastState::Done);
    QCOMPARE(said.remaining, std::optional<std::chrono::milliseconds>(0ms));
}

void TstForecast::oneSampleIsNotEnough()
{
    QCOMPARE(forecast({}, syncTargetConditions()).state, ForecastState::Unknown);
    QCOMPARE(forecast({{5s, Bytes{10}}}, syncTargetConditions()).state, ForecastState::Unknown);
}

void TstForecast::copyTimeIsEstimatedForAGivenRate()
{
    const Bytes left{qint64(1000 * MiB)};
    QCOMPARE(timeToCopy(left, Rate{20 * MiB}), std::optional<std::chrono::milliseconds>(50s));
    QVERIFY(!timeToCopy(left, Rate{0}));
    QVERIFY2(!timeToCopy(left, Rate{0.01}), "longer than anybody waits");
}

BINOME_TEST(TstForecast)
#include "tst_forecast.moc"
