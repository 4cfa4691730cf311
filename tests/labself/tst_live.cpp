// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/descendants.h"
#include "common/fd.h"
#include "livelab.h"
#include "tests/place.h"
#include "tests/testmain.h"

#include <QTcpSocket>
#include <QTest>

#include <sys/inotify.h>

#include <algorithm>
#include <cstring>
#include <signal.h>

// Tests the live driver through its sockets: real sshd, real ipmi_sim and the relays.
class TstLive : public QObject
{
    Q_OBJECT

private slots:
    void downLeavesNoProcessAndNoFile();
    void killingTheSupervisorEndsAllProcesses();
    void theMarkerOfTheFolderIsRemovedLast();
    void aStartThatFailsLeavesNothing();
    void ofTwoSimultaneousStartsOneFindsTheOtherRunning();
    void aStartThatFailsHalfWayLeavesNothing();
    void twoLabsRunConcurrently();
    void commandsRunOverSsh();
    void noPersonalStartUpFileInterferes();
    void killResetsAndTheNodeComesBack();
    void aPowerCutDropsAllTraffic();
    void connectionsSurviveAHealedCut();
    void aHungNodeAcceptsButNeverResponds();
    void fenceNodePowersTheRealBmc();
    void aSurvivorFencesAndRecovers();
    void processesDieWithTheirNode();

private:
    static QList<int> labProcesses(const QString &folder);
    static QString stage(LiveLab &lab, const QString &name);
};

// Returns the processes of the lab in that folder: those with its marker in their environment or
// its folder in their arguments (sshd overwrites both with its title).
QList<int> TstLive::labProcesses(const QString &folder)
{
    QList<int> list;
    const QByteArray mark = "BINOME_LAB_CHILD=" + folder.toUtf8();
    for (const QString &name : QDir(QStringLiteral("/proc")).entryList(QDir::Dirs)) {
        QFile environment(QStringLiteral("/proc/%1/environ").arg(name));
        QFile words(QStringLiteral("/proc/%1/cmdline").arg(name));
        if (name.toInt() <= 0 || !environment.open(QIODevice::ReadOnly)
            || !words.open(QIODevice::ReadOnly))
            continue;
        if (environment.readAll().split('\0').contains(mark)
            || words.readAll().contains(folder.toUtf8() + "/machines/"))
            list.append(name.toInt());
    }
    return list;
}

QString TstLive::stage(LiveLab &lab, const QString &name)
{
    for (const QJsonValue value : lab.status()[QStringLiteral("machines")].toArray()) {
        if (value[QStringLiteral("name")].toString() == name)
            return value[QStringLiteral("stage")].toString();
    }
    return {};
}

void TstLive::downLeavesNoProcessAndNoFile()
{
    LiveLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    const QString lock = QStringLiteral("/tmp/binome-lab-%1.lock")
                             .arg(lab.status()[QStringLiteral("network")].toString());
    QVERIFY(QFile::exists(lock));
    QVERIFY(labProcesses(lab.folder()).size() >= 5); // three sshd, two BMCs
    QCOMPARE(lab.run({QStringLiteral("down")}), 0);
    QCOMPARE(labProcesses(lab.folder()), QList<int>());
    QVERIFY(!QFile::exists(lab.folder()));
    QVERIFY(!QFile::exists(lock));
}

void TstLive::killingTheSupervisorEndsAllProcesses()
{
    LiveLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QProcess session; // a session with a long-running command
    session.start(
        QStringLiteral("ssh"),
        lab.sshArguments(QStringLiteral("node1"), QStringLiteral("echo here; exec sleep 600")));
    QVERIFY(session.waitForReadyRead(10000));
    const pid_t supervisor = Lab::parentOf(labProcesses(lab.folder()).first());
    QVERIFY(supervisor > 1);
    const std::vector<pid_t> family = Lab::descendantsOf(supervisor);
    QVERIFY(family.size() >= 7); // three sshd, two BMCs, the session and its command
    ::kill(supervisor, SIGKILL);
    const auto gone
        = [](pid_t process) { return Lab::parentOf(process) <= 0 || Lab::isZombie(process); };
    QVERIFY(LiveLab::eventually([&] { return std::all_of(family.begin(), family.end(), gone); }));
    QCOMPARE(lab.run({QStringLiteral("down")}), 0);
    QVERIFY(!QFile::exists(lab.folder()));
    session.waitForFinished(10000);
}

// If a removal is interrupted after the marker is gone, every later start refuses the folder.
void TstLive::theMarkerOfTheFolderIsRemovedLast()
{
    LiveLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    const Lab::Fd watch(::inotify_init1(IN_NONBLOCK | IN_CLOEXEC));
    QVERIFY(::inotify_add_watch(watch.get(), qPrintable(lab.folder()), IN_DELETE) >= 0);
    QCOMPARE(lab.run({QStringLiteral("down")}), 0);

    QByteArray events(qsizetype(1) << 16, '\0');
    events.truncate(::read(watch.get(), events.data(), size_t(events.size())));
    QByteArrayList removed;
    for (qsizetype at = 0; at < events.size();) {
        inotify_event event{};
        std::memcpy(&event, events.constData() + at, sizeof event);
        at += qsizetype(sizeof event);
        if (event.len > 0)
            removed << QByteArray(events.constData() + at);
        at += event.len;
    }
    QVERIFY(removed.size() > 1);
    QCOMPARE(removed.last(), "running");
}

void TstLive::ofTwoSimultaneousStartsOneFindsTheOtherRunning()
{
    LiveLab lab;
    QProcess starts[2];
    for (QProcess &start : starts)
        start.start(Testing::program("binome-lab"),
                    {QStringLiteral("up"), QStringLiteral("--dir"), lab.folder()});
    QByteArray errors;
    for (QProcess &start : starts) {
        QVERIFY(start.waitForFinished(120'000));
        errors += start.readAllStandardError();
    }
    QVERIFY2(starts[0].exitCode() + starts[1].exitCode() == 1 && errors.contains("already runs"),
             errors.constData());
    QCOMPARE(lab.run({QStringLiteral("status")}), 0);
    QVERIFY(!QFile::exists(lab.folder() + QStringLiteral(".starting")));
}

void TstLive::aStartThatFailsLeavesNothing()
{
    LiveLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.run({QStringLiteral("up")}) != 0);
    QVERIFY2(lab.lastOutput().contains("already runs"), lab.lastOutput().constData());
    QTemporaryDir foreign;
    QFile file(foreign.filePath(QStringLiteral("mine")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    QCOMPARE(QProcess::execute(Testing::program("binome-lab"),
                               {QStringLiteral("up"), QStringLiteral("--dir"), foreign.path()}),
             1);
    QVERIFY(file.exists());
    QProcess withoutTools;
    QTemporaryDir empty;
    withoutTools.start(
        Testing::program("binome-lab"),
        {QStringLiteral("up"), QStringLiteral("--dir"), QStringLiteral("/proc/nowhere")});
    QVERIFY(withoutTools.waitForFinished(10000));
    QCOMPARE(withoutTools.exitCode(), 1);
    QVERIFY(!withoutTools.readAllStandardError().isEmpty());
}

// This descriptor limit is enough to start the servers, but not the relays.
void TstLive::aStartThatFailsHalfWayLeavesNothing()
{
    QTemporaryDir parent;
    const QString folder = parent.path() + QStringLiteral("/lab");
    QProcess start;
    start.start(QStringLiteral("sh"),
                {QStringLiteral("-c"), QStringLiteral("ulimit -n 14; exec \"$0\" up --dir \"$1\""),
                 Testing::program("binome-lab"), folder});
    QVERIFY(start.waitForFinished(30000));
    const QByteArray said = start.readAllStandardError();
    QVERIFY2(start.exitCode() == 1 && said.contains("cannot listen"), said.constData());
    QVERIFY(LiveLab::eventually([&] { return labProcesses(folder).isEmpty(); }));
    QVERIFY(!QFile::exists(folder));
}

void TstLive::twoLabsRunConcurrently()
{
    LiveLab first;
    LiveLab second;
    QVERIFY2(first.up(), first.lastOutput().constData());
    QVERIFY2(second.up(), second.lastOutput().constData());
    QVERIFY(first.status()[QStringLiteral("network")]
            != second.status()[QStringLiteral("network")]);
    QCOMPARE(first.run({QStringLiteral("cut"), QStringLiteral("drbd")}), 0);
    QVERIFY(second.status()[QStringLiteral("cut")].toArray().isEmpty());
    QCOMPARE(first.run({QStringLiteral("down")}), 0);
    QCOMPARE(second.ssh(QStringLiteral("node2"), QStringLiteral("hostname")),
             QByteArray("node2\n"));
}

void TstLive::commandsRunOverSsh()
{
    LiveLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.ssh(QStringLiteral("node1"), QStringLiteral("clustat"))
                .contains("Member Status: Quorate"));
    QVERIFY(lab.ssh(QStringLiteral("quorum"), QStringLiteral("command -v clustat")).isEmpty());
    QVERIFY(lab.ssh(QStringLiteral("node1"), QStringLiteral("command -v tgtadm")).isEmpty());
    QVERIFY(lab.ssh(QStringLiteral("quorum"), QStringLiteral("tgt-admin -s"))
                .startsWith("Target 1: iqn."));
    const QString root
        = lab.machine(QStringLiteral("node1"))[QStringLiteral("rootPrefix")].toString();
    QVERIFY(lab.ssh(QStringLiteral("node1"), QStringLiteral("cat '%1/proc/drbd'").arg(root))
                .startsWith("version: 8.3.13"));
    lab.ssh(QStringLiteral("node1"), QStringLiteral("exit 7"));
    QCOMPARE(lab.exit(), 7);
    QVERIFY(
        lab.ssh(QStringLiteral("node1"),
                QStringLiteral("ls -d '%1'/proc/$(cat '%1'/var/run/qemu-server/100.pid)").arg(root))
            .contains("/proc/2300"));
}

void TstLive::noPersonalStartUpFileInterferes()
{
    LiveLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    const QByteArray seen
        = lab.ssh(QStringLiteral("node2"), QStringLiteral("echo $HOME $LC_ALL; pwd; echo $PATH"));
    const QByteArray root
        = lab.machine(QStringLiteral("node2"))[QStringLiteral("rootPrefix")].toString().toUtf8();
    QCOMPARE(seen,
             root + " C\n" + root + "\n" + lab.folder().toUtf8()
                 + "/machines/node2/bin:/usr/bin:/bin\n");
}

void TstLive::killResetsAndTheNodeComesBack()
{
    LiveLab lab(20);
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    const QJsonObject node = lab.machine(QStringLiteral("node2"));
    QTcpSocket socket;
    socket.connectToHost(node[QStringLiteral("address")].toString(),
                         static_cast<quint16>(node[QStringLiteral("port")].toInt()));
    QVERIFY(socket.waitForReadyRead(5000));
    QCOMPARE(lab.run({QStringLiteral("kill"), QStringLiteral("node2")}), 0);
    QVERIFY(socket.state() == QAbstractSocket::UnconnectedState
            || socket.waitForDisconnected(5000));
    QCOMPARE(socket.error(), QAbstractSocket::RemoteHostClosedError);
    lab.ssh(QStringLiteral("node2"), QStringLiteral("true"));
    QVERIFY2(lab.lastOutput().contains("refused"), lab.lastOutput().constData());
    QVERIFY(LiveLab::eventually(
        [&] { return lab.ssh(QStringLiteral("node2"), QStringLiteral("hostname")) == "node2\n"; }));
}

void TstLive::aPowerCutDropsAllTraffic()
{
    LiveLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    const QJsonObject node = lab.machine(QStringLiteral("node1"));
    QTcpSocket socket;
    socket.connectToHost(node[QStringLiteral("address")].toString(),
                         static_cast<quint16>(node[QStringLiteral("port")].toInt()));
    QVERIFY(socket.waitForReadyRead(5000));
    QCOMPARE(lab.run({QStringLiteral("power-cut"), QStringLiteral("node1")}), 0);
    QVERIFY(!socket.waitForDisconnected(700));
    QTcpSocket another;
    another.connectToHost(node[QStringLiteral("address")].toString(),
                          static_cast<quint16>(node[QStringLiteral("port")].toInt()));
    QVERIFY(!another.waitForConnected(700));
    QCOMPARE(another.error(), QAbstractSocket::SocketTimeoutError); // not refused either
    QCOMPARE(lab.run({QStringLiteral("boot"), QStringLiteral("node1")}), 0);
    // The restarted machine does not know the old connection.
    QVERIFY(socket.waitForDisconnected(10000));
    QVERIFY(LiveLab::eventually(
        [&] { return lab.ssh(QStringLiteral("node1"), QStringLiteral("hostname")) == "node1\n"; }));
}

void TstLive::connectionsSurviveAHealedCut()
{
    LiveLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QProcess session;
    session.start(QStringLiteral("ssh"),
                  lab.sshArguments(QStringLiteral("node1"), QStringLiteral("exec cat")));
    session.write("one\n");
    QVERIFY(session.waitForReadyRead(10000));
    QCOMPARE(session.readAll(), QByteArray("one\n"));
    QCOMPARE(lab.run({QStringLiteral("cut"), QStringLiteral("ssh:node1")}), 0);
    session.write("two\n");
    QVERIFY(!session.waitForReadyRead(700));
    QCOMPARE(lab.run({QStringLiteral("heal"), QStringLiteral("ssh:node1")}), 0);
    QVERIFY(session.waitForReadyRead(10000));
    QCOMPARE(session.readAll(), QByteArray("two\n"));
    session.closeWriteChannel();
    QVERIFY(session.waitForFinished(10000));
}

void TstLive::aHungNodeAcceptsButNeverResponds()
{
    LiveLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QCOMPARE(lab.run({QStringLiteral("do"), QStringLiteral("hang-sshd"), QStringLiteral("node1")}),
             0);
    const QJsonObject node = lab.machine(QStringLiteral("node1"));
    QTcpSocket socket;
    socket.connectToHost(node[QStringLiteral("address")].toString(),
                         static_cast<quint16>(node[QStringLiteral("port")].toInt()));
    QVERIFY(socket.waitForConnected(5000));
    QVERIFY(!socket.waitForReadyRead(700));
    QCOMPARE(
        lab.run({QStringLiteral("do"), QStringLiteral("unhang-sshd"), QStringLiteral("node1")}), 0);
    QVERIFY(socket.waitForReadyRead(10000));
}

void TstLive::fenceNodePowersTheRealBmc()
{
    LiveLab lab(60);
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    lab.ssh(QStringLiteral("node1"), QStringLiteral("fence_node -S node2"));
    QVERIFY2(lab.lastOutput().contains("status node2 success on\n"), lab.lastOutput().constData());
    QCOMPARE(lab.run({QStringLiteral("do"), QStringLiteral("set"), QStringLiteral("fence-action"),
                      QStringLiteral("off")}),
             0);
    lab.ssh(QStringLiteral("node1"), QStringLiteral("fence_node node2"));
    QCOMPARE(lab.exit(), 0);
    QVERIFY2(lab.lastOutput().contains("fence node2 success\n"), lab.lastOutput().constData());
    QCOMPARE(stage(lab, QStringLiteral("node2")), QStringLiteral("off"));
    lab.ssh(QStringLiteral("node1"), QStringLiteral("fence_node -S node2"));
    QVERIFY2(lab.lastOutput().contains("status node2 success off\n"), lab.lastOutput().constData());
    // fenced was notified, so it skips its own fencing when the token times out.
    lab.run({QStringLiteral("do"), QStringLiteral("set"), QStringLiteral("token"),
             QStringLiteral("10000")});
    QVERIFY(LiveLab::eventually([&] {
        return lab.ssh(QStringLiteral("node1"), QStringLiteral("fence_tool ls -n"))
            .contains("how external");
    }));
}

void TstLive::aSurvivorFencesAndRecovers()
{
    LiveLab lab(1200); // the fenced node must not rejoin before the last check
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QCOMPARE(lab.run({QStringLiteral("do"), QStringLiteral("set"), QStringLiteral("token"),
                      QStringLiteral("10000")}),
             0);
    QCOMPARE(lab.run({QStringLiteral("do"), QStringLiteral("hang"), QStringLiteral("node2")}), 0);
    QVERIFY(LiveLab::eventually([&] {
        return lab.ssh(QStringLiteral("node1"), QStringLiteral("clustat"))
            .contains("pvevm:102                      node1                          started");
    }));
    QVERIFY(lab.ssh(QStringLiteral("node1"), QStringLiteral("fence_tool ls -n"))
                .contains("nodeid 2 member 0 victim 0 last fence master 1 how agent"));
}

void TstLive::processesDieWithTheirNode()
{
    LiveLab lab(600);
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QProcess session;
    session.start(QStringLiteral("ssh"),
                  lab.sshArguments(QStringLiteral("node2"),
                                   QStringLiteral("(sleep 601 &) ; echo here; sleep 602")));
    QVERIFY(session.waitForReadyRead(10000));
    QCOMPARE(lab.run({QStringLiteral("power-cut"), QStringLiteral("node2")}), 0);
    const auto sleepers = [&] {
        int count = 0;
        for (int process : labProcesses(lab.folder())) {
            QFile file(QStringLiteral("/proc/%1/cmdline").arg(process));
            count += file.open(QIODevice::ReadOnly) && file.readAll().startsWith("sleep");
        }
        return count;
    };
    QVERIFY(LiveLab::eventually([&] { return sleepers() == 0; }));
    session.kill();
    session.waitForFinished(5000);
}

BINOME_TEST(TstLive)
#include "tst_live.moc"
