// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/probechannel.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace ProbeTests;
using namespace Testing;
using namespace std::chrono_literals;

class TstProbeStream : public QObject
{
    Q_OBJECT
private slots:
    void everyShellAnswersInFrames_data() { shells(); }
    void everyShellAnswersInFrames();
    void unchangedOutputIsNotSentAgain_data() { shells(); }
    void unchangedOutputIsNotSentAgain();
    void anUnchangedReplyIsSentWithTheNextOne();
    void exitCodeStdoutAndStderrAreReportedSeparately_data() { shells(); }
    void exitCodeStdoutAndStderrAreReportedSeparately();
    void outputBytesArePreserved_data() { shells(); }
    void outputBytesArePreserved();
    void fullDiskDoesNotBlockReplies_data() { shells(); }
    void fullDiskDoesNotBlockReplies();
    void onlyThePerlReaderSupportsEcho_data() { shells(); }
    void onlyThePerlReaderSupportsEcho();
    void echoDoesNotWaitForTheProbe();
    void anUnansweredPingIsNotRepeated();
    void bannerBeforeTheHelloIsSkipped();
    void garbageBreaksTheChannel();
    void machineWithoutPerlAndTimeoutIsNotProbed();
    void detectionFindsInstalledProviders_data() { shells(); }
    void detectionFindsInstalledProviders();
};

void TstProbeStream::everyShellAnswersInFrames()
{
    QFETCH(ShellKind, shell);
    Channel channel({probe("one", "echo first; echo"), probe("two", "echo $LC_ALL")}, shell);
    QVERIFY(channel.ready());
    channel.stream->ask({0, 1}, true);
    QVERIFY(channel.answers(2));
    QCOMPARE(channel.results.at(0).output, QByteArray("first\n\n"));
    QCOMPARE(channel.results.at(0).probe.text(), QStringLiteral("one"));
    QCOMPARE(channel.results.at(1).output, QByteArray("C\n"));
    QCOMPARE(channel.results.at(1).exitCode, 0);
    QCOMPARE(channel.echoes, 1);
    QVERIFY(channel.stream->idle());
}

void TstProbeStream::echoDoesNotWaitForTheProbe()
{
    const Channel channel({probe("hung", "exec tail -f /dev/null", 60s)});
    QVERIFY(channel.ready());
    channel.stream->ask({0}, true);
    QTRY_COMPARE(channel.echoes, 1);
    QVERIFY(channel.results.isEmpty());
}

void TstProbeStream::onlyThePerlReaderSupportsEcho()
{
    QFETCH(const ShellKind, shell);
    Channel channel({probe("one", "echo first")}, shell);
    QVERIFY(channel.ready());
    QCOMPARE(channel.stream->requestEcho(), shell == ShellKind::Perl);
    QTRY_COMPARE(channel.echoes, 1);
}

void TstProbeStream::anUnansweredPingIsNotRepeated()
{
    Channel channel({probe("one", "echo first")}, ShellKind::Perl);
    QVERIFY(channel.ready());
    channel.transport.setStalled(true);
    QTRY_VERIFY(!channel.stream->requestEcho());
    channel.stream->ask({0}, false);
    channel.transport.setStalled(false);
    QVERIFY(channel.answers(1));
    QCOMPARE(channel.echoes, 1);
}

void TstProbeStream::unchangedOutputIsNotSentAgain()
{
    QFETCH(ShellKind, shell);
    QTemporaryDir folder;
    QFile file(folder.filePath(QStringLiteral("state")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("a\n");
    file.flush();
    Channel channel({probe("state", "cat " + quoted(file.fileName()))}, shell);
    QVERIFY(channel.ready());
    channel.stream->ask({0}, false);
    QVERIFY(channel.answers(1));
    channel.stream->ask({0}, false);
    QVERIFY(channel.answers(2));
    file.write("b\n");
    file.flush();
    channel.stream->ask({0}, false);
    QVERIFY(channel.answers(3));
    QCOMPARE(channel.same, QList<bool>({false, true, false}));
    QCOMPARE(channel.results.at(1).output, QByteArray("a\n"));
    QCOMPARE(channel.results.at(2).output, QByteArray("a\nb\n"));
}

// The second command signals that it is running, and exits when the test allows it.
void TstProbeStream::anUnchangedReplyIsSentWithTheNextOne()
{
    const QTemporaryDir folder;
    const QString goes = folder.filePath(QStringLiteral("goes"));
    const QString runs = folder.filePath(QStringLiteral("runs"));
    QFile go(goes);
    QVERIFY(go.open(QIODevice::WriteOnly));
    Channel channel(
        {probe("old", "echo old"),
         probe("waits",
               ": >" + quoted(runs) + "; until [ -e " + quoted(goes) + " ]; do sleep 1; done",
               20s)},
        ShellKind::Perl, ProbeChannel::Fast);
    QVERIFY(channel.ready());
    channel.stream->ask({0, 1}, false);
    QVERIFY(channel.answers(2));
    QVERIFY(go.remove() && QFile::remove(runs));
    channel.stream->ask({0, 1}, false);
    QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(runs), 20'000);
    QCOMPARE(channel.results.size(), 2);
    QVERIFY(go.open(QIODevice::WriteOnly));
    QVERIFY(channel.answers(4));
    QCOMPARE(channel.same, QList<bool>({false, false, true, true}));
}

void TstProbeStream::exitCodeStdoutAndStderrAreReportedSeparately()
{
    QFETCH(ShellKind, shell);
    Channel channel({probe("fails", "echo out; echo why >&2; exit 3"),
                     probe("talks", "echo out; echo chatter >&2")},
                    shell);
    QVERIFY(channel.ready());
    channel.stream->ask({0, 1}, false);
    QVERIFY(channel.answers(2));
    QCOMPARE(channel.results.at(0).exitCode, 3);
    QCOMPARE(channel.results.at(0).output, QByteArray("out\n"));
    QCOMPARE(channel.results.at(0).errors, QByteArray("why\n"));
    QCOMPARE(channel.results.at(1).exitCode, 0);
    QCOMPARE(channel.results.at(1).errors, QByteArray());
}

void TstProbeStream::outputBytesArePreserved()
{
    QFETCH(ShellKind, shell);
    Channel channel({probe("bytes", "printf '\\303\\251\\377 !\\n\\n 0 0 1 =\\n%%s \\\\n $x'")},
                    shell);
    QVERIFY(channel.ready());
    channel.stream->ask({0}, false);
    QVERIFY(channel.answers(1));
    QCOMPARE(channel.results.at(0).output, QByteArray("\303\251\377 !\n\n 0 0 1 =\n%s \\n $x"));
}

// The output exceeds a pipe buffer, so a shell that spools it to a file would fail here.
void TstProbeStream::fullDiskDoesNotBlockReplies()
{
    QFETCH(ShellKind, shell);
    const QTemporaryDir folder;
    const QByteArray file = quoted(folder.filePath(QStringLiteral("file")));
    for (const ProbeChannel kind : {ProbeChannel::Fast, ProbeChannel::Slow, ProbeChannel::Heavy}) {
        Channel channel({probe("writes", "echo x >" + file), probe("reads", "seq 20000")}, shell,
                        kind, {}, Disk::Full);
        QVERIFY(channel.ready());
        channel.stream->ask({0, 1}, true);
        QVERIFY(channel.answers(2));
        QVERIFY(channel.results.at(0).exitCode != 0); // the disk really is full
        QVERIFY(channel.results.at(1).output.endsWith("\n20000\n"));
        QCOMPARE(channel.results.at(1).exitCode, 0);
    }
}

void TstProbeStream::bannerBeforeTheHelloIsSkipped()
{
    Channel channel({probe("one", "echo first")}, ShellKind::Perl, ProbeChannel::Slow,
                    "*** Authorised use only ***\n0 0 0 5 0\nstty: not a tty");
    QVERIFY(channel.ready());
    channel.stream->ask({0}, false);
    QVERIFY(channel.answers(1));
    QCOMPARE(channel.results.at(0).output, QByteArray("first\n"));
}

void TstProbeStream::garbageBreaksTheChannel()
{
    Channel channel({probe("one", "echo first")});
    QVERIFY(channel.ready());
    channel.transport.inject("Broadcast message: going down\n");
    QTRY_COMPARE(channel.errors.size(), 1);
    QCOMPARE(channel.errors.first().kind, ErrorKind::ParseFailed);
    QVERIFY(channel.errors.first().detail.contains(QStringLiteral("going down")));
    QTRY_VERIFY_WITH_TIMEOUT(channel.stream->ended(), 10'000);
}

void TstProbeStream::machineWithoutPerlAndTimeoutIsNotProbed()
{
    QTemporaryDir folder;
    QFile broken(folder.filePath(QStringLiteral("timeout")));
    QVERIFY(broken.open(QIODevice::WriteOnly));
    broken.write("#!/bin/sh\nexit 127\n");
    broken.close();
    broken.setPermissions(QFile::ReadOwner | QFile::ExeOwner | QFile::WriteOwner);
    FakeTransport transport(ShellKind::Dash);
    FakeClock clock;
    transport.setPath(folder.path());
    transport.open();
    QTRY_COMPARE(transport.state(), TransportState::Ready);
    ProbeStream stream({NodeName(QStringLiteral("node1")),
                        ProbeChannel::Slow,
                        {probe("one", "echo x")},
                        "binome:t:",
                        false},
                       transport, clock);
    QList<Error> errors;
    connect(&stream, &ProbeStream::broken, this, [&](const Error &error) { errors << error; });
    QTRY_COMPARE_WITH_TIMEOUT(errors.size(), 1, 15'000);
    QCOMPARE(errors.first().kind, ErrorKind::CommandFailed);
    QVERIFY(!stream.idle());
}

void TstProbeStream::detectionFindsInstalledProviders()
{
    QFETCH(ShellKind, shell);
    QTemporaryDir root;
    QVERIFY(QDir(root.path()).mkpath(QStringLiteral("etc/pve it's")));
    FakeTransport transport(shell);
    transport.setBanner("Welcome\n");
    transport.open();
    QTRY_COMPARE(transport.state(), TransportState::Ready);
    const QByteArray script = discoveryScript(
        {QStringLiteral("cat"), QStringLiteral("no-such; command")},
        {QStringLiteral("/etc/pve it's"), QStringLiteral("/etc/none")}, root.path(), "abc");
    auto stream = transport.start(shellCommand(script, false));
    QByteArray output;
    bool done = false;
    connect(stream.get(), &Stream::data, this, [&](const QByteArray &bytes) { output += bytes; });
    connect(stream.get(), &Stream::closed, this, [&] { done = true; });
    QTRY_VERIFY_WITH_TIMEOUT(done, 15'000);
    const Expected<MachineFacts> facts = parseDiscovery(output, "abc");
    QVERIFY(facts);
    QCOMPARE(facts->commands, QStringList{QStringLiteral("cat")});
    QCOMPARE(facts->paths, QStringList{QStringLiteral("/etc/pve it's")});
    QVERIFY(facts->uid >= 0);
    QVERIFY(!parseDiscovery(output.left(output.size() - 5), "abc"));
}

BINOME_TEST(TstProbeStream)
#include "tst_probestream.moc"
