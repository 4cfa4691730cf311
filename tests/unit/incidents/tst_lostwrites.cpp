// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentjson.h"
#include "core/model/facts/firstof.h"
#include "tests/testmain.h"
#include "tests/unit/cablepair.h"
#include "tests/unit/incidents/trackedcluster.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using CablePair::Cable;
using CablePair::n1;
using CablePair::n2;

namespace
{
const QByteArray inSync = "Connected ro:Primary/Primary ds:UpToDate/UpToDate";

// `onN1` and `onN2` are the DRBD states of vm2, whose only current copy was on n1.
ClusterSnapshot withVm2(const QByteArray &host, const QByteArray &onN1, const QByteArray &onN2)
{
    PacemakerPair::Outputs outputs = CablePair::outputsWith(Cable::Connected);
    const QByteArray agent = "ocf:heartbeat:VirtualDomain";
    for (const NodeName &node : {n1, n2}) {
        QByteArray &drbd = outputs.byNode[node][u"drbd"_s];
        drbd.replace("1: cs:" + inSync, "1: cs:" + (node == n1 ? onN1 : onN2));
        outputs.byNode[node][u"crm-mon"_s].replace(
            CablePair::activeResource("vm2", agent, "Started", "n1"),
            CablePair::activeResource("vm2", agent, "Started", host));
    }
    return outputs.snapshot();
}

void pullCable(Sample::TrackedCluster &cluster)
{
    cluster.show(CablePair::outputsWith(Cable::Pulled).snapshot(), 60);
}

IncidentRecord afterRecovery(Sample::TrackedCluster &cluster)
{
    cluster.show(withVm2("n1", inSync, inSync), 200);
    return *firstWith(cluster.store().records(), &IncidentRecord::type,
                      IncidentType::ReplicationLost);
}
} // namespace

class TstLostWrites : public QObject
{
    Q_OBJECT
private slots:
    void aStartOnTheOlderCopyIsALoss_data()
    {
        QTest::addColumn<ClusterSnapshot>("state");
        QTest::newRow("the node was reinstalled")
            << withVm2("n2", "SyncTarget ro:Secondary/Primary ds:Inconsistent/UpToDate",
                       "SyncSource ro:Primary/Secondary ds:UpToDate/Inconsistent");
        QTest::newRow("a diskless Primary reads from its peer")
            << withVm2("n1", "Connected ro:Primary/Primary ds:Diskless/UpToDate",
                       "Connected ro:Primary/Primary ds:UpToDate/Diskless");
        QTest::newRow("the peer was promoted by force")
            << withVm2("n2", "WFConnection ro:Secondary/Unknown ds:UpToDate/DUnknown",
                       "WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown");
    }

    void aStartOnTheOlderCopyIsALoss()
    {
        QFETCH(const ClusterSnapshot, state);
        Sample::TrackedCluster cluster(withVm2("n1", inSync, inSync));
        pullCable(cluster);
        cluster.show(state, 5);
        const IncidentRecord record = afterRecovery(cluster);
        QVERIFY(record.until.isValid());
        QCOMPARE(record.dataLoss, DataLoss::Some);
        QCOMPARE(record.announcedLosses, QStringList{u"vm2"_s});
        const QString detail = logText(record.dataLossDetail);
        QVERIFY2(detail.startsWith(u"vm2: ran on an older copy, without the writes made on n1"),
                 qPrintable(detail));
        const IncidentRecord stored = incidentFromJson(incidentToJson(record)).value();
        QVERIFY(stored.dataLossIsObserved);
        QCOMPARE(stored.announcedLosses, record.announcedLosses);
    }

    void overwrittenWritesAreALoss()
    {
        Sample::TrackedCluster cluster(withVm2("n1", inSync, inSync));
        pullCable(cluster);
        cluster.show(withVm2("n1", "SyncTarget ro:Secondary/Secondary ds:Inconsistent/UpToDate",
                             "SyncSource ro:Secondary/Secondary ds:UpToDate/Inconsistent"));
        QVERIFY(logText(afterRecovery(cluster).dataLossDetail).endsWith(u"were discarded"));
    }

    void aMigrationDuringTheResyncLosesNothing()
    {
        Sample::TrackedCluster cluster(withVm2("n1", inSync, inSync));
        pullCable(cluster);
        cluster.show(withVm2("n2", "SyncSource ro:Primary/Primary ds:UpToDate/Inconsistent",
                             "SyncTarget ro:Primary/Primary ds:Inconsistent/UpToDate"),
                     5);
        const IncidentRecord record = afterRecovery(cluster);
        QVERIFY(record.until.isValid());
        QVERIFY(record.dataLoss != DataLoss::Some);
    }
};

BINOME_TEST(TstLostWrites)
#include "tst_lostwrites.moc"
