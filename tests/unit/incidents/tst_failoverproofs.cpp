// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/failoverproofs.h"
#include "core/incidents/incidentjson.h"
#include "tests/testmain.h"
#include "tests/unit/provensample.h"

#include <QTest>

using namespace Core;
using namespace Sample;

namespace
{
const QDateTime drillTime = QDateTime::fromSecsSinceEpoch(1'800'000'000, Qt::UTC);

ClusterView provenView()
{
    ClusterSnapshot snapshot = proven();
    snapshot.machines[node(1)].configFile.value = ConfigFile{"first"};
    return viewOf(std::make_shared<const ClusterSnapshot>(snapshot));
}

// Returns the record in the form in which it is read back from the store.
IncidentRecord plannedLossOfNode1(const QString &drill)
{
    return incidentFromJson(incidentToJson({.id = u"a"_s,
                                            .subject = u"node1"_s,
                                            .planned = true,
                                            .from = drillTime,
                                            .until = drillTime.addSecs(600),
                                            .outages = {{.guest = u"100"_s,
                                                         .from = drillTime,
                                                         .until = drillTime.addSecs(80),
                                                         .predicted = 120s},
                                                        {.guest = u"103"_s,
                                                         .from = drillTime,
                                                         .until = drillTime.addSecs(500)}},
                                            .before = incidentTopologyOf(provenView(), drillTime),
                                            .drill = drill}))
        .value();
}
} // namespace

class TstFailoverProofs : public QObject
{
    Q_OBJECT
private slots:
    void aDrillProvesFailoverOnlyForTheTestedFailure()
    {
        const QList incidents{plannedLossOfNode1(u"drillNetworkLoss"_s)};
        QVERIFY(lastProofOf({{FailureKind::Network, node(1)}}, incidents, proven()).value().outage
                == 80s);
        QVERIFY(!lastProofOf({{FailureKind::Network, node(2)}}, incidents, proven()));
        QVERIFY(!lastProofOf({{FailureKind::Hang, node(1)}}, incidents, proven()));
    }

    void aCrashProvesFailoverButARebootDoesNot()
    {
        IncidentRecord loss = plannedLossOfNode1({});
        QVERIFY(!lastProofOf({{FailureKind::Hang, node(1)}}, {loss}, proven()));
        QCOMPARE(untestedFailoverProblems({loss}, provenView(), drillTime).size(), 1);
        loss.planned = false;
        QVERIFY(!lastProofOf({{FailureKind::Hang, node(1)}}, {loss}, proven()).value().isDrill);
    }

    void aLaterChangeOfTheConfigurationIsReported()
    {
        IncidentRecord drill = plannedLossOfNode1(u"drillPowerLoss"_s);
        ClusterSnapshot now = *provenView().snapshot;
        const auto changed = [&] {
            return lastProofOf({{FailureKind::PowerLoss, node(1)}}, {drill}, now)
                .value()
                .settingsChanged;
        };
        QCOMPARE(changed(), std::optional(false));
        now.machines[node(1)].configFile.value = ConfigFile{"other"};
        QCOMPARE(changed(), std::optional(true));
        drill.before = {};
        QVERIFY(!changed().has_value());
    }

    void aReinstalledNodeInheritsNoDrill()
    {
        const auto viewWithMachine = [](const QString &id) {
            ClusterSnapshot snapshot = *provenView().snapshot;
            snapshot.machines[node(2)].hostSettings.value = HostSettings{.machineId = id};
            return viewOf(std::make_shared<const ClusterSnapshot>(snapshot));
        };
        IncidentRecord drill = plannedLossOfNode1(u"drillPowerLoss"_s);
        drill.before = incidentTopologyOf(viewWithMachine(u"old"_s), drillTime);
        for (const QString &id : {u"old"_s, u"new"_s, QString()}) {
            const ClusterView now = viewWithMachine(id);
            const bool isProved = id != u"new";
            QCOMPARE(
                lastProofOf({{FailureKind::Hang, node(1)}}, {drill}, *now.snapshot).has_value(),
                isProved);
            QCOMPARE(untestedFailoverProblems({drill}, now, drillTime).isEmpty(), isProved);
        }
    }

    void aDrillIsRecommendedAgainAfterAYear()
    {
        const QList incidents{plannedLossOfNode1(u"drillPowerLoss"_s)};
        QVERIFY(
            untestedFailoverProblems(incidents, provenView(), drillTime.addDays(364)).isEmpty());
        QCOMPARE(untestedFailoverProblems(incidents, provenView(), drillTime.addDays(367))
                     .value(0)
                     .remedy,
                 VerbKind::DrillPowerLoss);
    }

    void aFailedFailoverIsNotShownAsAProof()
    {
        IncidentRecord drill = plannedLossOfNode1(u"drillPowerLoss"_s);
        const auto proof = [&drill] {
            return lastProofOf({{FailureKind::Hang, node(1)}}, {drill}, proven()).value();
        };
        QVERIFY(!proof().overran && !proof().fencingFailed);
        FailoverProof audited = proof();
        addDrillResult(audited, drillTime.addDays(-1), message("not as predicted"));
        QVERIFY(!logText(sentenceOf(audited)).contains(u"predicted"));
        addDrillResult(audited, drillTime.addSecs(-20), message("not as predicted"));
        QVERIFY(logText(sentenceOf(audited)).contains(u"not as predicted"));

        drill.outages[0].until = drillTime.addSecs(300);
        QVERIFY(logText(sentenceOf(proof())).contains(u"slower than predicted"));
        drill.type = IncidentType::FencingFailure;
        QVERIFY(logText(sentenceOf(proof())).contains(u"Failover failed"));
    }

    void aDrillIsRecommendedUntilAGuestHasFailedOver()
    {
        IncidentRecord loss = plannedLossOfNode1(u"drillPowerLoss"_s);
        const auto advice
            = [&loss] { return untestedFailoverProblems({loss}, provenView(), drillTime).size(); };
        loss.outages[0].until = loss.until; // the guest stayed down until its node returned
        QCOMPARE(advice(), 1);
        loss.after.guests = {{.name = u"100 web"_s, .node = u"node2"_s}};
        QCOMPARE(advice(), 0);
        loss.outages.removeFirst(); // only a guest outside HA was down
        QCOMPARE(advice(), 1);
    }
};

BINOME_TEST(TstFailoverProofs)
#include "tst_failoverproofs.moc"
