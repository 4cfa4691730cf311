// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/session/bmcaddress.h"
#include "core/stack/corosync/corosyncstart.h"
#include "core/stack/pacemaker/pacemakerdrill.h"
#include "core/stack/stacks.h"
#include "tests/testmain.h"
#include "tests/unit/pvepair.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

#define EXPLAINED(holds, words) QVERIFY2(holds, QByteArray(words).constData())

namespace
{
ClusterSnapshot withBmc(const PvePair &pair, const NodeName &of, PowerState power)
{
    ClusterSnapshot now = pair.snapshot();
    Observed<BmcState> seen;
    seen.value = BmcState{power};
    now.machines[of].bmc.insert(Observer(Workstation()), seen);
    return now;
}

ActionPlan planForNode(VerbKind kind, const NodeName &node, const ClusterSnapshot &now)
{
    Verb verb;
    verb.kind = kind;
    verb.node = node;
    return planVerb(verb, now);
}

QStringList previews(const ActionPlan &plan)
{
    QStringList lines;
    for (const Step &step : plan.steps)
        lines << step.info.preview;
    return lines;
}
} // namespace

// Power actions and reboots on a corosync 3 cluster without a configured fence device.
class TstCorosyncNode : public QObject
{
    Q_OBJECT
private slots:
    void powerActionsRequireABmc();
    void aBmcWithoutItsPasswordIsNotCalledAbsent();
    void aDrillDoesNotCallABmcWithoutItsPasswordAbsent();
    void aRedfishBmcIsNotPreviewedAsIpmi();
    void aHangingNodeIsFencedByItsBmc();
    void aNodeThatRejoinsQuicklyMayKeepItsGuests();
    void aReachableNodeIsNotPoweredOff();
    void aHungNodeIsNotPoweredOn();
    void aRebootNamesTheGuestsThatGoDown();
    void forcingQuorumRequiresThePeerOff();
};

void TstCorosyncNode::powerActionsRequireABmc()
{
    PvePair pair;
    pair.dead = pve2;
    const ActionPlan plan = planForNode(VerbKind::Fence, pve2, pair.snapshot());
    QVERIFY(plan.blocked());
    EXPLAINED(PvePair::planSummaryText(plan).contains("power.nobmc"),
              PvePair::planSummaryText(plan));
}

void TstCorosyncNode::aBmcWithoutItsPasswordIsNotCalledAbsent()
{
    const auto reportsUnqueriedBmc = [](VerbKind kind, ClusterSnapshot now) {
        now.machines[pve2].bmcEndpoint.host = u"192.0.2.12"_s;
        return PvePair::planSummaryText(planForNode(kind, pve2, now))
            .contains("The BMC of pve2 has not been queried");
    };
    PvePair pair;
    QVERIFY(reportsUnqueriedBmc(VerbKind::ShutDownNode, pair.snapshot()));
    pair.dead = pve2;
    QVERIFY(reportsUnqueriedBmc(VerbKind::Fence, pair.snapshot()));
}

void TstCorosyncNode::aDrillDoesNotCallABmcWithoutItsPasswordAbsent()
{
    ClusterSnapshot now = PvePair().snapshot();
    now.machines[pve2].bmcEndpoint.host = u"192.0.2.12"_s;
    const ActionPlan plan = planPacemakerDrill({VerbKind::DrillPowerLoss, pve2}, now);
    EXPLAINED(PvePair::planSummaryText(plan).contains("The BMC of pve2 has not been queried"),
              PvePair::planSummaryText(plan));
}

void TstCorosyncNode::aRedfishBmcIsNotPreviewedAsIpmi()
{
    PvePair pair;
    pair.dead = pve2;
    ClusterSnapshot now = withBmc(pair, pve2, PowerState::On);
    now.machines[pve2].bmcEndpoint = bmcEndpointOf(u"redfish://oper@192.0.2.12"_s);
    QCOMPARE(previews(planForNode(VerbKind::Fence, pve2, now)).mid(0, 2),
             QStringList({u"redfish power off"_s, u"redfish power on"_s}));
}

void TstCorosyncNode::aHangingNodeIsFencedByItsBmc()
{
    PvePair pair;
    pair.dead = pve2;
    const ActionPlan plan = planForNode(VerbKind::Fence, pve2, withBmc(pair, pve2, PowerState::On));
    EXPLAINED(!plan.blocked(), PvePair::planSummaryText(plan));
    QCOMPARE(previews(plan),
             QStringList({u"ipmi chassis power off"_s, u"ipmi chassis power on"_s,
                          previewOf(startCorosyncCommand())}));
    QCOMPARE(plan.confirmation.expected, u"pve2"_s);
    EXPLAINED(PvePair::planSummaryText(plan).contains("guests.stop"),
              PvePair::planSummaryText(plan));
}

void TstCorosyncNode::aNodeThatRejoinsQuicklyMayKeepItsGuests()
{
    PvePair pair;
    pair.dead = pve2;
    const ClusterSnapshot now = withBmc(pair, pve2, PowerState::On);
    for (const VerbKind kind : {VerbKind::Fence, VerbKind::PowerCycle, VerbKind::PowerReset}) {
        const ActionPlan plan = planForNode(kind, pve2, now);
        QCOMPARE(plan.changes.guests.value(101).kind, GuestChangeKind::Restarts);
        QCOMPARE(plan.changes.guests.value(101).to, NodeName());
        EXPLAINED(PvePair::planSummaryText(plan).contains("restart on pve2 instead"),
                  PvePair::planSummaryText(plan));
        EXPLAINED(PvePair::planSummaryText(plan).contains("restart on either node"),
                  PvePair::planSummaryText(plan));
    }
    const ActionPlan off = planForNode(VerbKind::PowerOff, pve2, now);
    QCOMPARE(off.changes.guests.value(101).to, pve1);
    EXPLAINED(!PvePair::planSummaryText(off).contains("guests.kept"),
              PvePair::planSummaryText(off));
}

void TstCorosyncNode::aReachableNodeIsNotPoweredOff()
{
    const ClusterSnapshot now = withBmc(PvePair(), pve2, PowerState::On);
    for (const VerbKind kind : {VerbKind::PowerOff, VerbKind::PowerCycle, VerbKind::PowerReset}) {
        const ActionPlan plan = planForNode(kind, pve2, now);
        EXPLAINED(PvePair::planSummaryText(plan).contains("power.answers"),
                  PvePair::planSummaryText(plan));
        QVERIFY(plan.blocked() && plan.steps.empty());
    }
}

void TstCorosyncNode::aHungNodeIsNotPoweredOn()
{
    PvePair pair;
    pair.dead = pve2;
    QVERIFY(planForNode(VerbKind::PowerOn, pve2, withBmc(pair, pve2, PowerState::On)).blocked());
    const ActionPlan plan
        = planForNode(VerbKind::PowerOn, pve2, withBmc(pair, pve2, PowerState::Off));
    EXPLAINED(!plan.blocked(), PvePair::planSummaryText(plan));
}

// Proxmox VE freezes the guests: they restart with their node and do not fail over.
void TstCorosyncNode::aRebootNamesTheGuestsThatGoDown()
{
    const ActionPlan plan = planForNode(VerbKind::RebootNode, pve2, PvePair().snapshot());
    EXPLAINED(!plan.blocked(), PvePair::planSummaryText(plan));
    EXPLAINED(PvePair::planSummaryText(plan).contains("remain stopped until pve2 rejoins"),
              PvePair::planSummaryText(plan));
    EXPLAINED(PvePair::planSummaryText(plan).contains("rejoins: 101"),
              PvePair::planSummaryText(plan));
    QCOMPARE(plan.steps.front().info.preview, u"shutdown -r now"_s);
}

void TstCorosyncNode::forcingQuorumRequiresThePeerOff()
{
    PvePair pair;
    pair.dead = pve2;
    pair.thirdVote = "A,NV,NMW";
    pair.haIsOld = true;
    QVERIFY(planForNode(VerbKind::LowerVotes, pve1, withBmc(pair, pve2, PowerState::On)).blocked());
    const ActionPlan plan
        = planForNode(VerbKind::LowerVotes, pve1, withBmc(pair, pve2, PowerState::Off));
    EXPLAINED(!plan.blocked(), PvePair::planSummaryText(plan));
    QCOMPARE(
        previews(plan),
        QStringList({u"ipmi chassis power status"_s, u"systemctl stop corosync-qdevice"_s,
                     u"corosync-cmapctl -s quorum.device.votes u32 0"_s, u"pvecm expected 1"_s}));
    QCOMPARE(plan.needs, UserRole::Administrator);
}

BINOME_TEST(TstCorosyncNode)
#include "tst_corosyncnode.moc"
