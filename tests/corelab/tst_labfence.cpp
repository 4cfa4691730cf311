// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/engine/actionrunner.h"
#include "core/action/guest/guestverbs.h"
#include "core/action/steps/guestplan.h"
#include "core/stack/pve3/haplan.h"
#include "tests/corelab/ctlrun.h"
#include "tests/corelab/openlab.h"
#include "tests/testmain.h"

#include <QJsonArray>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

// Tests fencing and power control on the simulated cluster, with a real IPMI session.
class TstLabFence : public QObject
{
    Q_OBJECT
private slots:
    void fencedNodeLeavesAndComesBack();
    void fencedNodeStaysOffUntilPoweredOn();
    void fencingFailsWithADeadBmcAndTheNodeStaysUp();
    void fencingThatLosesQuorumIsRefused();
    void poweringOffAMemberIsRefused();
    void powerStateIsReadOverBothPaths();

private:
    // Runs the action in the open session, which already knows which machines are unreachable.
    // Returns an empty string if it succeeded and was verified.
    static QString runVerbInSession(OpenLab &lab, VerbKind kind, int vmid);
};

QString TstLabFence::runVerbInSession(OpenLab &lab, VerbKind kind, int vmid)
{
    Verb verb;
    verb.kind = kind;
    verb.vmid = vmid;
    const bool ofGuest = kind == VerbKind::StartGuest || kind == VerbKind::ShutdownGuest;
    const Planner planner = [=](const ClusterSnapshot &now) {
        return ofGuest ? planGuest(verb, now) : planService(verb, now);
    };
    const Outcome outcome = lab.done(planner);
    if (outcome.kind == OutcomeKind::Done)
        return {};
    return outcome.error ? logText(outcome.error->what) : u"not done"_s;
}

void TstLabFence::fencedNodeLeavesAndComesBack()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    const CtlRun run = act(lab, {u"fence"_s, u"node2"_s});
    QVERIFY2(run.exit == 0, run.outputTail().constData());
    QVERIFY(run.out.contains("Wait for node2 to rejoin"));
}

void TstLabFence::fencedNodeStaysOffUntilPoweredOn()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY2(lab.lab({u"set"_s, u"fence-action"_s, u"off"_s}), lab.lastOutput().constData());
    QVERIFY2(lab.lab({u"do"_s, u"service-disable"_s, u"102"_s}), lab.lastOutput().constData());
    const CtlRun fenced = act(lab, {u"fence"_s, u"node1"_s});
    QVERIFY2(fenced.exit == 0, fenced.outputTail().constData());
    QVERIFY(fenced.out.contains("Check via its BMC that node1 is powered off"));
    // Meanwhile the other node's guests can still be managed, with or without HA.
    QVERIFY(OpenLab::within([&] { return !confirmedOffNodes(*lab.snapshot()).isEmpty(); }));
    QCOMPARE(runVerbInSession(lab, VerbKind::ShutdownGuest, 103), QString());
    QCOMPARE(runVerbInSession(lab, VerbKind::StartGuest, 103), QString());
    QCOMPARE(runVerbInSession(lab, VerbKind::EnableService, 102), QString());
    const CtlRun on = act(lab, {u"power"_s, u"node1"_s, u"on"_s});
    QVERIFY2(on.exit == 0, on.outputTail().constData());
}

void TstLabFence::fencingFailsWithADeadBmcAndTheNodeStaysUp()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    QVERIFY2(lab.lab({u"do"_s, u"bmc-cut"_s, u"node2"_s}), lab.lastOutput().constData());
    const CtlRun run = act(lab, {u"fence"_s, u"node2"_s});
    QVERIFY2(run.exit == 1, run.outputTail().constData());
    QVERIFY2(run.err.contains("fence node2 failed"), run.err.constData());
}

void TstLabFence::fencingThatLosesQuorumIsRefused()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled()); // call before the fault, because it waits for unreachable machines
    QVERIFY2(lab.lab({u"do"_s, u"power-cut"_s, u"quorum"_s}), lab.lastOutput().constData());
    QVERIFY(OpenLab::within([&] {
        const auto &quorum = lab.machine(u"node1"_s).quorum;
        return quorum.value && quorum.value->totalVotes == 2;
    }));
    const CtlRun run = act(lab, {u"fence"_s, u"node2"_s});
    QVERIFY2(run.exit == 77, run.outputTail().constData());
    QVERIFY2(run.out.contains("would lose quorum"), run.out.constData());
}

void TstLabFence::poweringOffAMemberIsRefused()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    const CtlRun run = act(lab, {u"power"_s, u"node2"_s, u"off"_s});
    QVERIFY2(run.exit == 77, run.outputTail().constData());
    QVERIFY2(run.out.contains("node2 is a cluster member"), run.out.constData());
}

void TstLabFence::powerStateIsReadOverBothPaths()
{
    OpenLab lab;
    QVERIFY2(lab.started(), lab.lastOutput().constData());
    const QStringList status{u"power"_s, lab.folder() + u"/profile.json"_s, u"node2"_s,
                             u"status"_s};
    const CtlRun both = ctl(status + QStringList{u"--lang"_s, u"en"_s});
    QVERIFY2(both.exit == 0, both.outputTail().constData());
    QCOMPARE(both.out, QByteArray("this computer: power on\nnode1: power on\n"));
    QVERIFY2(lab.lab({u"do"_s, u"bmc-password"_s, u"node2"_s, u"other"_s}),
             lab.lastOutput().constData());
    const CtlRun refused = ctl(status + QStringList{u"--json"_s});
    QVERIFY2(refused.exit == 77, refused.outputTail().constData());
    QVERIFY2(lab.lab({u"do"_s, u"bmc-cut"_s, u"node2"_s}), lab.lastOutput().constData());
    const CtlRun dead = ctl(status + QStringList{u"--json"_s});
    QVERIFY2(dead.exit == 69, dead.outputTail().constData());
    const QJsonArray views = dead.json()[u"power"_s].toArray();
    QCOMPARE(views.size(), 2);
    for (const QJsonValue view : views) {
        QVERIFY(view[u"value"_s].isNull());
        QVERIFY(view[u"error"_s].isObject());
    }
}

BINOME_TEST(TstLabFence)
#include "tst_labfence.moc"
