// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/probechannel.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTemporaryFile>
#include <QTest>

using namespace Core;
using namespace ProbeTests;
using namespace Testing;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

// Change notifications other than logs, and the traces that the reader treats as complete.
class TstChangeNotifications : public QObject
{
    Q_OBJECT
private slots:
    void aProcessExitIsReported();
    void aLinkChangeIsReported();
    void onlyARealChangeOfModeEndsTheCache();
    void completeTracesExtendTheCacheLifetime();
    void theCurrentLogIsPreferredToAnOutdatedOne();
};

// The process leaves its PID file behind, as if it had been killed.
void TstChangeNotifications::aProcessExitIsReported()
{
    const QTemporaryDir root;
    const auto at = [&](const char *name) { return root.filePath(QString::fromLatin1(name)); };
    QVERIFY(QDir().mkpath(at("run")) && QFile::link(u"/proc"_s, at("proc")));
    QProcess daemon;
    daemon.start(u"sleep"_s, {u"60"_s});
    QVERIFY(daemon.waitForStarted());
    QFile pid(at("run/daemon.pid"));
    QVERIFY(pid.open(QIODevice::WriteOnly));
    QVERIFY(pid.write(QByteArray::number(daemon.processId()) + '\n') > 0 && pid.flush());
    Probe one = probe("one", "echo");
    one.traces.files << pid.fileName();
    Channel channel({one});
    QVERIFY(channel.ready());
    channel.stream->ask({0}, false);
    QVERIFY(channel.answers(1));
    QVERIFY(!QTest::qWaitFor([&] { return channel.moves > 0; }, 300));
    daemon.kill();
    QTRY_COMPARE(channel.moves, 1);
}

// Runs in its own network namespace, where the second probe changes a link.
void TstChangeNotifications::aLinkChangeIsReported()
{
    QList<Probe> probes{probe("net", "echo"), probe("change", "exec ip link set lo up")};
    probes[0].traces = {{u"/sys/class/net"_s}, 0s, {}};
    const Command reader
        = channelCommand({probes, "nonce", "binome:t:", ProbeChannel::Slow}, false);
    QProcess machine;
    machine.start(u"unshare"_s,
                  QStringList{u"--user"_s, u"--map-root-user"_s, u"--net"_s, reader.program}
                      + reader.arguments);
    QByteArray said;
    const auto says = [&](const char *words) {
        said += machine.readAllStandardOutput();
        return said.contains(words);
    };
    const auto begun = [&] { return says("ok\n") || machine.state() == QProcess::NotRunning; };
    if (!QTest::qWaitFor(begun) || !says("nonce 1 ok\n"))
        QSKIP("no network of its own is to be had here");
    machine.write("0 1\n");
    QTRY_VERIFY(says("~0\n"));
    machine.closeWriteChannel();
    QVERIFY(machine.waitForFinished());
}

// Pacemaker's tools set the mode of its log whenever an agent runs them.
void TstChangeNotifications::onlyARealChangeOfModeEndsTheCache()
{
    QTemporaryFile log;
    QVERIFY(log.open() && log.write("x") == 1 && log.flush());
    const QFile::Permissions mode = QFile::ReadOwner | QFile::WriteOwner;
    QVERIFY(log.setPermissions(mode));
    Probe one = uniqueProbe("one");
    one.traces = {{log.fileName()}, 1h, {}};
    Channel channel({one, probe("other", "echo")});
    QVERIFY(channel.ready());
    QVERIFY(channel.becomesCached(0));

    QVERIFY(log.setPermissions(mode));
    channel.isCached(1); // the reader takes the kernel's events after each command
    QVERIFY(channel.isCached(0));
    QCOMPARE(channel.moves, 0);
    QVERIFY(log.setPermissions(mode | QFile::ReadGroup));
    QVERIFY(QTest::qWaitFor([&] { return !channel.isCached(0); }, 20'000));
}

void TstChangeNotifications::completeTracesExtendTheCacheLifetime()
{
    QTemporaryFile log(QDir::tempPath() + u"/journal"_s);
    QVERIFY(log.open() && log.write("x") == 1 && log.flush());
    QList<Probe> probes{uniqueProbe("whole"), uniqueProbe("part"), uniqueProbe("longest")};
    for (Probe &probe : probes)
        probe.traces = {{log.fileName()}, 2s, {}, u"journal"_s};
    probes[1].traces.whole = u"another"_s;
    probes[2].traces.completeLogFactor = 100;
    Channel channel(probes);
    QVERIFY(channel.ready());
    QVERIFY(channel.becomesCached(2));
    QVERIFY(channel.becomesCached(0));
    QVERIFY(channel.becomesCached(1));
    QVERIFY(QTest::qWaitFor([&] { return !channel.isCached(1); }));
    QVERIFY(channel.isCached(0));
    QVERIFY(QTest::qWaitFor([&] { return !channel.isCached(0); }, 20'000));
    QVERIFY(channel.isCached(2));
}

// As when a daemon was reconfigured to log elsewhere and its old log still exists.
void TstChangeNotifications::theCurrentLogIsPreferredToAnOutdatedOne()
{
    QTemporaryFile old;
    QTemporaryFile log;
    QVERIFY(old.open() && old.write("x") == 1 && old.flush());
    QVERIFY(old.setFileTime(QDateTime::fromSecsSinceEpoch(1'000'000'000),
                            QFileDevice::FileModificationTime));
    QVERIFY(log.open() && log.write("x") == 1 && log.flush());
    Probe one = probe("one", "echo");
    one.traces.files << old.fileName() << QString() << log.fileName();
    Channel channel({one});
    QVERIFY(channel.ready());
    channel.stream->ask({0}, false);
    QVERIFY(channel.answers(1));
    QVERIFY(log.write("x") == 1 && log.flush());
    QTRY_COMPARE(channel.moves, 1);
}

BINOME_TEST(TstChangeNotifications)
#include "tst_changenotifications.moc"
