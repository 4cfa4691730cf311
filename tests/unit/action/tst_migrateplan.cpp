// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/guest/migrateplan.h"
#include "core/action/guest/migrationwatch.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/migratesample.h"

#include <QTest>

using namespace Core;
using namespace Sample;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
const QByteArray taskLog
    = "Oct 22 02:15:00 starting migration of VM 102 to node 'node1' (10.0.0.1)\n"
      "Oct 22 02:15:02 migration status: active (transferred 100000000, remaining "
      "900000000), total 1000000000)\n"
      "Oct 22 02:15:09 migration speed: 64.00 MB/s - downtime 54 ms\n"
      "Oct 22 02:15:09 migration status: completed\n"
      "Oct 22 02:15:12 migration finished successfuly (duration 00:00:12)\n";
} // namespace

class TstMigratePlan : public QObject
{
    Q_OBJECT
private slots:
    void rgmanagerMigratesHaGuests();
    void qmMigratesGuestsOutsideHa();
    void theLogIsFollowedAndSummarized();
    void aCancelledMigrationLeavesTheGuestInPlace();
    void aLateCancelIsReported();
    void anUnverifiedCancelIsNotConfirmed();
    void anRgmanagerMigrationCannotBeCancelled();
    void refusalOfRgmanagerIsExplained();
    void verificationFailsIfTheGuestStaysOnTheSource();
    void migrationSucceedsIfTheGuestMovedDespiteAnError();
    void aNodeIsDrainedGuestByGuest();
    void aNonConvergingMigrationShowsTheDirtyRate();
    void progressShowsTheRateAndTheRemainingAmount();
};

void TstMigratePlan::rgmanagerMigratesHaGuests()
{
    const ActionPlan plan = planMigrate(migrateVerb(100), haCluster());
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
    QCOMPARE(plan.touches, QList<NodeName>({node(1), node(2)}));
    QCOMPARE(plan.confirmation.kind, ConfirmationKind::OneClick);
    QCOMPARE(plan.steps.back().info.preview, u"clusvcadm -M pvevm:100 -m node2"_s);
    QVERIFY(plan.steps.back().info.pointOfNoReturn);
    QCOMPARE(plan.pointOfNoReturnStep(), -1); // a migration loses nothing
    QCOMPARE(plan.impact().harm, Harm::Pause);
    QVERIFY(!plan.steps.front().info.pointOfNoReturn);
    QVERIFY(has(plan, Severity::Note, "migrate.nocancel")); // shown before confirmation
    QVERIFY(has(plan, Severity::Note, "migrate.asked")); // the pending checks are shown too
    QVERIFY(!has(plan, Severity::Note, "migrate.between")); // only one guest
    FakeShell shell(haCluster());
    const FakeRun run = runPlan(plan, shell);
    QVERIFY2(run.done(), run.error ? qPrintable(logText(run.error->what)) : "");
    QVERIFY(shell.snap.machines[node(2)].running.value->ids.contains(100));
}

void TstMigratePlan::qmMigratesGuestsOutsideHa()
{
    const ActionPlan plan = planMigrate(migrateVerb(102, 1), partlyHaCluster());
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
    QCOMPARE(plan.steps.back().info.preview, u"qm migrate 102 node1 --online"_s);
    FakeShell shell(partlyHaCluster());
    QVERIFY(runPlan(plan, shell).done());
    QVERIFY(shell.snap.machines[node(1)].running.value->ids.contains(102));
    QVERIFY(shell.sent.constLast().startsWith(u"node2# qm migrate"_s));
}

void TstMigratePlan::theLogIsFollowedAndSummarized()
{
    FakeShell shell(partlyHaCluster());
    shell.migrationLog = taskLog;
    QVERIFY(runPlan(planMigrate(migrateVerb(102), partlyHaCluster()), shell).done());
    QCOMPARE(shell.progressReports.size(), 2);
    QVERIFY(logText(shell.progressReports.first().text).contains(u"left"_s));
    QVERIFY(logText(shell.progressReports.last().text).contains(u"54 ms"_s));
    QCOMPARE(shell.progressReports.last().fraction, std::optional(1.0));
}

void TstMigratePlan::aCancelledMigrationLeavesTheGuestInPlace()
{
    const ActionPlan plan = planMigrate(migrateVerb(102, 1), withMigrationFacts());
    QVERIFY(has(plan, Severity::Note, "migrate.recall"));
    QCOMPARE(plan.steps.back().info.abortCommand, u"echo migrate_cancel | qm monitor 102"_s);
    FakeShell shell(withMigrationFacts());
    shell.recalled = true;
    shell.beforeCommand = [](FakeShell &to, const QString &line) {
        if (!line.contains(u"qm migrate"_s))
            return;
        to.answers[line] = CommandOutput{
            255, taskLog.first(taskLog.indexOf("Oct 22 02:15:09")), "migration problems\n", {}};
    };
    const FakeRun run = runPlan(plan, shell);
    QVERIFY(!run.done());
    QCOMPARE(run.error->kind, ErrorKind::Cancelled);
    QVERIFY2(logText(run.error->what).contains(u"is running on node2 only"_s),
             qPrintable(logText(run.error->what)));
    QCOMPARE(shell.sent.count(u"node2# qm monitor 102"_s), 1);
}

void TstMigratePlan::aLateCancelIsReported()
{
    FakeShell shell(withMigrationFacts());
    shell.recalled = true;
    shell.migrationLog = taskLog;
    QVERIFY(runPlan(planMigrate(migrateVerb(102, 1), withMigrationFacts()), shell).done());
    QVERIFY2(logText(shell.progressReports.last().text).contains(u"Too late to cancel"_s),
             qPrintable(logText(shell.progressReports.last().text)));
}

void TstMigratePlan::anUnverifiedCancelIsNotConfirmed()
{
    FakeShell shell(withMigrationFacts());
    shell.recalled = true;
    shell.patience = 3;
    shell.beforeCommand = [](FakeShell &to, const QString &line) {
        if (!line.contains(u"qm migrate"_s))
            return;
        to.answers[line] = CommandOutput{255, taskLog, {}, {}};
        settings(to.snap, 102).lock = u"migrate"_s; // stale lock left by a crashed qm
    };
    const FakeRun run = runPlan(planMigrate(migrateVerb(102, 1), withMigrationFacts()), shell);
    QVERIFY(!run.done());
    QCOMPARE(run.error->kind, ErrorKind::Timeout);
    QVERIFY2(logText(run.error->what).contains(u"locked: migrate"_s),
             qPrintable(logText(run.error->what)));
}

void TstMigratePlan::anRgmanagerMigrationCannotBeCancelled()
{
    FakeShell shell(haCluster());
    shell.recalled = true;
    shell.migrationLog = taskLog;
    const ActionPlan plan = planMigrate(migrateVerb(100), haCluster());
    QVERIFY(plan.steps.back().info.abortCommand.isEmpty());
    QVERIFY(logText(plan.steps.back().info.notAbortableReason)
                .contains(u"does not support cancellation"_s));
    QVERIFY(runPlan(plan, shell).done());
    QVERIFY(!shell.sent.join(u'\n').contains(u"qm monitor"_s));
}

void TstMigratePlan::refusalOfRgmanagerIsExplained()
{
    FakeShell shell(haCluster());
    const ActionPlan plan = planMigrate(migrateVerb(100), haCluster());
    CommandOutput refused;
    refused.exitCode = 239;
    shell.beforeCommand = [&](FakeShell &to, const QString &line) {
        if (line.contains(u"clusvcadm"_s))
            to.answers[line] = refused;
    };
    const FakeRun run = runPlan(plan, shell);
    QCOMPARE(run.step, 1);
    QVERIFY2(logText(run.error->what).contains(u"still running on its original node"_s),
             qPrintable(logText(run.error->what)));
}

void TstMigratePlan::verificationFailsIfTheGuestStaysOnTheSource()
{
    FakeShell shell(haCluster());
    shell.commandsTakeEffect = false; // exits with 0 and moves nothing
    const ActionPlan plan = planMigrate(migrateVerb(100), haCluster());
    const Step &step = plan.steps.back();
    QVERIFY(step.execute(shell));
    const Expected<void> seen = step.verify(shell);
    QVERIFY(!seen);
    QVERIFY(logText(seen.error().what).contains(u"running on node1"_s));
}

void TstMigratePlan::migrationSucceedsIfTheGuestMovedDespiteAnError()
{
    FakeShell shell(partlyHaCluster());
    const ActionPlan plan = planMigrate(migrateVerb(102), partlyHaCluster());
    CommandOutput problems;
    problems.exitCode = 255;
    problems.err = "migration problems\n";
    shell.beforeCommand = [&](FakeShell &to, const QString &line) {
        if (!line.contains(u"migrate"_s))
            return;
        to.answers[line] = problems;
        to.snap.machines[node(2)].running.value->ids.removeAll(102);
        to.snap.machines[node(1)].running.value->ids << 102;
    };
    QVERIFY(runPlan(plan, shell).done());
}

void TstMigratePlan::aNodeIsDrainedGuestByGuest()
{
    Verb verb;
    verb.kind = VerbKind::EmptyNode;
    verb.node = node(1);
    const ActionPlan plan = planEmptyNode(verb, haCluster());
    QVERIFY2(!plan.blocked(), dumpPlan(plan).constData());
    QVERIFY(has(plan, Severity::Note, "migrate.between"));
    QCOMPARE(
        previews(plan).mid(1),
        QStringList({u"clusvcadm -M pvevm:100 -m node2"_s, u"clusvcadm -M pvevm:101 -m node2"_s}));
    FakeShell shell(haCluster());
    QVERIFY(runPlan(plan, shell).done());
    QVERIFY(shell.snap.machines[node(1)].running.value->ids.isEmpty());
}

void TstMigratePlan::aNonConvergingMigrationShowsTheDirtyRate()
{
    MigrationWatch watch;
    std::optional<StepProgress> last;
    for (int i = 1; i <= 8; ++i)
        last
            = watch.take(QStringLiteral("Oct 22 02:15:%1 migration status: active (transferred %2, "
                                        "remaining 500000000), total 1000000000)\n")
                             .arg(10 + i)
                             .arg(100'000'000LL * i)
                             .toUtf8(),
                         std::chrono::seconds(2 * i));
    QVERIFY(last);
    QVERIFY2(logText(last->text).startsWith(u"Not converging"_s), qPrintable(logText(last->text)));
    QVERIFY(logText(last->text).contains(u"47.7 MiB/s"_s)); // 100 MB in 2 s, both dirtied and sent
}

void TstMigratePlan::progressShowsTheRateAndTheRemainingAmount()
{
    MigrationWatch watch;
    const auto report = [](qint64 sent, qint64 left) {
        return QStringLiteral("Oct 22 02:15:10 migration status: active (transferred %1, remaining "
                              "%2), total 1073741824)\n")
            .arg(sent)
            .arg(left)
            .toUtf8();
    };
    const QByteArray first = report(0, 1LL << 30);
    QVERIFY(!watch.take(first.left(40), std::chrono::seconds(0))); // cut in the middle of a line
    QVERIFY(watch.take(first.mid(40), std::chrono::seconds(0)));
    const auto progressReports
        = watch.take(report(512LL << 20, 512LL << 20), std::chrono::seconds(8));
    QVERIFY(progressReports);
    QCOMPARE(progressReports->fraction, std::optional(0.5));
    QVERIFY2(logText(progressReports->text).contains(u"64.0 MiB/s"_s),
             qPrintable(logText(progressReports->text)));
    QVERIFY(logText(progressReports->text).contains(u"9.0 s"_s));
}

BINOME_TEST(TstMigratePlan)
#include "tst_migrateplan.moc"
