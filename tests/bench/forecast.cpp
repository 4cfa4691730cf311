// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Measures the error of the predicted end of a resync, on a private lab in real time: once at a
// constant rate, and once at a rate that doubles and halves every minute. Each second's prediction
// is compared with the end time in the node's kernel log.
// Usage: bench_forecast [MIB-A-SECOND]
#include "core/collect/forecasts.h"
#include "core/session/session.h"
#include "tests/bench/asked.h"
#include "tests/bench/benchlab.h"
#include "tests/privatedata.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <cmath>
#include <cstdio>

using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
bool setRate(BenchLab &lab, double mebibytes)
{
    return lab.call({u"set"_s, u"resync-rate"_s, QString::number(qint64(mebibytes * 1024))});
}

// Seconds since boot of the newest kernel log line on node2 that contains `words`; none if missing.
std::optional<double> kernelLogTime(const BenchLab &lab, const QByteArray &words)
{
    QProcess log;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"BINOME_LAB_DIR"_s, lab.folder());
    environment.insert(u"BINOME_LAB_NODE"_s, u"node2"_s);
    log.setProcessEnvironment(environment);
    log.start(lab.folder() + u"/machines/node2/bin/dmesg"_s, QStringList());
    log.waitForFinished(10'000);
    std::optional<double> found;
    for (const QByteArray &line : log.readAllStandardOutput().split('\n')) {
        if (line.startsWith('[') && line.contains(words))
            found = line.mid(1, line.indexOf(']') - 1).trimmed().toDouble();
    }
    return found;
}

// When the resync of r1 ended on node2, in seconds of `clock`. A line logged now gives the kernel's
// time. The console itself sees the end half a second later, which equals the allowed error.
double endOfResync(BenchLab &lab, const QElapsedTimer &clock)
{
    lab.call({u"do"_s, u"drbd-pause"_s, u"node2"_s, u"r2"_s});
    const double written = double(clock.elapsed()) / 1000;
    const auto now = kernelLogTime(lab, "drbd2: ");
    const auto end = kernelLogTime(lab, "drbd1: Resync done");
    lab.call({u"do"_s, u"drbd-resume"_s, u"node2"_s, u"r2"_s});
    return now && end ? written - (*now - *end) : written;
}

struct ForecastSample {
    double at; // s since the resync was first seen
    double remaining; // s
    bool isInRange(double actualEnd) const { return actualEnd >= earliest && actualEnd <= latest; }
    double earliest, latest;
};

double seconds(std::chrono::milliseconds time)
{
    return double(time.count()) / 1000;
}

// The predictions until the resync of r1 ended; empty if it never did.
QList<ForecastSample> collectForecasts(Session &session, BenchLab &lab,
                                       const std::function<void(double)> &meanwhile, double *end)
{
    const ResourceName resource(u"r1"_s);
    QList<ForecastSample> samples;
    QElapsedTimer clock;
    const auto running = [&] { return session.forecasts().of(resource).has_value(); };
    if (!QTest::qWaitFor(running, 30'000))
        return {};
    clock.start();
    while (running() && clock.elapsed() < 1'800'000) {
        const auto now = session.forecasts().of(resource);
        const Forecast &forecast = now->forecast;
        if (forecast.remaining)
            samples << ForecastSample{double(clock.elapsed()) / 1000, seconds(*forecast.remaining),
                                      seconds(forecast.earliest.value_or(*forecast.remaining)),
                                      seconds(forecast.latest.value_or(*forecast.remaining))};
        meanwhile(double(clock.elapsed()) / 1000);
        const auto ended = [&] {
            const auto currentForecast = session.forecasts().of(resource);
            return !currentForecast || currentForecast->forecast.state == ForecastState::Done;
        };
        if (QTest::qWaitFor(ended, 1000)) // to within milliseconds
            break;
    }
    *end = endOfResync(lab, clock);
    return samples;
}

void report(const char *name, const QList<ForecastSample> &samples, double end)
{
    constexpr double from = 10; // s; the rate is unreliable before that
    double worst = 0;
    double sum = 0;
    int counted = 0;
    int inside = 0;
    for (const ForecastSample &one : samples) {
        const double actualEnd = end - one.at;
        if (one.at < from || actualEnd < 5)
            continue;
        const double error = std::abs(one.remaining - actualEnd) / actualEnd;
        worst = std::max(worst, error);
        sum += error;
        inside += one.isInRange(actualEnd) ? 1 : 0;
        ++counted;
    }
    std::printf("%-28s %5.0f s  error: mean %.1f %%, worst %.1f %%; in stated range: %d of %d%s\n",
                name, end, counted ? 100 * sum / counted : 0, 100 * worst, inside, counted,
                targetText("9 of 10", inside * 10 >= counted * 9).constData());
}
} // namespace

int main(int argc, char **argv)
{
    const Testing::PrivateData data;
    QCoreApplication app(argc, argv);
    const double rate = argc > 1 ? atof(argv[1]) : 300;
    BenchLab lab;
    Session session(lab.profile());
    session.open();
    if (!QTest::qWaitFor([&] { return session.settled(); }, 30'000))
        return 1;
    const auto nothing = [](double) {};
    double end = 0;
    setRate(lab, rate);
    lab.call({u"do"_s, u"drbd-invalidate"_s, u"node2"_s, u"r1"_s});
    const QList<ForecastSample> constant = collectForecasts(session, lab, nothing, &end);
    report("constant rate", constant, end);

    QTest::qWait(3000);
    bool fast = false;
    setRate(lab, rate / 3);
    lab.call({u"do"_s, u"drbd-invalidate"_s, u"node2"_s, u"r1"_s});
    const auto swing = [&](double at) {
        const bool wanted = int(at / 60) % 2 == 1;
        if (wanted != fast)
            setRate(lab, wanted ? rate / 1.5 : rate / 3);
        fast = wanted;
    };
    const QList<ForecastSample> swinging = collectForecasts(session, lab, swing, &end);
    report("halved, doubled each minute", swinging, end);
    return 0;
}
