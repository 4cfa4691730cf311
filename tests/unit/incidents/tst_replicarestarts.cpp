// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/replicarestarts.h"

#include "core/incidents/incidentjson.h"
#include "core/incidents/incidentstore.h"
#include "core/model/health/snapshotdiff.h"
#include "core/monitor/clustermonitor.h"
#include "tests/testmain.h"
#include "tests/unit/zfspair.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
// Shows each state for a minute, and returns the last incident with an outage.
IncidentRecord incidentAfter(const QList<ClusterSnapshot> &states)
{
    QDateTime now = PvePair::at().addSecs(-60);
    SnapshotPtr shown = std::make_shared<const ClusterSnapshot>(states.first());
    ClusterMonitor monitor(
        shown, [&now] { return now; }, [](const EvidenceRef &) { return std::optional(0ms); });
    for (const ClusterSnapshot &state : states) {
        const auto next = std::make_shared<const ClusterSnapshot>(state);
        monitor.update(next, diff(*std::exchange(shown, next), *next));
        for (int step = 0; step < 12; ++step) {
            now = now.addSecs(5);
            monitor.update(shown, {});
        }
    }
    QList<IncidentRecord> records = monitor.incidents().records();
    records.removeIf([](const IncidentRecord &record) { return record.outages.isEmpty(); });
    return records.value(0);
}

// pve2 has failed with guest 101. The console keeps the last facts of pve2.
ClusterSnapshot withoutPve2(bool recovered, bool wasObserved = true)
{
    ZfsPair pair;
    pair.pve.dead = pve2;
    if (recovered) {
        pair.pve.running[0] = "100\n101\n";
        pair.pve.services = PvePair::service("vm:100", "pve1", "started") + ','
            + PvePair::service("vm:101", "pve1", "started");
    }
    ClusterSnapshot now = pair.snapshot();
    if (recovered)
        now.machines[pve1].placements.value->last().node = pve1;
    if (wasObserved)
        now.machines[pve2].pveReplicationRuns
            = ZfsPair().snapshot().machines[pve2].pveReplicationRuns;
    return now;
}

ClusterSnapshot withReplicaOfAge(qint64 age, const ClusterSnapshot &cluster)
{
    return ZfsPair::withOutput(cluster, pve1, "zfs-replicas",
                               "tank/vm-101-disk-0@__replicate_101-0_"
                                   + QByteArray::number(ZfsPair::now() - age) + "__\n");
}
} // namespace

class TstReplicaRestarts : public QObject
{
    Q_OBJECT
private slots:
    void aFailoverLosesTheWritesSinceTheLastReplication()
    {
        const IncidentRecord record
            = incidentAfter({ZfsPair().snapshot(), withoutPve2(false), withoutPve2(true)});
        QCOMPARE(record.dataLoss, DataLoss::Some);
        QCOMPARE(
            logText(record.dataLossDetail),
            u"101 restarted on data 5 min old. The old node may hold newer writes "
            "until replication erases them. The problem “Newer writes at risk” gives the command that keeps them"_s);
        QCOMPARE(record.outages.value(0).replicaAt, PvePair::at().addSecs(-300));
        QCOMPARE(incidentFromJson(incidentToJson(record))->outages, record.outages);
    }

    void theSnapshotsOnTheSurvivorCorrectTheLastReport()
    {
        const IncidentRecord record = incidentAfter(
            {ZfsPair().snapshot(), withReplicaOfAge(20, withoutPve2(false)), withoutPve2(true)});
        QCOMPARE(record.outages.value(0).replicaAt, PvePair::at().addSecs(-20));
    }

    void theReplicaTimeIsRecordedIfMonitoringStartsAfterTheFailure()
    {
        const IncidentRecord record
            = incidentAfter({withReplicaOfAge(600, withoutPve2(false, false)),
                             withReplicaOfAge(600, withoutPve2(true, false))});
        QCOMPARE(record.outages.value(0).replicaAt, PvePair::at().addSecs(-600));
    }

    void aGuestThatRestartsOnItsOwnNodeLosesNothing()
    {
        const IncidentRecord record
            = incidentAfter({ZfsPair().snapshot(), withoutPve2(false), ZfsPair().snapshot()});
        QCOMPARE(record.outages.size(), 1);
        QVERIFY(!dataAgeOf(record.outages.first()));
        QCOMPARE(record.dataLoss, DataLoss::None);
    }

    void manyGuestsAreSummarizedByTheOldestData()
    {
        const QDateTime down = PvePair::at();
        IncidentRecord record{.outages
                              = {{.guest = u"100"_s, .from = down, .replicaAt = down.addSecs(-180)},
                                 {.guest = u"101"_s, .from = down, .replicaAt = down.addSecs(-840)},
                                 {.guest = u"102"_s, .from = down}}};
        noteReplicaRestarts(record);
        QCOMPARE(logText(record.dataLossDetail).section(u'.', 0, 0),
                 u"2 guests restarted on data up to 14 min old (100, 101)"_s);
    }
};

BINOME_TEST(TstReplicaRestarts)
#include "tst_replicarestarts.moc"
