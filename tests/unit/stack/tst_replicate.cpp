// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/verbs/aftermath.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/zfspair.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
const Verb replicate101{.kind = VerbKind::Replicate, .vmid = 101};

// pve2 reports one of the given state files at each poll, and then keeps the last one.
class ScheduledJob : public FakeShell
{
public:
    explicit ScheduledJob(QByteArrayList states)
        : FakeShell(ZfsPair().snapshot()), m_states(std::move(states))
    {
        patience = 1000;
    }

    Expected<CommandOutput> run(const NodeName &on, const Command &command) override
    {
        if (command.program == u"pvesr") {
            requests << u"%1 after %2 polls: %3"_s.arg(on.text()).arg(m_polls).arg(
                command.arguments.join(u' '));
            return CommandOutput{.exitCode = requestExit, .err = "can't lock file"};
        }
        if (command.arguments.join(u' ').contains(u"/proc/"))
            return CommandOutput{.exitCode = processLives ? 0 : 1};
        if (on != pve2)
            return CommandOutput{.exitCode = 2};
        if (m_polls >= reachablePolls)
            return failure(ErrorKind::Unreachable, message("connection lost"));
        const QByteArray state = m_states.value(m_polls++, m_states.last());
        snap = ZfsPair::withOutput(snap, pve2, "pve-copies",
                                   state + "\nnow " + QByteArray::number(ZfsPair::now())
                                       + " +0000\n");
        return CommandOutput{.exitCode = 0, .out = state};
    }

    QString outcome()
    {
        const FakeRun ended = runPlan(planVerb(replicate101, snap), *this);
        return ended.error ? logText(ended.error->what) : u"done"_s;
    }

    QStringList requests;
    int requestExit = 0;
    bool processLives = true;
    int reachablePolls = 1'000'000;

private:
    QByteArrayList m_states;
    int m_polls = 0;
};

QByteArray idleJob(qint64 age)
{
    return ZfsPair::stateFile(age);
}

QByteArray runningJob(qint64 age)
{
    return ZfsPair::stateFile(age, ",\"pid\":7");
}

QByteArray failedJob(int failures)
{
    return ZfsPair::stateFile(
        300, ",\"error\":\"out of space\",\"fail_count\":" + QByteArray::number(failures));
}

QByteArray checksOf(const ZfsPair &pair, const Verb &verb = replicate101)
{
    const ActionPlan plan = planVerb(verb, pair.snapshot());
    return (plan.blocked() ? "blocked " : "") + PvePair::planSummaryText(plan);
}
} // namespace

class TstReplicate : public QObject
{
    Q_OBJECT
private slots:
    void replicationSucceedsOnceTheReplicaIsNewer()
    {
        ScheduledJob job({idleJob(300), idleJob(300), runningJob(300), idleJob(20)});
        const ActionPlan plan = planVerb(replicate101, job.snap);
        QCOMPARE(plan.confirmation.kind, ConfirmationKind::OneClick);
        QCOMPARE(plan.impact().harm, Harm::None);
        QCOMPARE(job.outcome(), u"done"_s);
        QCOMPARE(job.requests, QStringList{u"pve2 after 1 polls: schedule-now 101-0"_s});
        QCOMPARE(logText(resultOf(replicate101, job.snap)),
                 u"the replica of guest 101 on pve1 is 20 s old"_s);
    }

    void aRunInProgressIsNotASuccess()
    {
        ScheduledJob finished({runningJob(300), runningJob(300), idleJob(60), idleJob(5)});
        QCOMPARE(finished.outcome(), u"done"_s);
        QCOMPARE(finished.requests, QStringList{u"pve2 after 3 polls: schedule-now 101-0"_s});
        ScheduledJob onlyThatOne({runningJob(300), idleJob(60)});
        QVERIFY(onlyThatOne.outcome().startsWith(u"The scheduler on pve2 has not started the job"));
    }

    void thePlanIsUnchangedWhenARunningReplicationEnds()
    {
        ZfsPair pair;
        pair.pve.copies = runningJob(300);
        QVERIFY(checksOf(pair).contains("A replication is in progress"));
        QVERIFY(planVerb(replicate101, pair.snapshot())
                    .sameAs(planVerb(replicate101, ZfsPair().snapshot())));
    }

    void aRunThatCrashedIsNotWaitedFor()
    {
        ScheduledJob job({runningJob(300), idleJob(5)});
        job.processLives = false;
        QCOMPARE(job.outcome(), u"done"_s);
        QCOMPARE(job.requests.size(), 1);
    }

    void aRefusedRequestFailsUnlessTheJobHasJustStarted()
    {
        ScheduledJob started({idleJob(300), runningJob(300), idleJob(5)});
        started.requestExit = 255;
        QCOMPARE(started.outcome(), u"done"_s);
        ScheduledJob locked({idleJob(300)});
        locked.requestExit = 255;
        QVERIFY(locked.outcome().contains(u"pvesr"));
        QCOMPARE(locked.requests.size(), 1);
    }

    void aFailingJobIsTriedOnce()
    {
        ZfsPair pair;
        pair.pve.copies = failedJob(2);
        QVERIFY(checksOf(pair).startsWith("replicate.failing: The last replication failed"));
        ScheduledJob failsAgain({failedJob(2), failedJob(2), failedJob(3)});
        QCOMPARE(failsAgain.outcome(), u"The last replication failed: out of space"_s);
        QCOMPARE(failsAgain.requests.size(), 1);
        QCOMPARE(ScheduledJob({failedJob(2), failedJob(2), idleJob(5)}).outcome(), u"done"_s);
    }

    void aLostConnectionDoesNotCountAsSuccess()
    {
        ScheduledJob job({idleJob(300), runningJob(300)});
        job.reachablePolls = 2;
        QCOMPARE(job.outcome(), u"No node reports the replication job 101-0."_s);
    }

    void aPoolThatAcceptsNoWritesBlocks()
    {
        ZfsPair pair;
        pair.pools[0] = ZfsPair::pool("ONLINE", 0);
        QVERIFY(checksOf(pair).startsWith("blocked replicate.pool: Pool tank full on pve1"));
        pair.pools[0] = ZfsPair::pool("ONLINE", 50);
        QVERIFY(checksOf(pair).startsWith("replicate.pool: Pool tank nearly full on pve1"));
        pair.pools[1] = "tank\tSUSPENDED\n";
        QVERIFY(checksOf(pair).startsWith("blocked replicate.pool: Pool tank unavailable on pve2"));
        pair.pools[0] = pair.pools[1] = ZfsPair::pool() + ZfsPair::pool("ONLINE", 0, "backup");
        QVERIFY(checksOf(pair).startsWith("replicate.start"));
    }

    void aPausedJobIsResumedOnlyWithATypedName()
    {
        ZfsPair disabled;
        disabled.pve.storage += "replication.cfg:\tdisable 1\n";
        const ActionPlan plan = planVerb(replicate101, disabled.snapshot());
        QVERIFY(checksOf(disabled).contains("replicate.disabled"));
        QCOMPARE(plan.confirmation.kind, ConfirmationKind::TypeName);
        QCOMPARE(plan.needs, UserRole::Administrator); // so --yes is not enough
        QVERIFY(!plan.blocked() && plan.steps.front().info.preview.endsWith(u"pvesr enable 101-0"));
    }

    void aJobThatCannotRunBlocks()
    {
        QVERIFY(checksOf({}, {.kind = VerbKind::Replicate, .vmid = 100})
                    .startsWith("blocked replicate.job"));
        ZfsPair withoutTarget;
        withoutTarget.pve.dead = pve1;
        QVERIFY(checksOf(withoutTarget).startsWith("blocked node.unsound: pve1 is unreachable"));
        ZfsPair moved;
        moved.pve.storage.replace("target pve1", "target pve2");
        QVERIFY(checksOf(moved).startsWith("blocked replicate.moved"));
    }
};

BINOME_TEST(TstReplicate)
#include "tst_replicate.moc"
