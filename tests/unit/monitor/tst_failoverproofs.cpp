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

// As it is read back from the store.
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
    void aDrillProvesOnlyItsOwnFailure()
    {
        const QList incidents{plannedLossOfNode1(u"drillNetworkLoss"_s)};
        QVERIFY(lastProofOf({{FailureKind::Network, node(1)}}, incidents, proven()).value().outage
                == 80s);
        QVERIFY(!lastProofOf({{FailureKind::Network, node(2)}}, incidents, proven()));
        QVERIFY(!lastProofOf({{FailureKind::Hang, node(1)}}, incidents, proven()));
    }

    void aRebootProvesNothingButACrashDoes()
    {
        IncidentRecord loss = plannedLossOfNode1({});
        QVERIFY(!lastProofOf({{FailureKind::Hang, node(1)}}, {loss}, proven()));
        QCOMPARE(untestedFailover({loss}, provenView(), drillTime).size(), 1);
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

    void theAdviceReturnsAfterAYear()
    {
        const QList incidents{plannedLossOfNode1(u"drillPowerLoss"_s)};
        QVERIFY(untestedFailover(incidents, provenView(), drillTime.addDays(364)).isEmpty());
        QCOMPARE(untestedFailover(incidents, provenView(), drillTime.addDays(367)).value(0).remedy,
                 Remedy::RunDrill);
    }
};

BINOME_TEST(TstFailoverProofs)
#include "tst_failoverproofs.moc"
