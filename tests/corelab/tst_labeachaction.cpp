// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/guest/guestverbs.h"
#include "core/stack/pve3/haplan.h"
#include "core/stack/pve3/nodeplan.h"
#include "core/stack/pve3/powerplan.h"
#include "tests/corelab/openlab.h"
#include "tests/testmain.h"

#include <QRegularExpression>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
struct ActionCase {
    ActionPlan (*plan)(const Verb &, const ClusterSnapshot &);
    VerbKind kind;
    int vmid; // 0: the action targets node2
    QString before, after; // patterns for the lab's own facts
    QString link = u"ssh:node2"_s; // the link that the action needs to start
};

Planner plannerOf(const ActionCase &actionCase)
{
    Verb verb;
    verb.kind = actionCase.kind;
    verb.vmid = actionCase.vmid;
    verb.node = NodeName(u"node2"_s);
    return [verb, plan = actionCase.plan](const ClusterSnapshot &now) { return plan(verb, now); };
}

// Records the machine that an action sends its first SSH command to.
class FirstCommandSpy : public QObject
{
public:
    explicit FirstCommandSpy(ActionRunner &runner)
    {
        connect(&runner, &ActionRunner::began, this, [this](const ActionRunPtr &run) {
            to.clear();
            connect(run.get(), &ActionRun::output, this, [this](int, const QString &line) {
                if (to.isEmpty() && line.startsWith(u"node") && line.indexOf(u'#') == 5)
                    to = line.left(5);
            });
            // Cancelling a step that is not cancellable must have no effect.
            connect(run.get(), &ActionRun::stepBegan, this, [one = run.get()] {
                if (!one->cancellable())
                    one->cancel();
            });
        });
    }
    QString to;
};
} // namespace

// Tests one action of each family: cancelled before it begins, with the link lost beforehand, and
// with the link lost while it runs. The outcome is checked against the lab's state. tests/faults
// covers every verb.
class TstLabEachAction : public QObject
{
    Q_OBJECT
private slots:
    void sshActionsHandleFaults();
    void bmcActionsHandleFaults();

private:
    static bool labStatusShows(OpenLab &lab, const QString &line)
    {
        return lab.lab({u"status"_s})
            && QRegularExpression(line).match(QString::fromUtf8(lab.lastOutput())).hasMatch();
    }
    static void cancelledAtOnce(OpenLab &lab, const ActionCase &actionCase);
    static void refusedWithoutLink(OpenLab &lab, const ActionCase &actionCase,
                                   const ActionPlan &shown);
    static void linkLostUndetected(OpenLab &lab, const ActionCase &actionCase);
    static void linkLostBefore(OpenLab &lab, const ActionCase &actionCase);
    static void linkLostWhileRunning(OpenLab &lab, const ActionCase &actionCase);
    static void bmcLostWhileRunning(OpenLab &lab, const ActionCase &actionCase);
    using Fault = void (*)(OpenLab &lab, const ActionCase &actionCase);
    static bool runWithEachFault(OpenLab &lab, const ActionCase &actionCase,
                                 const QList<Fault> &faults);
    static void runAllCases(const QList<ActionCase> &actionCases);
};

void TstLabEachAction::cancelledAtOnce(OpenLab &lab, const ActionCase &actionCase)
{
    const Planner planner = plannerOf(actionCase);
    QVERIFY2(OpenLab::within([&] { return !planner(*lab.snapshot()).blocked(); }),
             describePlanFindings(planner(*lab.snapshot())).constData());
    const ActionRunPtr run = lab.startNow(planner);
    run->cancel();
    const Outcome outcome = outcomeOf(run);
    QVERIFY2(outcome.kind == OutcomeKind::Cancelled, describeLabOutcome(outcome).constData());
    QVERIFY2(labStatusShows(lab, actionCase.before), lab.lastOutput().constData());
}

void TstLabEachAction::refusedWithoutLink(OpenLab &lab, const ActionCase &actionCase,
                                          const ActionPlan &shown)
{
    const Outcome outcome = outcomeOf(lab.session().actions().run(
        plannerOf(actionCase), shown, {shown.confirmation.expected, u"a test"_s}));
    QVERIFY2(outcome.kind == OutcomeKind::Refused, describeLabOutcome(outcome).constData());
    QVERIFY2(labStatusShows(lab, actionCase.before), lab.lastOutput().constData());
    QVERIFY2(lab.lab({u"heal"_s, actionCase.link}), lab.lastOutput().constData());
    lab.session().reconnect(NodeName(u"node2"_s)); // skips the TCP timeout
}

// The link loss is still undetected, so the action has to discover it by timing out.
void TstLabEachAction::linkLostUndetected(OpenLab &lab, const ActionCase &actionCase)
{
    const Planner planner = plannerOf(actionCase);
    QVERIFY(OpenLab::within([&] { return !planner(*lab.snapshot()).blocked(); }));
    const ActionPlan shown = planner(*lab.snapshot());
    QVERIFY2(lab.lab({u"cut"_s, actionCase.link}), lab.lastOutput().constData());
    refusedWithoutLink(lab, actionCase, shown);
}

// The link is lost while the plan is displayed, and the plan is confirmed anyway.
void TstLabEachAction::linkLostBefore(OpenLab &lab, const ActionCase &actionCase)
{
    const Planner planner = plannerOf(actionCase);
    QVERIFY(OpenLab::within([&] { return !planner(*lab.snapshot()).blocked(); }));
    const ActionPlan shown = planner(*lab.snapshot());
    QVERIFY2(lab.lab({u"cut"_s, actionCase.link}), lab.lastOutput().constData());
    QVERIFY(lab.dropStalledConnection(u"node2"_s));
    refusedWithoutLink(lab, actionCase, shown);
}

void TstLabEachAction::linkLostWhileRunning(OpenLab &lab, const ActionCase &actionCase)
{
    const FirstCommandSpy word(lab.session().actions());
    const ActionRunPtr run = lab.startAction(plannerOf(actionCase));
    QVERIFY(OpenLab::within([&] { return !word.to.isEmpty() || run->outcome(); }));
    if (!run->outcome()) {
        QVERIFY2(lab.lab({u"cut"_s, u"ssh:"_s + word.to}), lab.lastOutput().constData());
        QVERIFY(OpenLab::within(
            [&] { return lab.contact(word.to) != ContactState::Connected || run->outcome(); }));
        QVERIFY2(lab.lab({u"heal"_s, u"ssh:"_s + word.to}), lab.lastOutput().constData());
    }
    const Outcome outcome = outcomeOf(run);
    QVERIFY2(outcome.kind == OutcomeKind::Done, describeLabOutcome(outcome).constData());
    QVERIFY2(labStatusShows(lab, actionCase.after), lab.lastOutput().constData());
    QCOMPARE(lab.waitForFinishedEntry().outcome->kind, outcome.kind);
}

bool TstLabEachAction::runWithEachFault(OpenLab &lab, const ActionCase &actionCase,
                                        const QList<Fault> &faults)
{
    for (const Fault fault : faults) {
        fault(lab, actionCase);
        if (QTest::currentTestFailed()) {
            qInfo("This was %s", qPrintable(logText(plannerOf(actionCase)(*lab.snapshot()).title)));
            return false;
        }
    }
    return true;
}

void TstLabEachAction::runAllCases(const QList<ActionCase> &actionCases)
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    for (const ActionCase &actionCase : actionCases) {
        const Fault before
            = &actionCase == &actionCases.constFirst() ? linkLostUndetected : linkLostBefore;
        if (!runWithEachFault(lab, actionCase, {cancelledAtOnce, before, linkLostWhileRunning}))
            return;
    }
}

void TstLabEachAction::sshActionsHandleFaults()
{
    runAllCases({{planGuest, VerbKind::ShutdownGuest, 103, u"103 +(booting|running) node2"_s,
                  u"103 +stopped"_s},
                 {planService, VerbKind::DisableService, 102, u"102 +(booting|running) node2"_s,
                  u"102 +stopped"_s},
                 {planNode, VerbKind::LeaveCluster, 0, u"node2 +up +quorate"_s,
                  u"node2 +up +inquorate"_s}});
}

// The link to the BMC is lost as the command is sent. The node's state shows whether it arrived,
// and it is never resent automatically.
void TstLabEachAction::bmcLostWhileRunning(OpenLab &lab, const ActionCase &actionCase)
{
    const ActionRunPtr run = lab.startAction(plannerOf(actionCase));
    bool notSeen = false;
    connect(run.get(), &ActionRun::noted, run.get(),
            [&](const Finding &note) { notSeen = notSeen || note.id == u"action.unseen"_s; });
    QVERIFY2(lab.lab({u"cut"_s, actionCase.link}), lab.lastOutput().constData());
    QVERIFY(OpenLab::within([&] { return notSeen || run->outcome(); }));
    QVERIFY2(lab.lab({u"heal"_s, actionCase.link}), lab.lastOutput().constData());
    if (labStatusShows(lab, actionCase.before)) { // the expected state will never come
        QVERIFY(OpenLab::within([&] { return run->cancellable() || run->outcome(); }));
        run->cancel();
    }
    const Outcome outcome = outcomeOf(run);
    QCOMPARE(lab.waitForFinishedEntry().outcome->kind, outcome.kind);
    if (outcome.kind == OutcomeKind::Done) {
        QVERIFY2(labStatusShows(lab, actionCase.after), lab.lastOutput().constData());
        return;
    }
    // Failed: the link was lost before the command was sent. NotConfirmed: the result is unknown,
    // and on a slow machine the BMC may act after the cancellation.
    QVERIFY2(outcome.kind == OutcomeKind::NotConfirmed || outcome.kind == OutcomeKind::Failed,
             describeLabOutcome(outcome).constData());
    if (outcome.kind == OutcomeKind::NotConfirmed && !labStatusShows(lab, actionCase.before)) {
        QVERIFY(OpenLab::waitForLabState([&] { return labStatusShows(lab, actionCase.after); }));
        return;
    }
    QVERIFY2(labStatusShows(lab, actionCase.before), lab.lastOutput().constData());
    DONE(lab.done(plannerOf(actionCase)));
    QVERIFY2(labStatusShows(lab, actionCase.after), lab.lastOutput().constData());
}

void TstLabEachAction::bmcActionsHandleFaults()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    const QString bmc = u"ipmi:node2"_s;
    const QString member = u"node2 +up +quorate"_s;
    const QString alone = u"node2 +up +inquorate"_s;
    const QString off = u"node2 +off"_s;
    const ActionCase leave{planNode, VerbKind::LeaveCluster, 0, member, alone};
    DONE(lab.done(plannerOf(leave)));
    runWithEachFault(lab, {planPower, VerbKind::PowerOff, 0, alone, off, bmc},
                     {cancelledAtOnce, linkLostUndetected, bmcLostWhileRunning});
}

BINOME_TEST(TstLabEachAction)
#include "tst_labeachaction.moc"
