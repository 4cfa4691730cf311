// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/probechannel.h"

#include <QDir>
#include <QElapsedTimer>
#include <QFile>
#include <QTemporaryDir>
#include <QTemporaryFile>
#include <QTest>

using namespace Core;
using namespace ProbeTests;
using namespace Testing;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

// Tests how probes avoid starting processes on a node: files are read directly, and output is
// cached while its traces are unchanged.
class TstProbeTraces : public QObject
{
    Q_OBJECT
private slots:
    void aFileProbeRepliesLikeACommand_data() { shells(); }
    void aFileProbeRepliesLikeACommand();
    void outputIsCachedWhileTracesAreUnchanged();
    void tracesCoverFoldersAndProcesses();
    void anInPlaceWriteIsReported();
    void drbdKernelMessagesAreReported();
    void aBusyLogIsRateLimited();
    void aReplacedFileIsStillWatched();
    void noChangeIsMissedInAFlood();
    void changesAreReportedAfterManyForcedPolls();
    void changesAreReportedAtOnceAfterAPause();
    void aSecondChangedFileIsReported();
    void inotifyIsNotUsedWithoutTraces();
    void aProbeStartsOnlyOneProcess();
};

void TstProbeTraces::aFileProbeRepliesLikeACommand()
{
    QFETCH(ShellKind, shell);
    const QTemporaryDir folder;
    QFile there(folder.filePath(QStringLiteral("a file")));
    QVERIFY(there.open(QIODevice::WriteOnly) && there.write("one\ntwo") == 7 && there.flush());
    QList<Probe> probes{probe("there", {}), probe("missing", {}), probe("much", {}, 5s, 3)};
    probes[0].file = probes[2].file = there.fileName();
    probes[1].file = folder.filePath(QStringLiteral("nowhere"));
    Channel channel(probes, shell);
    QVERIFY(channel.ready());
    channel.stream->ask({0, 1, 2}, false);
    QVERIFY(channel.answers(3));
    QCOMPARE(channel.results.at(0).output, QByteArray("one\ntwo"));
    QCOMPARE(channel.results.at(0).exitCode, 0);
    QVERIFY(channel.results.at(1).exitCode != 0);
    QVERIFY2(channel.results.at(1).errors.contains("nowhere"),
             channel.results.at(1).errors.constData());
    QVERIFY(channel.results.at(2).error);
}

void TstProbeTraces::outputIsCachedWhileTracesAreUnchanged()
{
    const QTemporaryDir folder;
    const auto at = [&](const char *name) { return folder.filePath(QString::fromLatin1(name)); };
    const auto runs = [&] { return QFileInfo(at("runs")).size(); };
    const auto append = [&](const char *name) {
        QFile file(at(name));
        return file.open(QIODevice::Append) && file.write("x") == 1;
    };
    QVERIFY(append("state"));
    Probe one
        = probe("one", "printf x >>" + quoted(at("runs")) + "; exec cat " + quoted(at("state")));
    one.traces = {{at("log"), at("other")}, 1s, u"Sync"_s};
    Channel channel({one});
    QVERIFY(channel.ready());
    const auto ask = [&](bool really) {
        const auto before = runs();
        channel.stream->ask({0}, false, really);
        return channel.answers(int(channel.results.size()) + 1) ? runs() - before : -1;
    };
    const auto becomesCached = [&](int timeout = 20'000) {
        return QTest::qWaitFor([&] { return ask(false) == 0; }, timeout);
    };
    for (int i = 0; i < 5; ++i) // no trace exists
        QCOMPARE(ask(false), 1);
    QVERIFY(append("log"));
    QVERIFY(becomesCached());
    QCOMPARE(ask(true), 1);
    QVERIFY(becomesCached());
    QCOMPARE(channel.moves, 0);
    QVERIFY(append("log"));
    QTRY_COMPARE(channel.moves, 1); // reported without a request
    QCOMPARE(ask(false), 1);
    QVERIFY(becomesCached());
    const auto answer = [&] {
        ask(false);
        return channel.results.last().output;
    };
    QVERIFY(append("state")); // without a log entry
    QTRY_COMPARE(answer(), QByteArray("xx"));
    QFile state(at("state"));
    QVERIFY(state.open(QIODevice::WriteOnly) && state.write("SyncTarget") > 0 && state.flush());
    QTRY_COMPARE(answer(), QByteArray("SyncTarget"));
    QVERIFY(!becomesCached(700)); // longer than the reader waits for a trace to settle
}

void TstProbeTraces::tracesCoverFoldersAndProcesses()
{
    const QTemporaryDir root;
    const auto at = [&](const char *name) { return root.filePath(QString::fromLatin1(name)); };
    QVERIFY(QDir().mkpath(at("var/run/guests")) && QDir().mkpath(at("proc/7")));
    QFile pid(at("var/run/guests/100.pid"));
    QVERIFY(pid.open(QIODevice::WriteOnly) && pid.write("7\n") == 2 && pid.flush());
    Probe one = probe("one", "printf x >>" + quoted(at("runs")));
    one.traces = {{at("var/run/guests")}, 3s, {}};
    Channel channel({one});
    QVERIFY(channel.ready());
    const auto runs = [&] {
        const auto before = QFileInfo(at("runs")).size();
        channel.stream->ask({0}, false);
        const bool answered = channel.answers(int(channel.results.size()) + 1);
        return answered && QFileInfo(at("runs")).size() > before;
    };
    QVERIFY(QTest::qWaitFor([&] { return !runs(); }));
    // The process exited and left its file behind.
    QVERIFY(QDir().rmdir(at("proc/7")));
    QVERIFY(runs());
    QVERIFY(QTest::qWaitFor([&] { return !runs(); }));
    QVERIFY(QDir().mkpath(at("var/run/guests/101.pid")));
    QVERIFY(runs());
}

namespace
{
// Without kernel notifications, files are polled and the kernel log is not read.
bool hasKernelNotifications()
{
    const QString machine = QSysInfo::buildCpuArchitecture();
    return machine == u"x86_64"_s || machine == u"i386"_s || machine == u"arm64"_s;
}

// A probe that watches the log `file` and has run once.
std::unique_ptr<Channel> channelWatchingLog(const QString &file)
{
    Probe one = uniqueProbe("one");
    one.traces = {{file}, 60s, {}};
    auto channel = std::make_unique<Channel>(QList<Probe>{one});
    if (channel->ready()) {
        channel->stream->ask({0}, false);
        if (channel->answers(1))
            return channel;
    }
    return nullptr;
}
} // namespace

// As with a journal or a database, neither the size nor the mtime in seconds shows the write.
void TstProbeTraces::anInPlaceWriteIsReported()
{
    if (!hasKernelNotifications())
        QSKIP("the reader does not know this processor's kernel");
    QTemporaryFile file;
    QVERIFY(file.open() && file.write("one") == 3 && file.flush());
    const QDateTime then = QDateTime::fromSecsSinceEpoch(1'400'000'000);
    QVERIFY(file.setFileTime(then, QFileDevice::FileModificationTime));
    const auto channel = channelWatchingLog(file.fileName());
    QVERIFY(channel);
    QVERIFY(file.seek(0) && file.write("two") == 3 && file.flush());
    QVERIFY(file.setFileTime(then, QFileDevice::FileModificationTime));
    QTRY_COMPARE(channel->moves, 1);
}

void TstProbeTraces::drbdKernelMessagesAreReported()
{
    if (!hasKernelNotifications())
        QSKIP("the reader does not know this processor's kernel");
    const QTemporaryDir folder;
    const QString name = folder.filePath(u"kmsg"_s);
    QCOMPARE(QProcess::execute(u"mkfifo"_s, {name}), 0);
    QFile log(name);
    QVERIFY(log.open(QIODevice::ReadWrite | QIODevice::Unbuffered)); // avoids blocking
    const auto channel = channelWatchingLog(name);
    QVERIFY(channel);
    QVERIFY(log.write("6,1,1,-;usb 1-1: new device\n") > 0);
    QVERIFY(!QTest::qWaitFor([&] { return channel->moves > 0; }, 300));
    QVERIFY(log.write("6,2,2,-;drbd r0 node2: conn( Connected -> Unconnected )\n") > 0);
    QTRY_COMPARE(channel->moves, 1);
}

void TstProbeTraces::aBusyLogIsRateLimited()
{
    QTemporaryFile log;
    QVERIFY(log.open() && log.write("x") == 1 && log.flush());
    const auto channel = channelWatchingLog(log.fileName());
    QVERIFY(channel);
    connect(channel->stream.get(), &ProbeStream::moved, channel->stream.get(),
            [&](int index) { channel->stream->ask({index}, false); });
    QElapsedTimer timer;
    timer.start();
    QVERIFY(QTest::qWaitFor(
        [&] {
            return log.write("x") == 1 && log.flush() && channel->moves >= 2
                && timer.hasExpired(3000);
        },
        60'000));
    // A slower machine reports less often, so load cannot break this limit.
    QVERIFY2(channel->moves <= timer.elapsed() / 75, qPrintable(QString::number(channel->moves)));
}

// The new file may have the old file's inode, because file systems reuse inode numbers.
void TstProbeTraces::aReplacedFileIsStillWatched()
{
    const QTemporaryDir folder;
    const QString name = folder.filePath(u"log"_s);
    const auto append = [](const QString &path) {
        QFile file(path);
        return file.open(QIODevice::Append) && file.write("x") == 1;
    };
    QVERIFY(append(name));
    const auto channel = channelWatchingLog(name);
    QVERIFY(channel);
    for (int i = 0; i < 5; ++i) {
        channel->moves = 0;
        QVERIFY(QFile::remove(name) && append(name));
        QTRY_COMPARE(channel->moves, 1);
        const auto answers = int(channel->results.size());
        channel->stream->ask({0}, false);
        QVERIFY(channel->answers(answers + 1));
        QVERIFY(append(name));
        QTRY_COMPARE(channel->moves, 2);
        channel->stream->ask({0}, false);
        QVERIFY(channel->answers(answers + 2));
        QVERIFY(append(folder.filePath(QString::number(i)))); // uses up lower free inodes
    }
}

// The kernel queues a few thousand unread events and drops the rest.
void TstProbeTraces::noChangeIsMissedInAFlood()
{
    const QTemporaryDir folder;
    const auto at = [&](const char *name) { return folder.filePath(QString::fromLatin1(name)); };
    QFile one(at("one"));
    QFile two(at("two"));
    QFile other(at("other"));
    const auto append = [](QFile &file) { return file.write("x") == 1 && file.flush(); };
    for (QFile *file : {&one, &two, &other})
        QVERIFY(file->open(QIODevice::WriteOnly) && append(*file));
    const QByteArray busy = "mkdir " + quoted(at("busy")) + "; while [ -e " + quoted(at("busy"))
        + " ]; do sleep 0.1; done";
    QList<Probe> probes{probe("busy", busy, 20s), uniqueProbe("other")};
    probes[0].traces = {{one.fileName(), two.fileName()}, 60s, {}};
    probes[1].traces = {{other.fileName()}, 60s, {}};
    Channel channel(probes);
    QVERIFY(channel.ready());
    QVERIFY(channel.becomesCached(1));
    const auto answers = int(channel.results.size());
    channel.stream->ask({0}, false);
    QTRY_VERIFY(QDir(at("busy")).exists()); // the reader is not reading events now
    for (int i = 0; i < 10'000; ++i)
        QVERIFY(append(one) && append(two));
    QVERIFY(append(other));
    QVERIFY(QDir().rmdir(at("busy")));
    QVERIFY(channel.answers(answers + 1));
    QVERIFY(!channel.isCached(1));
}

// As during an action, when every probe runs regardless of its traces.
void TstProbeTraces::changesAreReportedAfterManyForcedPolls()
{
    QTemporaryFile log;
    QVERIFY(log.open() && log.write("x") == 1 && log.flush());
    const auto channel = channelWatchingLog(log.fileName());
    QVERIFY(channel);
    for (int i = 0; i < 100; ++i) {
        channel->stream->ask({0}, false, true);
        QVERIFY(channel->answers(i + 2));
    }
    QVERIFY(log.write("x") == 1 && log.flush());
    QTRY_COMPARE(channel->moves, 1);
}

// Earlier forced polls cause no delay, even if cached probes were requested since.
void TstProbeTraces::changesAreReportedAtOnceAfterAPause()
{
    if (!hasKernelNotifications())
        QSKIP("the reader does not know this processor's kernel");
    QTemporaryFile log;
    QVERIFY(log.open() && log.write("x") == 1 && log.flush());
    const auto channel = channelWatchingLog(log.fileName());
    QVERIFY(channel);
    for (int i = 0; i < 40; ++i) {
        channel->stream->ask({0}, false, true);
        QVERIFY(channel->answers(i + 2));
    }
    QVERIFY(channel->becomesCached(0));
    QElapsedTimer since; // the longest pause is two seconds
    since.start();
    QTRY_VERIFY(channel->isCached(0) && since.hasExpired(2200));
    channel->moves = 0;
    QVERIFY(log.write("x") == 1 && log.flush());
    // The reader checks its traces between two pings, unless it is pausing.
    QVERIFY(channel->completesPing());
    QVERIFY(channel->completesPing());
    QCOMPARE(channel->moves, 1);
}

// After a change in one log is reported, the console may postpone that probe.
void TstProbeTraces::aSecondChangedFileIsReported()
{
    QTemporaryFile first;
    QTemporaryFile second;
    const auto append = [](QFile &file) { return file.write("x") == 1 && file.flush(); };
    QVERIFY(first.open() && append(first) && second.open() && append(second));
    QList<Probe> probes{probe("first", "echo"), probe("second", "echo")};
    probes[0].traces.files << first.fileName();
    probes[1].traces.files << second.fileName();
    Channel channel(probes);
    QVERIFY(channel.ready());
    channel.stream->ask({0, 1}, false);
    QVERIFY(channel.answers(2));
    QVERIFY(append(first));
    QTRY_COMPARE(channel.moves, 1);
    QVERIFY(append(second));
    QTRY_COMPARE(channel.moves, 2);
}

// inotify instances are limited, and other programs on the node need them.
void TstProbeTraces::inotifyIsNotUsedWithoutTraces()
{
    if (!hasKernelNotifications())
        QSKIP("the reader does not know this processor's kernel");
    QList<Probe> probes{probe("watchers", "ls -l /proc/$PPID/fd | grep -c inotify; exit 0")};
    for (const QByteArray &watchers : QByteArrayList{"0\n", "1\n"}) {
        Channel channel(probes);
        QVERIFY(channel.ready());
        channel.stream->ask({0}, false);
        QVERIFY(channel.answers(1));
        QCOMPARE(channel.results.first().output, watchers);
        probes[0].traces.files << QStringLiteral("/proc/uptime");
    }
}

// No guard process or shell is started in between, to keep the load on the node low.
void TstProbeTraces::aProbeStartsOnlyOneProcess()
{
    Channel channel({probe("one", "echo $PPID"), probe("two", "exec printenv 'BINOME'"),
                     probe("none", "exec no-such-command"), probe("three", "echo $PPID")});
    QVERIFY(channel.ready());
    channel.stream->ask({0, 1, 2, 3}, false);
    QVERIFY(channel.answers(4));
    QCOMPARE(channel.results[0].output, channel.results[3].output);
    QCOMPARE(channel.results[1].output, QByteArray("binome:t:two\n"));
    QCOMPARE(channel.results[2].exitCode, 127);
}

BINOME_TEST(TstProbeTraces)
#include "tst_probetraces.moc"
