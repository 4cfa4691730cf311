// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/health.h"
#include "core/model/health/statusfindings.h"
#include "tests/corelab/openlab.h"
#include "tests/testmain.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

// Tests the snapshots of a healthy and of a failing cluster, through real SSH and IPMI.
class TstLabSnapshot : public QObject
{
    Q_OBJECT
private slots:
    void init();
    void cleanup() { m_lab.reset(); }
    void healthyClusterIsFullyReported();
    void everyFactComesFromTheMachineItself();
    void powerCutIsUnreachableUntilTheBmcReportsOff();
    void killedNodeComesBackByItself();
    void cutPathAffectsOnlyOneMachine();
    void aHungMachineIsReportedAsUnresponsive();
    void aStalledGuestMakesTheServiceVerdictBad();
    void cutReplicationIsReportedByBothSides();
    void cutClusterNetworkMakesTheNodesDisagree();
    void unreachableBmcLeavesTheNodeReachable();
    void eachNodeCanReachThePeersBmc();

private:
    std::unique_ptr<OpenLab> m_lab;
};

void TstLabSnapshot::init()
{
    m_lab = std::make_unique<OpenLab>();
    QVERIFY2(m_lab->up(), m_lab->lastOutput().constData());
    QVERIFY(m_lab->settled());
}

void TstLabSnapshot::healthyClusterIsFullyReported()
{
    for (const QString &name : {u"node1"_s, u"node2"_s, u"quorum"_s})
        QCOMPARE(m_lab->contact(name), ContactState::Connected);
    const Health health = healthOf(*m_lab->snapshot());
    QCOMPARE(health.service.state, VerdictState::Ok);
    QCOMPARE(health.data.state, VerdictState::Ok);
    QCOMPARE(guestsOf(*m_lab->snapshot()).size(), 4);
    for (const QString &name : {u"node1"_s, u"node2"_s}) {
        QVERIFY(m_lab->bmc(name).known());
        QCOMPARE(m_lab->bmc(name).value->power, PowerState::On);
    }
}

void TstLabSnapshot::everyFactComesFromTheMachineItself()
{
    for (const QString &name : {u"node1"_s, u"node2"_s}) {
        const Machine machine = m_lab->machine(name);
        QVERIFY(machine.quorum.known() && machine.members.known() && machine.ha.known());
        QVERIFY(machine.fenceDomain.known() && machine.drbd.known() && machine.vms.known());
        QVERIFY(machine.interfaces.known() && machine.configuration.known());
        QCOMPARE(machine.quorum.value->nodeName.text(), name);
        QCOMPARE(machine.drbd.evidence.machine.text(), name);
        const ProbeResult quoted
            = m_lab->session().store().evidence(NodeName(name), machine.drbd.evidence.probe);
        QVERIFY(quoted.output.contains("cs:Connected"));
    }
    QVERIFY(m_lab->machine(u"quorum"_s).iscsiTargets.known());
}

void TstLabSnapshot::powerCutIsUnreachableUntilTheBmcReportsOff()
{
    QVERIFY2(m_lab->lab({u"power-cut"_s, u"node2"_s}), m_lab->lastOutput().constData());
    QVERIFY(OpenLab::within([&] { return m_lab->contact(u"node2"_s) == ContactState::Silent; }));
    const Machine silent = m_lab->machine(u"node2"_s);
    QVERIFY(silent.contact.since);
    QVERIFY(silent.quorum.value); // the last value is kept
    QCOMPARE(stateOf(silent, *m_lab->snapshot()) == VerdictState::Ok, false);
    QVERIFY(OpenLab::within([&] {
        return m_lab->bmc(u"node2"_s).known()
            && m_lab->bmc(u"node2"_s).value->power == PowerState::Off;
    }));
    // The survivor eventually reports the loss too.
    QVERIFY(OpenLab::within([&] {
        const Members members = m_lab->machine(u"node1"_s).members.value.value_or(Members());
        return std::any_of(members.cbegin(), members.cend(), [](const Member &member) {
            return member.name.text() == u"node2"_s && member.state == MemberState::Dead;
        });
    }));
    QCOMPARE(m_lab->contact(u"node1"_s), ContactState::Connected);
}

void TstLabSnapshot::killedNodeComesBackByItself()
{
    QVERIFY2(m_lab->lab({u"kill"_s, u"node1"_s}), m_lab->lastOutput().constData());
    QVERIFY(OpenLab::within([&] { return m_lab->contact(u"node1"_s) != ContactState::Connected; }));
    QVERIFY(m_lab->machine(u"node1"_s).quorum.value);
    QVERIFY(OpenLab::within([&] {
        const Machine back = m_lab->machine(u"node1"_s);
        return back.contact.state == ContactState::Connected && back.interfaces.known();
    }));
}

void TstLabSnapshot::cutPathAffectsOnlyOneMachine()
{
    QVERIFY2(m_lab->lab({u"cut"_s, u"ssh:node1"_s}), m_lab->lastOutput().constData());
    QVERIFY(OpenLab::within([&] { return m_lab->contact(u"node1"_s) == ContactState::Silent; }));
    const QDateTime since = *m_lab->machine(u"node1"_s).contact.since;
    QVERIFY(since.msecsTo(QDateTime::currentDateTimeUtc()) < 5'000);
    QCOMPARE(m_lab->contact(u"node2"_s), ContactState::Connected);
    // The peer still reports it as a member.
    const Members members = m_lab->machine(u"node2"_s).members.value.value_or(Members());
    QVERIFY(std::any_of(members.cbegin(), members.cend(), [](const Member &member) {
        return member.name.text() == u"node1"_s && member.state == MemberState::Member;
    }));
    QVERIFY2(m_lab->lab({u"heal"_s, u"ssh:node1"_s}), m_lab->lastOutput().constData());
    QVERIFY(OpenLab::within([&] { return m_lab->contact(u"node1"_s) == ContactState::Connected; }));
}

void TstLabSnapshot::aHungMachineIsReportedAsUnresponsive()
{
    QVERIFY2(m_lab->lab({u"do"_s, u"hang"_s, u"node2"_s}), m_lab->lastOutput().constData());
    QVERIFY(OpenLab::within([&] { return m_lab->contact(u"node2"_s) == ContactState::Silent; }));
    QCOMPARE(m_lab->contact(u"node1"_s), ContactState::Connected);
}

// `qm list` reports the guest as running throughout.
void TstLabSnapshot::aStalledGuestMakesTheServiceVerdictBad()
{
    QVERIFY2(m_lab->lab({u"do"_s, u"guest-io-error"_s, u"100"_s}), m_lab->lastOutput().constData());
    m_lab->session().refresh();
    QVERIFY(OpenLab::within(
        [&] { return healthOf(*m_lab->snapshot()).service.state == VerdictState::Bad; }));
    const Verdict service = healthOf(*m_lab->snapshot()).service;
    QVERIFY2(rendered(service.headline).contains(u"100"_s), qPrintable(rendered(service.headline)));
}

void TstLabSnapshot::cutReplicationIsReportedByBothSides()
{
    QCOMPARE(m_lab->replication(u"node1"_s), DrbdConnection::Connected);
    QVERIFY2(m_lab->lab({u"cut"_s, u"drbd"_s}), m_lab->lastOutput().constData());
    QVERIFY(OpenLab::within([&] {
        return !isConnected(m_lab->replication(u"node1"_s))
            && !isConnected(m_lab->replication(u"node2"_s));
    }));
    const Health health = healthOf(*m_lab->snapshot());
    QVERIFY(health.data.state == VerdictState::Warning || health.data.state == VerdictState::Bad);
    QCOMPARE(m_lab->contact(u"node1"_s), ContactState::Connected);
    QCOMPARE(m_lab->contact(u"node2"_s), ContactState::Connected);
}

void TstLabSnapshot::cutClusterNetworkMakesTheNodesDisagree()
{
    const auto deadSeenBy = [&](const QString &observer, const QString &other) {
        const Members members = m_lab->machine(observer).members.value.value_or(Members());
        return std::any_of(members.cbegin(), members.cend(), [&](const Member &member) {
            return member.name.text() == other && member.state != MemberState::Member;
        });
    };
    QVERIFY2(m_lab->lab({u"cut"_s, u"lan"_s}), m_lab->lastOutput().constData());
    QVERIFY(OpenLab::within(
        [&] { return deadSeenBy(u"node1"_s, u"node2"_s) || deadSeenBy(u"node2"_s, u"node1"_s); }));
}

void TstLabSnapshot::unreachableBmcLeavesTheNodeReachable()
{
    QVERIFY2(m_lab->lab({u"do"_s, u"bmc-cut"_s, u"node1"_s}), m_lab->lastOutput().constData());
    m_lab->session().refresh();
    QVERIFY(OpenLab::within([&] { return m_lab->bmc(u"node1"_s).error.has_value(); }));
    QCOMPARE(m_lab->bmc(u"node1"_s).error->kind, ErrorKind::Unreachable);
    QCOMPARE(m_lab->bmc(u"node1"_s).value->power, PowerState::On); // last known value
    QCOMPARE(m_lab->contact(u"node1"_s), ContactState::Connected);
}

// Uses the real ipmitool on the nodes and the real ipmi_sim.
void TstLabSnapshot::eachNodeCanReachThePeersBmc()
{
    const auto seen = [this](const QString &asker, const QString &node) {
        return m_lab->machine(node).bmc.value(Observer(NodeName(asker)));
    };
    m_lab->session().refresh();
    QVERIFY(OpenLab::within([&] {
        return seen(u"node1"_s, u"node2"_s).known() && seen(u"node2"_s, u"node1"_s).known();
    }));
    QCOMPARE(seen(u"node1"_s, u"node2"_s).value->power, PowerState::On);
    QVERIFY(m_lab->lab({u"do"_s, u"bmc-password"_s, u"node2"_s, u"another"_s}));
    m_lab->session().refresh();
    QVERIFY(OpenLab::within([&] {
        const auto view = seen(u"node1"_s, u"node2"_s);
        return view.error && view.error->kind == ErrorKind::AuthRefused;
    }));
    const QList<Finding> findings = statusFindingsOf(*m_lab->snapshot());
    QVERIFY(std::any_of(findings.cbegin(), findings.cend(),
                        [](const Finding &one) { return one.id == u"fence.path"_s; }));
    QVERIFY(seen(u"node2"_s, u"node1"_s).known());
}

BINOME_TEST(TstLabSnapshot)
#include "tst_labsnapshot.moc"
