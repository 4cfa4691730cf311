// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/guest/migrateplan.h"
#include "core/stack/pve3/haplan.h"
#include "core/stack/pve3/nodeplan.h"
#include "tests/corelab/ctlrun.h"
#include "tests/corelab/midway.h"
#include "tests/testmain.h"

#include <QDir>

#include <csignal>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
Planner migrationPlanner(int vmid)
{
    Verb verb;
    verb.kind = VerbKind::Migrate;
    verb.vmid = vmid;
    return [verb](const ClusterSnapshot &now) { return planMigrate(verb, now); };
}

Planner relocationPlanner(int vmid)
{
    Verb verb;
    verb.kind = VerbKind::Relocate;
    verb.vmid = vmid;
    return [verb](const ClusterSnapshot &now) { return planService(verb, now); };
}
} // namespace

// Tests faults in the middle of an action, and how they are reported.
class TstLabFault : public QObject
{
    Q_OBJECT
private slots:
    void migrationCancelledInTime();
    void migrationCancelledTooLate();
    void handlesTwoConcurrentConsoles();
    void handlesAGuestStoppedAfterPlanning();
    void drainingStopsBetweenTwoGuests();
    void maintenanceStopsBetweenTwoGuests();
    void handlesAServiceDisabledAfterPlanning();
    void linkLostBeforeMigration();
    void linkLostDuringMigration();
    void linkLostBeforeCancellation();
    void relocationSurvivesALinkLoss();
};

// The guest keeps running on its source, unlocked, and can be migrated again.
void TstLabFault::migrationCancelledInTime()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    QVERIFY2(lab.lab({u"set"_s, u"migration-rate"_s, u"2000"_s}), lab.lastOutput().constData());
    const ActionPlan plan = migrationPlanner(103)(*lab.snapshot());
    QVERIFY(!plan.blocked());
    const ActionRunPtr run = lab.session().actions().run(migrationPlanner(103), plan, {});
    QVERIFY(OpenLab::within([&] { return run->recallable(); }));
    QVERIFY(!run->cancellable());
    run->recall(); // if QEMU is not copying yet, the cancel waits
    const Outcome outcome = outcomeOf(run);
    QVERIFY2(outcome.kind == OutcomeKind::Cancelled,
             outcome.error ? qPrintable(logText(outcome.error->what)) : "it went through");
    QVERIFY(logText(outcome.error->what).contains(u"node2 only and is not locked"_s));
    const auto one = lab.machine(u"node1"_s).running;
    const auto two = lab.machine(u"node2"_s).running;
    QVERIFY(one.known() && !one.value->ids.contains(103));
    QVERIFY(two.known() && two.value->ids.contains(103));
    QVERIFY(!migrationPlanner(103)(*lab.snapshot()).blocked());
}

// The process that runs the node's guest task, or 0; see resources/node/guest-task.sh.
static pid_t taskShellOn(const OpenLab &lab, const QString &node)
{
    const QDir tasks(lab.folder() + u"/nodes/"_s + node + u"/var/run/binome"_s);
    QFile pid(tasks.filePath(tasks.entryList({u"guest-*"_s}).value(0) + u"/pid"_s));
    return pid.open(QIODevice::ReadOnly) ? pid.readAll().trimmed().toInt() : 0;
}

void TstLabFault::migrationCancelledTooLate()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    QVERIFY2(lab.lab({u"set"_s, u"migration-rate"_s, u"2000"_s}), lab.lastOutput().constData());
    const ActionRunPtr run = lab.startAction(migrationPlanner(103));
    QString last;
    connect(run.get(), &ActionRun::progressed, this,
            [&](int, const StepProgress &now) { last = logText(now.text); });
    QString output;
    connect(run.get(), &ActionRun::output, this, [&](int, const QString &line) { output += line; });
    // Suspend the shell that runs qm, so that the task cannot end before the cancel arrives.
    pid_t shell = 0;
    QVERIFY(OpenLab::within([&] { return (shell = taskShellOn(lab, u"node2"_s)) > 0; }));
    QVERIFY(OpenLab::within([&] { return output.contains(u"starting migration"_s); }));
    QCOMPARE(::kill(shell, SIGSTOP), 0);
    QVERIFY2(lab.lab({u"set"_s, u"migration-rate"_s, u"1000000"_s}), lab.lastOutput().constData());
    QVERIFY(OpenLab::waitForLabState([&] {
        return lab.lab({u"status"_s}) && lab.lastOutput().contains("103     running node1");
    }));
    QVERIFY(run->recallable());
    run->recall();
    QVERIFY(OpenLab::within([&] { return output.contains(u"qm monitor"_s); }));
    QCOMPARE(::kill(shell, SIGCONT), 0);
    const Outcome outcome = outcomeOf(run);
    QCOMPARE(outcome.kind, OutcomeKind::Done);
    QVERIFY2(last.contains(u"Too late to cancel"_s), qPrintable(last));
}

void TstLabFault::handlesTwoConcurrentConsoles()
{
    OpenLab lab;
    QVERIFY2(lab.up(1200), lab.lastOutput().constData()); // it boots for two minutes
    QVERIFY(lab.settled());
    MidwayConsole first(lab, {u"fence"_s, u"node2"_s});
    QVERIFY2(first.waitForConsoleOutput("\n1. Fence node2 from node1\n"),
             first.lastOutput().constData());
    const QStringList lamp{u"power"_s, lab.folder() + u"/profile.json"_s,
                           u"node1"_s, u"identify"_s,
                           u"--yes"_s, u"--lang"_s,
                           u"en"_s};
    const CtlRun beside = ctl(lamp);
    QVERIFY2(beside.exit == 77, beside.outputTail().constData());
    QVERIFY2(beside.err.contains("Another Binôme instance is running an action on this cluster"),
             beside.err.constData());
    const CtlRun elsewhere = ctl(lamp, lab.folder() + u"/elsewhere"_s);
    QVERIFY2(elsewhere.exit == 77, elsewhere.outputTail().constData());
    QVERIFY2(elsewhere.err.contains("has been running an action on this cluster since"),
             elsewhere.err.constData());
}

void TstLabFault::handlesAGuestStoppedAfterPlanning()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    const ActionPlan plan = migrationPlanner(103)(*lab.snapshot());
    QVERIFY(!plan.blocked());
    QVERIFY2(lab.lab({u"do"_s, u"guest-stop"_s, u"103"_s}), lab.lastOutput().constData());
    const Outcome outcome = outcomeOf(lab.session().actions().run(migrationPlanner(103), plan, {}));
    QCOMPARE(outcome.kind, OutcomeKind::Refused);
    QCOMPARE(outcome.error->kind, ErrorKind::Stale);
}

void TstLabFault::drainingStopsBetweenTwoGuests()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    Verb verb;
    verb.kind = VerbKind::EmptyNode;
    verb.node = NodeName(u"node1"_s);
    const Planner emptying
        = [verb](const ClusterSnapshot &now) { return planEmptyNode(verb, now); };
    const ActionPlan plan = emptying(*lab.snapshot());
    QCOMPARE(int(plan.steps.size()), 3); // the plan moves guests 100 and 101
    const ActionRunPtr run = lab.session().actions().run(emptying, plan, {});
    QVERIFY(OpenLab::within([&] { return run->step() == 1; }));
    QVERIFY(run->cancellable());
    run->cancel();
    const Outcome outcome = outcomeOf(run);
    QCOMPARE(outcome.kind, OutcomeKind::Cancelled);
    QCOMPARE(outcome.step, 2);
    QVERIFY(lab.lab({u"status"_s}));
    QVERIFY2(lab.lastOutput().contains("100     running node2"), lab.lastOutput().constData());
    QVERIFY2(lab.lastOutput().contains("101     running node1"), lab.lastOutput().constData());
}

// Guests that have already moved stay on the target, and the node stays in the cluster.
void TstLabFault::maintenanceStopsBetweenTwoGuests()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    Verb verb;
    verb.kind = VerbKind::Maintenance;
    verb.node = NodeName(u"node2"_s);
    const Planner leaving = [verb](const ClusterSnapshot &now) { return planNode(verb, now); };
    const ActionPlan plan = leaving(*lab.snapshot());
    QVERIFY(!plan.blocked());
    const ActionRunPtr run = lab.session().actions().run(leaving, plan, {u"node2"_s, u"a test"_s});
    QVERIFY(OpenLab::within([&] { return run->step() == 1; }));
    QVERIFY(run->cancellable());
    run->cancel();
    const Outcome outcome = outcomeOf(run);
    QVERIFY2(outcome.kind == OutcomeKind::Cancelled, describeLabOutcome(outcome).constData());
    QCOMPARE(outcome.step, 2);
    QVERIFY(lab.lab({u"status"_s}));
    QVERIFY2(lab.lastOutput().contains("102     running node1"), lab.lastOutput().constData());
    QVERIFY2(lab.lastOutput().contains("103     running node2"), lab.lastOutput().constData());
    const auto members = lab.machine(u"node1"_s).members;
    QVERIFY(members.known());
    for (const Member &member : *members.value)
        QVERIFY(member.state == MemberState::Member);
}

void TstLabFault::handlesAServiceDisabledAfterPlanning()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    const ActionPlan plan = relocationPlanner(100)(*lab.snapshot());
    QVERIFY(!plan.blocked());
    QVERIFY2(lab.lab({u"do"_s, u"service-disable"_s, u"100"_s}), lab.lastOutput().constData());
    const Outcome outcome
        = outcomeOf(lab.session().actions().run(relocationPlanner(100), plan, {u"100"_s, {}}));
    QCOMPARE(outcome.kind, OutcomeKind::Refused);
    QCOMPARE(outcome.error->kind, ErrorKind::Stale);
}

void TstLabFault::linkLostBeforeMigration()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    const ActionPlan plan = migrationPlanner(103)(*lab.snapshot());
    QVERIFY(!plan.blocked());
    QVERIFY2(lab.lab({u"do"_s, u"hang-sshd"_s, u"node2"_s}), lab.lastOutput().constData());
    const Outcome outcome = outcomeOf(lab.session().actions().run(migrationPlanner(103), plan, {}));
    QCOMPARE(outcome.kind, OutcomeKind::Refused); // nothing was sent
    QVERIFY(lab.lab({u"status"_s}) && lab.lastOutput().contains("103     running node2"));
}

void TstLabFault::linkLostDuringMigration()
{
    OpenLab lab;
    QVERIFY2(lab.up(20, 1), lab.lastOutput().constData()); // slow enough to interrupt
    QVERIFY(lab.settled());
    const ActionPlan plan = migrationPlanner(103)(*lab.snapshot());
    const ActionRunPtr run = lab.session().actions().run(migrationPlanner(103), plan, {});
    QVERIFY(OpenLab::within([&] { return run->step() == 1; }));
    QVERIFY(!run->cancellable());
    // node2 is the migration source.
    QVERIFY2(lab.lab({u"power-cut"_s, u"node2"_s}), lab.lastOutput().constData());
    const Outcome outcome = outcomeOf(run);
    QVERIFY2(outcome.kind == OutcomeKind::NotConfirmed || outcome.kind == OutcomeKind::Failed,
             qPrintable(QString::number(int(outcome.kind))));
    QVERIFY(outcome.error.has_value());
}

// The migration continues meanwhile. The cancel is sent to QEMU once the link is back.
void TstLabFault::linkLostBeforeCancellation()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    QVERIFY2(lab.lab({u"set"_s, u"migration-rate"_s, u"200"_s}), lab.lastOutput().constData());
    const ActionPlan plan = migrationPlanner(103)(*lab.snapshot());
    QVERIFY(!plan.blocked());
    const ActionRunPtr run = lab.session().actions().run(migrationPlanner(103), plan, {});
    bool copies = false;
    connect(run.get(), &ActionRun::progressed, this, [&] { copies = true; });
    QVERIFY(OpenLab::within([&] { return copies; }));
    // node2 is the migration source.
    QVERIFY2(lab.lab({u"cut"_s, u"ssh:node2"_s}), lab.lastOutput().constData());
    run->recall();
    QVERIFY(OpenLab::within([&] { return lab.contact(u"node2"_s) == ContactState::Lost; }));
    QVERIFY(!run->outcome());
    QVERIFY2(lab.lab({u"heal"_s, u"ssh:node2"_s}), lab.lastOutput().constData());
    const Outcome outcome = outcomeOf(run);
    QVERIFY2(outcome.kind == OutcomeKind::Cancelled, describeLabOutcome(outcome).constData());
    QVERIFY(lab.lab({u"status"_s}) && lab.lastOutput().contains("103     running node2"));
}

void TstLabFault::relocationSurvivesALinkLoss()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    const Planner planner = relocationPlanner(100);
    const ActionPlan plan = planner(*lab.snapshot());
    QVERIFY(!plan.blocked());
    const ActionRunPtr run = lab.session().actions().run(planner, plan, {u"100"_s, {}});
    bool sent = false;
    connect(run.get(), &ActionRun::output, this,
            [&](int, const QString &line) { sent = sent || line.contains(u"clusvcadm -r"); });
    QVERIFY(OpenLab::within([&] { return sent; }));
    QVERIFY2(lab.lab({u"cut"_s, u"ssh:node1"_s}),
             lab.lastOutput().constData()); // node1 runs the command
    QVERIFY(OpenLab::within([&] { return lab.contact(u"node1"_s) != ContactState::Connected; }));
    QVERIFY(!run->outcome());
    QVERIFY2(lab.lab({u"heal"_s, u"ssh:node1"_s}), lab.lastOutput().constData());
    DONE(outcomeOf(run));
    QVERIFY(lab.lab({u"status"_s}));
    QVERIFY2(lab.lastOutput().contains(QByteArray("100     booting node2"))
                 || lab.lastOutput().contains(QByteArray("100     running node2")),
             lab.lastOutput().constData());
}

BINOME_TEST(TstLabFault)
#include "tst_labfault.moc"
