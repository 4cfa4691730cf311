// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/config/clusterprofile.h"
#include "core/ctl/console.h"
#include "core/model/facts/patch.h"
#include "core/model/prediction/designrisks.h"
#include "core/model/prediction/failuremodel.h"
#include "core/parse/drbdconf.h"
#include "tests/testmain.h"
#include "tests/unit/provensample.h"

#include <QTest>

using namespace Core;
using namespace Sample;
using namespace Qt::StringLiterals;

namespace
{
Health freshHealthOf(const ClusterSnapshot &snapshot)
{
    return healthOf(snapshot, [](const EvidenceRef &) { return std::chrono::milliseconds(0); });
}

QStringList riskIds(const ClusterSnapshot &snapshot)
{
    QStringList ids;
    for (const Prediction &risk : freshHealthOf(snapshot).designRisks)
        ids << riskId(risk.failures);
    return ids;
}

ClusterSnapshot withQuorumDisk(const QuorumDisk &disk, int diskVotesOfNode2 = 1)
{
    ClusterSnapshot snapshot = proven();
    QuorumState &quorum = *snapshot.machines[node(2)].quorum.value;
    quorum.quorumDeviceVotes = diskVotesOfNode2;
    quorum.totalVotes = 2 + diskVotesOfNode2;
    ClusterConfig config = snapshot.configuration.value_or(ClusterConfig());
    config.quorumDisk = disk;
    snapshot.configuration = config;
    return snapshot;
}
} // namespace

class TstDesignRisks : public QObject
{
    Q_OBJECT
private slots:
    void nodePowerLossIsARiskUnlessTheBmcHasItsOwnSupply()
    {
        ClusterSnapshot snapshot = proven();
        QVERIFY(riskIds(snapshot).contains(u"node-power+bmc:node1"));
        QCOMPARE(freshHealthOf(snapshot).nextFailure.state, VerdictState::Ok);
        snapshot.machines[node(1)].on.bmcSupplies = {u"UPS"_s};
        QVERIFY(!riskIds(snapshot).contains(u"node-power+bmc:node1"));
    }

    void aNetworkPartitionIsARiskWithoutMasterWins()
    {
        QVERIFY(riskIds(withQuorumDisk({.votes = 1})).contains(u"cluster-link"));
        QVERIFY(riskIds(withQuorumDisk({.heuristics = 1})).contains(u"cluster-link"));
        QVERIFY(!riskIds(withQuorumDisk({.votes = 1, .masterWins = true}, 0))
                     .contains(u"cluster-link"));
        QVERIFY(!riskIds(withQuorumDisk({}, 0)).contains(u"cluster-link"));
    }

    void aFenceDelayDecidesTheRaceButLeavesTheRisk()
    {
        ClusterSnapshot snapshot = proven();
        loseThirdVote(snapshot);
        for (const int id : {1, 2})
            snapshot.machines[node(id)].quorum.value->quorum = 1;
        snapshot.configuration->fenceDevices.first().delay = 15;
        for (const int id : {1, 2}) {
            const Prediction cut = FailureModel(snapshot, replicationOf(snapshot))
                                       .predict({{FailureKind::Network, node(id)}});
            QVERIFY(logText(cut.timeline.first().text).contains(u"node1 survives"));
            QVERIFY(cut.designRisk);
        }
    }

    void theRiskStaysUntilMasterWinsIsInEffect()
    {
        const ClusterSnapshot edited = withQuorumDisk({.votes = 1, .masterWins = true});
        QVERIFY(riskIds(edited).contains(u"cluster-link"));
        QCOMPARE(std::ranges::count(freshHealthOf(edited).problems, VerbKind::RestartDaemons,
                                    &Problem::remedy),
                 2);
    }

    void aCertainSplitBrainIsARiskEvenIfNothingIsLost()
    {
        QVERIFY(riskIds(proven()).contains(u"replication-link"));
        QCOMPARE(freshHealthOf(proven()).nextFailure.state, VerdictState::Ok);
    }

    void drbdFencingTurnsACutLinkIntoADesignRisk()
    {
        ClusterSnapshot snapshot = proven();
        snapshot.machines[node(1)].running.value = RunningGuests{{100}};
        snapshot.machines[node(2)].running.value = RunningGuests{{101, 102}}; // both write to r1
        QCOMPARE(freshHealthOf(snapshot).nextFailure.state, VerdictState::Warning);
        QVERIFY(!riskIds(snapshot).contains(u"replication-link"));

        const DrbdConfig fencing = parseDrbdConf("common { disk { fencing resource-and-stonith; }"
                                                 " handlers { fence-peer /fence; } }"
                                                 " resource r1 { } resource r2 { }")
                                       .value_or(DrbdConfig());
        for (const int id : {1, 2})
            snapshot.machines[node(id)].drbdConfig = observedFact(node(id), "drbd-config", fencing);
        QCOMPARE(freshHealthOf(snapshot).nextFailure.state, VerdictState::Ok);
        QVERIFY(riskIds(snapshot).contains(u"replication-link"));
        QVERIFY(possibleRiskIds(nodesOf(snapshot)).contains(u"replication-link"));
    }

    void anAcceptedRiskIsListedButNotCounted()
    {
        const QStringList ids = riskIds(proven());
        QVERIFY(logText(freshHealthOf(proven()).nextFailure.headline).contains(u"design risk"));
        const ClusterSnapshot accepted
            = applied(proven(), Patch{.facts = {AcceptedRisksFact{ids}}});
        QCOMPARE(logText(freshHealthOf(accepted).nextFailure.headline), u"Ready"_s);
        QCOMPARE(riskIds(accepted), ids);
        for (const QString &id : ids)
            QVERIFY(possibleRiskIds(nodesOf(accepted)).contains(id));
    }

    void theProfileKeepsAcceptedRisks()
    {
        const QByteArray start
            = R"({"formatVersion":1,"name":"a","machines":[{"name":"n","address":"n"}],"acceptedRisks":)";
        const ClusterProfile profile
            = profileFromJson(start + R"(["cluster-link"]})").value_or(ClusterProfile());
        QCOMPARE(profileFromJson(toJson(profile)).value_or(ClusterProfile()).acceptedRisks,
                 QStringList{u"cluster-link"_s});
        QVERIFY(!profileFromJson(start + "[1]}"));
    }

    void aClusterWithoutHaGuestsIsNotReady()
    {
        ClusterSnapshot snapshot = proven();
        ClusterConfig config = snapshot.configuration.value_or(ClusterConfig());
        config.haGuests.clear();
        snapshot.configuration = config;
        for (const int id : {1, 2})
            snapshot.machines[node(id)].ha.value
                = HaStatus{.quorate = true, .managerResponds = true};
        QCOMPARE(logText(freshHealthOf(snapshot).nextFailure.headline), u"No guest is under HA"_s);
    }

    void suspendedIoIsAnOutage()
    {
        ClusterSnapshot snapshot = proven();
        drbd(snapshot, 1, 1).flags = u"s-----"_s;
        QCOMPARE(freshHealthOf(snapshot).service.state, VerdictState::Bad);
    }

    void controlCharactersDoNotReachTheTerminal()
    {
        QCOMPARE(Ctl::printable(u"a\x1b[2J\tb\r\n"_s), u"a\uFFFD[2J\tb\n"_s.toUtf8());
    }
};

BINOME_TEST(TstDesignRisks)
#include "tst_designrisks.moc"
