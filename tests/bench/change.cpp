// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Measures how soon the snapshot shows a change on a real node. Two commands alternately add a word
// to a probe's output and remove it, at varying moments. Each is timed until the snapshot with that
// output is published.
// Usage: bench_change PROFILE NODE QUESTION WORD COMMAND-ON COMMAND-OFF [CHANGES [PAUSE-MS]]
// as in: bench_change pair.json n1 crm-mon 'maintenance-mode="true"' 'ssh n1 crm_attribute ...' ...
#include "core/config/clusterprofile.h"
#include "core/config/profilefile.h"
#include "core/session/session.h"
#include "tests/bench/asked.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QProcess>
#include <QTimer>

#include <algorithm>
#include <cstdio>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// QTest polls only every 10 ms, which would add to each step that is measured here.
bool waitForCondition(std::chrono::milliseconds time, const std::function<bool()> &condition)
{
    QEventLoop waiting;
    QTimer pollTimer;
    QObject::connect(&pollTimer, &QTimer::timeout, &waiting, [&] {
        if (condition())
            waiting.quit();
    });
    pollTimer.start(50);
    QTimer::singleShot(time, &waiting, &QEventLoop::quit);
    waiting.exec();
    return condition();
}

void printOut(const char *since, QList<qint64> times)
{
    std::sort(times.begin(), times.end());
    const qint64 most = times.at((times.size() - 1) * 95 / 100);
    std::printf("snapshot after command %s: median %lld ms, 95th percentile %lld ms, worst %lld "
                "ms, of %lld%s\n",
                since, static_cast<long long>(times.at(times.size() / 2)),
                static_cast<long long>(most), static_cast<long long>(times.last()),
                static_cast<long long>(times.size()),
                targetText("< 200 ms", most < 200).constData());
}
} // namespace

int main(int argc, char **argv)
{
    QCoreApplication app(argc, argv);
    const QStringList words = QCoreApplication::arguments();
    const auto profile = loadProfile(words.value(1));
    if (words.size() < 7 || !profile) {
        std::fprintf(stderr,
                     "usage: bench_change PROFILE NODE QUESTION WORD COMMAND-ON "
                     "COMMAND-OFF [CHANGES [PAUSE-MS]]\n");
        return 2;
    }
    Session session(profile->profile);
    const auto isOn = [&] {
        const ProbeResult probeOutcome
            = session.store().evidence(NodeName(words.at(2)), ProbeId(words.at(3)));
        return probeOutcome.output.contains(words.at(4).toUtf8());
    };
    bool wanted = false;
    std::optional<qint64> seen;
    QElapsedTimer timer;
    QObject::connect(&session.store(), &SnapshotStore::published, &app, [&] {
        if (!seen && timer.isValid() && isOn() == wanted)
            seen = timer.elapsed();
    });
    session.open();
    if (!waitForCondition(60s, [&] { return session.settled(); }))
        return 1;
    QList<qint64> begun;
    QList<qint64> ended;
    const std::chrono::milliseconds pause(words.value(8, u"4000"_s).toInt());
    for (int i = 0; i < words.value(7, u"60"_s).toInt(); ++i) {
        waitForCondition(pause + 61ms * (i % 17),
                         [] { return false; }); // varies the phase within the period
        wanted = !isOn();
        seen.reset();
        QProcess command;
        std::optional<qint64> done;
        QObject::connect(&command, &QProcess::finished, &app, [&] { done = timer.elapsed(); });
        timer.start();
        command.start(u"sh"_s, {u"-c"_s, words.at(wanted ? 5 : 6)});
        if (!waitForCondition(20s, [&] { return seen && done; })) {
            std::printf("change %d was not seen\n", i);
            continue;
        }
        begun << *seen;
        ended << std::max<qint64>(0, *seen - *done);
    }
    if (begun.isEmpty())
        return 1;
    printOut("began", begun);
    printOut("ended", ended);
    return 0;
}
