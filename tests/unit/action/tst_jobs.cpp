// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/run/nestedplan.h"
#include "core/ctl/onecluster.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/jobs.h"
#include "core/parse/nodejobs.h"
#include "core/provider/jobprobes.h"
#include "core/stack/jobplans.h"
#include "core/store/journal.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/actionconsoles.h"
#include "tests/unit/fencesample.h"
#include "tests/unit/migratesample.h"

#include <QProcess>

using namespace ActionTests;
using namespace Core;
using namespace Qt::StringLiterals;

namespace
{
// As 1.0 wrote it.
const QByteArray failedUpdate
    = R"({"first":"node2","formatVersion":1,"guests":[],"modules":{},"node":"node2","phase":"upgrading"})";

// The real scripts run in the folders of two nodes.
struct JobNodes : Nodes {

    void write(const QString &file, const QByteArray &text) const
    {
        QFile record(reach.roots.value(node1) + file);
        QDir().mkpath(QFileInfo(record).path());
        QVERIFY(record.open(QIODevice::WriteOnly));
        record.write(text);
    }

    ClusterSnapshot poll() const
    {
        ClusterSnapshot snapshot = Sample::haCluster();
        for (const NodeName &node : {node1, node2}) {
            QProcess probe;
            probe.start(
                u"sh"_s,
                {u"-c"_s, QString::fromUtf8(jobProbes(reach.context(node)).first().script)});
            probe.waitForFinished(-1);
            snapshot.machines[node].jobs.value = parseNodeJobs(probe.readAll()).value();
        }
        return snapshot;
    }

    Problem problem(ProblemKind kind) const
    {
        const Problems problems = healthOf(poll()).problems;
        const Problem *found = firstWith(problems, &Problem::kind, kind);
        return found ? *found : Problem();
    }

    OutcomeKind runStage(const std::function<Expected<void>(Shell &)> &work)
    {
        reach.snap = [snapshot = poll()] { return snapshot; };
        Console ann(*this, u"ann"_s);
        ann.plan.job = {JobKind::Setup, u"fencing"_s};
        ann.during = work;
        const OutcomeKind kind = ann.done().kind;
        return QTest::qWaitFor([&] { return ann.runner.released().isFinished(); }, patience)
            ? kind
            : OutcomeKind::Unknown;
    }
};

Expected<void> failingWork(Shell & /*shell*/)
{
    return failure(ErrorKind::CommandFailed, message("no space left"));
}
} // namespace

class TstJobs : public QObject
{
    Q_OBJECT
private slots:
    void anotherConsoleSeesWhoRunsWhat()
    {
        JobNodes nodes;
        Jobs seen;
        const auto look = [&](Shell &) {
            seen = jobsOf(nodes.poll());
            return Expected<void>();
        };
        QCOMPARE(nodes.runStage(look), OutcomeKind::Done);
        QCOMPARE(seen.size(), 1);
        QCOMPARE(seen.first().state, JobState::Running);
        QCOMPARE(seen.first().owner, u"ann@desk"_s);
        QCOMPARE(logText(seen.first().title), u"do it"_s);
        QCOMPARE(jobsOf(nodes.poll()).size(), 0);
        QCOMPARE(reportedActions(nodes.poll()).value(0).state, JobState::Done);
    }

    void aFailedJobIsAProblemUntilItIsDone()
    {
        JobNodes nodes;
        QCOMPARE(nodes.runStage(failingWork), OutcomeKind::Failed);
        QCOMPARE(nodes.problem(ProblemKind::JobUnfinished).id(), u"job.unfinished:setup-fencing"_s);
        QVERIFY(!planJobAbandonment(u"setup-fencing"_s, nodes.poll()).blocked());
        QCOMPARE(nodes.runStage(ok), OutcomeKind::Done);
        QCOMPARE(jobsOf(nodes.poll()).size(), 0);
        QVERIFY(planJobAbandonment(u"setup-fencing"_s, nodes.poll()).blocked());
    }

    void anUnreadableRecordIsNamedAndKept_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::newRow("empty") << QByteArray();
        QTest::newRow("zeros") << QByteArray(4096, '\0');
        QTest::newRow("huge") << QByteArray(5'000'000, '[');
        QTest::newRow("other lines") << QByteArray("{\npower-failure\nlease a 1 b\n");
        QTest::newRow("newer") << QByteArray(
            R"({"formatVersion":2,"intent":{"kind":"setup","subject":"fencing"}})");
    }

    void anUnreadableRecordIsNamedAndKept()
    {
        QFETCH(QByteArray, text);
        JobNodes nodes;
        const QString file = u"/var/lib/binome/jobs/setup-fencing.json"_s;
        nodes.write(file, text);
        QCOMPARE(nodes.runStage(ok), OutcomeKind::Done);
        QCOMPARE(jobsOf(nodes.poll()).size(), 1);
        QVERIFY(logText(nodes.problem(ProblemKind::JobUnreadable).consequence).contains(file));
        QVERIFY(planJobResumption(u"setup-fencing"_s, nodes.poll()).blocked());
        QCOMPARE(planJobAbandonment(u"setup-fencing"_s, nodes.poll()).confirmation.kind,
                 ConfirmationKind::TypeName);
    }

    void anUpdateOfTheFirstReleaseRunsOnlyUnderItsLease()
    {
        const JobNodes nodes;
        nodes.write(QString::fromLatin1(updateRecordFile), failedUpdate);
        const QString lease = u"/var/run/binome-lease/action"_s;
        nodes.write(lease, nodes.heldUntil(Nodes::uptime() + 500));
        QCOMPARE(jobsOf(nodes.poll()).size(), 1);
        QCOMPARE(jobsOf(nodes.poll()).first().owner, u"bob@office"_s);
        for (const qint64 offset : {-1, 1'000'000}) {
            nodes.write(lease, nodes.heldUntil(Nodes::uptime() + offset));
            QCOMPARE(nodes.problem(ProblemKind::JobUnfinished).subject, u"update"_s);
        }
    }

    void aPartlyUpgradedNodeTakesGuestsOnlyInAnEmergency()
    {
        const JobNodes nodes;
        const Verb relocate{.kind = VerbKind::Relocate, .target = node2, .vmid = 100};
        QVERIFY(!planVerb(relocate, nodes.poll()).blocked());
        nodes.write(QString::fromLatin1(updateRecordFile), failedUpdate);
        QVERIFY(planVerb(relocate, nodes.poll()).blocked());
        ClusterSnapshot fenceable = FenceSample::healthy();
        fenceable.machines[node1].jobs = nodes.poll().machines[node1].jobs;
        const ActionPlan fence = planVerb({VerbKind::Fence, node1}, fenceable);
        QVERIFY(!fence.blocked());
        QVERIFY(firstWith(fence.findings, &Finding::id, u"job.unfinished"_s));
    }

    // A resume loads the profile twice, and the passwords may come from a pipe.
    void theBmcPasswordFileIsReadOnce()
    {
        const JobNodes nodes;
        const QString root = nodes.reach.roots.value(node1);
        nodes.write(u"/c.json"_s,
                    "{\"formatVersion\":1,\"name\":\"c\",\"machines\":[{\"name\":\"node1\","
                    "\"address\":\"127.0.0.1\"}]}");
        nodes.write(u"/bmc"_s, "one\n");
        QFile file(root + u"/bmc"_s);
        file.setPermissions(QFile::ReadOwner);
        Ctl::setBmcPasswordFile(file.fileName());
        const auto reset = qScopeGuard([] { Ctl::setBmcPasswordFile({}); });
        QVERIFY(Ctl::loadCluster(root + u"/c.json"_s));
        QVERIFY(file.remove());
        QVERIFY(Ctl::loadCluster(root + u"/c.json"_s));
        QCOMPARE(Ctl::givenBmcPasswords().value(node1), u"one"_s);
    }

    void noNestedMigrationStartsAfterAnAbort()
    {
        Testing::FakeShell shell(Sample::haCluster());
        int started = 0;
        const auto abortTooLate = [&](Shell &) {
            ++started;
            shell.recalled = true;
            return Expected<void>();
        };
        const Step migration{{.title = message("Migrate"),
                              .copies = CopyEffects::none(),
                              .isSkippable = true,
                              .abortCommand = u"migrate_cancel"_s},
                             abortTooLate,
                             ok};
        QVERIFY(runNestedStep(shell, migration));
        const Expected<void> second = runNestedStep(shell, migration);
        QCOMPARE(started, 1);
        QCOMPARE(second.error().kind, ErrorKind::Cancelled);
    }

    void anUnwritableAuditLogIsLoggedOnce()
    {
        const QRegularExpression warning(u"audit log"_s);
        QTest::ignoreMessage(QtWarningMsg, warning);
        QTest::failOnWarning(warning);
        Journal journal(u"/dev/null/journal.db"_s);
        for (int attempt = 0; attempt < 3; ++attempt)
            QVERIFY(!journal.entries().result());
    }

    void aNestedPlanChecksItsEndState()
    {
        Testing::FakeShell shell(Sample::haCluster());
        const Planner freeze
            = std::bind_front(planVerb, Verb{.kind = VerbKind::FreezeService, .vmid = 100});
        shell.beforeCommand = [](Testing::FakeShell &cluster, const QString &) {
            cluster.snap.machines[node2].running.value->ids.clear();
        };
        const Expected<void> done = runNested(shell, freeze);
        QVERIFY(!done);
        QVERIFY2(logText(done.error().what).contains(u"not in the predicted state"),
                 qPrintable(logText(done.error().what)));
    }
};

BINOME_TEST(TstJobs)
#include "tst_jobs.moc"
