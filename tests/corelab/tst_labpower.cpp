// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/fenceplan.h"
#include "core/stack/stacks.h"
#include "tests/corelab/ctlrun.h"
#include "tests/corelab/midway.h"
#include "tests/testmain.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
Planner fencing(const QString &node)
{
    Verb verb;
    verb.kind = VerbKind::Fence;
    verb.node = NodeName(node);
    return [verb](const ClusterSnapshot &now) { return planFence(verb, now); };
}

// Returns the next version of cluster.conf, in which node2 is fenced by a switched outlet before
// its BMC. The outlet's agent is not installed. Both devices are in one method, so both must
// succeed.
QByteArray withFailingOutlet(QByteArray conf)
{
    const qsizetype version = conf.indexOf("config_version=\"") + 16;
    const qsizetype end = conf.indexOf('"', version);
    conf.replace(version, end - version,
                 QByteArray::number(conf.mid(version, end - version).toInt() + 1));
    const qsizetype device = conf.indexOf("<fencedevice ");
    conf.insert(device,
                "<fencedevice agent=\"fence_apc\" name=\"socket\" ipaddr=\"192.0.2.9\" "
                "login=\"apc\" passwd=\"apc\"/>\n");
    const qsizetype node = conf.indexOf("<clusternode name=\"node2\"");
    const qsizetype use = conf.indexOf("<device ", node);
    conf.insert(use, "<device name=\"socket\" port=\"2\"/>\n");
    return conf;
}
} // namespace

// Tests power control and fencing with a hung node, a lost link or a failing agent.
class TstLabPower : public QObject
{
    Q_OBJECT
private slots:
    void theFenceIsSeenAlthoughTheLinkWasLost();
    void aRejectedBmcPasswordIsReported();
    void aHungNodeBlocksActionsThatNeedIt();
    void aNodeThatHangsIsFenced();
    void aNodeThatHangsIsReset();
    void aNonMemberIsPoweredOffAndOn();
    void anUnfenceableNodeIsPoweredOffAndAcknowledged();
    void aPowerCutIsAcknowledgedDespiteAnOldBmcReading();
};

void TstLabPower::theFenceIsSeenAlthoughTheLinkWasLost()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    const Planner planner = fencing(u"node2"_s);
    const ActionPlan plan = planner(*lab.snapshot());
    QVERIFY(!plan.blocked());
    const ActionRunPtr run = lab.session().actions().run(planner, plan, {u"node2"_s, u"a test"_s});
    bool sent = false;
    connect(run.get(), &ActionRun::output, this,
            [&](int, const QString &line) { sent = sent || line == u"node1# fence_node node2"; });
    QVERIFY(OpenLab::within([&] { return sent; }));
    QVERIFY(!run->cancellable());
    // node1 reports the result.
    QVERIFY2(lab.lab({u"cut"_s, u"ssh:node1"_s}), lab.lastOutput().constData());
    QVERIFY(OpenLab::within([&] { return lab.contact(u"node1"_s) != ContactState::Connected; }));
    QVERIFY(!run->outcome()); // no outcome while the result is unknown
    QVERIFY2(lab.lab({u"heal"_s, u"ssh:node1"_s}), lab.lastOutput().constData());
    DONE(outcomeOf(run));
}

void TstLabPower::aRejectedBmcPasswordIsReported()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    QVERIFY2(lab.lab({u"set"_s, u"fence-action"_s, u"off"_s}), lab.lastOutput().constData());
    QVERIFY2(lab.lab({u"do"_s, u"power-off"_s, u"node2"_s}), lab.lastOutput().constData());
    QVERIFY2(lab.lab({u"do"_s, u"bmc-password"_s, u"node2"_s, u"other"_s}),
             lab.lastOutput().constData());
    const CtlRun run = act(lab, {u"power"_s, u"node2"_s, u"on"_s});
    QVERIFY2(run.exit == 1, run.outputTail().constData());
    QVERIFY2(run.out.contains("Connecting through node1"),
             run.out.constData()); // the direct attempt failed too
    QVERIFY2(run.err.contains("rejected the password"), run.err.constData());
    QVERIFY(lab.lab({u"status"_s}) && lab.lastOutput().contains("node2   off"));
}

// An action that needs a response from the node is not started.
void TstLabPower::aHungNodeBlocksActionsThatNeedIt()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    QVERIFY2(lab.lab({u"do"_s, u"hang-sshd"_s, u"node2"_s}), lab.lastOutput().constData());
    QVERIFY(lab.dropStalledConnection(u"node2"_s));
    for (const VerbKind kind : {VerbKind::Migrate, VerbKind::ShutdownGuest, VerbKind::Maintenance,
                                VerbKind::ShutDownNode, VerbKind::StopBoth}) {
        Verb verb;
        verb.kind = kind;
        verb.vmid = 103;
        verb.node = NodeName(u"node2"_s);
        const Planner planner = [verb](const ClusterSnapshot &now) { return planVerb(verb, now); };
        QVERIFY2(planner(*lab.snapshot()).blocked(),
                 describePlanFindings(planner(*lab.snapshot())).constData());
        const Outcome outcome = outcomeOf(lab.startNow(planner));
        QVERIFY2(outcome.kind == OutcomeKind::Refused, describeLabOutcome(outcome).constData());
    }
    QVERIFY(lab.lab({u"status"_s}));
    QVERIFY2(lab.lastOutput().contains("103     running node2"), lab.lastOutput().constData());
}

void TstLabPower::aNodeThatHangsIsFenced()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    QVERIFY2(lab.lab({u"do"_s, u"hang-sshd"_s, u"node2"_s}), lab.lastOutput().constData());
    const CtlRun run = act(lab, {u"fence"_s, u"node2"_s});
    QVERIFY2(run.exit == 0, run.outputTail().constData());
    QVERIFY2(run.out.contains("Wait for node2 to rejoin"), run.out.constData());
}

void TstLabPower::aNodeThatHangsIsReset()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    QVERIFY2(lab.lab({u"do"_s, u"hang-sshd"_s, u"node2"_s}), lab.lastOutput().constData());
    const CtlRun run = act(lab, {u"power"_s, u"node2"_s, u"reset"_s});
    QVERIFY2(run.exit == 0, run.outputTail().constData());
    QVERIFY2(run.out.contains("will treat it as failed"), run.out.constData());
}

void TstLabPower::aNonMemberIsPoweredOffAndOn()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    for (const QStringList &words : {QStringList{u"node"_s, u"maintenance"_s, u"node2"_s},
                                     QStringList{u"power"_s, u"node2"_s, u"off"_s},
                                     QStringList{u"power"_s, u"node2"_s, u"cycle"_s}}) {
        const CtlRun run = act(lab, words);
        QVERIFY2(run.exit == 0, run.outputTail().constData());
    }
    QVERIFY(lab.lab({u"status"_s}) && lab.lastOutput().contains("node2   up"));
}

// The BMC works for the user but fencing fails, so rgmanager starts nothing until the user acts.
void TstLabPower::anUnfenceableNodeIsPoweredOffAndAcknowledged()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    QFile running(lab.folder() + u"/nodes/node1/etc/pve/cluster.conf"_s);
    QVERIFY(running.open(QIODevice::ReadOnly));
    QFile edited(lab.folder() + u"/edited.conf"_s);
    QVERIFY(edited.open(QIODevice::WriteOnly));
    edited.write(withFailingOutlet(running.readAll()));
    edited.close();
    const CtlRun activated = act(lab, {u"conf"_s, u"activate"_s, edited.fileName()});
    QVERIFY2(activated.exit == 0, activated.outputTail().constData());
    QVERIFY2(lab.lab({u"do"_s, u"hang"_s, u"node2"_s}), lab.lastOutput().constData());
    QVERIFY(OpenLab::within([&] {
        const auto domain = lab.machine(u"node1"_s).fenceDomain;
        return domain.known() && domain.value->victimNow == 2;
    }));
    const QStringList confirmed{u"--confirm"_s, u"node2"_s};
    const CtlRun off = act(lab, QStringList{u"power"_s, u"node2"_s, u"off"_s} + confirmed);
    QVERIFY2(off.exit == 0, off.outputTail().constData());
    QVERIFY2(off.out.contains("confirm that it is off"), off.out.constData());
    QVERIFY(lab.lab({u"status"_s}) && lab.lastOutput().contains("node2   off"));
    const CtlRun reported
        = act(lab, QStringList{u"fence"_s, u"node2"_s, u"--acknowledge"_s} + confirmed);
    QVERIFY2(reported.exit == 0, reported.outputTail().constData());
    QVERIFY(OpenLab::within([&] { // rgmanager resumes
        const auto guests = lab.machine(u"node1"_s).running;
        return guests.known() && guests.value->ids.contains(102);
    }));
}

void TstLabPower::aPowerCutIsAcknowledgedDespiteAnOldBmcReading()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.waitWithRefresh(
        [&] { return lab.machine(u"node2"_s).bmc.value(NodeName(u"node1"_s)).known(); }));
    QVERIFY2(lab.lab({u"power-cut"_s, u"--with-bmc"_s, u"node2"_s}), lab.lastOutput().constData());
    QVERIFY(lab.dropStalledConnection(u"node2"_s));
    QVERIFY(OpenLab::within([&] {
        const FenceDomain domain
            = lab.machine(u"node1"_s).fenceDomain.value.value_or(FenceDomain());
        return domain.victimNow == 2 && !lab.bmc(u"node2"_s).known();
    }));
    const Planner acknowledge = [](const ClusterSnapshot &now) {
        return planVerb({.kind = VerbKind::AckFence, .node = NodeName(u"node2"_s)}, now);
    };
    const ActionPlan plan = acknowledge(*lab.snapshot());
    QVERIFY2(!plan.blocked(), describePlanFindings(plan).constData());
    QCOMPARE(plan.confirmation.expected, u"absolutely node2"_s);
    DONE(lab.done(acknowledge));
    QVERIFY(OpenLab::within([&] {
        return lab.machine(u"node1"_s).running.value.value_or(RunningGuests()).ids.contains(102);
    }));
}

BINOME_TEST(TstLabPower)
#include "tst_labpower.moc"
