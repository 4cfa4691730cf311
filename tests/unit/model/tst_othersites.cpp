// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/problemrows.h"
#include "core/model/prediction/takeover.h"
#include "core/parse/proxmoxveha.h"
#include "core/stack/pve/harules.h"
#include "tests/testmain.h"
#include "tests/unit/cablepair.h"
#include "tests/unit/pvepair.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

// Layouts and settings that the reference clusters do not have.
class TstOtherSites : public QObject
{
    Q_OBJECT
    static Prediction powerLossOf(const NodeName &node, const ClusterSnapshot &snapshot)
    {
        const QList<Prediction> failures = healthOf(snapshot).failures;
        const QList<Failure> loss{{FailureKind::PowerLoss, node}};
        const Prediction *found = firstWith(failures, &Prediction::failures, loss);
        return found ? *found : Prediction();
    }

    static QByteArray fateOf(int guest, const Prediction &prediction)
    {
        const GuestFate *fate = firstWith(prediction.guests, &GuestFate::id, guest);
        return fate ? word(fate->fate) : "";
    }

private slots:
    void aRuleThatAvoidsOneNodeEqualsOneThatPrefersTheOther()
    {
        const auto statusWith = [](const QByteArray &options) {
            PveHaStatus status;
            status.rules = parsePveHaRules("node-affinity: r\n\tresources vm:100\n" + options);
            return status;
        };
        const ServiceName guest(u"vm:100"_s);
        for (const QByteArray strict : {"\tstrict 0\n", "\tstrict 1\n"}) {
            const PveHaStatus avoiding = statusWith("\taffinity negative\n\tnodes pve2\n" + strict);
            const PveHaStatus preferring = statusWith("\tnodes pve1\n" + strict);
            for (const auto &[to, from] : {std::pair(pve1, pve2), std::pair(pve2, pve1)}) {
                QCOMPARE(!findBanningRule(guest, to, avoiding),
                         !findBanningRule(guest, to, preferring));
                QCOMPARE(!findFailbackRule(guest, to, from, avoiding),
                         !findFailbackRule(guest, to, from, preferring));
            }
            QVERIFY(findFailbackRule(guest, pve1, pve2, avoiding));
        }
    }

    void aQuorumServerWithinTheClusterFailsWithItsNode_data()
    {
        QTest::addColumn<QString>("host");
        QTest::addColumn<bool>("isOnPve1");
        QTest::newRow("elsewhere") << "10.77.0.99" << false;
        QTest::newRow("a link of the node") << "10.77.0.11" << true;
        QTest::newRow("the name of the node") << "pve1.example.org" << true;
        QTest::newRow("a guest of the node") << "10.77.0.50" << true;
    }

    void aQuorumServerWithinTheClusterFailsWithItsNode()
    {
        QFETCH(const QString, host);
        QFETCH(const bool, isOnPve1);
        PvePair pair;
        pair.storage
            += "nodes/pve1/qemu-server/100.conf:ipconfig0: gw=10.77.0.99,ip=10.77.0.50/24\n";
        ClusterSnapshot snapshot = pair.snapshot();
        QVERIFY(snapshot.configuration && snapshot.configuration->quorumServer);
        snapshot.configuration.value().quorumServer.value().host = host;
        QCOMPARE(fateOf(100, powerLossOf(pve1, snapshot)), isOnPve1 ? "stays-down" : "restarts");
        QCOMPARE(fateOf(101, powerLossOf(pve2, snapshot)), "restarts");
    }

    void aStorageWithinTheClusterFailsWithItsNode_data()
    {
        QTest::addColumn<QByteArray>("server");
        QTest::addColumn<QByteArray>("ofOwnGuest");
        QTest::addColumn<QByteArray>("ofOtherGuest");
        QTest::newRow("elsewhere") << "server 10.77.0.99"_ba
                                   << "restarts"_ba
                                   << "goes-on"_ba;
        QTest::newRow("NFS") << "server 10.77.0.11"_ba
                             << "stays-down"_ba
                             << "stays-down"_ba;
        QTest::newRow("iSCSI") << "portal 10.77.0.11:3260"_ba
                               << "stays-down"_ba
                               << "stays-down"_ba;
        QTest::newRow("a guest under HA") << "server 10.77.0.50"_ba
                                          << "unknown"_ba
                                          << "unknown"_ba;
    }

    void aStorageWithinTheClusterFailsWithItsNode()
    {
        QFETCH(const QByteArray, server);
        QFETCH(const QByteArray, ofOwnGuest);
        QFETCH(const QByteArray, ofOtherGuest);
        PvePair pair;
        pair.storage.replace("nfs: shared\n", "nfs: shared\nstorage.cfg:\t" + server + '\n');
        pair.storage += "nodes/pve1/qemu-server/100.conf:ipconfig0: ip=10.77.0.50/24\n";
        const Prediction loss = powerLossOf(pve1, pair.snapshot());
        QCOMPARE(fateOf(100, loss), ofOwnGuest);
        QCOMPARE(fateOf(101, loss), ofOtherGuest);
        QCOMPARE(fateOf(101, powerLossOf(pve2, pair.snapshot())), "restarts");
    }

    void theQuorumPolicyDecidesWhetherALoneNodeTakesOver()
    {
        for (const QString &policy : {u"stop"_s, u"freeze"_s, u"ignore"_s}) {
            ClusterSnapshot snapshot
                = CablePair::outputsWith(CablePair::Cable::Connected).snapshot();
            for (Machine &node : snapshot.machines) {
                node.pacemaker.value.value().options.withoutQuorum = policy;
                QuorumState &votes = node.quorum.value.value();
                votes.quorum = votes.totalVotes;
            }
            const Prediction loss = powerLossOf(PacemakerPair::n1, snapshot);
            QVERIFY(!loss.timeline.isEmpty());
            QCOMPARE(!firstWith(loss.timeline, &Consequence::turn, Turn::LosesQuorum),
                     policy == u"ignore");
        }
    }

    void aClusterWithoutFencingHasOneRowThatSaysSo()
    {
        ClusterSnapshot snapshot = PacemakerPair::Outputs().snapshot();
        for (Machine &node : snapshot.machines)
            node.pacemaker.value.value().options.fencing = false;
        const Health health = PacemakerPair::freshHealth(snapshot);
        QCOMPARE(health.nextFailure.state, VerdictState::Warning);
        QCOMPARE(logText(health.nextFailure.headline), u"Resources restart without fencing"_s);
        const ProblemSummary summary = problemSummaryOf(health.problems);
        const auto isAboutFencing = [](const ProblemRow &row) {
            return row.needsAttention()
                && logText(row.title).contains(u"fencing", Qt::CaseInsensitive);
        };
        QCOMPARE(std::ranges::count_if(summary.open, isAboutFencing), 1);
        for (const Prediction &risk : health.designRisks)
            QVERIFY(!logText(outcomeSummary(risk)).contains(u"fence each other"));
    }

    void anAddressUsesNoDrbdResource()
    {
        ClusterSnapshot snapshot = CablePair::outputsWith(CablePair::Cable::Connected).snapshot();
        for (Machine &node : snapshot.machines)
            node.pacemakerConfig.value.value().resources[u"vip"_s].agent = u"IPaddr2"_s;
        const Takeover takeover(snapshot, replicationOf(snapshot));
        QVERIFY(takeover.resourcesOf(idFromGuestName(u"vip"_s)) == QList<ResourceName>());
        QVERIFY(takeover.resourcesOf(idFromGuestName(u"vm1"_s)) != QList<ResourceName>());
    }
};

BINOME_TEST(TstOtherSites)
#include "tst_othersites.moc"
