// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/logs/bmcevents.h"
#include "core/model/facts/firstof.h"
#include "core/stack/stacks.h"
#include "tests/reconstruct/capturedlogs.h"
#include "tests/reconstruct/incidenttext.h"
#include "tests/testmain.h"

#include <QTest>
#include <QtEndian>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
LoggedCluster capturedCluster(const QString &capture)
{
    const bool isProxmox = capture == u"pve"_s;
    LoggedCluster cluster = isProxmox
        ? LoggedCluster(u"pve1"_s, u"pve2"_s, {u"100"_s, u"101"_s})
        : LoggedCluster(u"n1"_s, u"n2"_s, {u"vm-100"_s, u"vm-101"_s, u"web"_s});
    cluster.context.fencesByWatchdog = isProxmox;
    for (const NodeName &node : std::as_const(cluster.context.nodes))
        cluster.read(node.text(), capturedLog(capture + u'-' + node.text()));
    return cluster;
}

QByteArray nodeLossLines(const char *node)
{
    return QByteArray("2026-12-30T02:00:03+0000 NODE corosync[9]:   [TOTEM ] A processor failed, "
                      "forming new "
                      "configuration: token timed out (3000ms), waiting 3600ms for consensus.\n"
                      "2026-12-30T02:00:07+0000 NODE corosync[9]:   [QUORUM] Members[1]: 1\n"
                      "2026-12-30T02:10:00+0000 NODE corosync[9]:   [QUORUM] Members[2]: 1 2\n")
        .replace("NODE", node);
}

QByteArray rebootLines(const char *node, const QByteArray &before = {})
{
    return QByteArray("~2026-12-30T01:59:58+0000 \n" + before
                      + "2026-12-30T02:09:00+0000 NODE kernel: Linux version 6.8.12-4-pve\n"
                        "2026-12-30T02:09:58+0000 NODE corosync[9]:   [MAIN  ] Corosync Cluster "
                        "Engine 3.1.7 starting up\n"
                        "2026-12-30T02:10:00+0000 NODE corosync[9]:   [QUORUM] Members[2]: 1 2\n")
        .replace("NODE", node);
}

// Entries of 16 bytes as a BMC stores them, the newest first.
BmcReport reportWithInputLost(qint64 at)
{
    QByteArray entry = QByteArray::fromHex("0100020000000020000408316f03ffff");
    qToLittleEndian(quint32(at), entry.data() + 3);
    BmcReport report;
    report.events << selRecord(entry).value();
    report.names.insert(0x31, u"PS1 Status"_s);
    return report;
}
} // namespace

class TstRealJournals : public QObject
{
    Q_OBJECT
private slots:
    void rebuildsEveryIncident_data()
    {
        QTest::addColumn<QString>("capture");
        for (const char *capture : {"pacemaker2", "pacemaker3", "pve", "files", "fenceloop"})
            QTest::newRow(capture) << QString::fromLatin1(capture);
    }

    void rebuildsEveryIncident()
    {
        QFETCH(QString, capture);
        const QString found = incidentsText(capturedCluster(capture).incidents());
        QFile expected(source(u"tests/reconstruct/journals/%1.expected"_s.arg(capture)));
        if (qEnvironmentVariableIsSet("BINOME_FIXTURE_UPDATE")
            && expected.open(QIODevice::WriteOnly)) {
            expected.write(found.toUtf8());
            expected.close();
        }
        QVERIFY(expected.open(QIODevice::ReadOnly));
        QCOMPARE(found.split(u'\n'), QString::fromUtf8(expected.readAll()).split(u'\n'));
    }

    // The snapshots on the survivor show which data a guest started on, until they are replaced.
    void aRecoveredGuestGetsTheTimeOfItsReplica()
    {
        LoggedCluster cluster = capturedCluster(u"pve"_s);
        const auto lossesWithReplicasFrom = [&cluster](const QDateTime &time) {
            for (LogContext::Guest &guest : cluster.context.guests) {
                for (const NodeName &node : std::as_const(cluster.context.nodes))
                    guest.replicas.insert(node, time);
            }
            QList<IncidentRecord> records = cluster.incidents();
            records.removeIf(
                [](const IncidentRecord &one) { return one.dataLoss != DataLoss::Some; });
            return records;
        };
        const QDateTime earlier = cluster.incidents().constFirst().from.addSecs(-600);
        const QList<IncidentRecord> losses = lossesWithReplicasFrom(earlier);
        QVERIFY(!losses.isEmpty());
        QVERIFY(firstWith(losses.first().outages, &IncidentOutage::replicaAt, earlier));
        QVERIFY(lossesWithReplicasFrom(earlier.addYears(1)).isEmpty());
    }

    void guestsGetTheirCurrentNames()
    {
        LoggedCluster cluster = capturedCluster(u"pve"_s);
        cluster.context.guests[u"100"_s].name = VmName(u"web"_s);
        const QList<IncidentRecord> records = cluster.incidents();
        QVERIFY(incidentsText(records).contains(u"100 web failed: 100 web stopped unexpectedly"));
        for (const IncidentRecord &record : records) {
            if (firstWith(record.outages, &IncidentOutage::guest, u"100"_s))
                QCOMPARE(record.guestNames.value(u"100"_s), u"web"_s);
        }
    }

    // Both nodes are updated in turn, and HA stops container 200 to move it away and back.
    void aRelocatedContainerHasNotFailed()
    {
        LoggedCluster cluster(u"pve1"_s, u"pve2"_s, {u"100"_s, u"200"_s});
        cluster.context.fencesByWatchdog = true;
        for (const NodeName &node : std::as_const(cluster.context.nodes))
            cluster.read(node.text(), capturedLog(u"pveupdate-"_s + node.text()));
        const QList<IncidentRecord> records = cluster.incidents();
        QVERIFY(!records.isEmpty());
        QVERIFY2(std::ranges::all_of(records, &IncidentRecord::planned),
                 qPrintable(incidentsText(records)));
    }

    void aVmThatIsShutDownAndMovedHasNotFailed()
    {
        LoggedCluster cluster(u"pve1"_s, u"pve2"_s, {u"100"_s});
        for (const NodeName &node : std::as_const(cluster.context.nodes))
            cluster.read(node.text(), capturedLog(u"pverelocate-"_s + node.text()));
        QVERIFY(!cluster.events.isEmpty());
        QCOMPARE(incidentsText(cluster.incidents()), QString());
    }

    // n1 is fenced for a failed stop, and boots within the token timeout.
    void logsReadDuringAFenceGiveNoSecondIncident()
    {
        const QByteArrayList fenced = capturedLog(u"failedstop-n1"_s).split('\n');
        const QByteArrayList peer = capturedLog(u"failedstop-n2"_s).split('\n');
        constexpr int linesUntilTheDecision = 6;
        for (int own = linesUntilTheDecision; own < fenced.size(); ++own) {
            for (int others = 0; others < peer.size(); others += 3) {
                LoggedCluster cluster(u"n1"_s, u"n2"_s, {u"web"_s});
                cluster.context.now.setTime({13, 22, 30});
                cluster.read(u"n1"_s, "==\n" + fenced.first(own).join('\n') + '\n');
                cluster.read(u"n2"_s, "==\n" + peer.first(others).join('\n') + '\n');
                for (const IncidentRecord &record : cluster.incidents())
                    QVERIFY2(record.type == IncidentType::NodeFailure,
                             qPrintable(incidentsText({record})));
            }
        }
    }

    void idsAreUnique()
    {
        const QList<IncidentRecord> records = capturedCluster(u"pacemaker2"_s).incidents();
        QSet<QString> ids;
        for (const IncidentRecord &record : records)
            ids << record.id;
        QVERIFY(records.size() > 5);
        QCOMPARE(ids.size(), records.size());
    }

    void aWrongClockChangesTheTimesButNotTheId()
    {
        LoggedCluster right(u"n1"_s, u"n2"_s);
        right.read(u"n1"_s, nodeLossLines("n1"));
        LoggedCluster ahead(u"n1"_s, u"n2"_s);
        ahead.read(u"n1"_s, nodeLossLines("n1"), 3 * 3600);
        const IncidentRecord corrected = ahead.incidents().constFirst();
        QCOMPARE(timeText(corrected.from), u"22:59:59"_s);
        QCOMPARE(corrected.id, right.incidents().constFirst().id);
        QVERIFY(firstWith(corrected.timeline, &TimelineEntry::quote, u"+10800 s"_s));
    }

    // Before 3.1, corosync does not log its token timeout.
    void theDefaultTokenTimeoutDependsOnTheStack()
    {
        ClusterSnapshot snapshot;
        snapshot.configuration = ClusterConfig();
        QList<qint64> tokens;
        for (const Stack *stack : allStacks()) {
            snapshot.kind = stack;
            tokens << logContextOf(snapshot, {}).token.count();
        }
        QCOMPARE(tokens, (QList<qint64>{10'000, 1000, 1000}));
    }

    void aFlappingClusterListsItsNewestIncidents()
    {
        QByteArray lines;
        for (int hour = 0; hour < 600; ++hour) {
            const QDateTime time(QDate(2026, 12, 1).addDays(hour / 24), QTime(hour % 24, 0),
                                 Qt::UTC);
            lines += nodeLossLines("n1").replace("2026-12-30T02",
                                                 time.toString(Qt::ISODate).first(13).toLatin1());
        }
        LoggedCluster cluster(u"n1"_s, u"n2"_s);
        cluster.read(u"n1"_s, lines);
        const QList<IncidentRecord> records = cluster.incidents();
        QCOMPARE(records.size(), maxLoggedIncidents);
        QCOMPARE(records.last().from, QDateTime(QDate(2026, 12, 25), QTime(23, 0), Qt::UTC));
    }

    void aMissingLogIsMentioned()
    {
        LoggedCluster cluster(u"n1"_s, u"n2"_s);
        cluster.read(u"n1"_s, nodeLossLines("n1"));
        const QList<IncidentRecord> records = cluster.incidents();
        QCOMPARE(titlesAndCauses(records),
                 {u"n2 failed: n2 stopped responding without a shutdown."_s});
        QVERIFY(firstOf(records.first().timeline, [](const TimelineEntry &entry) {
            return logText(entry.text).startsWith(u"The log of n2 was not available");
        }));
    }

    void nodesThatBlameEachOtherWerePartitioned()
    {
        LoggedCluster cluster(u"n1"_s, u"n2"_s);
        cluster.read(u"n1"_s, nodeLossLines("n1"));
        cluster.read(u"n2"_s, nodeLossLines("n2"));
        QCOMPARE(titlesAndCauses(cluster.incidents()),
                 {u"Nodes lost contact: The nodes lost contact while both were running."_s});
    }

    void twoUncleanBootsAreOnePowerOutage()
    {
        LoggedCluster cluster(u"n1"_s, u"n2"_s);
        cluster.read(u"n1"_s, rebootLines("n1"));
        cluster.read(u"n2"_s, rebootLines("n2"));
        const QList<IncidentRecord> records = cluster.incidents();
        QCOMPARE(titlesAndCauses(records),
                 {u"Both nodes failed: Both nodes restarted without a shutdown."_s});
        QCOMPARE(timeText(records.first().from), u"01:59:58"_s);
    }

    void aCleanRebootIsNotReportedAsACrash()
    {
        LoggedCluster cluster(u"n1"_s, u"n2"_s);
        cluster.read(
            u"n1"_s,
            rebootLines("n1",
                        "2026-12-30T01:59:59+0000 n1 systemd-journald[3]: Journal stopped\n"));
        QCOMPARE(titlesAndCauses(cluster.incidents()), QStringList());
    }

    void aGuestThatEndedWithAShutdownHasNotFailed()
    {
        const auto guestFailures = [](const QByteArray &between) {
            LoggedCluster cluster(u"n1"_s, u"n2"_s);
            cluster.read(
                u"n1"_s,
                "2026-12-30T01:00:00+0000 n1 pve-ha-lrm[7]: service status vm:100 started\n"
                    + between
                    + "2026-12-30T03:00:00+0000 n1 pve-ha-lrm[8]: starting service vm:100\n");
            return std::ranges::count(cluster.incidents(), IncidentType::GuestFailure,
                                      &IncidentRecord::type);
        };
        QCOMPARE(guestFailures({}), 1);
        QCOMPARE(guestFailures("2026-12-30T02:00:00+0000 n1 systemd-journald[3]: Journal stopped\n"
                               "2026-12-30T02:10:00+0000 n1 kernel: Linux version 6.17.2\n"),
                 0);
    }

    void theBmcLogExplainsAFailureDespiteClockSkew()
    {
        LoggedCluster cluster(u"n1"_s, u"n2"_s);
        cluster.read(u"n1"_s, nodeLossLines("n1"));
        const QDateTime now = cluster.context.now;
        const qint64 bmcNow = now.toSecsSinceEpoch() - 5 * 3600;
        const qint64 age = QDateTime(QDate(2026, 12, 30), QTime(2, 0), Qt::UTC).secsTo(now);
        const LogEvents logged = cluster.events;

        cluster.events
            += bmcFailureEvents(reportWithInputLost(bmcNow - age), NodeName(u"n2"_s), bmcNow, now);
        const IncidentRecord record = cluster.incidents().constFirst();
        QCOMPARE(logText(record.cause), u"n2 lost power."_s);
        QCOMPARE(record.causeEvidence.first().quote, u"PS1 Status: Power Supply input lost"_s);

        cluster.events = logged
            + bmcFailureEvents(reportWithInputLost(bmcNow - age - 3600), NodeName(u"n2"_s), bmcNow,
                               now);
        QCOMPARE(logText(cluster.incidents().constFirst().cause),
                 u"n2 stopped responding without a shutdown."_s);
    }
};

BINOME_TEST(TstRealJournals)
#include "tst_realjournals.moc"
