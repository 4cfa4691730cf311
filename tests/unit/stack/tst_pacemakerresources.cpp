// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/health.h"
#include "core/model/health/statusfindings.h"
#include "core/model/prediction/clusterkind.h"
#include "core/parse/pacemaker.h"
#include "core/stack/stacks.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/machineroot.h"
#include "tests/unit/pacemakerpair.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
const NodeName oboe(u"oboe"_s);
const NodeName bassoon(u"bassoon"_s);

QByteArray goldenText(const QString &file)
{
    QFile opened(Testing::source(u"tests/golden/"_s + file));
    return opened.open(QIODevice::ReadOnly) ? opened.readAll() : QByteArray();
}

PacemakerStatus sample()
{
    return parseCrmMon(goldenText(u"crm-mon/2.1/containers.in"_s)).value_or(PacemakerStatus());
}

// Both nodes report the given status.
ClusterSnapshot clusterOf(const PacemakerStatus &reportedStatus)
{
    ClusterSnapshot snap;
    QList<Patch> patches;
    for (const NodeName &name : {oboe, bassoon}) {
        Machine member;
        member.name = name;
        member.contact.state = ContactState::Connected;
        snap.machines.insert(name, member);
        patches << Patch{name, Observer(name), {ProvidersFact{{u"corosync"_s, u"pacemaker"_s}}}};
        const auto inform = [&](const QString &probe, const QByteArray &text) {
            ProbeResult result = answer(probe, text);
            result.machine = name;
            patches << probeOf(probe)->read(result);
        };
        inform(u"corosync-quorum"_s, goldenText(u"corosync-quorum/3.1/healthy.in"_s));
        inform(u"crm-mon"_s, goldenText(u"crm-mon/2.1/containers.in"_s));
    }
    ClusterSnapshot now = withDetectedStack(applied(snap, patches));
    for (Machine &member : now.machines)
        member.pacemaker.value = reportedStatus;
    return now;
}

std::optional<GuestView> guestNamed(const QString &name, const ClusterSnapshot &now)
{
    for (const GuestView &guest : guestsOf(now)) {
        if (guest.id == idFromGuestName(name))
            return guest;
    }
    return std::nullopt;
}
} // namespace

// Pacemaker resources other than primitives: groups, clones, bundles, and resources on nodes that
// are not members.
class TstPacemakerResources : public QObject
{
    Q_OBJECT
private slots:
    void onlySingleInstanceResourcesAreGuests();
    void aMigrationKeepsItsDirectionToTheEnd();
    void complexResourcesAreNotReportedAsDown();
    void aFailedCloneInstanceIsReported();
    void aGroupBanAppliesToItsMembers();
    void aGroupBanIsRemovedByGroupName();
    void aLeftoverMoveConstraintIsReportedAndRemoved();
    void aQuorumServerDoesNotDecideTheClusterType();
    void corosyncWithoutAManagerIsNotDetectedAsProxmoxVe3();
    void anUnknownOwnerNameIsNotAnOutage();
    void fenceTimeIsReadForEachRelease_data();
    void fenceTimeIsReadForEachRelease();
};

// crm_mon 3.0 printed this for a CIB in which vm1 returns from n2 to n1, during migrate_from.
void TstPacemakerResources::aMigrationKeepsItsDirectionToTheEnd()
{
    PacemakerPair::Outputs outputs;
    for (auto &probes : outputs.byNode)
        probes[u"crm-mon"_s] = PacemakerPair::captured(u"migrating-back.crm-mon"_s);
    const auto target = [&outputs] {
        return guestNamed(u"vm1"_s, outputs.snapshot()).value_or(GuestView()).movingTo.text();
    };
    QCOMPARE(target(), u"n1"_s);
    outputs.replace("\"n1\"", "\"n0\"").replace("\"n2\"", "\"n1\"").replace("\"n0\"", "\"n2\"");
    QCOMPARE(target(), u"n2"_s);
}

void TstPacemakerResources::onlySingleInstanceResourcesAreGuests()
{
    QStringList guests;
    for (const GuestView &guest : guestsOf(clusterOf(sample())))
        guests << guest.name.text() + u' ' + guest.hosts.value(0).text();
    guests.sort();
    QCOMPARE(guests,
             (QStringList{u"address oboe"_s, u"attic oboe"_s, u"shop bassoon"_s, u"site oboe"_s}));
}

void TstPacemakerResources::complexResourcesAreNotReportedAsDown()
{
    const ClusterSnapshot now = clusterOf(sample());
    QCOMPARE(logText(healthOf(now).service.headline), u"dlm has failed on bassoon"_s);
    QCOMPARE(healthOf(now).service.state, VerdictState::Warning);
    QCOMPARE(now.machines[oboe].members.value->size(), 2);
}

void TstPacemakerResources::aFailedCloneInstanceIsReported()
{
    const QList<Finding> findings = statusFindingsOf(clusterOf(sample()));
    QVERIFY(std::any_of(findings.cbegin(), findings.cend(), [](const Finding &one) {
        return logText(one.text) == u"locks/dlm has failed on bassoon";
    }));
}

void TstPacemakerResources::aGroupBanAppliesToItsMembers()
{
    const ClusterSnapshot now = clusterOf(sample());
    const auto fateOf = [&now](const QString &name, const NodeName &to) {
        return kindOf(now).recovery(*guestNamed(name, now), to, now).fate;
    };
    QCOMPARE(fateOf(u"site"_s, bassoon), Fate::StaysDown);
    // A ban of the promoted role does not apply to "site"; its fate requires a simulation.
    QCOMPARE(fateOf(u"site"_s, oboe), Fate::Unknown);
}

void TstPacemakerResources::aGroupBanIsRemovedByGroupName()
{
    PacemakerStatus reportedStatus = sample();
    reportedStatus.bans.first().id = u"cli-ban-web-on-bassoon"_s;
    Verb verb;
    verb.kind = VerbKind::ClearBans;
    verb.vmid = idFromGuestName(u"site"_s);
    QCOMPARE(planVerb(verb, clusterOf(reportedStatus)).steps.front().info.preview,
             u"crm_resource --resource web --clear"_s);
    QVERIFY(planVerb(verb, clusterOf(sample())).blocked()); // banned by a manual constraint
}

void TstPacemakerResources::aLeftoverMoveConstraintIsReportedAndRemoved()
{
    ClusterSnapshot now = clusterOf(sample());
    now.machines[oboe].pacemakerPins.value = PacemakerPins{{u"site"_s, bassoon}};
    const QList<Finding> findings = statusFindingsOf(now);
    QVERIFY(std::any_of(findings.cbegin(), findings.cend(), [](const Finding &one) {
        return one.id == u"pacemaker.pin" && one.guest == idFromGuestName(u"site"_s);
    }));
    Verb verb;
    verb.kind = VerbKind::ClearBans;
    verb.vmid = idFromGuestName(u"site"_s);
    QCOMPARE(planVerb(verb, now).steps.front().info.preview,
             u"crm_resource --resource site --clear"_s);
    // The constraint is on the guest's group.
    now.machines[oboe].pacemakerPins.value = PacemakerPins{{u"web"_s, bassoon}};
    const ActionPlan plan = planVerb(verb, now);
    QVERIFY(!plan.blocked());
    QCOMPARE(plan.steps.front().info.preview, u"crm_resource --resource web --clear"_s);
}

// The quorum server may itself be a Proxmox VE node.
void TstPacemakerResources::aQuorumServerDoesNotDecideTheClusterType()
{
    ClusterSnapshot now = clusterOf(sample());
    Machine server;
    server.name = NodeName(u"quorum"_s);
    server.kind = MachineKind::QuorumServer;
    server.providers = {u"corosync"_s, u"proxmoxve"_s};
    now.machines.insert(server.name, server);
    QCOMPARE(stackOf(now).words().haManager, u"Pacemaker"_s);
}

void TstPacemakerResources::corosyncWithoutAManagerIsNotDetectedAsProxmoxVe3()
{
    ClusterSnapshot now = clusterOf(sample());
    for (Machine &member : now.machines)
        member.providers = {u"corosync"_s};
    QCOMPARE(stackOf(now).words().configuration, u"corosync.conf"_s);
    QCOMPARE(stackOf(now).words().membership, u"corosync"_s);
}

void TstPacemakerResources::anUnknownOwnerNameIsNotAnOutage()
{
    PacemakerStatus healthy = sample();
    healthy.resources.removeIf([](const PacemakerResource &one) { return one.failed; });
    ClusterSnapshot now = clusterOf(healthy);
    for (Machine &member : now.machines) {
        for (HaService &service : member.ha.value->services)
            service.owner = NodeName(u"oboe.example.org"_s);
    }
    const std::optional<GuestView> guest = guestNamed(u"site"_s, now);
    QVERIFY(guest && guest->state != GuestState::Stopped);
    QCOMPARE(healthOf(now).service.state, VerdictState::Unknown);
}

// Without the time, a new fence could not be distinguished from the previous one.
void TstPacemakerResources::fenceTimeIsReadForEachRelease_data()
{
    QTest::addColumn<QString>("completed");
    QTest::newRow("1.1") << u"Sun Dec  6 12:57:35 2026"_s;
    QTest::newRow("2.0") << u"2026-12-06 12:57:35Z"_s;
    QTest::newRow("3.0") << u"2026-12-06 12:57:35.797287 +01:00"_s;
}

void TstPacemakerResources::fenceTimeIsReadForEachRelease()
{
    QFETCH(QString, completed);
    const QString text
        = u"<crm_mon version=\"1\"><fence_history><fence_event target=\"oboe\" action=\"reboot\" "
          "state=\"success\" delegate=\"bassoon\" completed=\"%1\"/></fence_history></crm_mon>"_s
              .arg(completed);
    const Expected<PacemakerStatus> reportedStatus = parseCrmMon(text.toUtf8());
    QVERIFY(reportedStatus && reportedStatus->fencing.size() == 1);
    QCOMPARE(reportedStatus->fencing[0].proof, FenceProof::Device);
    QVERIFY(reportedStatus->fencing[0].completed);
    QCOMPARE(reportedStatus->fencing[0].completed->date().day(), 6);
}

BINOME_TEST(TstPacemakerResources)
#include "tst_pacemakerresources.moc"
