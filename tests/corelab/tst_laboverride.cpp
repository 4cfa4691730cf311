// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/stack/pve3/powerplan.h"
#include "tests/corelab/ctlrun.h"
#include "tests/corelab/midway.h"
#include "tests/testmain.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

// Tests the manual overrides of the cluster's decisions, on the simulated cluster.
class TstLabOverride : public QObject
{
    Q_OBJECT
private slots:
    void aFenceThatFailsIsAcknowledged();
    void inquorateNodeResumesOnceItsHungPeerIsOff();
};

void TstLabOverride::aFenceThatFailsIsAcknowledged()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    const CtlRun early = act(lab, {u"fence"_s, u"node2"_s, u"--acknowledge"_s});
    QVERIFY2(early.exit == 77, early.outputTail().constData());
    QVERIFY2(early.out.contains("there is nothing to confirm"), early.out.constData());
    // The BMC loses power too, so fenced retries forever.
    QVERIFY2(lab.lab({u"power-cut"_s, u"node2"_s, u"--with-bmc"_s}), lab.lastOutput().constData());
    QVERIFY(OpenLab::within([&] {
        const auto domain = lab.machine(u"node1"_s).fenceDomain;
        return domain.known() && domain.value->victimNow == 2;
    }));
    const CtlRun run = act(
        lab, {u"fence"_s, u"node2"_s, u"--acknowledge"_s, u"--confirm"_s, u"absolutely node2"_s});
    QVERIFY2(run.exit == 0, run.outputTail().constData());
    QVERIFY2(run.out.contains("only if you have verified that it is powered off"),
             run.out.constData());
    QVERIFY(OpenLab::within([&] { // rgmanager resumes
        const auto running = lab.machine(u"node1"_s).running;
        return running.known() && running.value->ids.contains(102);
    }));
    QVERIFY(OpenLab::within([&] { // may be reported after the guests
        const auto domain = lab.machine(u"node1"_s).fenceDomain;
        return domain.known() && domain.value->victimNow == 0;
    }));
}

void TstLabOverride::inquorateNodeResumesOnceItsHungPeerIsOff()
{
    OpenLab lab;
    QVERIFY2(lab.up(), lab.lastOutput().constData());
    QVERIFY(lab.settled());
    const CtlRun early = act(lab, {u"node"_s, u"quorum-alone"_s, u"node1"_s});
    QVERIFY2(early.exit == 77, early.outputTail().constData());
    QVERIFY2(early.out.contains("node1 already has quorum"), early.out.constData());
    QVERIFY2(lab.lab({u"power-cut"_s, u"quorum"_s}), lab.lastOutput().constData());
    QVERIFY2(lab.lab({u"do"_s, u"hang"_s, u"node2"_s}), lab.lastOutput().constData());
    QVERIFY(OpenLab::within([&] {
        const auto quorum = lab.machine(u"node1"_s).quorum;
        return quorum.known() && !quorum.value->quorate;
    }));
    Verb off;
    off.kind = VerbKind::PowerOff;
    off.node = NodeName(u"node2"_s);
    const Planner planner = [off](const ClusterSnapshot &now) { return planPower(off, now); };
    DONE(lab.done(planner));
    const CtlRun run
        = act(lab, {u"node"_s, u"quorum-alone"_s, u"node1"_s, u"--confirm"_s, u"node1"_s});
    QVERIFY2(run.exit == 0, run.outputTail().constData());
    QVERIFY2(run.out.contains("Verify that node2 is powered off"), run.out.constData());
    QVERIFY2(run.out.contains("pvecm expected 1"), run.out.constData());
    QVERIFY(OpenLab::within([&] {
        const auto quorum = lab.machine(u"node1"_s).quorum;
        return quorum.known() && quorum.value->quorate;
    }));
}

BINOME_TEST(TstLabOverride)
#include "tst_laboverride.moc"
