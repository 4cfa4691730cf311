// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/health.h"
#include "core/model/health/statusfindings.h"
#include "tests/testmain.h"
#include "tests/unit/sample.h"

#include <QTest>

using namespace Core;
using namespace Sample;

class TstHealth : public QObject
{
    Q_OBJECT
private slots:
    void healthyClusterIsGreenWithEvidence();
    void failoverIsUnknownWithoutProof();
    void anUnreachableClusterIsUnknownNotDown();
    void lostQuorumIsBad();
    void aResyncWithDataLeftNeverHasNoTimeLeft();
    void differingConfigurationIsAFinding();
    void indicatorsDistinguishUnknownFromDown();
    void poweredOffNodeMakesTheIndicatorBad();
    void theIscsiLinkStateFollowsTheQuorumDiskVote();
    void aBmcThatWasNeverReachableIsUnknown();
};

void TstHealth::healthyClusterIsGreenWithEvidence()
{
    const Health health = healthOf(healthy());
    QCOMPARE(health.service.state, VerdictState::Ok);
    QCOMPARE(rendered(health.service.headline), QStringLiteral("3 of 3 guest(s) running"));
    QVERIFY(!health.service.evidence.isEmpty());
    QCOMPARE(health.data.state, VerdictState::Ok);
    QVERIFY(!health.data.evidence.isEmpty());
}

void TstHealth::failoverIsUnknownWithoutProof()
{
    QCOMPARE(healthOf(healthy()).nextFailure.state, VerdictState::Unknown);
}

void TstHealth::anUnreachableClusterIsUnknownNotDown()
{
    ClusterSnapshot s = healthy();
    silence(s, 1);
    silence(s, 2);
    const Health health = healthOf(s);
    QCOMPARE(health.service.state, VerdictState::Unknown);
    QCOMPARE(health.data.state, VerdictState::Unknown);
}

void TstHealth::aResyncWithDataLeftNeverHasNoTimeLeft()
{
    const auto reasonWith = [](std::chrono::seconds finish) {
        ClusterSnapshot s = healthy();
        DrbdPeer &ofSource = drbd(s, 1, 1).peers.first();
        DrbdPeer &ofTarget = drbd(s, 2, 1).peers.first();
        ofSource.connection = DrbdConnection::SyncSource;
        ofTarget.connection = DrbdConnection::SyncTarget;
        drbd(s, 2, 1).disk = ofSource.disk = DiskState::Inconsistent;
        ofSource.sync = ofTarget.sync = SyncProgress{
            .percent = 75, .left = Bytes{1 << 20}, .total = Bytes{4 << 20}, .finish = finish};
        return logText(healthOf(s).data.reason);
    };
    QVERIFY(reasonWith(std::chrono::seconds(3)).startsWith(u"3.0 s remaining"));
    QCOMPARE(reasonWith(std::chrono::seconds(0)), QStringLiteral("75.0 % done"));
}

void TstHealth::lostQuorumIsBad()
{
    ClusterSnapshot s = healthy();
    QuorumState &own = *s.machines[node(1)].quorum.value;
    own.quorate = false;
    QCOMPARE(healthOf(s).service.state, VerdictState::Ok); // the others report that it has joined
    own.totalVotes = 1;
    QCOMPARE(healthOf(s).service.state, VerdictState::Bad);
}

void TstHealth::differingConfigurationIsAFinding()
{
    ClusterSnapshot s = healthy();
    s.machines[node(1)].configFile = observedFact(node(1), "sum", ConfigFile{"aa"});
    s.machines[node(2)].configFile = observedFact(node(2), "sum", ConfigFile{"bb"});
    const QList<Finding> findings = statusFindingsOf(s);
    QVERIFY(!findings.isEmpty());
    QCOMPARE(findings.first().id, QStringLiteral("C15"));
}

void TstHealth::indicatorsDistinguishUnknownFromDown()
{
    ClusterSnapshot s = healthy();
    QCOMPARE(stateOf(s.machines[node(2)], s), VerdictState::Ok);
    silence(s, 2);
    QCOMPARE(stateOf(s.machines[node(2)], s), VerdictState::Unknown);
}

void TstHealth::poweredOffNodeMakesTheIndicatorBad()
{
    ClusterSnapshot s = healthy();
    silence(s, 2);
    s = applied(s, Patch{node(2), Workstation{}, {BmcFact{{BmcState{PowerState::Off}, {}, {}}}}});
    QCOMPARE(stateOf(s.machines[node(2)], s), VerdictState::Bad);
}

void TstHealth::theIscsiLinkStateFollowsTheQuorumDiskVote()
{
    ClusterSnapshot s = healthy();
    const auto iscsi = [&s] {
        for (const Link &link : s.links) {
            if (link.kind == LinkKind::Iscsi && link.a == node(1))
                return link;
        }
        return Link();
    };
    QCOMPARE(stateOf(iscsi(), s), VerdictState::Ok);
    s.machines[node(1)].quorum.value->quorumDeviceVotes.reset();
    s = applied(s, QList<Patch>());
    QCOMPARE(stateOf(iscsi(), s), VerdictState::Bad);
}

void TstHealth::aBmcThatWasNeverReachableIsUnknown()
{
    const Error unreachable{ErrorKind::Unreachable, message("no answer"), {}};
    ClusterSnapshot s
        = applied(healthy(), Patch{node(1), Workstation{}, {BmcFact{{{}, unreachable, {}}}}});
    const auto ipmi = [&s] {
        for (const Link &link : s.links) {
            if (link.kind == LinkKind::Ipmi)
                return link;
        }
        return Link();
    };
    QCOMPARE(stateOf(ipmi(), s), VerdictState::Unknown);
    s = applied(s, Patch{node(1), Workstation{}, {BmcFact{{BmcState{PowerState::On}, {}, {}}}}});
    s = applied(s, Patch{node(1), Workstation{}, {BmcFact{{{}, unreachable, {}}}}});
    QCOMPARE(stateOf(ipmi(), s), VerdictState::Bad); // the BMC was reachable before
}

BINOME_TEST(TstHealth)
#include "tst_health.moc"
