// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/probechannel.h"

#include <QFile>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace ProbeTests;
using namespace Testing;
using namespace std::chrono_literals;

namespace
{
QByteArray childrenNamed(const QByteArray &mark)
{
    QProcess list;
    list.start(QStringLiteral("sh"),
               {QStringLiteral("-c"),
                QStringLiteral("cat /proc/[0-9]*/cmdline 2>/dev/null | tr '\\0' ' '")});
    list.waitForFinished();
    const QByteArray all = list.readAllStandardOutput();
    return all.contains(mark) ? mark : QByteArray();
}
} // namespace

// Probes that hang, flood or lose their link, and the effect on other probes.
class TstHungProbes : public QObject
{
    Q_OBJECT
private slots:
    void everyCommandInABatchIsTrackedAsRunning();
    void timeoutEndsAProbe_data() { shells(); }
    void timeoutEndsAProbe();
    void excessiveOutputFailsOnlyThatProbe_data() { shells(); }
    void excessiveOutputFailsOnlyThatProbe();
    void outputLimitAppliesAfterAGoodRun_data() { shells(); }
    void outputLimitAppliesAfterAGoodRun();
    void echoIsAnsweredWhileAProbeHangs();
    void endOfInputEndsScriptAndChildren();
    void lateReplyIsReportedOnce();
    void lostLinkFailsPendingProbes();
    void runningProbesAreFoundByTheirMarker();
    void theHungProbeOfABatchIsIdentified();
};

// A probe that can block must not be restarted while an instance may still be running. Reading a
// /proc file cannot hang.
void TstHungProbes::everyCommandInABatchIsTrackedAsRunning()
{
    Probe own = probe("own", {});
    own.file = QStringLiteral("/proc/uptime");
    const QList<Probe> probes{own, probe("one", "echo"), probe("two", "echo")};
    Channel commands(probes, ShellKind::Perl, ProbeChannel::Fast);
    QVERIFY(commands.ready());
    commands.stream->ask({1, 2}, false);
    QCOMPARE(commands.stream->running(), QList<int>({1, 2}));
    commands.clock.advance(7s);
    QCOMPARE(commands.stream->takeOverdueProbes(), std::optional(QList<int>({1, 2})));
    commands.stream->keepAlive({QStringLiteral("two")});
    QCOMPARE(commands.stream->running(), QList<int>({2}));

    Channel all(probes, ShellKind::Perl, ProbeChannel::Fast);
    QVERIFY(all.ready());
    all.stream->ask({0, 1, 2}, false);
    QCOMPARE(all.stream->running(), QList<int>({0}));
}

void TstHungProbes::timeoutEndsAProbe()
{
    QFETCH(ShellKind, shell);
    Channel channel({probe("hangs", "echo begun; sleep 300", 1s), probe("next", "echo fine")},
                    shell);
    QVERIFY(channel.ready());
    channel.stream->ask({0, 1}, false);
    QVERIFY(channel.answers(1));
    QVERIFY(channel.ready()); // the timeout ended the batch
    channel.stream->ask({1}, false);
    QVERIFY(channel.answers(2));
    QVERIFY(channel.results.at(0).exitCode != 0);
    QCOMPARE(channel.results.at(0).output, QByteArray("begun\n"));
    QVERIFY(channel.results.at(0).duration >= 900ms);
    QCOMPARE(channel.results.at(1).output, QByteArray("fine\n"));
}

void TstHungProbes::excessiveOutputFailsOnlyThatProbe()
{
    QFETCH(ShellKind, shell);
    Channel channel(
        {probe("floods", "while :; do echo flood; done", 5s, 1000), probe("next", "echo fine")},
        shell);
    QVERIFY(channel.ready());
    channel.stream->ask({0, 1}, false);
    QVERIFY(channel.answers(2));
    QVERIFY(channel.results.at(0).error);
    QCOMPARE(channel.results.at(0).error->kind, ErrorKind::ParseFailed);
    QCOMPARE(channel.results.at(1).output, QByteArray("fine\n"));
    QVERIFY(!channel.results.at(1).error);
}

// Endless output must not pile up in the node's memory until the timeout.
void TstHungProbes::outputLimitAppliesAfterAGoodRun()
{
    QFETCH(ShellKind, shell);
    const QTemporaryDir place;
    const QByteArray first
        = "mkdir '" + QFile::encodeName(place.filePath(QStringLiteral("once"))) + "' 2>/dev/null";
    Channel channel({probe("endless", first + " || while echo 0123456789; do :; done", 60s)}, shell,
                    ProbeChannel::Fast);
    QVERIFY(channel.ready());
    channel.stream->ask({0}, false);
    QVERIFY(channel.answers(1));
    QCOMPARE(channel.results.first().exitCode, 0);
    channel.stream->ask({0}, false);
    QVERIFY(channel.answers(2)); // long before its timeout
    QVERIFY(channel.results.last().error);
}

void TstHungProbes::echoIsAnsweredWhileAProbeHangs()
{
    Channel channel({probe("hangs", "sleep 300", 20s)});
    QVERIFY(channel.ready());
    channel.stream->ask({0}, false);
    QVERIFY(!channel.stream->idle());
    channel.stream->ping();
    QVERIFY(QTest::qWaitFor([&] { return channel.echoes == 1; }, 15'000));
    QVERIFY(channel.results.isEmpty());
}

void TstHungProbes::endOfInputEndsScriptAndChildren()
{
    const QByteArray digits = QByteArray::number(QRandomGenerator::global()->bounded(10000, 99999));
    const QByteArray mark = "sleep 3" + digits; // occurs only in the child's process title
    Channel channel({probe("hangs", "x=" + digits + "; exec sleep 3$x", 200s)});
    QVERIFY(channel.ready());
    channel.stream->ask({0}, false);
    QTRY_VERIFY_WITH_TIMEOUT(!childrenNamed(mark).isEmpty(), 10'000);
    channel.stream->finish();
    QVERIFY(QTest::qWaitFor([&] { return channel.stream->ended(); }, 15'000));
    QTRY_VERIFY_WITH_TIMEOUT(childrenNamed(mark).isEmpty(), 10'000);
}

void TstHungProbes::lateReplyIsReportedOnce()
{
    Channel channel({probe("hangs", "sleep 300", 100s)});
    QVERIFY(channel.ready());
    channel.stream->ask({0}, false);
    channel.clock.advance(101s);
    QVERIFY(!channel.stream->takeOverdueProbes());
    channel.clock.advance(1ms);
    QCOMPARE(channel.stream->takeOverdueProbes(), std::optional(QList{0}));
    QVERIFY(!channel.stream->takeOverdueProbes());
    QVERIFY(!channel.stream->idle());
}

void TstHungProbes::lostLinkFailsPendingProbes()
{
    Channel channel({probe("one", "sleep 300", 100s), probe("two", "echo x")});
    QVERIFY(channel.ready());
    channel.stream->ask({0, 1}, false);
    channel.transport.drop();
    QVERIFY(channel.answers(2));
    QCOMPARE(channel.results.at(0).error->kind, ErrorKind::Unreachable);
    QCOMPARE(channel.results.at(1).probe.text(), QStringLiteral("two"));
    QVERIFY(channel.stream->ended());
}

void TstHungProbes::runningProbesAreFoundByTheirMarker()
{
    const QByteArray marker = "binome:" + randomNonce() + ':';
    FakeTransport transport;
    transport.open();
    QTRY_COMPARE(transport.state(), TransportState::Ready);
    FakeClock clock;
    const auto channel = [&](const QList<Probe> &probes) {
        return ProbeStreamSetup{NodeName(QStringLiteral("node1")), ProbeChannel::Heavy, probes,
                                marker, false};
    };
    ProbeStream hanging(channel({probe("lvm.vgs", "sleep 300", 200s)}), transport, clock);
    ProbeStream asking(channel({probe("living", liveProbesScript(marker))}), transport, clock);
    QTRY_VERIFY_WITH_TIMEOUT(hanging.idle() && asking.idle(), 15'000);
    hanging.ask({0}, false);
    QStringList living;
    connect(&asking, &ProbeStream::answered, this, [&](int, const ProbeResult &result) {
        living = parseLiveProbes(result.output, marker);
    });
    QVERIFY(QTest::qWaitFor(
        [&] {
            if (asking.idle())
                asking.ask({0}, false);
            return living.contains(QStringLiteral("lvm.vgs"));
        },
        15'000));
}

// The probe is killed but does not exit, like a process in state D.
void TstHungProbes::theHungProbeOfABatchIsIdentified()
{
    const QByteArray marker = "binome:t:";
    const QTemporaryDir folder;
    const QString hangs = folder.filePath(QStringLiteral("hangs"));
    const QString pid = folder.filePath(QStringLiteral("pid"));
    Channel channel(
        {probe("before", "echo one"),
         probe("stays",
               "[ ! -e " + quoted(hangs) + " ] || { setsid sleep 300 >/dev/null & echo $! >"
                   + quoted(pid) + "; wait; }",
               2s),
         probe("behind", "echo three")});
    QVERIFY(channel.ready());
    channel.stream->ask({0, 1, 2}, false);
    QVERIFY(channel.answers(3));
    QVERIFY(channel.ready());
    QVERIFY(QFile(hangs).open(QIODevice::WriteOnly));
    channel.stream->ask({0, 1, 2}, false);
    QVERIFY(channel.answers(5));
    QVERIFY(channel.ready()); // the hung probe ended the batch
    QCOMPARE(channel.results[3].output, QByteArray("one\n"));
    QVERIFY(timedOut(channel.results[4].exitCode));
    QVERIFY(channel.results[4].duration >= 1900ms);

    QFile file(pid);
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QString left = QString::fromLatin1(file.readAll().trimmed());
    QProcess living;
    living.start(QStringLiteral("sh"),
                 {QStringLiteral("-c"), QString::fromLatin1(liveProbesScript(marker))});
    QVERIFY(living.waitForFinished());
    QCOMPARE(QProcess::execute(QStringLiteral("kill"), {left}), 0);
    const QStringList ids = parseLiveProbes(living.readAll(), marker);
    QVERIFY(ids.contains(QStringLiteral("stays")));
    QVERIFY(!ids.contains(QStringLiteral("before")) && !ids.contains(QStringLiteral("behind")));
}

BINOME_TEST(TstHungProbes)
#include "tst_hungprobes.moc"
