// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/steps/guestplan.h"
#include "core/model/health/health.h"
#include "core/model/health/statusfindings.h"
#include "core/model/prediction/clusterkind.h"
#include "core/parse/pacemaker.h"
#include "core/stack/stacks.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/pacemakerpair.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
const NodeName n1(u"n1"_s);
const NodeName n2(u"n2"_s);
const int guest100 = idFromGuestName(u"vm-100"_s);

QByteArray goldenText(const QString &file)
{
    QFile opened(Testing::source(QStringLiteral("tests/golden/") + file));
    return opened.open(QIODevice::ReadOnly) ? opened.readAll() : QByteArray();
}

// Both nodes report the output captured from real nodes in the given state.
ClusterSnapshot pair(const QString &state)
{
    ClusterSnapshot snap;
    QList<Patch> patches;
    for (const NodeName &name : {n1, n2}) {
        Machine machine;
        machine.name = name;
        machine.contact.state = ContactState::Connected;
        snap.machines.insert(name, machine);
        patches << Patch{name, Observer(name), {ProvidersFact{{u"corosync"_s, u"pacemaker"_s}}}};
        const auto inform = [&](const QString &probe, const QByteArray &text) {
            ProbeResult result = answer(probe, text);
            result.machine = name;
            patches << probeOf(probe)->read(result);
        };
        inform(u"corosync-quorum"_s, goldenText(u"corosync-quorum/3.1/healthy.in"_s));
        inform(
            u"corosync-conf"_s,
            "totem {\n cluster_name: pair\n token: 3000\n}\nnodelist {\n node {\n  name: n1\n }\n "
            "node {\n  name: n2\n }\n}\n");
        inform(u"pacemaker-fencer"_s, PacemakerPair::captured(name.text() + u".fencer"_s));
        inform(u"crm-mon"_s, goldenText(u"crm-mon/"_s + state + u".in"_s));
    }
    return withDetectedStack(applied(snap, patches));
}

VerdictState fencingVerdictInState(const QString &state)
{
    const ClusterSnapshot now = pair(state);
    return kindOf(now).fencing(n2, false, n1, now).state;
}
} // namespace

// A corosync and Pacemaker pair, from captured probe output to snapshots and plans.
class TstPacemaker : public QObject
{
    Q_OBJECT
private slots:
    void everyVerbIsPlannedOrRefused();
    void resourcesAreGuestsWithTheirNames();
    void aNodeThatCannotBeFencedIsReported();
    void aBannedGuestStaysDown();
    void aBanCanBeRemoved();
    void aStoppedPacemakerIsNotAnEmptyCluster();
    void guestsOfAnUnreachableNodeAreNotShownRunning();
    void aMoveRemovesItsConstraint();
    void anUnmanagedResourceCanBeManagedAgain();
    void aBlockedGuestCanBeCleanedUp();
    void clusterMaintenanceModeIsSetAndCleared();
    void eachMaintenanceOfANodeCanBeEnded();
    void aNodeWhosePacemakerIsStoppedCanJoin();
    void aFenceRequiresWorkingFencing();
    void aPendingFenceIsReported();
    void anInquorateNodeIsToleratedOnlyAfterAFence();
    void confirmingAFenceRequiresTheNodeOff();
};

void TstPacemaker::resourcesAreGuestsWithTheirNames()
{
    const ClusterSnapshot now = pair(u"2.1/healthy"_s);
    const std::optional<GuestView> guest = guestWithId(guest100, now);
    QVERIFY(guest);
    QCOMPARE(guestName(*guest), u"vm-100"_s);
    QCOMPARE(guest->hosts, QList<NodeName>{n1});
    QCOMPARE(guestsOf(now).size(), 2); // fence devices are not guests
    QCOMPARE(healthOf(now).service.state, VerdictState::Ok);
    QCOMPARE(stateOf(now.machines[n1], now), VerdictState::Ok);
    QVERIFY(!urgentProblem(now, QDateTime::currentDateTimeUtc()));
}

void TstPacemaker::aNodeThatCannotBeFencedIsReported()
{
    QCOMPARE(fencingVerdictInState(u"2.1/healthy"_s), VerdictState::Ok);
    QCOMPARE(fencingVerdictInState(u"2.1/fencing_path_broken"_s), VerdictState::Warning);
    const ClusterSnapshot standby = pair(u"2.1/node_standby"_s); // n2 and its fence device stop
    QCOMPARE(kindOf(standby).fencing(n1, false, n2, standby).state, VerdictState::Ok);
}

void TstPacemaker::aBannedGuestStaysDown()
{
    const ClusterSnapshot now = pair(u"2.1/guest_banned"_s);
    const std::optional<GuestView> guest = guestWithId(guest100, now);
    QVERIFY(guest);
    QCOMPARE(kindOf(now).recovery(*guest, n1, now).fate, Fate::StaysDown);
    const Health health = healthOf(now);
    QVERIFY(std::ranges::any_of(statusFindingsOf(health, now),
                                [](const Finding &one) { return one.id == u"pacemaker.ban"; }));
}

void TstPacemaker::aBanCanBeRemoved()
{
    Verb verb;
    verb.kind = VerbKind::ClearBans;
    verb.vmid = guest100;
    QVERIFY(planVerb(verb, pair(u"2.1/healthy"_s)).blocked());
    const ClusterSnapshot banned = pair(u"2.1/guest_banned"_s);
    QCOMPARE(planVerb(verb, banned).steps.front().info.preview,
             u"crm_resource --resource vm-100 --clear"_s);
    for (const Finding &finding : statusFindingsOf(banned)) // the guest's menu offers the fix
        QCOMPARE(finding.guest, finding.id == u"pacemaker.ban" ? guest100 : 0);
}

void TstPacemaker::aStoppedPacemakerIsNotAnEmptyCluster()
{
    const ClusterSnapshot now = pair(u"2.1/not_running"_s);
    QVERIFY(now.machines[n1].ha.error && !now.machines[n1].ha.value);
    QVERIFY(healthOf(now).service.state != VerdictState::Ok);
}

// Pacemaker keeps reporting "Started n1" until it has detected the failure and fenced n1.
void TstPacemaker::guestsOfAnUnreachableNodeAreNotShownRunning()
{
    ClusterSnapshot now = pair(u"2.1/healthy"_s);
    now.machines[n1].contact.state = ContactState::Silent;
    const std::optional<GuestView> guest = guestWithId(guest100, now);
    QVERIFY(guest && guest->hosts.isEmpty());
    QVERIFY(healthOf(now).service.state != VerdictState::Ok);
}

void TstPacemaker::anUnmanagedResourceCanBeManagedAgain()
{
    ClusterSnapshot snap = pair(u"2.1/healthy"_s);
    Verb verb;
    verb.vmid = guest100;
    verb.kind = VerbKind::ThawService;
    QVERIFY(planVerb(verb, snap).blocked()); // already in that state
    verb.kind = VerbKind::FreezeService;
    QVERIFY(planVerb(verb, snap).steps.front().info.preview.endsWith(u"--parameter-value false"_s));
    for (Machine &node : snap.machines)
        for (PacemakerResource &resource : node.pacemaker.value->resources)
            resource.managed = false;
    QVERIFY(planVerb(verb, snap).blocked());
    verb.kind = VerbKind::ThawService;
    QVERIFY(planVerb(verb, snap).steps.front().info.preview.contains(u"--delete-parameter"));
}

// Pacemaker also reports a blocked resource as unmanaged.
void TstPacemaker::aBlockedGuestCanBeCleanedUp()
{
    const ClusterSnapshot now = pair(u"3.0/guest_blocked"_s);
    const QList<Finding> findings = statusFindingsOf(now);
    const auto failed = std::find_if(findings.cbegin(), findings.cend(), [](const Finding &one) {
        return one.id == u"pacemaker.failed";
    });
    QVERIFY(failed != findings.cend() && failed->guest == guest100);
    Verb verb;
    verb.kind = VerbKind::RecoverService;
    verb.vmid = guest100;
    QCOMPARE(planVerb(verb, now).steps.front().info.preview,
             u"crm_resource --resource vm-100 --cleanup"_s);
    verb.kind = VerbKind::Migrate;
    QVERIFY(planVerb(verb, now).blocked());
}

void TstPacemaker::clusterMaintenanceModeIsSetAndCleared()
{
    const ClusterSnapshot armed = pair(u"2.1/healthy"_s);
    const ClusterSnapshot disarmed = pair(u"2.1/cluster_maintenance"_s);
    Verb verb;
    verb.node = n1;
    verb.kind = VerbKind::DisarmHa;
    QCOMPARE(planVerb(verb, armed).steps.front().info.preview,
             u"crm_attribute --type crm_config --name maintenance-mode --update true"_s);
    QCOMPARE(rendered(planVerb(verb, armed).title), u"Enter maintenance mode"_s);
    QVERIFY(planVerb(verb, disarmed).blocked());
    QCOMPARE(rendered(planVerb(verb, disarmed).findings.front().text),
             u"Maintenance mode: resources will not fail over"_s);
    verb.kind = VerbKind::ArmHa;
    QVERIFY(planVerb(verb, armed).blocked());
    QCOMPARE(planVerb(verb, disarmed).steps.front().info.preview,
             u"crm_attribute --type crm_config --name maintenance-mode --delete"_s);
    ClusterSnapshot lost = disarmed; // n2 has died meanwhile
    for (PacemakerNode &node : lost.machines[n1].pacemaker.value->nodes)
        node.unclean = node.name == n2;
    QCOMPARE(planVerb(verb, lost).findings.front().id, u"fencing.waits"_s);

    Verb move; // Pacemaker would record the request and do nothing
    move.kind = VerbKind::Migrate;
    move.vmid = guest100;
    QCOMPARE(planVerb(move, disarmed).findings.front().id, u"service.disarmed"_s);
    QCOMPARE(kindOf(disarmed).fencing(n2, false, n1, disarmed).state, VerdictState::Warning);
}

void TstPacemaker::eachMaintenanceOfANodeCanBeEnded()
{
    Verb verb;
    verb.node = n2;
    verb.kind = VerbKind::EndMaintenance;
    QVERIFY(planVerb(verb, pair(u"2.1/healthy"_s)).blocked());
    QCOMPARE(planVerb(verb, pair(u"2.1/node_standby"_s)).steps.front().info.preview,
             u"crm_standby --node n2 --delete"_s);
    QCOMPARE(planVerb(verb, pair(u"2.1/node_maintenance"_s)).steps.front().info.preview,
             u"crm_attribute --node n2 --delete --name maintenance"_s);
}

void TstPacemaker::aNodeWhosePacemakerIsStoppedCanJoin()
{
    Verb verb;
    verb.node = n2;
    verb.kind = VerbKind::JoinCluster;
    ClusterSnapshot snap = pair(u"2.1/healthy"_s);
    QVERIFY(planVerb(verb, snap).blocked());
    snap.machines[n2].pacemaker.value->answer.code = 102;
    QVERIFY(!planVerb(verb, snap).blocked());
    verb.kind = VerbKind::LeaveCluster;
    QVERIFY(planVerb(verb, snap).blocked());
}

void TstPacemaker::aMoveRemovesItsConstraint()
{
    Verb verb;
    verb.kind = VerbKind::Migrate;
    verb.vmid = guest100;
    const ActionPlan plan = planVerb(verb, pair(u"2.1/healthy"_s));
    QVERIFY(!plan.blocked());
    QCOMPARE(plan.steps.size(), 2U);
    QCOMPARE(plan.steps[0].info.preview, u"crm_resource --resource vm-100 --move --node n2"_s);
    QVERIFY(plan.steps[1].info.preview.contains(u"--clear"_s));
}

void TstPacemaker::aPendingFenceIsReported()
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const auto lost = [&](const QString &state) {
        ClusterSnapshot snap = pair(state);
        snap.machines[n2].contact = {ContactState::Lost, now.addSecs(-9)};
        for (PacemakerNode &node : snap.machines[n1].pacemaker.value->nodes)
            node.unclean = node.name == n2;
        return urgentProblem(snap, now);
    };
    const auto fenced = lost(u"2.1/healthy"_s);
    QVERIFY(fenced);
    QCOMPARE(fenced->kind, ProblemKind::Fencing);
    const auto stuck = lost(u"2.1/fencing_path_broken"_s);
    QVERIFY(stuck);
    QCOMPARE(stuck->kind, ProblemKind::FencingFails);
    QCOMPARE(stuck->remedy, VerbKind::AckFence);
    QVERIFY2(logText(fenced->summary).contains(u"1 resource down"_s),
             qPrintable(logText(fenced->summary)));
    QVERIFY2(logText(stuck->summary).contains(u"1 resource down"_s),
             qPrintable(logText(stuck->summary)));
}

// A fenced node is just rebooting. Without fencing it is isolated, possibly for a long time.
void TstPacemaker::anInquorateNodeIsToleratedOnlyAfterAFence()
{
    const auto service = [](const QString &state) {
        ClusterSnapshot snap = pair(state);
        snap.machines[n2].quorum.value->quorate = false;
        snap.machines[n2].quorum.value->totalVotes = 1;
        for (Member &member : *snap.machines[n1].members.value)
            member.state = member.name == n2 ? MemberState::Dead : member.state;
        return healthOf(snap).service.state;
    };
    QVERIFY(service(u"2.1/healthy"_s) != VerdictState::Bad);
    QCOMPARE(service(u"2.1/fencing_path_broken"_s), VerdictState::Bad);
}

// Confirming that a live node is off would make its guests run twice.
void TstPacemaker::confirmingAFenceRequiresTheNodeOff()
{
    Verb verb;
    verb.kind = VerbKind::AckFence;
    verb.node = n2;
    ClusterSnapshot snap = pair(u"2.1/healthy"_s);
    QVERIFY(planVerb(verb, snap).blocked()); // no fence is pending
    snap.machines[n2].contact.state = ContactState::Lost;
    for (PacemakerNode &node : snap.machines[n1].pacemaker.value->nodes)
        node.unclean = node.name == n2;
    const auto withPower = [&snap](PowerState power) {
        Observed<BmcState> seen;
        seen.value = BmcState{power};
        snap.machines[n2].bmc.insert(Observer(Workstation()), seen);
        return snap;
    };
    QCOMPARE(planVerb(verb, snap).confirmation.expected,
             u"absolutely n2"_s); // confirmed by the user
    QVERIFY(planVerb(verb, withPower(PowerState::On)).blocked());
    const ActionPlan plan = planVerb(verb, withPower(PowerState::Off));
    QVERIFY(!plan.blocked());
    QCOMPARE(plan.steps.size(), 2U); // here too, the power must read as off twice
    QCOMPARE(plan.steps[1].info.preview, u"stonith_admin --confirm n2"_s);
}

void TstPacemaker::aFenceRequiresWorkingFencing()
{
    Verb verb;
    verb.kind = VerbKind::Fence;
    verb.node = n2;
    const ActionPlan plan = planVerb(verb, pair(u"2.1/healthy"_s));
    QVERIFY(!plan.blocked());
    QCOMPARE(plan.steps[0].info.preview, u"stonith_admin --reboot n2"_s);
    QVERIFY(planVerb(verb, pair(u"2.1/not_running"_s)).blocked());

    // Only one fence operation may run at a time.
    ClusterSnapshot waiting = pair(u"2.1/healthy"_s);
    FenceEvent asked;
    asked.target = n2;
    asked.outcome = FenceOutcome::Pending;
    for (Machine &node : waiting.machines)
        if (node.pacemaker.value)
            node.pacemaker.value->fencing.push_back(asked);
    QVERIFY(planVerb(verb, waiting).blocked());
}

void TstPacemaker::everyVerbIsPlannedOrRefused()
{
    const ClusterSnapshot now = pair(u"2.1/healthy"_s);
    for (int kind = 0; kind <= int(lastVerb); ++kind) {
        Verb verb;
        verb.kind = VerbKind(kind);
        QVERIFY2(!planVerb(verb, now).title.isEmpty(), qPrintable(QString::number(kind)));
        verb.node = n1;
        verb.vmid = 100;
        QVERIFY2(!planVerb(verb, now).title.isEmpty(), qPrintable(QString::number(kind)));
    }
}

BINOME_TEST(TstPacemaker)
#include "tst_pacemaker.moc"
