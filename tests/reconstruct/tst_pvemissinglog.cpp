// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentjson.h"
#include "core/model/facts/firstof.h"
#include "core/report/keyfigures.h"
#include "tests/reconstruct/capturedlogs.h"
#include "tests/reconstruct/incidenttext.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
QDateTime trialTime(int hour, int minute, int second = 0)
{
    return {{2027, 1, 1}, {hour, minute, second}, Qt::UTC};
}

LoggedCluster clusterWithJournalOfN2(const QString &capture)
{
    LoggedCluster cluster(u"n1"_s, u"n2"_s, {u"100"_s, u"101"_s, u"200"_s});
    cluster.context.now = trialTime(4, 0);
    cluster.context.token = std::chrono::seconds(10);
    cluster.read(u"n2"_s, capturedLog(capture));
    return cluster;
}
} // namespace

// The journal of n2, on Proxmox VE 9.2. n2 was fenced at 03:01, and guest 101 restarted on n1. n1
// lost its power at 03:27, so its journal cannot be read.
class TstPveMissingLog : public QObject
{
    Q_OBJECT
private slots:
    void aGuestThatFailsBackHasTwoOutages()
    {
        const LoggedCluster cluster = clusterWithJournalOfN2(u"pvetwolosses-n2"_s);
        int outagesOfSecondLoss = 0;
        for (const IncidentRecord &record : cluster.incidents()) {
            const IncidentOutage *outage
                = firstWith(record.outages, &IncidentOutage::guest, u"101"_s);
            if (outage && outage->from > trialTime(3, 27))
                ++outagesOfSecondLoss;
            else if (outage)
                QVERIFY(outage->until < trialTime(3, 3));
        }
        QCOMPARE(outagesOfSecondLoss, 1);
    }

    // The links of n2 were cut at 02:59:44, a minute before its watchdog reset it.
    void theTimeBeforeAResetIsNotCountedAsUp()
    {
        const IncidentRecord record
            = clusterWithJournalOfN2(u"pvetwolosses-n2"_s).incidents().value(0);
        const IncidentOutage *outage = firstWith(record.outages, &IncidentOutage::guest, u"101"_s);
        QVERIFY(outage);
        QCOMPARE(timeText(outage->from), u"03:00:54"_s);
        QCOMPARE(timeText(outage->cutOffAt), u"02:59:44"_s);
        QVERIFY(logText(outageDuration(*outage, record, {})).startsWith(u"between "));
        QCOMPARE(incidentFromJson(incidentToJson(record)).value().outages, record.outages);
    }

    // n1 has returned, and the next replication has replaced the snapshots.
    void theReplicaAgeComesFromTheLostNodesLastReplication()
    {
        LoggedCluster cluster = clusterWithJournalOfN2(u"pvetwolosses-n2"_s);
        cluster.context.guests[u"101"_s].isReplicated = true;
        const auto lossAfterRunAt = [&cluster](const QDateTime &time) {
            cluster.context.sentReplicas[NodeName(u"n1"_s)].insert(u"101"_s, time);
            const QList<IncidentRecord> records = cluster.incidents();
            const IncidentRecord *loss
                = firstWith(records, &IncidentRecord::dataLoss, DataLoss::Some);
            return loss ? logText(loss->dataLossDetail) : QString();
        };
        QCOMPARE(
            lossAfterRunAt(trialTime(3, 15, 8)),
            u"101 restarted on data 12 min old. The old node may hold newer writes "
            "until replication erases them. The problem “Newer writes at risk” gives the command that keeps them"_s);
        // Replications from before the guest moved to n1, or after its failover, give no age.
        for (const QDateTime &time : {trialTime(2, 40), trialTime(3, 50)})
            QVERIFY(lossAfterRunAt(time).startsWith(u"Restarted on a replica"));
    }

    // In this journal, a backup lock prevented guest 100 from stopping, so it went down with its
    // node.
    void aGuestLostWithItsNodeHasNoSeparateOutage()
    {
        LoggedCluster cluster = clusterWithJournalOfN2(u"pvecoldstart-n2"_s);
        const QString failedStop
            = u"03:40:41 to 03:45:35 100 failed: 100 failed to stop on n2: still running"_s;
        QCOMPARE(incidentsText(cluster.incidents()).section(u'\n', 0, 0), failedStop);
        QVERIFY(cluster.incidents().constFirst().outages.isEmpty());
        cluster.events.removeIf([](const LogEvent &event) {
            return event.kind == LogEventKind::GuestStopFailed || event.kind == LogEventKind::Fault;
        });
        QCOMPARE(incidentsText(cluster.incidents()), QString());
    }
};

BINOME_TEST(TstPveMissingLog)
#include "tst_pvemissinglog.moc"
