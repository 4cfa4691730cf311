// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/firstof.h"
#include "core/model/health/health.h"
#include "core/model/health/missedactivation.h"
#include "core/model/prediction/failuremodel.h"
#include "scenario/virtualstage.h"
#include "tests/faults/articleprobes.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

// A node loses its peer and the quorum disk, but still reaches the BMCs.
class TstIsolatedNode : public QObject
{
    Q_OBJECT
private slots:
    void fencingOfTheHealthyNodeIsPredicted_data()
    {
        QTest::addColumn<int>("poll");
        QTest::addColumn<bool>("unsafe");
        for (const int poll : {0, 50'000, 70'000})
            QTest::addRow("%d", poll) << poll << true;
        for (const int poll : {16'000, 30'000, 40'500})
            QTest::addRow("%d", poll) << poll << false;
    }
    void fencingOfTheHealthyNodeIsPredicted()
    {
        QFETCH(const int, poll);
        QFETCH(const bool, unsafe);
        int outages = 0;
        for (int variant = 0; variant < 8; ++variant) {
            const int isolated = 1 + variant % 2;
            const std::string delayed
                = "name=\"ipminode" + std::to_string(1 + variant / 2 % 2) + '"';
            Lab::VirtualStage stage(1);
            QVERIFY(!stage.apply({"set", "master-wins", std::to_string(variant / 4)}));
            QVERIFY(!stage.apply({"set", "quorum-dev-poll", std::to_string(poll)}));
            QVERIFY(!stage.apply({"set", "token-age", "10000"}));
            QVERIFY(!stage.apply({"conf-new", "node1"}));
            QVERIFY(!stage.apply(
                {"conf-replace", "node1", delayed + " passwd", delayed + " delay=\"15\" passwd"}));
            QVERIFY(!stage.apply({"conf-activate", "node1"}));
            stage.pass(stage.now() + 5s, [] { return false; });

            const ClusterSnapshot snapshot = *Faults::articleProbes(stage.simulation()).poll();
            const QList<ReplicationView> copies = replicationOf(snapshot);
            const Failure cut{FailureKind::Network, NodeName(u"node%1"_s.arg(isolated))};
            const Prediction predicted = FailureModel(snapshot, copies).predict({cut});
            const Health health = healthOf(snapshot);
            QCOMPARE(firstWith(health.problems, &Problem::id, u"qdisk.poll"_s) != nullptr, unsafe);

            QVERIFY(!stage.apply({"cut", "lan"}));
            QVERIFY(!stage.apply({"cut", "iscsi:" + cut.node.text().toStdString()}));
            const Lab::Node &healthy = stage.world().node(Lab::World::peerOf(isolated));
            const bool fenced = stage.pass(stage.now() + 100s, [&] { return !healthy.running(); });
            QVERIFY2(predicted.state == (fenced ? VerdictState::Warning : VerdictState::Ok),
                     qPrintable(u"variant %1"_s.arg(variant)));
            outages += fenced ? 1 : 0;
        }
        QCOMPARE(outages > 0, unsafe);
    }
    void aNodeThatOnlyLostItsPeerIsNotHalfJoined()
    {
        Lab::VirtualStage stage(1);
        const NodeName first(u"node1"_s);
        const Machine unaware
            = Faults::articleProbes(stage.simulation()).poll()->machines.value(first);
        for (const char *link : {"ipmi:node1", "ipmi:node2", "lan"})
            QVERIFY(!stage.apply({"cut", link}));
        QVERIFY(stage.pass(stage.now() + 100s,
                           [&] { return stage.world().node(2).view.members.size() == 1; }));
        ClusterSnapshot snapshot = *Faults::articleProbes(stage.simulation()).poll();
        snapshot.machines[first] = unaware;
        QVERIFY(!isHalfJoined(NodeName(u"node2"_s), snapshot));
    }
};

BINOME_TEST(TstIsolatedNode)
#include "tst_isolatednode.moc"
