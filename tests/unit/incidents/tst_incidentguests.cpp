// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentguests.h"

#include "core/incidents/incidentjson.h"
#include "core/incidents/incidentmerge.h"
#include "core/incidents/incidentsummary.h"
#include "core/incidents/logs/logcontext.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/trackedcluster.h"

#include <QTest>

using namespace Core;
using namespace Sample;

// The names and the outages of the guests in an incident record.
class TstIncidentGuests : public QObject
{
    Q_OBJECT
    static ClusterSnapshot withNames(ClusterSnapshot snapshot)
    {
        QList<Vm> vms(2);
        vms[0].id = 100;
        vms[0].name = VmName(u"web"_s);
        vms[1].id = 101;
        vms[1].name = VmName(u"mail"_s);
        snapshot.machines[node(1)].vms = observedFact(node(1), "qm-list", vms);
        return snapshot;
    }

    // Guest 100 is restarted at each of these times, within a second.
    static IncidentRecord restartsAt(const QList<qint64> &seconds, IncidentOrigin origin)
    {
        IncidentRecord record = IncidentSample::nodeFailure("restart", 0, 90, origin);
        record.type = IncidentType::GuestFailure;
        record.subject = u"100"_s;
        record.outages.clear();
        for (const qint64 second : seconds)
            record.outages << IncidentOutage{u"100"_s, at(second), at(second + 1)};
        return record;
    }

private slots:
    void anObservedOutageKeepsItsKeyAndGetsAName()
    {
        TrackedCluster cluster(withNames(proven()));
        cluster.show(withNames(proven()), 10);
        cluster.show(withLostNode(1, 9, withNames(proven())), 20);
        const IncidentRecord record = cluster.latest();
        QCOMPARE(record.outages.value(0).guest, u"100"_s);
        QCOMPARE(guestTitles(record, {u"100"_s, u"101"_s, u"900"_s}), u"100 web, 101 mail, 900"_s);
    }

    void aFailedGuestIsNamedInTheTitleAndTheCause()
    {
        ClusterSnapshot failed = withNames(proven());
        failed.machines[node(1)].running.value->ids = {100};
        for (const int id : {1, 2})
            failed.machines[node(id)].ha.value->services[1].state = ServiceState::Failed;
        TrackedCluster cluster(withNames(proven()));
        cluster.show(withNames(proven()), 10);
        cluster.show(failed, 10);
        QCOMPARE(cluster.latest().subject, u"101"_s);
        QCOMPARE(logText(cluster.latest().title), u"Failure of 101 mail"_s);
        QVERIFY(logText(cluster.latest().cause).startsWith(u"101 mail failed"));
    }

    void aLoggedOutageGetsTheCurrentName()
    {
        IncidentRecord record = restartsAt({0}, IncidentOrigin::Logs);
        addGuestNames(record, logContextOf(withNames(proven()), at(100)));
        QCOMPARE(guestTitle(record, u"100"_s), u"100 web"_s);
    }

    void namesAreStoredAndOptional()
    {
        IncidentRecord record = restartsAt({0}, IncidentOrigin::Observed);
        noteGuestName(record, 100, VmName(u"web"_s));
        QJsonObject json = incidentToJson(record);
        QCOMPARE(incidentFromJson(json).value().guestNames, record.guestNames);
        json.remove(u"guestNames"_s);
        QCOMPARE(guestTitle(incidentFromJson(json).value(), u"100"_s), u"100"_s);
    }

    void mergingLogsKeepsTheStoredGuestName()
    {
        for (const IncidentOrigin origin : {IncidentOrigin::Observed, IncidentOrigin::Logs}) {
            QList<IncidentRecord> records{restartsAt({0}, origin)};
            records[0].guestNames = {{u"100"_s, u"web"_s}};
            IncidentRecord later = restartsAt({0}, IncidentOrigin::Logs);
            later.guestNames = {{u"100"_s, u"reused"_s}, {u"101"_s, u"mail"_s}};
            applyChange(records, {IncidentChange::Kind::Merge, later});
            QCOMPARE(guestTitles(records[0], {u"100"_s, u"101"_s}), u"100 web, 101 mail"_s);
        }
    }

    void aRestartSeenInBothPollsAndLogsIsListedOnce_data()
    {
        QTest::addColumn<QList<qint64>>("observed");
        QTest::addColumn<QList<qint64>>("logged");
        QTest::addColumn<int>("outages");
        QTest::newRow("late") << QList<qint64>{7} << QList<qint64>{0} << 1;
        QTest::newRow("second one missed") << QList<qint64>{1} << QList<qint64>{0, 10} << 2;
        QTest::newRow("late, and one missed") << QList<qint64>{5} << QList<qint64>{0, 10} << 2;
        QTest::newRow("unrelated") << QList<qint64>{60} << QList<qint64>{0} << 2;
    }

    void aRestartSeenInBothPollsAndLogsIsListedOnce()
    {
        QFETCH(QList<qint64>, observed);
        QFETCH(QList<qint64>, logged);
        QFETCH(int, outages);
        const IncidentChange observation{IncidentChange::Kind::Observe,
                                         restartsAt(observed, IncidentOrigin::Observed)};
        const IncidentChange reading{IncidentChange::Kind::Merge,
                                     restartsAt(logged, IncidentOrigin::Logs)};
        QList<IncidentRecord> records{observation.record};
        for (const IncidentChange &change : {reading, reading, observation, reading}) {
            applyChange(records, change);
            QCOMPARE(records.first().outages.size(), outages);
        }
    }

    void theSummaryKeepsTheGuestThatIsStillDown()
    {
        IncidentRecord record = restartsAt({0, 10, 20, 30, 40, 50}, IncidentOrigin::Observed);
        record.outages << IncidentOutage{u"101"_s, record.until};
        QVERIFY(logText(summaryOf(record)).contains(u"Downtime: 101 for more than"));
    }

    void theSummaryOfOutagesStatesAnUnknownEnd()
    {
        IncidentRecord record = restartsAt({0}, IncidentOrigin::Logs);
        record.timeline << unloggedEndEntry(record.until);
        const QString summary = logText(summaryOf(record));
        QVERIFY2(summary.contains(u"end unknown") && summary.contains(u"Downtime: 100 for"),
                 qPrintable(summary));
    }
};

BINOME_TEST(TstIncidentGuests)
#include "tst_incidentguests.moc"
