// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentconditions.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/statusfindings.h"
#include "core/parse/pvehistory.h"
#include "core/stack/pve/clustertasks.h"
#include "core/stack/pve/guestbackups.h"
#include "core/stack/pve/guestfailures.h"
#include "core/stack/pve/haoverview.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/pveworkday.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
QString failureText(const PveWorkday &day, int guest, qint64 secondsLater = 0)
{
    const ClusterSnapshot snapshot = day.snapshot();
    const auto failures
        = guestFailuresOf(guestsOf(snapshot), snapshot, PvePair::at().addSecs(secondsLater));
    return failures.contains(guest) ? logText(summaryOf(failures[guest])) : QString();
}

QString backupText(const PveWorkday &day, int guest)
{
    return logText(backupAgeOf(guestBackupsOf(day.snapshot()).value(guest), PvePair::at()));
}

// Probe output from Proxmox VE 9.2.
QByteArray capturedHistory(const QString &name)
{
    QFile file(source(u"tests/unit/model/pvehistory/%1.in"_s.arg(name)));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}
} // namespace

// The facts read from the guests' files, the task index, the HA journal and the backup logs.
class TstPveHistory : public QObject
{
    Q_OBJECT
private slots:
    void guestsHaveNameAndMemoryWhileTheirNodeIsDead()
    {
        PveWorkday day;
        day.pair.dead = pve1;
        QStringList listed;
        for (const GuestView &guest : guestsOf(day.snapshot()))
            listed << u"%1 %2 %3"_s.arg(guest.isContainer ? u"ct"_s : u"vm"_s, guest.name.text())
                          .arg(guest.memory.value_or(Bytes()).value >> 20);
        QCOMPARE(listed, QStringList({u"vm web 4096"_s, u"vm db 8192"_s, u"ct dns 512"_s}));
    }

    void aTemplateOnADeadNodeIsNotAMissingGuest()
    {
        PveWorkday day;
        day.pair.dead = pve2;
        day.pair.services = PvePair::service("vm:100", "pve1", "started");
        const ClusterSnapshot snapshot = day.snapshot();
        QCOMPARE(templatesOf(snapshot).value(0).id, 900);
        QCOMPARE(logText(healthOf(snapshot).service.headline), u"Guest 101 db: state unknown"_s);
    }

    void aLookupFindsGuestsButNotTemplates()
    {
        const ClusterSnapshot snapshot = PveWorkday().snapshot();
        const QList<GuestView> guests = guestsOf(snapshot);
        QCOMPARE(guests.size(), 3);
        for (const GuestView &guest : guests)
            QVERIFY(guestWithId(guest.id, snapshot) == guest);
        QVERIFY(!guestWithId(900, snapshot));
        QVERIFY(!guestWithId(12345, snapshot));
    }

    void taskStatesAreParsed_data()
    {
        QTest::addColumn<QByteArray>("rest");
        QTest::addColumn<int>("state");
        const auto row = [](const char *rest, PveTaskState state) {
            QTest::newRow(rest) << QByteArray(rest) << int(state);
        };
        row("0", PveTaskState::Running);
        row("6B286770 OK", PveTaskState::Succeeded);
        row("1 6B286770 OK", PveTaskState::Succeeded);
        row("6B286770 WARNINGS: 2", PveTaskState::Warnings);
        row("6B286770 unexpected status", PveTaskState::Unknown);
        row("1 6B286770", PveTaskState::Unknown);
        row("6B286770 OK is not the status", PveTaskState::Failed);
    }
    void taskStatesAreParsed()
    {
        QFETCH(const QByteArray, rest);
        QFETCH(const int, state);
        const auto task = parsePveTaskLine(TaskLine{"pve1", "qmstart", "100"}.upid() + ' ' + rest);
        QCOMPARE(task.value_or(PveTask()).guest, 100);
        QCOMPARE(int(task.value_or(PveTask()).state), state);
    }

    void aDamagedLineDoesNotHideOtherTasks()
    {
        const auto tasks = parsePveTasks(QByteArray(40, '\0') + "\nUPID:pve1:000\nerror ERROR: x\n"
                                         + TaskLine{"pve1", "cephdestroyosd", "100"}.text());
        QCOMPARE(tasks.value_or(PveTasks()).size(), 1);
        QCOMPARE(tasks->first().guest, 0);
    }

    void anExitCodeIsExplainedByTheLineAboveIt()
    {
        const QByteArray status = "start failed: QEMU exited with code 1";
        const auto tasks = parsePveTasks(TaskLine{"pve1", "qmstart", "100", 0, status}.text()
                                         + "before kvm: cannot set up guest memory\n"
                                           "error TASK ERROR: "
                                         + status);
        QCOMPARE(reasonOf(tasks.value_or(PveTasks()).value(0)),
                 u"kvm: cannot set up guest memory; start failed: QEMU exited with code 1"_s);
    }

    void passwordsAreRemovedFromAStatus()
    {
        const auto task = parsePveTaskLine(
            TaskLine{"pve1", "vzdump", "", 0, "mount -o password=hunter2 failed"}.text().trimmed());
        QVERIFY(task.value_or(PveTask()).status.startsWith(u"mount"));
        QVERIFY(!task.value_or(PveTask()).status.contains(u"hunter2"));
    }

    void noTaskRunsOnAnUnreachableNode()
    {
        PveWorkday day;
        QCOMPARE(tasksOf(day.snapshot()).first().task.state, PveTaskState::Running);
        QVERIFY(taskListGaps(day.snapshot()).isEmpty());
        day.pair.dead = pve1;
        QCOMPARE(tasksOf(day.snapshot()).first().task.state, PveTaskState::Unknown);
        QCOMPARE(taskListGaps(day.snapshot()).size(), 1);
    }

    void aFailedMigrationIsShownForADay()
    {
        PveWorkday day;
        day.tasks[1] += TaskLine{"pve2", "qmstart", "100", 1795, "bridge is missing"}.text();
        QCOMPARE(failureText(day, 100),
                 u"Migration from pve1 failed: [pve2] bridge 'vmbr1' does not exist; online "
                 u"migrate failure - remote command failed"_s);
        QCOMPARE(failureText(day, 100, 86'400), QString());
    }

    void aLaterTaskClearsTheFailure()
    {
        for (const TaskLine &later :
             {TaskLine{"pve1", "qmigrate", "100", 30}, TaskLine{"pve1", "qmigrate", "100", 30, {}},
              TaskLine{"pve1", "qmdestroy", "100", 30}}) {
            PveWorkday day;
            day.tasks[0] += later.text();
            QCOMPARE(failureText(day, 100), QString());
        }
    }

    void aFailedStartIsShownOnlyWhileTheGuestIsDown()
    {
        PveWorkday day;
        day.tasks[0] += TaskLine{"pve1", "vzstart", "200", 30, "CT is locked"}.text();
        QCOMPARE(failureText(day, 200), QString());
        day.pair.running[0] = "100\n";
        QCOMPARE(failureText(day, 200), u"Start failed on pve1: CT is locked"_s);
    }

    void anHaErrorKeepsItsReason()
    {
        const PveWorkday day;
        const QString reason = u"Start failed on pve2: zfs error: dataset does not exist"_s;
        QCOMPARE(failureText(day, 101, 10LL * 86'400), reason);
        QStringList findings;
        for (const Finding &finding : statusFindingsOf(day.snapshot())) {
            if (finding.id == u"pve.guestfailure")
                findings << logText(finding.text);
        }
        QCOMPARE(findings, QStringList{u"Guest 101 needs attention. "_s + reason});
    }

    void theIncidentOfAnHaErrorHasItsReason()
    {
        const ClusterView view = viewOf(std::make_shared<ClusterSnapshot>(PveWorkday().snapshot()));
        const QList<IncidentCondition> conditions = conditionsOf(view, {});
        const IncidentCondition *failure = firstWith(conditions, &IncidentCondition::guest, 101);
        QVERIFY(failure);
        QVERIFY(logText(failure->cause.text).endsWith(u"zfs error: dataset does not exist"));
    }

    void aCapturedStartFailureOnBothNodesIsExplained()
    {
        PveWorkday day;
        for (int node = 0; node < 2; ++node) {
            day.tasks[node] = capturedHistory(u"pve%1-tasks"_s.arg(node + 1));
            day.haErrors[node] = capturedHistory(u"pve%1-ha-errors"_s.arg(node + 1));
        }
        QCOMPARE(failureText(day, 101),
                 u"Start failed on pve1: kvm: cannot set up guest memory 'pc.ram': Cannot allocate "
                 u"memory; start failed: QEMU exited with code 1"_s);
        const ClusterSnapshot snapshot = day.snapshot();
        QVERIFY(guestFailuresOf(guestsOf(snapshot), snapshot, {})
                    .value(101)
                    .haMessage.endsWith(u"Failed nodes: pve2, pve1"));
    }

    void theJournalExplainsAnHaErrorWithoutATask()
    {
        PveWorkday day;
        day.tasks[1].clear();
        QCOMPARE(failureText(day, 101),
                 u"HA error on pve1: recovery policy for service vm:101 failed, entering error "
                 u"state. Failed nodes: pve2"_s);
        day.tasks[1] = TaskLine{"pve2", "qmstart", "101", 100}.text();
        QCOMPARE(failureText(day, 101), QString()); // that entry was about an earlier error
    }

    void backupAgesAreReported()
    {
        PveWorkday day;
        QCOMPARE(backupText(day, 100), u"20 h ago"_s);
        QCOMPARE(backupText(day, 101), u"unknown"_s);
        QVERIFY(backupText(day, 200).startsWith(u"3 day"));
        QVERIFY(backupText(day, 200).endsWith(u"last attempt failed"));
        day.backups[1] = "written " + PveWorkday::secondsAgo(3 * 3600) + " lxc-200.log\n"
            + "lxc-200.log:2026-12-20 20:40:30 INFO: Finished Backup of VM 200 (00:00:31)\n";
        QCOMPARE(backupText(day, 200), u"3 h ago"_s);
    }

    void aReusedIdDoesNotInheritABackup()
    {
        PveWorkday day;
        day.backups[1] = TaskLine{"pve2", "qmdestroy", "100", 3600}.text();
        QCOMPARE(backupText(day, 100), u"unknown"_s);
    }

    void anOutdatedManagerStateIsUnknownButTheRulesRemain()
    {
        PveWorkday day;
        day.pair.haIsOld = true;
        const HaOverview overview = haOverviewOf(day.snapshot());
        QCOMPARE(overview.manager, HaManagerState::Unknown);
        QVERIFY(overview.master.isEmpty());
        QVERIFY(overview.nodes.first().state.isEmpty());
        QVERIFY(!overview.nodes.first().watchdogArmed);
        QVERIFY(overview.nodes.first().verdict != VerdictState::Ok);
        QCOMPARE(overview.rules.value_or(QList<PveHaRule>()).size(), 2);
    }
};

BINOME_TEST(TstPveHistory)
#include "tst_pvehistory.moc"
