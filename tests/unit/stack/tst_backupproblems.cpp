// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/firstof.h"
#include "core/stack/pve/guestbackups.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/trackedcluster.h"
#include "tests/unit/probedpair.h"
#include "tests/unit/pveworkday.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// The nodes' clocks show Monday, 00:40.
QDateTime hoursAgo(int hours)
{
    return PvePair::at().addSecs(-3600LL * hours);
}

void touchClusterFile(const ProbedPair &pair, const char *name, int hours)
{
    QFile file(pair.box.root() + u"/etc/pve/"_s + QLatin1StringView(name));
    if (file.open(QIODevice::ReadOnly))
        QVERIFY(file.setFileTime(hoursAgo(hours), QFileDevice::FileModificationTime));
}

QByteArray epochHoursAgo(int hours, int base = 10)
{
    return QByteArray::number(hoursAgo(hours).toSecsSinceEpoch(), base);
}

// Guest 100 was backed up on Sunday evening, and 101 a day earlier.
void defineJobs(ProbedPair &pair, const QByteArray &jobs, int changedHoursAgo = 500)
{
    pair.box.write(jobs.contains(" root ") ? u"/etc/pve/vzdump.cron"_s : u"/etc/pve/jobs.cfg"_s,
                   jobs + '\n');
    pair.box.write(u"/etc/pve/user.cfg"_s, "user:a@pve:1:0::::secret::\npool:web:A pool:101::\n");
    pair.box.command(u"date"_s, "echo now " + QByteArray::number(ZfsPair::now()) + " +0100");
    for (const char *file : {"jobs.cfg", "vzdump.cron", "user.cfg"})
        touchClusterFile(pair, file, changedHoursAgo);
    pair.probe("pve-backup-jobs");
    pair.snapshot.machines[pve1].pveBackups.value = PveBackups{{100, hoursAgo(3)}};
    pair.snapshot.machines[pve2].pveBackups.value = PveBackups{{101, hoursAgo(27)}};
}

PveTasks runningBackup(int sinceHours)
{
    return {{.type = u"vzdump"_s, .started = hoursAgo(sinceHours), .state = PveTaskState::Running}};
}

const QByteArray nightly = "vzdump: backup-1\n\tschedule 21:00\n\tstorage pbs\n\t";
} // namespace

class TstBackupProblems : public QObject
{
    Q_OBJECT
private slots:
    void eachJobIsJudgedByItsSchedule_data()
    {
        QTest::addColumn<QByteArray>("jobs");
        QTest::addColumn<QString>("problems");
        const auto row = [](const QByteArray &jobs, const char *problems) {
            QTest::newRow(jobs.simplified().constData()) << jobs << QString::fromLatin1(problems);
        };
        row(nightly + "all 1", "backup.overdue:101");
        row(nightly + "vmid 100,101", "backup.overdue:101");
        row(nightly + "pool web", "backup.noJob backup.overdue:101");
        row(nightly + "all 1\n\texclude 101", "backup.noJob");
        row(nightly + "all 1\n\tenabled 0", "backup.noJob");
        row(nightly + "all 1\n\tnode pve1", "backup.noJob");
        row("vzdump: weekly\n\tschedule sat 21:00\n\tall 1", "");
        row("vzdump: just-started\n\tschedule mon 0:30\n\tall 1", "");
        row("realm-sync: users\n\tschedule 21:00\n\tall 1", "backup.noJob");
        row("0 21 * * 6     root vzdump --all 1 --quiet 1", "");
        row("0 21 * * 6,7   root vzdump 100 101 --quiet 1", "backup.overdue:101");
        row("0 21 * * *     root vzdump --exclude '100' --all 1",
            "backup.noJob backup.overdue:101");
        row("0 21 * * *     root #vzdump --all 1", "backup.noJob");
    }
    void eachJobIsJudgedByItsSchedule()
    {
        QFETCH(const QByteArray, jobs);
        ProbedPair pair;
        defineJobs(pair, jobs);
        QTEST(pair.problems("backup."), "problems");
        QVERIFY(!pair.output.contains("secret"));
        QCOMPARE(pair.health().data.state, VerdictState::Ok);
    }

    void aNewJobIsNotOverdue()
    {
        ProbedPair pair;
        defineJobs(pair, nightly + "all 1", 2);
        QCOMPARE(pair.problems("backup."), QString());
    }

    void onlyAChangeOfTheJobItselfExcusesAMissedRun_data()
    {
        QTest::addColumn<QByteArray>("state");
        QTest::addColumn<QString>("title");
        const auto row = [](const char *name, const QByteArray &state, const char *title) {
            QTest::newRow(name) << state << QString::fromLatin1(title);
        };
        const auto ran = [](int hours) -> QByteArray {
            return "\"state\":\"stopped\",\"msg\":\"OK\",\"upid\":\"UPID:pve2:1:1:"
                + epochHoursAgo(hours, 16) + ":vzdump::root@pam:\"";
        };
        const char *overdue = "Backup of 101 overdue";
        const char *uncertain = "No recent backup of 101";
        row("scheduler stopped", ran(27), overdue);
        row("never ran", R"("state":"created","time":)" + epochHoursAgo(900), overdue);
        row("start failed", R"("state":"stopped","msg":"no pool","time":)" + epochHoursAgo(3),
            overdue);
        row("ran without the guest", ran(3), uncertain);
        row("node was off", ran(27) + R"(,"updated":)" + epochHoursAgo(2), uncertain);
        row("created", R"("state":"created","time":)" + epochHoursAgo(2), "");
        row("rescheduled", ran(27) + R"(,"updated":)" + epochHoursAgo(1), "");
        row("rescheduled elsewhere", ran(27) + R"(,"config":{"schedule":"sat 21:00"})", "");
        row("enabled elsewhere", ran(27) + R"(,"config":{"enabled":0})", "");
    }
    void onlyAChangeOfTheJobItselfExcusesAMissedRun()
    {
        QFETCH(const QByteArray, state);
        ProbedPair pair;
        pair.box.write(u"/var/lib/pve-manager/jobs/vzdump-backup-1.json"_s, '{' + state + '}');
        defineJobs(pair, nightly + "all 1", 1);
        pair.probe("pve-backup-jobs", pve2);
        const Problems problems = pair.health().problems;
        const Problem *overdue = firstWith(problems, &Problem::kind, ProblemKind::BackupOverdue);
        QTEST(overdue ? logText(overdue->title) : QString(), "title");
    }

    void anEditOfAnotherFileClearsNothing()
    {
        for (const char *guests : {"pool web", "all 1\n\nvzdump: other\n\tpool none"}) {
            ProbedPair pair;
            pair.box.write(u"/etc/pve/vzdump.cron"_s, "# empty\n");
            defineJobs(pair, nightly + guests);
            touchClusterFile(pair, "user.cfg", 0);
            touchClusterFile(pair, "vzdump.cron", 0);
            pair.probe("pve-backup-jobs");
            QCOMPARE(pair.problems("backup.overdue"), u"backup.overdue:101"_s);
        }
    }

    void aJobOfUnknownAgeIsAllowedOnlyOneRun()
    {
        ProbedPair pair;
        defineJobs(pair, "0 21 * * * root vzdump --all 1", 0);
        QCOMPARE(pair.problems("backup."), QString());
        pair.snapshot.machines[pve2].pveBackups.value = PveBackups{{101, hoursAgo(51)}};
        QCOMPARE(pair.problems("backup."), u"backup.overdue:101"_s);
    }

    void aDueJobWithoutATaskIsOverdueButANewGuestIsNot()
    {
        const auto problemsWith = [](const char *guests, int jobHours, const QByteArray &tasks) {
            ProbedPair pair;
            defineJobs(pair, nightly + guests, jobHours);
            pair.snapshot.machines[pve2].pveBackups.value = PveBackups();
            pair.snapshot = ZfsPair::withOutput(pair.snapshot, pve2, "pve-tasks", tasks);
            return pair.problems("backup.overdue");
        };
        QCOMPARE(problemsWith("all 1", 960, {}), u"backup.overdue:pve2"_s);
        QCOMPARE(problemsWith("all 1", 1, {}), QString());
        QCOMPARE(problemsWith("all 1\n\tnode pve1", 960, {}), QString());
        QCOMPARE(problemsWith("all 1", 960, TaskLine{"pve2", "vzdump", "", 10'800, "OK"}.text()),
                 QString());
        QCOMPARE(problemsWith("vmid 101", 960, {}), u"backup.overdue:101"_s);
        QCOMPARE(
            problemsWith("vmid 101", 960, TaskLine{"pve2", "qmcreate", "101", 600, "OK"}.text()),
            QString());
    }

    void aRunningJobIsOverdueOnlyAfterADay()
    {
        ProbedPair pair;
        defineJobs(pair, nightly + "all 1");
        Machine &node = pair.snapshot.machines[pve2];
        node.pveTasks.value = runningBackup(3);
        QCOMPARE(pair.problems("backup."), QString());
        node.pveTasks.value = runningBackup(27);
        node.pveBackups.value = PveBackups{{101, hoursAgo(51)}};
        QCOMPARE(pair.problems("backup."), u"backup.overdue:101"_s);
    }

    void aJobCanFailBeforeAnyGuestHasALog()
    {
        const QByteArray offline = "could not activate storage 'pbs': not online";
        const auto problemsAfter = [](const QByteArray &tasks, const PveBackups &logs = {}) {
            ProbedPair pair;
            defineJobs(pair, nightly + "all 1");
            pair.snapshot.machines[pve2].pveBackups.value = logs;
            pair.snapshot = ZfsPair::withOutput(pair.snapshot, pve2, "pve-tasks", tasks);
            return pair.problems("backup.");
        };
        const auto task = [](const char *guest, qint64 hours, const QByteArray &status) {
            return TaskLine{"pve2", "vzdump", guest, hours * 3600, status}.text();
        };
        const QByteArray failed = task("", 3, offline);
        const QByteArray cancelled = task("", 2, "interrupted by signal");
        QCOMPARE(problemsAfter(failed), u"backup.failed:pve2"_s);
        QCOMPARE(problemsAfter(failed + cancelled + task("7", 2, "OK")), u"backup.failed:pve2"_s);
        QCOMPARE(problemsAfter(cancelled), QString());
        QCOMPARE(problemsAfter(failed + task("", 2, "OK")), QString());
        QCOMPARE(problemsAfter(failed, {{101, hoursAgo(2)}}), QString());
        QCOMPARE(problemsAfter(task("101", 3, offline)), u"backup.failed:101"_s);
        QCOMPARE(problemsAfter(task("101", 3, offline), {{101, hoursAgo(2)}}), QString());
    }

    // The statuses are those that Proxmox VE 9.2 wrote after a node failure and after kill -9.
    void aKilledBackupHasFailedAndLeftItsLock()
    {
        for (const char *status : {"unexpected status", "got unexpected control message:  "}) {
            for (const char *guest : {"", "101"}) {
                ZfsPair zfs;
                zfs.pve.storage += "nodes/pve2/qemu-server/101.conf:lock: backup\n";
                ProbedPair pair;
                pair.snapshot
                    = ZfsPair::withOutput(zfs.snapshot(), pve2, "pve-tasks",
                                          TaskLine{"pve2", "vzdump", guest, 60, status}.text());
                defineJobs(pair, nightly + "all 1");
                const Problems problems = pair.health().problems;
                const Problem *failed
                    = firstWith(problems, &Problem::kind, ProblemKind::BackupFailed);
                QVERIFY(failed);
                QVERIFY(logText(failed->consequence).contains(u"it was killed"));
                QVERIFY(logText(failed->nextStep).contains(u"“qm unlock 101” on pve2"));
            }
        }
    }

    void unreadLogsDoNotCountAsSuccess()
    {
        ProbedPair pair;
        defineJobs(pair, nightly + "all 1");
        pair.snapshot
            = ZfsPair::withOutput(pair.snapshot, pve2, "pve-tasks",
                                  TaskLine{"pve2", "vzdump", "", 60, "job errors"}.text());
        pair.snapshot.machines[pve2].pveBackups = {};
        QCOMPARE(pair.problems("backup."), u"backup.unchecked:pve2"_s);
    }

    void aGuestCanFailBeforeItsLogIsOpened()
    {
        ProbedPair pair;
        const TaskLine job{"pve1", "vzdump", "", 3600, "job errors"};
        const QByteArray upid = job.upid();
        const QString folder = u"/var/log/pve/tasks/"_s;
        pair.box.write(u"/var/log/vzdump/.empty"_s, {});
        pair.box.write(folder + u"index"_s, job.text());
        pair.box.write(folder + QString::fromUtf8(upid.split(':')[4].right(1) + '/' + upid),
                       "ERROR: Backup of VM 100 failed - unable to create temporary directory\n"
                       "ERROR: Backup of VM 101 failed - disk full\nTASK ERROR: job errors\n");
        pair.probe("pve-backups");
        QCOMPARE(guestBackupsOf(pair.snapshot).keys(), QList<int>({100, 101}));
        QCOMPARE(guestBackupsOf(pair.snapshot).value(101).error, u"disk full"_s);
    }

    void aFailureIsAnIncidentUntilABackupSucceeds()
    {
        ProbedPair pair;
        defineJobs(pair, nightly + "all 1");
        Sample::TrackedCluster cluster(pair.snapshot);
        const auto show = [&](const PveBackup &backup, const PveTasks &tasks) {
            pair.snapshot.machines[pve2].pveBackups.value = PveBackups{backup};
            pair.snapshot.machines[pve2].pveTasks.value = tasks;
            cluster.show(pair.snapshot, 70);
        };
        show({101, hoursAgo(3), hoursAgo(2), u"no space left"_s}, {});
        QCOMPARE(cluster.latest().problems, QStringList{u"backup.failed:101"_s});
        show({101, hoursAgo(3)}, runningBackup(0));
        QVERIFY(!cluster.latest().until.isValid());
        show({101, hoursAgo(0)}, {});
        QVERIFY(cluster.latest().until.isValid());
    }
};

BINOME_TEST(TstBackupProblems)
#include "tst_backupproblems.moc"
