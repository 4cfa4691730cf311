// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/safety/safestate.h"
#include "core/stack/stacks.h"
#include "tests/faults/faultyconsole.h"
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
QList<Fault> faultsAt(int step, const FaultMenu &menu, QRandomGenerator &random)
{
    const auto pick = [&random](const QStringList &choices) {
        return QString(choices.at(random.bounded(int(choices.size()))))
            .replace(u"NODE"_s, nodeName(random.bounded(1, 3)).text());
    };
    QList<Fault> faults;
    for (const QStringList &family : menu.atSteps)
        faults << Fault{.events = pick(family)};
    faults << Fault{.kind = FaultKind::FailingCommand} << Fault{.kind = FaultKind::KilledConsole};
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
    Trial(const QString &cluster, const VerbCase &verbCase, quint64 seed)
        : m_verb(verbCase.verb), m_cluster(makeCluster(cluster, seed))
    {
        if (const QString refusal = m_cluster->play(verbCase.preparation); !refusal.isEmpty())
            m_problems << refusal;
        m_holds = m_cluster->effectTest();
        m_ranBefore = m_cluster->runningGuests();
        m_cluster->takeRolledBackGuests();
        m_plan = m_cluster->plan(m_verb);
    }
    const ActionPlan &plan() const { return m_plan; }

    QStringList problemsAfter(const Fault &fault)
    {
        m_result = FaultyConsole(*m_cluster, fault).runPlan(m_plan);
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
        m_cluster->pass(10min);
        // A broken link or node needs its own repair before any command can succeed.
        if (!done && m_result.outcome.step >= 0 && fault.kind != FaultKind::Events
            && fault.kind != FaultKind::Cancel)
            followAdvice();
        judgeGuests(downAtEnd);
        for (const QString &volume : m_cluster->volumesWithLostWrites())
            m_problems << u"a write to %1 is lost"_s.arg(volume);
        // The loss of a node costs the writes since the last replication. The lives check its
        // alert.
        for (const int guest : m_cluster->takeRolledBackGuests()) {
            if (fault.events.isEmpty() && !lossWarningsOf(m_plan).contains(QString::number(guest)))
                m_problems << u"guest %1 lost writes, and the plan did not say so"_s.arg(guest);
        }
        for (QString &problem : m_problems)
            problem = u"%1: %2 [%3]"_s.arg(describe(fault), problem, m_result.text());
        return m_problems;
    }

private:
    bool holds(const Verb &verb) const { return m_holds(verb); }

    std::set<int> guestsDown() const
    {
        std::set<int> down = m_ranBefore;
        for (const int guest : m_cluster->runningGuests())
            down.erase(guest);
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
        const SafeState advice = adaptSafeState(declared, *m_cluster->snapshot());
        const ActionPlan remedy = m_cluster->plan(*advice.verb);
        const QString result = remedy.blocked() ? logText(remedy.findings.first().text)
                                                : FaultyConsole(*m_cluster).runPlan(remedy).text();
        m_cluster->pass(5min);
        if (!isSafe(*declared.verb))
            m_problems << u"“%1” does not reach the safe state: %2"_s.arg(advice.command, result);
    }

    // A result cannot name a guest that the fault stops only after the action has ended.
    void judgeGuests(const std::set<int> &downAtEnd)
    {
        for (const int guest : m_cluster->guestsThatRanTwice())
            m_problems << u"guest %1 ran twice"_s.arg(guest);
        const Lab::World &world = m_cluster->world();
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
    std::unique_ptr<FaultyCluster> m_cluster;
    std::function<bool(const Verb &)> m_holds;
    std::set<int> m_ranBefore;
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
        using enum VerbKind;
        // tests/histories has the first three. Only Pacemaker has bans; see tests/realpair.
        QList<VerbKind> tested{RestoreCopy, DropCopy, AcknowledgeLoss, ClearBans};
        for (const QString &name : clusterNames) {
            const auto cluster = makeCluster(name, 1);
            QList<VerbKind> kinds;
            for (const VerbCase &verbCase : cluster->verbCases())
                kinds << verbCase.verb.kind;
            const SnapshotPtr snapshot = cluster->snapshot();
            for (const VerbEntry &entry : allVerbs()) {
                // All platforms share one planner for DRBD.
                const bool isShared
                    = entry.place == VerbPlace::DrbdSide && tested.contains(entry.kind);
                QVERIFY2(kinds.contains(entry.kind) || isShared || !hasVerb(entry.kind, *snapshot),
                         entry.word);
            }
            tested << kinds;
        }
        for (const VerbEntry &entry : allVerbs())
            QVERIFY2(tested.contains(entry.kind), entry.word);
    }

    void oneFaultLeavesTheClusterSafe_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<int>("index");
        QTest::addColumn<int>("seed");
        for (const QString &name : chosenClusters()) {
            const QList<VerbCase> cases = makeCluster(name, 1)->verbCases();
            for (int seed = 1;
                 seed <= std::max(1, qEnvironmentVariableIntValue("BINOME_FAULT_SEEDS")); ++seed) {
                for (int index = 0; index < cases.size(); ++index)
                    QTest::addRow("%s-%d-%s-seed%d", qPrintable(name), index,
                                  entryOf(cases[index].verb.kind).word, seed)
                        << name << index << seed;
            }
        }
    }

    void oneFaultLeavesTheClusterSafe()
    {
        QFETCH(int, index);
        QFETCH(int, seed);
        QFETCH(QString, name);
        const auto cluster = makeCluster(name, seed);
        const VerbCase verbCase = cluster->verbCases().at(index);
        Trial undisturbed(name, verbCase, seed);
        const ActionPlan &plan = undisturbed.plan();
        QVERIFY2(!plan.blocked(), qPrintable(logText(plan.findings.value(0).text)));
        QStringList problems = undisturbed.problemsAfter({});
        const auto firstChange = std::ranges::find_if(plan.steps, [](const Step &step) {
            return step.info.effect.kind != EffectKind::Check;
        });
        for (const FaultKind kind : {FaultKind::LostReply, FaultKind::Cancel})
            problems << Trial(name, verbCase, seed)
                            .problemsAfter({int(firstChange - plan.steps.cbegin()), kind});
        QRandomGenerator random(quint32(1000 * seed + index));
        for (int step = 0; step < int(plan.steps.size()); ++step) {
            if (plan.steps.size() > 1 && plan.steps[size_t(step)].info.safeState.text.isEmpty())
                problems << u"step %1 declares no safe state"_s.arg(step + 1);
            QList<Fault> faults = faultsAt(step, cluster->faults(), random);
            if (name == u"office") // its plans are long, so the kinds take turns over the steps and
                                   // seeds
                faults = {faults.at((step + index + seed) % faults.size())};
            for (const Fault &fault : std::as_const(faults))
                problems << Trial(name, verbCase, seed).problemsAfter(fault);
        }
        for (const QString &problem : std::as_const(problems))
            qWarning().noquote() << problem;
        QVERIFY(problems.isEmpty());
    }
};

BINOME_TEST(TstVerbFaults)
#include "tst_verbfaults.moc"
