// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/machineprobes.h"
#include "core/model/health/health.h"
#include "core/model/health/statusfindings.h"
#include "tests/fakecluster/fakeprovider.h"
#include "tests/testmain.h"
#include "tests/unit/probechannel.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace ProbeTests;
using namespace Testing;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace
{
// The command of a channel, with its console timeout cut from 45 s to 2 s.
QByteArray readerWithShortTimeout(const QList<Probe> &probes)
{
    Command command = channelCommand({probes, "nonce", "binome:t:", ProbeChannel::Slow}, false);
    command.arguments.replaceInStrings(u"CONSOLE_TIMEOUT = 4500"_s, u"CONSOLE_TIMEOUT = 200"_s);
    command.arguments.replaceInStrings(u"-t 45"_s, u"-t 2"_s);
    return shellLine(command);
}

void startIn(QProcess &process, ShellKind shell, const QByteArray &line)
{
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"PATH"_s, shellFolder(shell) + u':' + environment.value(u"PATH"_s));
    process.setProcessEnvironment(environment);
    process.start(u"sh"_s, {u"-c"_s, QString::fromUtf8(line)});
}

// A machine with one probe that is due every 750 ms.
struct PolledMachine {
    explicit PolledMachine(ShellKind shell)
        : transport(shell),
          probes({{NodeName(u"node1"_s), MachineKind::Node, files.root()}, {provider()}}, clock)
    {
        files.write(u"/fast"_s, "up 1\n");
        QObject::connect(&probes, &MachineProbes::answered, &probes, [this] { ++polls; });
        QObject::connect(&probes, &MachineProbes::found, &probes,
                         [this](const QStringList &ids) { providers = ids; });
        transport.open();
        if (QTest::qWaitFor([this] { return transport.state() == TransportState::Ready; }))
            probes.begin(transport);
    }
    static std::shared_ptr<const Provider> provider()
    {
        auto fast = std::make_shared<FakeProvider>(u"fast"_s, ProbeChannel::Fast);
        fast->period = 750ms;
        return fast;
    }
    // Returns -1 if the machine does not respond.
    int pollsDuring(std::chrono::milliseconds period)
    {
        const auto settles = [this] {
            probes.tick();
            return !transport.awaiting() && probes.haveAllReplied();
        };
        if (!QTest::qWaitFor(settles, 20'000))
            return -1;
        polls = 0;
        for (auto passed = 0ms; passed < period; passed += 250ms) {
            clock.advance(250ms);
            if (!QTest::qWaitFor(settles, 20'000))
                return -1;
        }
        return polls;
    }

    FakeMachineFiles files;
    FakeClock clock;
    FakeTransport transport;
    MachineProbes probes;
    QStringList providers;
    int polls = 0;
};
} // namespace

class TstReader : public QObject
{
    Q_OBJECT
private slots:
    void exitsWhenTheConsoleIsGone_data();
    void exitsWhenTheConsoleIsGone();
    void exitsWhenItsOutputIsNotRead();
    void keepsRunningWhileItIsPinged();
    void aSilentChannelIsPinged();
    void reportsAChangeAfterALongSilence();
    void withoutPerlPollingIsSlower();
    void withPerlPollingIsNormal();
    void aNodeWithoutPerlGetsAWarning();
};

void TstReader::exitsWhenTheConsoleIsGone_data()
{
    QTest::addColumn<ShellKind>("shell");
    QTest::addColumn<QByteArray>("request");
    QTest::newRow("idle") << ShellKind::Perl << QByteArray();
    QTest::newRow("watching traces") << ShellKind::Perl << QByteArray("0 1\n");
    QTest::newRow("during a probe") << ShellKind::Perl << QByteArray("2\n");
    QTest::newRow("bash") << ShellKind::Bash << QByteArray("0\n");
    QTest::newRow("busybox") << ShellKind::Busybox << QByteArray("0\n");
}

void TstReader::exitsWhenTheConsoleIsGone()
{
    QFETCH(const ShellKind, shell);
    QFETCH(const QByteArray, request);
    const QTemporaryDir folder;
    QList<Probe> probes{probe("folder", "echo"), probe("network", "exec no-such-command"),
                        probe("stubborn", "trap '' TERM; sleep 300", 300s)};
    probes[0].traces.files << folder.path() << folder.filePath(u"missing"_s);
    probes[1].traces.files << u"/sys/class/net"_s;
    QProcess reader;
    startIn(reader, shell, readerWithShortTimeout(probes));
    reader.write(request);
    QVERIFY(reader.waitForFinished(20'000));
    QVERIFY(reader.readAllStandardOutput().startsWith("nonce 1 "));
    QCOMPARE(reader.readAllStandardError(), QByteArray()); // no warning from Perl
}

// As when the SSH window is full. The output goes to a pipe that only the reader has open.
void TstReader::exitsWhenItsOutputIsNotRead()
{
    const QTemporaryDir folder;
    const QByteArray pipe = quoted(folder.filePath(u"pipe"_s));
    const QByteArray line
        = readerWithShortTimeout({probe("large", "exec seq 300000", 20s, 4'000'000)});
    QProcess reader;
    startIn(reader, ShellKind::Perl, "mkfifo " + pipe + " && exec " + line + " 1<>" + pipe);
    reader.write("0\n");
    QVERIFY(reader.waitForFinished(20'000));
    QCOMPARE(reader.exitCode(), 0);
}

void TstReader::keepsRunningWhileItIsPinged()
{
    QProcess reader;
    startIn(reader, ShellKind::Perl, readerWithShortTimeout({probe("one", "echo")}));
    for (int i = 0; i < 15; ++i) {
        reader.write("!\n");
        QVERIFY(!reader.waitForFinished(200));
    }
    reader.closeWriteChannel();
    QVERIFY(reader.waitForFinished());
    QCOMPARE(reader.readAllStandardOutput().count("!\n"), 15);
}

void TstReader::reportsAChangeAfterALongSilence()
{
    FakeMachineFiles files;
    files.write(u"/log"_s, "one\n");
    Probe traced = probe("traced", "echo output");
    traced.traces.files << files.root() + u"/log"_s;
    QByteArray line
        = shellLine(channelCommand({{traced}, "nonce", "binome:t:", ProbeChannel::Slow}, false));
    QVERIFY(line.contains("QUIET_AFTER = 2000"));
    line.replace("QUIET_AFTER = 2000", "QUIET_AFTER = -1");
    QProcess reader;
    startIn(reader, ShellKind::Perl, line);
    QByteArray output;
    reader.write("0\n");
    QTRY_VERIFY((output += reader.readAll()).contains("output"));

    files.write(u"/log"_s, "one\ntwo\n");
    QTRY_VERIFY((output += reader.readAll()).contains("~0\n"));
    reader.closeWriteChannel();
    QVERIFY(reader.waitForFinished());
}

void TstReader::aSilentChannelIsPinged()
{
    FakeTransport transport;
    FakeClock clock;
    transport.open();
    QTRY_COMPARE(transport.state(), TransportState::Ready);
    Probe rare = probe("rare", "echo");
    rare.period = 1h;
    ProbeSchedule schedule({NodeName(u"node1"_s), ProbeChannel::Heavy, {rare}, "binome:t:"},
                           transport, clock);
    int answers = 0;
    int echoes = 0;
    connect(&schedule, &ProbeSchedule::answered, this, [&answers] { ++answers; });
    connect(&schedule, &ProbeSchedule::echoed, this, [&echoes] { ++echoes; });
    QTRY_COMPARE_WITH_TIMEOUT(answers, 1, 20'000);
    for (int second = 0; second < 45; ++second) {
        clock.advance(1s);
        schedule.tick();
        QVERIFY(QTest::qWaitFor([&transport] { return !transport.awaiting(); }, 20'000));
    }
    QTRY_COMPARE(echoes, 3);
}

// The shell loop starts up to ten processes per poll.
void TstReader::withoutPerlPollingIsSlower()
{
    PolledMachine machine(ShellKind::Dash);
    const int idle = machine.pollsDuring(12s);
    QVERIFY2(idle >= 3 && idle <= 5, qPrintable(QString::number(idle)));
    QCOMPARE(machine.providers, QStringList({u"fast"_s, u"shell-reader"_s}));
    machine.probes.setIgnoreTraces(true);
    QVERIFY(machine.pollsDuring(6s) >= 7);
}

void TstReader::withPerlPollingIsNormal()
{
    PolledMachine machine(ShellKind::Perl);
    QVERIFY(machine.pollsDuring(6s) >= 7);
    QCOMPARE(machine.providers, QStringList{u"fast"_s});
}

void TstReader::aNodeWithoutPerlGetsAWarning()
{
    ClusterSnapshot snapshot;
    for (const QString &name : {u"node1"_s, u"node2"_s, u"quorum"_s}) {
        Machine &machine = snapshot.machines[NodeName(name)];
        machine.name = NodeName(name);
        machine.contact.state = ContactState::Connected;
        machine.providers = {u"shell-reader"_s};
    }
    snapshot.machines[NodeName(u"node1"_s)].providers = {u"net"_s};
    snapshot.machines[NodeName(u"quorum"_s)].kind = MachineKind::QuorumServer;
    QList<Finding> findings = statusFindingsOf(snapshot);
    findings.removeIf([](const Finding &finding) { return finding.id != u"health.noPerl"; });
    QCOMPARE(findings.size(), 1);
    QCOMPARE(findings.first().about, NodeName(u"node2"_s));
    QCOMPARE(findings.first().severity, Severity::Warning);
}

BINOME_TEST(TstReader)
#include "tst_reader.moc"
