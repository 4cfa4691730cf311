// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/repairplan.h"
#include "core/plan/verbs.h"
#include "core/stack/pve3/clusvcadm.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/splitsample.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Sample;
using namespace Qt::StringLiterals;

namespace
{
const QString disk = u"r1vg/vm-101-disk-1"_s;

SplitBrainWish returning()
{
    SplitBrainWish wish = saving(2);
    wish.putBack = {disk};
    return wish;
}

// A repair that ends before `stop`, as the runner writes it down.
struct Half {
    explicit Half(const SplitBrainWish &wish, const QString &stop,
                  const ClusterSnapshot &before = bothWrote())
        : shell(before)
    {
        for (const QString &name :
             {u"node2-r1vg-vm-100-disk-1"_s, u"node2-r1vg-vm-101-disk-1"_s,
              u"node1-r1vg-vm-101-disk-1"_s, u"node2-r1vg-vm-101-disk-1-replaced"_s}) {
            for (const QString &next : {u""_s, u"-2"_s})
                shell.answers[u"stat -c %s -- /var/saved/r1-"_s + name + next + u".raw"_s]
                    = {0, QByteArray::number(8LL << 30), {}, {}};
        }
        shell.answers[u"df -P -k -- /var/saved"_s]
            = {0, "Filesystem 1024-blocks\n/dev/sda3 99 9 90000000 10% /\n", {}, {}};
        const ActionPlan plan = planSplitBrain(wish, before);
        run = runUntil(plan, stop);
        story = entryOf(plan);
    }

    SplitBrainPast past(const QString &cluster = u"pve-ha"_s) const
    {
        return splitBrainPast({story}, cluster, r1, &clusvcadm());
    }

    FakeShell shell;
    FakeRun run;
    JournalEntry story;

private:
    FakeRun runUntil(const ActionPlan &plan, const QString &stop)
    {
        ActionPlan half = plan;
        for (Step &step : half.steps) {
            if (!stop.isEmpty() && step.info.preview.startsWith(stop))
                step.execute = [](Shell &) { return failure(ErrorKind::CommandFailed, {}); };
        }
        return runPlan(half, shell);
    }
    JournalEntry entryOf(const ActionPlan &plan) const
    {
        JournalEntry entry;
        entry.cluster = u"pve-ha"_s;
        entry.wish = wishJson(*plan.verb);
        entry.outcome = Outcome{run.done() ? OutcomeKind::Done : OutcomeKind::Failed, run.step, {}};
        for (int i = 0; i < int(plan.steps.size()); ++i) {
            entry.steps << JournalStep{plan.steps[size_t(i)].info.title,
                                       plan.steps[size_t(i)].info.preview, false};
            if (i > run.step)
                continue;
            entry.lines << line(JournalEvent::StepBegan, i);
            if (i < run.step)
                entry.lines << line(JournalEvent::Output, i) << line(JournalEvent::StepEnded, i);
        }
        return entry;
    }
    static JournalLine line(JournalEvent event, int step)
    {
        JournalLine line;
        line.event = event;
        line.step = step;
        if (event == JournalEvent::Output)
            line.machine = node(2);
        return line;
    }
};

SplitBrainWish again(const Half &half)
{
    SplitBrainWish wish = returning();
    wish.past = half.past();
    return wish;
}
} // namespace

// A repair that stopped half way is taken up from the journal.
class TstSplitBrainPast : public QObject
{
    Q_OBJECT
private slots:
    void aWholeRepairLeavesNothing();
    void aFailedCopyLeavesTheGuestStopped();
    void theNextTryStartsWhatTheFirstStopped();
    void theNextTryUsesFilesOfItsOwn();
    void whatWasPrimaryIsPrimaryAgain();
    void togetherAgainTheRestIsStillDone();
    void whatWasWrittenSinceIsSavedBeforeACopyComesBack();
    void whereBothAreSecondaryOneIsMadePrimaryFirst();
    void aCopyIsWrittenBackWhereItLies();
    void aGuestStartsOnlyWhereItsResourceIsPrimary_data();
    void aGuestStartsOnlyWhereItsResourceIsPrimary();
    void aRestThatOnlyMadeASidePrimaryForgetsNoGuest();
    void aRepairOfBlocksForgetsNoGuest();
    void whatAPersonDidSinceStays();
    void aDiskThatWasPartlyWrittenIsNotForgotten();
    void anotherClusterIsNotMeant();
};

void TstSplitBrainPast::aWholeRepairLeavesNothing()
{
    const Half whole(returning(), {});
    QVERIFY2(whole.run.done(),
             qPrintable(logText(whole.run.error ? whole.run.error->what : Message())));
    QVERIFY(whole.past().leftNothing());
    QCOMPARE(whole.past().files.size(), 3);
}

void TstSplitBrainPast::aFailedCopyLeavesTheGuestStopped()
{
    const Half half(returning(), u"dd 'if=/dev/r1vg/vm-100"_s);
    QVERIFY(!half.run.done());
    QCOMPARE(half.past().stopped, QList<StoppedGuest>({{101, true, node(2)}}));
    QVERIFY(half.past().lowered.isEmpty() && half.past().returns.isEmpty());
}

void TstSplitBrainPast::theNextTryStartsWhatTheFirstStopped()
{
    const Half half(returning(), u"dd 'if=/dev/r1vg/vm-100"_s);
    const ClusterSnapshot now = half.shell.picture;
    QVERIFY(!now.machines[node(2)].running.value->ids.contains(101));
    QVERIFY(!splitBrainOf(now, r1)->proposed);
    QVERIFY(planSplitBrain(wish(2), now).blocked()); // its writes are there still
    const Half second(again(half), {}, now);
    QVERIFY2(second.run.done(),
             qPrintable(logText(second.run.error ? second.run.error->what : Message())));
    QVERIFY(second.shell.picture.machines[node(2)].running.value->ids.contains(101));
}

void TstSplitBrainPast::theNextTryUsesFilesOfItsOwn()
{
    const Half half(returning(), u"vgchange"_s);
    const QStringList steps = previews(planSplitBrain(again(half), half.shell.picture));
    QVERIFY2(!steps.filter(u"of=/var/saved/r1-node2-r1vg-vm-101-disk-1-2.raw"_s).isEmpty(),
             qPrintable(steps.join(u'\n')));
    QVERIFY(steps.filter(u"of=/var/saved/r1-node2-r1vg-vm-101-disk-1.raw"_s).isEmpty());
}

void TstSplitBrainPast::whatWasPrimaryIsPrimaryAgain()
{
    const Half half(returning(), u"cat /proc/drbd"_s);
    QCOMPARE(half.past().lowered, QList<NodeName>{node(2)});
    const Half second(again(half), {}, half.shell.picture);
    QVERIFY2(second.run.done(),
             qPrintable(logText(second.run.error ? second.run.error->what : Message())));
    QCOMPARE(FakeShell(second.shell).side(node(2), u"r1"_s).role, Role::Primary);
}

void TstSplitBrainPast::togetherAgainTheRestIsStillDone()
{
    const Half half(returning(), u"drbdadm primary"_s);
    const ClusterSnapshot now = half.shell.picture;
    QVERIFY(!splitBrainOf(now, r1));
    QCOMPARE(half.past().returns.size(), 1);
    const ActionPlan rest = planSplitBrain(again(half), now);
    QVERIFY2(!rest.blocked() && !rest.steps.empty(), words(rest).constData());
    const QStringList steps = previews(rest);
    QVERIFY(steps.filter(u"--discard-my-data"_s).isEmpty());
    const qsizetype aside = steps.indexOf(steps.filter(u"'if=/dev/r1vg/vm-101"_s).value(0));
    const qsizetype back = steps.indexOf(steps.filter(u"'of=/dev/r1vg/vm-101"_s).value(0));
    const qsizetype start = steps.indexOf(u"clusvcadm -e pvevm:101 -m node2"_s);
    QVERIFY2(aside >= 0 && aside < back && back < start, words(rest).constData());
    const Half second(again(half), {}, now);
    QVERIFY2(second.run.done(),
             qPrintable(logText(second.run.error ? second.run.error->what : Message())));
    QVERIFY(
        splitBrainPast({second.story, half.story}, u"pve-ha"_s, r1, &clusvcadm()).leftNothing());
}

// The kept side had written nothing, so that nothing of it had to be saved; then the guest ran
// there.
void TstSplitBrainPast::whatWasWrittenSinceIsSavedBeforeACopyComesBack()
{
    ClusterSnapshot idle = bothWrote();
    wrote(idle, 1, 0, 3 * mib);
    const Half half(returning(), u"drbdadm primary"_s, idle);
    const QStringList steps = previews(planSplitBrain(again(half), half.shell.picture));
    const qsizetype aside = steps.indexOf(steps.filter(u"'if=/dev/r1vg/vm-101"_s).value(0));
    const qsizetype back = steps.indexOf(steps.filter(u"'of=/dev/r1vg/vm-101"_s).value(0));
    QVERIFY2(aside >= 0 && aside < back, qPrintable(steps.join(u'\n')));
}

// Nobody tells how large the volume is that waits for its copy.
void TstSplitBrainPast::whereBothAreSecondaryOneIsMadePrimaryFirst()
{
    const Half half(returning(), u"drbdadm primary"_s);
    ClusterSnapshot now = half.shell.picture;
    drbd(now, 1, 1).role = drbd(now, 2, 1).role = Role::Secondary;
    for (const int id : {1, 2})
        now.machines[node(id)].logicalVolumes.value->clear();
    const ActionPlan plan = planSplitBrain(again(half), now);
    QVERIFY2(!plan.blocked(), words(plan).constData());
    const QStringList steps = previews(plan);
    QVERIFY2(steps.contains(u"drbdadm primary r1"_s), words(plan).constData());
    QVERIFY(steps.filter(u"dd "_s).isEmpty() && steps.filter(u"pvevm"_s).isEmpty());
}

// The next repair gives up the other side and stops half way as well: it was never at the copy.
void TstSplitBrainPast::aCopyIsWrittenBackWhereItLies()
{
    const Half half(returning(), u"drbdadm connect"_s);
    QCOMPARE(half.past().returns.value(0).on, node(2));
    SplitBrainWish other = saving(1);
    other.past = half.past();
    ClusterSnapshot apart = bothWrote();
    stopGuests(apart, 2);
    const Half second(other, u"vgchange"_s, apart);
    const QList<VolumeReturn> returns
        = splitBrainPast({second.story, half.story}, u"pve-ha"_s, r1, &clusvcadm()).returns;
    QCOMPARE(returns.size(), 1);
    QCOMPARE(returns.first().on, node(2));
}

void TstSplitBrainPast::aGuestStartsOnlyWhereItsResourceIsPrimary_data()
{
    QTest::addColumn<bool>("service");
    QTest::addColumn<Role>("there");
    QTest::addColumn<QString>("start"); // empty: a person is told
    QTest::newRow("Primary") << false << Role::Primary << u"qm start 101"_s;
    QTest::newRow("Secondary") << false << Role::Secondary << QString();
    QTest::newRow("HA, Secondary")
        << true << Role::Secondary << u"clusvcadm -e pvevm:101 -m node2"_s;
}

// Somebody moved it to node1 while it was stopped.
void TstSplitBrainPast::aGuestStartsOnlyWhereItsResourceIsPrimary()
{
    QFETCH(bool, service);
    QFETCH(Role, there);
    QFETCH(QString, start);
    ClusterSnapshot now = whole();
    setRoles(now, 1, there, Role::Primary);
    stopGuests(now, 1);
    SplitBrainWish wish{r1, {}, {}, {}};
    wish.past.stopped = {{101, service, service ? node(1) : node(2)}};
    const ActionPlan plan = planSplitBrain(wish, now);
    QVERIFY2(!plan.blocked() && !plan.steps.empty(), words(plan).constData());
    const QStringList steps = previews(plan);
    QVERIFY2(steps.filter(u"drbdadm"_s).isEmpty(), words(plan).constData());
    QCOMPARE(steps.filter(u"101"_s), start.isEmpty() ? QStringList() : QStringList{start});
    QCOMPARE(has(plan, Severity::Warning, "splitbrain.notstarted"), start.isEmpty());

    // Done with it, the repair is at its end, whether the guest runs or not.
    const Half half(returning(), u"dd 'if=/dev/r1vg/vm-100"_s);
    QCOMPARE(half.past().stopped.size(), 1);
    const Half rest(wish, {}, now);
    QVERIFY2(rest.run.done(), why(rest.run).constData());
    QVERIFY(splitBrainPast({rest.story, half.story}, u"pve-ha"_s, r1, &clusvcadm()).leftNothing());
}

void TstSplitBrainPast::aRestThatOnlyMadeASidePrimaryForgetsNoGuest()
{
    const Half half(returning(), u"drbdadm primary"_s);
    ClusterSnapshot now = half.shell.picture;
    setRoles(now, 1, Role::Secondary, Role::Secondary);
    for (const int id : {1, 2})
        now.machines[node(id)].logicalVolumes.value->clear();
    const Half first(again(half), {}, now);
    QVERIFY2(first.run.done(), why(first.run).constData());
    const SplitBrainPast past
        = splitBrainPast({first.story, half.story}, u"pve-ha"_s, r1, &clusvcadm());
    QCOMPARE(past.stopped, half.past().stopped);
    QCOMPARE(past.returns.size(), 1);
}

void TstSplitBrainPast::aRepairOfBlocksForgetsNoGuest()
{
    const Half half(returning(), u"drbdadm primary"_s);
    JournalEntry blocks;
    blocks.cluster = u"pve-ha"_s;
    blocks.wish = wishJson(verb(VerbKind::Repair, 2));
    blocks.outcome = Outcome{OutcomeKind::Done, 3, {}};
    for (const QString &line :
         {u"drbdadm disconnect r1"_s, u"drbdadm connect r1"_s, u"cat /proc/drbd"_s})
        blocks.steps << JournalStep{{}, line, false};
    QCOMPARE(splitBrainPast({blocks, half.story}, u"pve-ha"_s, r1, &clusvcadm()), half.past());
}

void TstSplitBrainPast::whatAPersonDidSinceStays()
{
    const Half half(returning(), u"drbdadm primary"_s);
    JournalEntry start;
    start.cluster = u"pve-ha"_s;
    start.outcome = Outcome{OutcomeKind::Done, 0, {}};
    start.steps = {{{}, u"clusvcadm -e pvevm:101 -m node1"_s, false}};
    JournalLine began;
    began.event = JournalEvent::StepBegan;
    began.step = 0;
    start.lines = {began};
    const SplitBrainPast past = splitBrainPast({start, half.story}, u"pve-ha"_s, r1, &clusvcadm());
    QVERIFY(past.stopped.isEmpty());
    QVERIFY(past.returns.isEmpty()); // it went on with what the volume held
    QCOMPARE(past.lowered, QList<NodeName>{node(2)});
}

// Whoever starts its guest now runs it on a mixture: that does not settle what the volume holds.
void TstSplitBrainPast::aDiskThatWasPartlyWrittenIsNotForgotten()
{
    Half half(returning(), u"dd 'if=/var/saved"_s);
    JournalLine piece;
    piece.event = JournalEvent::Output;
    piece.step = half.run.step;
    piece.text = u"$ dd 'if=/var/saved/copy.raw'\n"_s;
    half.story.lines << piece;
    ClusterSnapshot s = half.shell.picture;
    QVERIFY2(!planSplitBrain(again(half), s).blocked(),
             words(planSplitBrain(again(half), s)).constData());
    s.machines[node(1)].running.value->ids << 101;
    const ActionPlan plan = planSplitBrain(again(half), s);
    QVERIFY2(has(plan, Severity::Blocker, "splitbrain.mixture"), words(plan).constData());
}

void TstSplitBrainPast::anotherClusterIsNotMeant()
{
    const Half half(returning(), u"drbdadm primary"_s);
    QCOMPARE(half.past(u"training"_s), SplitBrainPast());
}

BINOME_TEST(TstSplitBrainPast)
#include "tst_splitbrainpast.moc"
