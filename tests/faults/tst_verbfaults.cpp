// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/safestate.h"
#include "core/stack/stacks.h"
#include "tests/faults/faultyconsole.h"
#include "tests/faults/verbcases.h"
#include "tests/testmain.h"

#include <QRandomGenerator>
#include <QTest>

using namespace Core;
using namespace Faults;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// One fault of each kind. The seed chooses the link, the node and the moment.
QList<Fault> faultsAt(int step, QRandomGenerator &random)
{
    const auto pick = [&random](const QStringList &choices) {
        return QString(choices.at(random.bounded(int(choices.size()))))
            .replace(u"NODE"_s, nodeName(random.bounded(1, 3)).text());
    };
    QList<Fault> faults{
        {.events = pick({u"cut drbd"_s, u"cut lan"_s, u"cut lan:NODE"_s, u"cut ssh:NODE"_s,
                         u"cut iscsi:NODE"_s})},
        {.events = pick({u"power-off NODE"_s, u"power-cut NODE"_s, u"kill NODE"_s})},
        {.events
         = pick({u"volume-mount NODE drbd1vg/scratch; volume-write NODE drbd1vg/scratch 1024; "
                 "volume-unmount NODE drbd1vg/scratch"_s})},
        {.kind = FaultKind::FailingCommand},
        {.kind = FaultKind::KilledConsole}};
    for (Fault &fault : faults) {
        fault.step = step;
        fault.midway = fault.kind != FaultKind::FailingCommand && random.bounded(2) == 1;
    }
    return faults;
}

QString describe(const Fault &fault)
{
    const QStringList names{fault.events, u"failing command"_s, u"killed console"_s,
                            u"lost reply"_s, u"cancel"_s};
    return u"%1 %2 step %3"_s
        .arg(names.at(int(fault.kind)), fault.midway ? u"during"_s : u"before"_s)
        .arg(fault.step + 1);
}

// Runs one verb with one fault, and judges the result by the training cluster's own state.
class Trial
{
public:
    Trial(const VerbCase &verbCase, quint64 seed) : m_verb(verbCase.verb), m_cluster(seed)
    {
        if (const QString refusal = m_cluster.play(verbCase.preparation); !refusal.isEmpty())
            m_problems << refusal;
        m_before = m_cluster.world();
        m_plan = planOn(m_cluster, m_verb);
    }
    const ActionPlan &plan() const { return m_plan; }

    QStringList problemsAfter(const Fault &fault)
    {
        m_result = FaultyConsole(m_cluster, fault).runPlan(m_plan);
        const bool done = m_result.outcome.kind == OutcomeKind::Done;
        const bool observable = m_verb.kind != VerbKind::Identify; // no BMC reports its LED
        if (fault.step < 0 && done != observable)
            m_problems << u"wrong outcome without a fault"_s;
        if (fault.kind == FaultKind::Cancel && m_result.outcome.kind != OutcomeKind::Cancelled)
            m_problems << u"not cancelled"_s;
        if (fault.kind == FaultKind::LostReply && m_result.outcome.kind == OutcomeKind::Failed)
            m_problems << u"Failed, although the command ran"_s;
        if (done && !holds(m_verb))
            m_problems << u"Done, but it has not taken effect"_s;
        const std::set<int> downAtEnd = guestsDown();
        m_cluster.pass(10min);
        // A broken link or node needs its own repair before any command can succeed.
        if (!done && m_result.outcome.step >= 0 && fault.kind != FaultKind::Events
            && fault.kind != FaultKind::Cancel)
            followAdvice();
        judgeGuests(downAtEnd);
        for (const QString &volume : m_cluster.volumesWithLostWrites())
            m_problems << u"a write to %1 is lost"_s.arg(volume);
        for (QString &problem : m_problems)
            problem = u"%1: %2 [%3]"_s.arg(describe(fault), problem, m_result.text());
        return m_problems;
    }

private:
    bool holds(const Verb &verb) const { return hasTakenEffect(verb, m_before, m_cluster.world()); }

    std::set<int> guestsDown() const
    {
        std::set<int> down;
        for (const Lab::Guest &guest : m_cluster.world().guests) {
            if (Lab::hostOf(guest) == 0 && Lab::hostOf(*m_before.guest(guest.vmid)) != 0)
                down.insert(guest.vmid);
        }
        return down;
    }

    // A failed fence has also reached its safe state if the target is a healthy member.
    bool isSafe(const Verb &remedy) const
    {
        return holds(remedy)
            || (m_verb.kind == VerbKind::Fence && holds({VerbKind::PowerOn, remedy.node}));
    }

    void followAdvice()
    {
        const SafeState declared = m_plan.steps[size_t(m_result.outcome.step)].info.safeState;
        if (!declared.verb || isSafe(*declared.verb))
            return;
        if (m_result.reportsSafeState())
            m_problems << u"the safe state is reported, but does not hold"_s;
        const SafeState advice = adaptSafeState(declared, *m_cluster.snapshot());
        const ActionPlan remedy = planOn(m_cluster, *advice.verb);
        const QString result = remedy.blocked() ? logText(remedy.findings.first().text)
                                                : FaultyConsole(m_cluster).runPlan(remedy).text();
        m_cluster.pass(5min);
        if (!isSafe(*declared.verb))
            m_problems << u"“%1” does not reach the safe state: %2"_s.arg(advice.command, result);
    }

    // A result cannot name a guest that the fault stops only after the action has ended.
    void judgeGuests(const std::set<int> &downAtEnd)
    {
        for (const int guest : m_cluster.guestsThatRanTwice())
            m_problems << u"guest %1 ran twice"_s.arg(guest);
        const Lab::World &world = m_cluster.world();
        if (!world.node(1).running() && !world.node(2).running())
            return;
        for (const int guest : guestsDown()) {
            const bool announced
                = m_plan.changes.guests.value(guest).kind == GuestChangeKind::Stops;
            if (downAtEnd.contains(guest) && !announced
                && !m_result.text().contains(QString::number(guest)))
                m_problems << u"guest %1 is down, and the result does not say so"_s.arg(guest);
        }
    }

    Verb m_verb;
    FaultyCluster m_cluster;
    Lab::World m_before;
    ActionPlan m_plan;
    ActionResult m_result;
    QStringList m_problems;
};
} // namespace

// BINOME_FAULT_SEEDS=N runs the seeds 1 to N. tests/histories covers the split-brain actions.
class TstVerbFaults : public QObject
{
    Q_OBJECT
private slots:
    void everyVerbHasACase()
    {
        const QList<VerbCase> cases = verbCases();
        const SnapshotPtr snapshot = FaultyCluster(1).snapshot();
        for (const VerbEntry &entry : allVerbs()) {
            const bool covered = std::ranges::any_of(
                cases, [&](const VerbCase &one) { return one.verb.kind == entry.kind; });
            QVERIFY2(covered || !hasVerb(entry.kind, *snapshot), entry.word);
        }
    }

    void oneFaultLeavesTheClusterSafe_data()
    {
        QTest::addColumn<int>("index");
        QTest::addColumn<int>("seed");
        const QList<VerbCase> cases = verbCases();
        for (int seed = 1; seed <= std::max(1, qEnvironmentVariableIntValue("BINOME_FAULT_SEEDS"));
             ++seed) {
            for (int index = 0; index < cases.size(); ++index)
                QTest::addRow("%d-%s-seed%d", index, entryOf(cases[index].verb.kind).word, seed)
                    << index << seed;
        }
    }

    void oneFaultLeavesTheClusterSafe()
    {
        QFETCH(int, index);
        QFETCH(int, seed);
        const VerbCase verbCase = verbCases().at(index);
        Trial undisturbed(verbCase, seed);
        const ActionPlan &plan = undisturbed.plan();
        QVERIFY2(!plan.blocked(), qPrintable(logText(plan.findings.value(0).text)));
        QStringList problems = undisturbed.problemsAfter({});
        const auto firstChange = std::ranges::find_if(plan.steps, [](const Step &step) {
            return step.info.effect.kind != EffectKind::Check;
        });
        for (const FaultKind kind : {FaultKind::LostReply, FaultKind::Cancel})
            problems << Trial(verbCase, seed)
                            .problemsAfter({int(firstChange - plan.steps.cbegin()), kind});
        QRandomGenerator random(quint32(1000 * seed + index));
        for (int step = 0; step < int(plan.steps.size()); ++step) {
            if (plan.steps.size() > 1 && plan.steps[size_t(step)].info.safeState.text.isEmpty())
                problems << u"step %1 declares no safe state"_s.arg(step + 1);
            for (const Fault &fault : faultsAt(step, random))
                problems << Trial(verbCase, seed).problemsAfter(fault);
        }
        for (const QString &problem : std::as_const(problems))
            qWarning().noquote() << problem;
        QVERIFY(problems.isEmpty());
    }
};

BINOME_TEST(TstVerbFaults)
#include "tst_verbfaults.moc"
