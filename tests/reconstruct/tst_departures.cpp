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
