// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/outagemerge.h"
#include "tests/reconstruct/loggedlines.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace Testing;

namespace
{
const QString orderlyReboot
    = u"a 02:00:00 pacemaker-attrd[8]: notice: Setting shutdown[a]: (unset) -> 1553223642|"
      "b 02:00:04 corosync[7]: [QUORUM] Members[1]: 2|%1a 02:05:00 BOOT|a 02:05:20 JOIN|b 02:05:20 JOIN"_s;
} // namespace

class TstDepartures : public QObject
{
    Q_OBJECT
private slots:
    void aRebootIsPlannedEvenIfItsLogEndsEarly()
    {
        const QList<IncidentRecord> incidents = incidentsOfLines(orderlyReboot.arg(QString()));
        QCOMPARE(incidents.size(), 1);
        QVERIFY(incidents.first().planned);
    }

    void theSecondNodeToRebootHasNotFailed()
    {
        const QList<IncidentRecord> incidents = incidentsOfLines(orderlyReboot.arg(
            u"b 02:00:05 pacemaker-attrd[8]: notice: Setting shutdown[b]: (unset) -> 1553223642|"
            "b 02:00:06 pacemakerd[6]: notice: Shutdown complete|b 02:04:50 BOOT|"_s));
        QVERIFY(!incidents.isEmpty());
        for (const IncidentRecord &incident : incidents)
            QVERIFY2(incident.planned, qPrintable(logText(incident.title)));
    }

    void aFailedStartExplainsTheOutageOfAShutdown()
    {
        const QString result
            = u"%1 %2 pacemaker-controld[9]: notice: Result of %3 operation for web on %1: %4|"_s;
        const QList<IncidentRecord> incidents = incidentsOfLines(
            orderlyReboot.arg(result.arg(u"a", u"02:00:01", u"stop", u"ok")
                              + result.arg(u"b", u"02:00:06", u"start", u"error (no such device)"))
            + u'|' + result.arg(u"a", u"02:05:31", u"start", u"ok"));
        QCOMPARE(incidents.size(), 1);
        const QString cause = logText(incidents.first().cause);
        QVERIFY2(cause.contains(u"web failed to start on b") && cause.contains(u"no such device"),
                 qPrintable(cause));
    }

    void aMissingLogOfThePeerLeavesNoMeasuredOutage()
    {
        const QString result
            = u"%1 %2 pacemaker-controld[9]: notice: Result of %3 operation for web on %1: ok|"_s;
        const LoggedCluster complete
            = clusterOfLines(orderlyReboot.arg(result.arg(u"a", u"02:00:01", u"stop")
                                               + result.arg(u"b", u"02:00:02", u"start"))
                             + u'|' + result.arg(u"b", u"02:05:30", u"stop")
                             + result.arg(u"a", u"02:05:31", u"start"));
        LoggedCluster outdated = complete;
        const NodeName peer(u"b"_s);
        outdated.context.readAt.insert(peer, {{2026, 12, 30}, {1, 30}, Qt::UTC});
        outdated.events.removeIf([&peer](const LogEvent &event) {
            return event.machine == peer && event.kind == LogEventKind::GuestStarted;
        });
        QList<IncidentOutage> outages = outdated.incidents().value(0).outages;
        QCOMPARE(outages.size(), 1);
        QCOMPARE(outages.first().untilBasis, TimeBasis::Inferred);

        outages.first().untilBasis = TimeBasis::Measured; // as stored by release 1.0
        addOutages(outages, complete.incidents().value(0).outages);
        QCOMPARE(outages.first().from.secsTo(outages.first().until), 1);
    }

    void aLogFileFillsTheGapsOfTheJournal()
    {
        const auto line = [](const char *time, const char *operation) {
            return u"Dec 30 %1 a pacemaker-controld[9]: notice: Result of %2 operation for web on "
                   "a: ok\n"_s.arg(QLatin1StringView(time), QLatin1StringView(operation))
                       .toUtf8();
        };
        const QByteArray first = line("01:00:00", "start");
        const QByteArray last = line("03:00:00", "stop");
        LoggedCluster cluster(u"a"_s, u"b"_s, {u"web"_s});
        cluster.read(u"a"_s,
                     "==\n" + first + last + "==\n" + first + line("02:00:00", "stop")
                         + line("02:00:05", "start") + last);
        QCOMPARE(cluster.events.size(), 4);
    }

    void aRequestDoesNotExcuseAMissingLeaveMessage()
    {
        const QString failure
            = u"b 02:00:04 corosync[7]: [TOTEM ] Failed to receive the leave message. failed: 1|"_s;
        QVERIFY(!incidentsOfLines(orderlyReboot.arg(failure)).constFirst().planned);
    }

    void theFenceStateOfProxmoxFollowsAShutdownToo()
    {
        LoggedCluster cluster = clusterOfLines(
            u"a 02:00:00 pve-ha-lrm[5]: got shutdown request with shutdown policy 'conditional'|a 02:00:10 pve-ha-lrm[5]: service status vm:100 stopped|b 02:00:20 corosync[7]: [QUORUM] Members[1]: 2|b 02:01:20 pve-ha-crm[6]: node 'a': state changed from 'unknown' => 'fence'|b 02:01:30 pve-ha-lrm[5]: service status vm:100 started|a 02:05:00 BOOT|a 02:05:20 JOIN|b 02:05:20 JOIN"_s);
        cluster.context.fencesByWatchdog = true;
        const QList<IncidentRecord> incidents = cluster.incidents();
        QCOMPARE(incidents.size(), 1);
        QVERIFY(incidents.first().planned);
        const IncidentOutage outage = incidents.first().outages.value(0);
        QCOMPARE(outage.from.secsTo(outage.until), 80);
    }

    void aSwitchThatResetsBothNodesIsOneIncident()
    {
        const QString lines
            = u"%1 02:00:00 LOSS|%1 02:00:05 corosync-qdevice[8]: Connect timeout|%1 02:00:07 corosync[7]: [QUORUM] This node is within the non-primary component|%1 02:00:55 watchdog-mux[3]: client watchdog expired - disable watchdog updates|%1 02:01:30 BOOT|%1 02:02:50 corosync-qdevice[8]: Connect timeout|%1 02:03:00 JOIN|"_s;
        const QList<IncidentRecord> incidents = incidentsOfLines(lines.arg(u'a') + lines.arg(u'b'));
        QCOMPARE(incidents.size(), 1);
        QVERIFY(logText(incidents.first().cause).contains(u"their watchdogs reset them"));
    }

    void aLostDrbdQuorumIsAnOutageOnlyOnTheNodeOfTheGuest()
    {
        for (const auto &[node, seconds] : {std::pair(u'a', 360), {u'b', 0}}) {
            LoggedCluster cluster = clusterOfLines(
                u"%1 02:00:00 kernel: drbd r0 x: conn( Connected -> NetworkFailure )|%1 02:00:00 kernel: drbd r0/0 drbd0: quorum( yes -> no )|%1 02:06:00 kernel: drbd r0 x: conn( Connecting -> Connected )|%1 02:06:00 kernel: drbd r0/0 drbd0: quorum( no -> yes )"_s
                    .arg(QChar(node)));
            cluster.context.guests[u"web"_s].drbdResources << u"r0"_s;
            const IncidentOutage outage = cluster.incidents().value(0).outages.value(0);
            QCOMPARE(outage.from.secsTo(outage.until), seconds);
        }
    }

    void aGuestCreatedAfterALossHadNoOutage_data()
    {
        QTest::addColumn<QString>("guest");
        QTest::addColumn<QString>("lines");
        QTest::addColumn<bool>("wasDown");
        const QString probe
            = u"%1 %2 pacemaker-controld[9]: notice: Result of probe operation for db on %1: %3|"_s;
        const QString start
            = u"b 02:03:05 pacemaker-controld[9]: notice: Result of start operation for db on b: ok"_s;
        for (const QString &result : {u"not running"_s, u"Not running"_s, u"7 (not running)"_s}) {
            QTest::addRow("probed on the survivor: %s", qPrintable(result))
                << "db" << QString(probe.arg(u"a", u"02:03:00", result) + start) << false;
        }
        const auto probed = [&probe](QStringView node, QStringView time) {
            return probe.arg(node, time, u"not running");
        };
        QTest::newRow("probed on the node that returned")
            << "db" << QString(probed(u"b", u"02:03:00") + start) << true;
        QTest::newRow("probed before the loss")
            << "db" << QString(probed(u"a", u"01:59:00") + start) << true;
        QTest::newRow("stranded, then probed again")
            << "db"
            << QString(
                   u"a 02:00:01 pacemaker-schedulerd[9]: warning: Action db_stop_0 on b is unrunnable (offline)|"_s
                   + probed(u"a", u"02:03:00") + start)
            << true;

        const QString task
            = u"b %1 qm[9]: <root@pam> starting task UPID:b:00000001:00000002:00000003:%2:100:root@pam:|"_s;
        const QString started = task.arg(u"02:03:05", u"qmstart");
        QTest::newRow("only started") << "100" << started << true;
        for (const QString &type : {u"qmcreate"_s, u"vzcreate"_s})
            QTest::newRow(qPrintable(type))
                << "100" << QString(task.arg(u"02:03:00", type) + started) << false;
        QTest::newRow("added to HA")
            << "100"
            << QString(u"a 02:03:00 pve-ha-crm[9]: adding new service 'vm:100' on node 'b'|"_s
                       + started)
            << false;
    }

    void aGuestCreatedAfterALossHadNoOutage()
    {
        QFETCH(const QString, guest);
        QFETCH(const QString, lines);
        QFETCH(const bool, wasDown);
        QStringList sorted
            = QString(u"a 02:00:00 LOSS|b 02:02:00 BOOT|a 02:02:20 JOIN|b 02:02:20 JOIN|"_s + lines)
                  .split(u'|', Qt::SkipEmptyParts);
        sorted.sort();
        LoggedCluster cluster = clusterOfLines(sorted.join(u'|'));
        cluster.context.guests.insert(guest, {.shouldRun = true});
        const QList<IncidentRecord> incidents = cluster.incidents();
        QCOMPARE(incidents.size(), 1);
        QCOMPARE(incidents.first().outages.size(), wasDown ? 1 : 0);
    }

    void takingAResourceDownIsNoFault()
    {
        QCOMPARE(
            summaryOfLines(
                u"a 02:00:00 kernel: drbd r0: susp-io( no -> quorum ) [down]|a 02:00:00 kernel: drbd r0/0 drbd0: quorum( yes -> no ) [down]"_s),
            QString());
    }
};

BINOME_TEST(TstDepartures)
#include "tst_departures.moc"
