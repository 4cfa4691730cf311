// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/problemlinks.h"
#include "core/model/health/problemrows.h"
#include "tests/testmain.h"
#include "tests/unit/zfspair.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// "TYPE SECONDS_AGO STATUS", newest first. Each task lasts ten seconds.
PveTasks tasksOfGuest(int guest, const QStringList &lines)
{
    PveTasks tasks;
    for (const QString &line : lines) {
        const QDateTime started = PvePair::at().addSecs(-line.section(u' ', 1, 1).toInt());
        const QString type = line.section(u' ', 0, 0);
        const QString status = line.section(u' ', 2);
        tasks << PveTask{.upid = line,
                         .type = type,
                         .object = {},
                         .guest = type.startsWith(u"qm") ? guest : 0,
                         .user = u"root@pam"_s,
                         .started = started,
                         .ended = started.addSecs(10),
                         .state = status == u"OK" ? PveTaskState::Succeeded : PveTaskState::Failed,
                         .status = status,
                         .cause = {}};
    }
    return tasks;
}

// 101 is outside HA, should start with pve2, and is stopped.
ClusterSnapshot withStopped101(const QStringList &tasks, PvePair pair = {})
{
    pair.services = PvePair::service("vm:100", "pve1", "started");
    pair.running[1] = "";
    ClusterSnapshot snapshot = pair.snapshot();
    snapshot.machines[pve2].bootGuests.value = BootGuests{{101}};
    snapshot.machines[pve2].pveTasks.value = tasksOfGuest(101, tasks);
    return snapshot;
}

Problem pveProblem(const QString &id, const Health &health)
{
    const Problem *found = firstWith(health.problems, &Problem::id, id);
    return found ? *found : Problem();
}
} // namespace

class TstPveCauses : public QObject
{
    Q_OBJECT
private slots:
    void theLastTaskExplainsAStoppedGuest_data()
    {
        QTest::addColumn<QStringList>("tasks");
        QTest::addColumn<QString>("cause");
        QTest::addColumn<bool>("isOutage");
        QTest::newRow("a failed start")
            << QStringList{u"qmstart 900 storage 'share' is not online"_s} << "'share'" << true;
        QTest::newRow("a shutdown")
            << QStringList{u"qmshutdown 900 OK"_s, u"qmstart 990 OK"_s} << "root@pam" << false;
        QTest::newRow("a crash") << QStringList{u"qmstart 900 OK"_s, u"qmstop 990 OK"_s} << ""
                                 << true;
        QTest::newRow("the shutdown of its node")
            << QStringList{u"qmshutdown 900 OK"_s, u"stopall 902 OK"_s} << "" << true;
        QTest::newRow("a backup") << QStringList{u"qmshutdown 900 OK"_s,
                                                 u"vzdump 902 interrupted"_s}
                                  << "" << true;
        QTest::newRow("a later boot")
            << QStringList{u"startall 100 OK"_s, u"qmshutdown 900 OK"_s} << "" << true;
    }

    void theLastTaskExplainsAStoppedGuest()
    {
        QFETCH(const QStringList, tasks);
        QFETCH(const QString, cause);
        QFETCH(const bool, isOutage);
        const Health health = healthOf(withStopped101(tasks));
        const Problem down = pveProblem(u"guest.down:101"_s, health);
        QCOMPARE(down.guest, 101);
        QCOMPARE(down.cause.isEmpty(), cause.isEmpty());
        QVERIFY(logText(down.cause).contains(cause));
        QCOMPARE(health.service.state, isOutage ? VerdictState::Bad : VerdictState::Ok);
    }

    void aShutdownBeforeAMaintenanceIsNoPartOfIt_data()
    {
        QTest::addColumn<int>("secondsAgo");
        QTest::addColumn<bool>("isOutage");
        QTest::newRow("hours before") << 9000 << false;
        QTest::newRow("just before") << 700 << true;
        QTest::newRow("during") << 300 << true;
    }

    void aShutdownBeforeAMaintenanceIsNoPartOfIt()
    {
        QFETCH(const int, secondsAgo);
        QFETCH(const bool, isOutage);
        PvePair pair;
        pair.maintenanceOf = "pve2";
        pair.nodeStates[1] = "maintenance";
        ClusterSnapshot snapshot = withStopped101({u"qmshutdown %1 OK"_s.arg(secondsAgo)}, pair);
        const PveModeChange began{PvePair::at().toSecsSinceEpoch() - 600, pve2, true};
        for (const NodeName &node : {pve1, pve2})
            snapshot.machines[node].pveModes.value = PveModeChanges{{began}};
        QCOMPARE(pveProblem(u"guest.down:101"_s, healthOf(snapshot)).isAdvice(), !isOutage);
    }

    void anInactiveStorageAndTheGuestThatItStopsAreOneRow()
    {
        ClusterSnapshot snapshot = withStopped101({u"qmstart 900 storage is not online"_s});
        snapshot.machines[pve2].pveUsage.value = PveUsage{.activeStorages = {u"local"_s}};
        const QString storage = u"storage.inactive:shared@pve2"_s;
        Problems problems = healthOf(snapshot).problems;
        const ProblemSummary together = problemSummaryOf(problems);
        QVERIFY(!together.openRowOf(u"guest.down:101"_s));
        QVERIFY(together.openRowOf(storage));
        QCOMPARE(together.openRowOf(storage)->lead().state, VerdictState::Bad);

        applyAcceptances(problems, {{.problem = storage, .state = VerdictState::Warning}},
                         PvePair::at());
        QVERIFY(problemSummaryOf(problems).openRowOf(u"guest.down:101"_s));
    }

    void aMigrationThatKeepsFailingIsAWarning_data()
    {
        const auto failed = [](int ago) { return u"qmigrate %1 volume exists"_s.arg(ago); };
        QTest::addColumn<QStringList>("tasks");
        QTest::addColumn<bool>("warns");
        QTest::newRow("three") << QStringList{failed(60), failed(120), failed(180)} << true;
        QTest::newRow("two") << QStringList{failed(60), failed(120)} << false;
        QTest::newRow("given up") << QStringList{failed(900), failed(960), failed(999)} << false;
        QTest::newRow("succeeded")
            << QStringList{u"qmigrate 30 OK"_s, failed(60), failed(120), failed(180)} << false;
    }

    void aMigrationThatKeepsFailingIsAWarning()
    {
        QFETCH(const QStringList, tasks);
        QFETCH(const bool, warns);
        ClusterSnapshot snapshot = PvePair().snapshot();
        snapshot.machines[pve2].pveTasks.value = tasksOfGuest(101, tasks);
        const Verdict service = healthOf(snapshot).service;
        QCOMPARE(service.state, warns ? VerdictState::Warning : VerdictState::Ok);
        QCOMPARE(logText(service.reason).contains(u"volume exists"), warns);
    }

    void aFailedRunIsRedOnlyOnceTheReplicaIsOverdue()
    {
        for (const int age : {960, 7200}) {
            ZfsPair pair;
            pair.pve.copies = ZfsPair::stateFile(age, R"(,"fail_count":1,"error":"got timeout")");
            const Health health = healthOf(pair.snapshot());
            QCOMPARE(health.data.state, VerdictState::Warning);
            QCOMPARE(health.nextFailure.state == VerdictState::Bad, age == 7200);
            QVERIFY(
                !logText(pveProblem(u"failover.guest:101"_s, health).nextStep).contains(u"shared"));
        }
    }

    void aLocalCdImageIsToBeEjected()
    {
        PvePair pair;
        pair.storage += "nodes/pve1/qemu-server/100.conf:ide2: local:iso/drivers.iso,media=cdrom\n";
        const Problem stuck = pveProblem(u"failover.guest:100"_s, healthOf(pair.snapshot()));
        QVERIFY2(logText(stuck.nextStep).contains(u"ejected"), qPrintable(logText(stuck.nextStep)));
    }

    void aRowIsAsSevereAsTheOutageThatItCauses()
    {
        const Problem lost{.kind = ProblemKind::NodeLost,
                           .subject = u"pve2"_s,
                           .verdict = VerdictKind::Failover,
                           .summary = message("No redundancy")};
        const Problem down{.kind = ProblemKind::GuestDown,
                           .subject = u"104"_s,
                           .verdict = VerdictKind::Service,
                           .state = VerdictState::Bad,
                           .guest = 104,
                           .explainedBy = lost.id()};
        const QList<ProblemRow> rows = problemRowsOf({down, lost});
        QCOMPARE(rows.size(), 1);
        QCOMPARE(rows.first().lead().state, VerdictState::Bad);
        QCOMPARE(logText(rows.first().lead().summary), u"No redundancy. Down: 104"_s);
    }
};

BINOME_TEST(TstPveCauses)
#include "tst_pvecauses.moc"
