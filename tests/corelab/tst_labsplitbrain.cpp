// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/drbd/drbdpair.h"
#include "core/action/splitbrain/repairplan.h"
#include "core/action/splitbrain/restoreplan.h"
#include "core/model/health/repairnotices.h"
#include "core/model/health/savedcopies.h"
#include "core/model/health/verifyrun.h"
#include "tests/corelab/splitlab.h"
#include "tests/testmain.h"

#include <QFile>
#include <QFileInfo>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{

Verb verb(VerbKind kind, const NodeName &node)
{
    Verb userRequest;
    userRequest.kind = kind;
    userRequest.node = node;
    userRequest.resource = r1;
    return userRequest;
}
} // namespace

// Tests the DRBD actions and the split-brain assistant through a real sshd on the simulated
// cluster. The lab, not the nodes, reports which data was lost and which was kept.
class TstLabSplitBrain : public QObject
{
    Q_OBJECT
private slots:
    void eachResourceIsRepairedFromItsOwnSide();
    void aVictimsGuestStaysStoppedUntilRestored();
    void thePolicyCannotOverwriteASecondaryThatIsKept();
    void aLinkCutDuringTheResyncIsWaitedFor();
    void verificationFindsDifferencesAndRepairResyncsThem();

private:
    static Planner drbd(const Verb &userRequest)
    {
        return [userRequest](const ClusterSnapshot &now) { return planDrbd(userRequest, now); };
    }
};

void TstLabSplitBrain::eachResourceIsRepairedFromItsOwnSide()
{
    SplitLab lab;
    QVERIFY2(lab.upWithoutWrites(), lab.lastOutput().constData());
    QVERIFY(lab.lab({u"do"_s, u"split-brain"_s, u"r1"_s, u"40960"_s, u"8192"_s}));
    QVERIFY(lab.lab({u"do"_s, u"split-brain"_s, u"r2"_s, u"4096"_s, u"20480"_s}));
    const auto first = lab.waitForSplitBrain(r1);
    const auto second = lab.waitForSplitBrain(r2);
    QVERIFY(first && second);
    QVERIFY(!first->proposed && !second->proposed); // both sides wrote
    QVERIFY(planRepair({r1, node2, {}, {}}, *lab.snapshot()).blocked());
    QCOMPARE(first->sides[1].lost, std::optional(fromKiB(8192)));
    // The two volumes fit on the data partition, but not on the root file system.
    QVERIFY(OpenLab::within([&] { return lab.machine(u"node2"_s).fileSystems.value.has_value(); }));
    const auto savingTo = [&](const QString &folder) {
        return planRepair({.resource = r1, .victim = node2, .folder = folder}, *lab.snapshot());
    };
    QVERIFY(!savingTo(lab.copyFolder()).blocked());
    QVERIFY(describePlanFindings(savingTo(lab.folder() + u"/nodes/node2/root"_s))
                .contains("Not enough space"));
    const QJsonArray kept1 = lab.marks(r1, node1);
    const QJsonArray kept2 = lab.marks(r2, node2);
    QVERIFY(!kept1.isEmpty() && lab.marks(r1, node2) != kept1);
    const ActionPlan plan = planRepair(discardRequest(r1, node2), *lab.snapshot());
    QVERIFY2(!plan.blocked(), describePlanFindings(plan).constData());
    DONE(lab.done(SplitLab::repair(discardRequest(r1, node2))));
    DONE(lab.done(SplitLab::repair(discardRequest(r2, node1))));
    QVERIFY2(lab.isFullyRepaired(r1) && lab.isFullyRepaired(r2), lab.lastOutput().constData());
    QCOMPARE(lab.marks(r1, node1), kept1);
    QCOMPARE(lab.marks(r1, node2), kept1);
    QCOMPARE(lab.marks(r2, node2), kept2);
    QCOMPARE(lab.marks(r2, node1), kept2);
}

void TstLabSplitBrain::aVictimsGuestStaysStoppedUntilRestored()
{
    SplitLab lab;
    QVERIFY2(lab.upWithoutWrites() && lab.splitUnderGuest103(), lab.lastOutput().constData());
    QVERIFY(planRepair({.resource = r2, .victim = node2}, *lab.snapshot()).blocked()); // no folder
    const QJsonArray kept = lab.marks(r2, node1);
    const QString newest = lab.markOf103(node2);
    DONE(lab.done(SplitLab::repair({.resource = r2,
                                    .victim = node2,
                                    .folder = lab.copyFolder(),
                                    .giveUp = {u"drbd2vg/vm-102-disk-1"_s}})));
    QVERIFY2(lab.isFullyRepaired(r2), lab.lastOutput().constData());
    QCOMPARE(lab.marks(r2, node1), kept);
    QCOMPARE(lab.marks(r2, node2), kept);
    QVERIFY(lab.runs(102, node2) && !lab.runs(103, node2));

    const QList<SavedVersion> versions = savedVersions(*lab.snapshot());
    QCOMPARE(versions.size(), 1);
    QVERIFY2(versions.first().isRecommended(), qPrintable(logText(versions.first().objection)));
    const QFileInfo copy(versions.first().volumes().first().file);
    QVERIFY(copy.exists() && !(copy.permissions() & (QFile::ReadGroup | QFile::ReadOther)));

    DONE(lab.done(
        [](const ClusterSnapshot &now) { return planRestore({.owner = {.guest = 103}}, now); }));
    QCOMPARE(lab.markOf103(node1), newest);
    QCOMPARE(lab.markOf103(node2), newest);
    QVERIFY(lab.runs(103, node2));
    QVERIFY(repairNotices(*lab.snapshot()).isEmpty());
}

// With two Secondaries, discard-zero-changes would make the unwritten node1 the target.
void TstLabSplitBrain::thePolicyCannotOverwriteASecondaryThatIsKept()
{
    SplitLab lab;
    QVERIFY2(lab.upWithoutWrites() && lab.event(u"set resync-rate 1048576"_s),
             lab.lastOutput().constData());
    QVERIFY(lab.split(r2, 0, 4096) && lab.waitForSplitBrain(r2));
    QVERIFY(OpenLab::waitForLabState([&] { return lab.event(u"drbd-secondary node1 r2"_s); }));
    QVERIFY(OpenLab::within([&] {
        const auto side = worstVolumeOn(*lab.snapshot(), node1, r2);
        return side && side->role == Role::Secondary;
    }));
    const QJsonArray kept = lab.marks(r2, node1);
    DONE(lab.done(SplitLab::repair(discardRequest(r2, node2))));
    for (const NodeName &node : {node1, node2})
        QCOMPARE(lab.marks(r2, node).first()[u"mark"_s], kept.first()[u"mark"_s]);
}

void TstLabSplitBrain::aLinkCutDuringTheResyncIsWaitedFor()
{
    SplitLab lab;
    QVERIFY2(lab.upWithoutWrites(), lab.lastOutput().constData());
    QVERIFY(lab.lab({u"do"_s, u"split-brain"_s, u"r1"_s, u"8192000"_s, u"8192000"_s}));
    QVERIFY(lab.waitForSplitBrain(r1));
    const ActionRunPtr run = lab.startAction(SplitLab::repair(discardRequest(r1, node2)));
    QVERIFY(OpenLab::within([&] {
        return run->outcome() || lab.replication(u"node2"_s) == DrbdConnection::SyncTarget;
    }));
    if (run->outcome())
        DONE(*run->outcome()); // reports why it ended early
    QVERIFY(lab.lab({u"cut"_s, u"drbd"_s}));
    QVERIFY(OpenLab::within(
        [&] { return lab.replication(u"node2"_s) == DrbdConnection::WFConnection; }));
    QVERIFY(!run->outcome());
    // Nothing can be undone from here on. The user can only stop waiting for the resync.
    QVERIFY(!run->cancellable() || run->plan().isMonitoringStep(run->step()));
    QVERIFY(lab.lab({u"do"_s, u"set"_s, u"resync-rate"_s, u"1048576"_s}));
    QVERIFY(lab.lab({u"heal"_s, u"drbd"_s}));
    QVERIFY(OpenLab::within([&] { return run->outcome().has_value(); }));
    DONE(*run->outcome());
    QVERIFY2(lab.isFullyRepaired(r1), lab.lastOutput().constData());
}

void TstLabSplitBrain::verificationFindsDifferencesAndRepairResyncsThem()
{
    SplitLab lab;
    QVERIFY2(lab.upWithoutWrites(), lab.lastOutput().constData());
    QVERIFY(lab.lab({u"do"_s, u"set"_s, u"resync-rate"_s, u"4194304"_s}));
    QVERIFY(lab.lab({u"do"_s, u"drbd-hidden"_s, u"r1"_s, u"128"_s}));
    DONE(lab.done(drbd(verb(VerbKind::Verify, node1))));
    const VerifyHistory found = verifyHistory(*lab.snapshot(), r1, 1);
    QVERIFY(found.last);
    QCOMPARE(sizeOf(found.last->ranges), fromKiB(128));
    // Blocked because both sides are Primary.
    QVERIFY(planDrbd(verb(VerbKind::Repair, node2), *lab.snapshot()).blocked());
    DONE(lab.done(drbd(verb(VerbKind::Secondary, node2))));
    DONE(lab.done(drbd(verb(VerbKind::Repair, node2))));
    DONE(lab.done(drbd(verb(VerbKind::Primary, node2))));
    QVERIFY2(lab.isFullyRepaired(r1), lab.lastOutput().constData());
}

BINOME_TEST(TstLabSplitBrain)
#include "tst_labsplitbrain.moc"
