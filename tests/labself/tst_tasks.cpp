// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "mechanisms/tasklog.h"
#include "scenario.h"
#include "tests/testmain.h"

#include <QRegularExpression>
#include <QTest>

using namespace Lab;

// Tests which qm verbs run as tasks, and their logs. Source: RPCEnvironment.pm and Tools.pm of
// Proxmox VE 3.
class TstTasks : public QObject
{
    Q_OBJECT

private slots:
    void eachVerbLeavesALog_data();
    void eachVerbLeavesALog();
    void theLogGrowsWhileTheTaskRuns();
    void aRefusedCommandLeavesNoTask();
    void theIndexListsFinishedTasks();
    void aTaskLostWithItsNodeHasNoEndLine();
    void forceStopKillsAnUnresponsiveGuest();
    void theApiReportsAPausedGuest();
    void qmStatusDoesNotReportAPause();

private:
    static QString newest(Scenario &s, int node)
    {
        return s.file(s.node(node).name, taskFile(s.node(node).tasks.back().name));
    }
};

void TstTasks::eachVerbLeavesALog_data()
{
    QTest::addColumn<QString>("command");
    QTest::addColumn<QString>("type");
    QTest::addColumn<QString>("log");
    const auto row = [](const char *command, const char *type, const char *log) {
        QTest::newRow(command) << QString::fromLatin1(command) << QString::fromLatin1(type)
                               << QString::fromLatin1(log);
    };
    row("qm stop 103", "qmstop", "TASK OK\n");
    row("qm start 103", "qmstart", "TASK ERROR: VM 103 already running\n");
    row("qm shutdown 103", "qmshutdown", "TASK OK\n");
    row("qm suspend 103", "qmsuspend", "TASK OK\n");
    row("qm start 102", "hastart",
        "Executing HA start for VM 102\nMember node2 trying to enable pvevm:102...Service is "
        "already running\nTASK OK\n");
}

void TstTasks::eachVerbLeavesALog()
{
    QFETCH(QString, command);
    QFETCH(QString, type);
    Scenario s;
    s.command("node2", command.toStdString());
    const QString name = QString::fromStdString(s.node(2).tasks.back().name);
    QVERIFY2(QRegularExpression(QStringLiteral("^UPID:node2(:[0-9A-F]{8}){3}:") + type
                                + QStringLiteral(":10[23]:root@pam:$"))
                 .match(name)
                 .hasMatch(),
             qPrintable(name));
    QTEST(newest(s, 2), "log");
}

void TstTasks::theLogGrowsWhileTheTaskRuns()
{
    Scenario s;
    s.event("guest-migrate 103 node1");
    s.run(6);
    const QString early = newest(s, 2);
    QVERIFY2(early.contains(QStringLiteral("migration status: active")), qPrintable(early));
    QVERIFY(s.file("node2", "var/log/pve/tasks/active").endsWith(QStringLiteral(": 0\n")));
    s.run(60);
    QVERIFY(newest(s, 2).startsWith(early));
    QVERIFY2(newest(s, 2).endsWith(QStringLiteral("\nTASK OK\n")), qPrintable(newest(s, 2)));
}

void TstTasks::aRefusedCommandLeavesNoTask()
{
    Scenario s;
    s.event("guest-stop 103");
    QCOMPARE(s.command("node2", "qm reset 103").err, std::string("VM 103 not running\n"));
    QCOMPARE(s.command("node2", "qm migrate 103 node2").exit, 255);
    QVERIFY(s.node(2).tasks.empty());
}

void TstTasks::theIndexListsFinishedTasks()
{
    Scenario s;
    s.command("node2", "qm stop 103");
    s.command("node2", "qm start 103");
    s.command("node2", "qm start 103");
    const QString index = s.file("node2", "var/log/pve/tasks/index");
    QVERIFY2(QRegularExpression(
                 QStringLiteral("^UPID:\\S+:qmstop:103:root@pam: [0-9A-F]{8} OK\n"
                                "UPID:\\S+:qmstart:103:root@pam: [0-9A-F]{8} OK\n"
                                "UPID:\\S+:qmstart:103:root@pam: [0-9A-F]{8} VM 103 already "
                                "running\n$"))
                 .match(index)
                 .hasMatch(),
             qPrintable(index));
}

void TstTasks::aTaskLostWithItsNodeHasNoEndLine()
{
    Scenario s;
    s.event("guest-migrate 103 node1");
    s.run(6);
    const std::string file = taskFile(s.node(2).tasks.back().name);
    const QString log = s.file("node2", file);
    s.event("kill node2");
    s.run(200);
    QCOMPARE(s.file("node2", file), log);
    s.command("node2", "qm stop 103");
    QVERIFY(s.file("node2", "var/log/pve/tasks/index")
                .contains(QRegularExpression(
                    QStringLiteral(":qmigrate:103:root@pam: [0-9A-F]{8} unexpected status\n"))));
}

// QemuServer.pm, vm_stop: forceStop kills the guest after the timeout, which may be zero.
void TstTasks::forceStopKillsAnUnresponsiveGuest()
{
    Scenario s;
    s.event("guest-pause 103");
    const double before = s.now();
    const Answer waited = s.command("node2", "qm shutdown 103 --timeout 5");
    QCOMPARE(waited.err, std::string("VM quit/powerdown failed - got timeout\n"));
    QVERIFY(s.now() - before >= 5 && runsOn(*s.world().guest(103), 2));
    const Answer forced = s.command("node2", "qm shutdown 103 --timeout 0 --forceStop 1");
    QCOMPARE(forced.exit, 0);
    QCOMPARE(forced.out, std::string("VM still running - terminating now with SIGTERM\n"));
    QVERIFY(!runsOn(*s.world().guest(103), 2));
}

// Source: vm_status in API2/Qemu.pm, and the QEMU monitor.
void TstTasks::theApiReportsAPausedGuest()
{
    const std::string path = "pvesh get /nodes/node2/qemu/103/status/current";
    Scenario s;
    QVERIFY(s.out("node2", path).contains(QStringLiteral("\n   \"qmpstatus\" : \"running\",\n")));
    s.event("guest-io-error 103");
    const QString text = s.out("node1", path); // queried from the other node
    QVERIFY2(text.contains(QStringLiteral("\n   \"qmpstatus\" : \"io-error\",\n"
                                          "   \"status\" : \"running\",\n")),
             qPrintable(text));
    QVERIFY(QString::fromStdString(s.command("node2", "qm monitor 103", {"info status"}).out)
                .contains(QStringLiteral("VM status: paused (io-error)\n")));
    QVERIFY(s.command("node2", "pvesh get /nodes/node2/qemu/100/status/current").exit != 0);
}

// In PVE 3, qm status queries without "full", so it reports only running or stopped.
void TstTasks::qmStatusDoesNotReportAPause()
{
    Scenario s;
    s.event("guest-pause 103");
    QCOMPARE(s.out("node2", "qm status 103"), QStringLiteral("status: running\n"));
    const QString all = s.out("node2", "qm status 103 --verbose");
    QVERIFY2(all.contains(QStringLiteral("\nstatus: running\n")), qPrintable(all));
    QVERIFY2(!all.contains(QStringLiteral("qmpstatus")), qPrintable(all));
}

BINOME_TEST(TstTasks)
#include "tst_tasks.moc"
