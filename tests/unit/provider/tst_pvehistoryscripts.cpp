// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/access/containerconsole.h"
#include "core/diagnostics/tasklog.h"
#include "tests/testmain.h"
#include "tests/unit/pveworkday.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
template <typename T> T historyFrom(const Box &box, const QString &probe, const QString &shell)
{
    const Run run = box.run(probe, shell);
    const auto value = valueOf<T>(patchOf(answer(probe, run.output, run.exitCode, run.errors)));
    if (!value)
        QTest::qFail(run.errors.constData(), __FILE__, __LINE__);
    return value.value_or(T());
}

QString logPathOf(const TaskLine &task)
{
    const QString upid = QString::fromUtf8(task.upid());
    return u"/var/log/pve/tasks/%1/%2"_s.arg(upid.section(u':', 4, 4).right(1), upid);
}

CommandOutput runOnBox(const Box &box, const QString &line)
{
    QProcess process;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"BINOME_ROOT"_s, box.root());
    environment.insert(u"PATH"_s, box.root() + u"/bin:"_s + qEnvironmentVariable("PATH"));
    process.setProcessEnvironment(environment);
    process.start(u"sh"_s, {u"-c"_s, line});
    process.closeWriteChannel();
    process.waitForFinished();
    return {process.exitCode(), process.readAllStandardOutput(), process.readAllStandardError()};
}

Expected<TaskLog> taskLogFrom(const Box &box, const TaskLine &task)
{
    return taskLogCommand(QString::fromUtf8(task.upid())).and_then([&](const Command &command) {
        return taskLogOf(runOnBox(box, QString::fromUtf8(shellLine(command))), Redactor());
    });
}
} // namespace

// The commands that read a Proxmox VE node's logs, run on files in a folder.
class TstPveHistoryScripts : public QObject
{
    Q_OBJECT
private slots:
    void tasksAreListedOnceWithTheirCause_data() { addShells(); }
    void tasksAreListedOnceWithTheirCause()
    {
        QFETCH(const QString, shell);
        const Box box;
        QVERIFY(historyFrom<PveTasks>(box, u"pve-tasks"_s, shell).isEmpty());
        QByteArray older;
        for (int i = 0; i < 600; ++i)
            older += TaskLine{"pve1", "vncproxy", "100", 90'000 - i}.text();
        const TaskLine failed = PveWorkday::failedMigration();
        box.write(u"/var/log/pve/tasks/index.1"_s, older);
        box.write(u"/var/log/pve/tasks/index"_s, failed.text());
        box.write(u"/var/log/pve/tasks/active"_s,
                  TaskLine{"pve1", "vzdump", "", 5, {}}.text() + failed.upid() + " 0\n");
        box.write(logPathOf(failed),
                  "2026-12-20 23:10:40 starting migration\n"
                  "2026-12-20 23:10:41 ERROR: storage 'fast' is not available\n"
                  "2026-12-20 23:10:41 ERROR: migration aborted\nTASK ERROR: migration aborted\n");
        const auto tasks = historyFrom<PveTasks>(box, u"pve-tasks"_s, shell);
        QCOMPARE(tasks.size(), 500);
        QCOMPARE(tasks[0].state, PveTaskState::Running);
        QCOMPARE(tasks[1].cause, u"storage 'fast' is not available"_s);
        QCOMPARE(tasks[2].type, u"vncproxy"_s);
    }

    void theJournalIsReadOnlyWhileAGuestIsInError_data() { addShells(); }
    void theJournalIsReadOnlyWhileAGuestIsInError()
    {
        QFETCH(const QString, shell);
        const Box box;
        const QString status = u"/etc/pve/ha/manager_status"_s;
        box.command(u"journalctl"_s, "echo '5.1 a pve-ha-lrm[1]: unable to start service ct:200'");
        box.write(status, PvePair::service("ct:200", "a", "started"));
        QVERIFY(historyFrom<PveHaMessages>(box, u"pve-ha-errors"_s, shell).isEmpty());
        box.write(status, PvePair::service("ct:200", "a", "error"));
        QCOMPARE(historyFrom<PveHaMessages>(box, u"pve-ha-errors"_s, shell).value(0).guest, 200);
    }

    void aFailedBackupKeepsTheEarlierSuccess_data() { addShells(); }
    void aFailedBackupKeepsTheEarlierSuccess()
    {
        QFETCH(const QString, shell);
        const Box box;
        QVERIFY(historyFrom<PveBackups>(box, u"pve-backups"_s, shell).isEmpty());
        const TaskLine job{"pve1", "vzdump", "", 400LL * 86'400};
        box.write(logPathOf(job), "INFO: Finished Backup of VM 200 (00:00:31)\nTASK OK\n");
        box.write(u"/var/log/pve/tasks/index"_s, TaskLine{"pve1", "qmdestroy", "300"}.text());
        box.write(u"/var/log/vzdump/qemu-100.log"_s,
                  "2026-12-20 03:40:30 INFO: Finished Backup of VM 100 (00:04:10)\n");
        box.write(u"/var/log/vzdump/qemu-101.log"_s,
                  "2026-12-20 03:40:31 INFO: Starting Backup of VM 101 (qemu)\n");
        box.write(u"/var/log/vzdump/lxc-200.log"_s,
                  "2026-12-20 04:40:30 ERROR: Backup of VM 200 failed - No space left\n");
        const auto backups = historyFrom<PveBackups>(box, u"pve-backups"_s, shell);
        QCOMPARE(backups.size(), 3);
        QCOMPARE(backups[0].succeeded.toSecsSinceEpoch(),
                 QFileInfo(box.root() + u"/var/log/vzdump/qemu-100.log"_s)
                     .lastModified()
                     .toSecsSinceEpoch());
        QCOMPARE(backups[1].error, u"No space left"_s);
        QCOMPARE(backups[1].succeeded, PvePair::at().addDays(-400));
        QVERIFY(backups[2].destroyed.isValid());
    }

    void aTaskLogIsCleanedAndLimited()
    {
        const Box box;
        const TaskLine task = PveWorkday::failedStart();
        QCOMPARE(taskLogFrom(box, task).error().kind, ErrorKind::CommandFailed);
        box.write(logPathOf(task), "10%\r20%\n\x1b[2Jpassword=hunter2\nTASK ERROR: no");
        const TaskLog log = taskLogFrom(box, task).value_or(TaskLog());
        QCOMPARE(log.lines.size(), 4);
        QVERIFY(!log.truncated);
        QVERIFY(!log.lines[2].contains(u"hunter2") && !log.lines[2].contains(u'\x1b'));
        box.write(logPathOf(task), (QByteArray(999, 'x') + '\n').repeated(1100) + "TASK OK\n");
        const TaskLog end = taskLogFrom(box, task).value_or(TaskLog());
        QVERIFY(end.truncated);
        QCOMPARE(end.lines.first().size(), 999);
        QCOMPARE(end.lines.last(), u"TASK OK"_s);
    }

    void theTaskLogCommandRejectsInvalidTaskIds()
    {
        const QString upid = QString::fromUtf8(PveWorkday::failedStart().upid());
        QCOMPARE(nodeOfTask(upid), pve2);
        for (const QString &wrong :
             {QString(), u"../../x"_s, QString(upid + u"/../x"_s),
              QString(upid).replace(u"101"_s, u"../x"_s), QString(upid + u'\n')})
            QVERIFY2(!taskLogCommand(wrong), qPrintable(wrong));
    }

    void theContainerConsoleUsesSudoAndKeepsAnErrorVisible()
    {
        const Box box;
        const QString line = containerConsoleLine(200, u"It's over"_s);
        box.command(u"pct"_s, "echo \"pct $*\"");
        box.command(u"id"_s, "echo 0");
        QCOMPARE(runOnBox(box, line).out, "pct console 200\n");
        box.command(u"id"_s, "echo 1000");
        box.command(u"sudo"_s, "echo \"sudo $*\"; exit 3");
        const CommandOutput refused = runOnBox(box, line);
        QCOMPARE(refused.out, "sudo pct console 200\nIt's over\n");
        QCOMPARE(refused.exitCode, 3);
    }
};

BINOME_TEST(TstPveHistoryScripts)
#include "tst_pvehistoryscripts.moc"
