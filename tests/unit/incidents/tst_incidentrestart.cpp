// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentsummary.h"
#include "core/incidents/incidenttracker.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/trackedcluster.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Sample;

// Incidents that are open when the console closes.
class TstIncidentRestart : public QObject
{
    Q_OBJECT
private slots:
    void anOpenIncidentContinuesAfterARestart()
    {
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"lab.db"_s);
        {
            TrackedCluster evening;
            QVERIFY(evening.open(file));
            evening.show(withLostNode(1, 0), 20);
        }
        TrackedCluster morning(withLostNode(1, 100), 100);
        QVERIFY(morning.open(file));
        morning.show(withLostNode(1, 100), 10);
        morning.show(afterFailover(1, 100), 10);
        morning.show(proven());
        QCOMPARE(morning.messages, QStringList{u"ended Node node1 lost"_s});
        QCOMPARE(morning.store().records().size(), 1);
        QCOMPARE(morning.latest().outages.first().until, at(110));
        QCOMPARE(morning.latest().until, at(120));
    }

    void aBootedNodeHasNotRecoveredUntilItRejoins()
    {
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"lab.db"_s);
        {
            TrackedCluster before;
            QVERIFY(before.open(file));
            before.show(withLostNode(1, 0), 20);
        }
        ClusterSnapshot booted = proven(); // its peer still lists it
        booted.machines[node(1)].quorum = {};
        TrackedCluster after(booted, 22);
        QVERIFY(after.open(file));
        after.show(booted, 3);
        QCOMPARE(after.messages, QStringList());
        after.show(proven());
        QCOMPARE(after.messages, QStringList{u"ended Node node1 lost"_s});
    }

    void anUnobservedEndStaysUnknown()
    {
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"lab.db"_s);
        {
            TrackedCluster evening;
            QVERIFY(evening.open(file));
            evening.show(withLostNode(1, 0), 20);
        }
        TrackedCluster morning(proven(), 40'000);
        QVERIFY(morning.open(file));
        QCOMPARE(morning.messages, QStringList{u"ended Node node1 lost"_s});
        const IncidentRecord record = morning.latest();
        QCOMPARE(record.until, at(20));
        QCOMPARE(record.timeline.last().basis, TimeBasis::Inferred);
        QCOMPARE(record.dataLoss, DataLoss::Unknown);
        QVERIFY(logText(summaryOf(record)).contains(u"100 for more than 20 s"));

        // The logs show the end, and a second failure soon after it.
        morning.store().merge({IncidentSample::nodeFailure("a", 1, 30, IncidentOrigin::Logs),
                               IncidentSample::nodeFailure("b", 35, 60, IncidentOrigin::Logs)});
        QCOMPARE(morning.store().records().size(), 2);
        const IncidentRecord completed = morning.store().find(record.id).value();
        QCOMPARE(completed.until, at(30));
        QCOMPARE(completed.outages.first().until, at(30));
        QVERIFY(std::ranges::none_of(completed.timeline, isUnobservedEnd));
    }

    void aLaterReadingOfTheLogsReplacesAnUnknownEnd()
    {
        IncidentRecord logged = IncidentSample::nodeFailure("a", 1, -1, IncidentOrigin::Logs);
        logged.type = IncidentType::ReplicationLost;
        logged.outages.clear();
        TrackedCluster repaired(proven(), 300);
        repaired.store().merge({logged});
        repaired.show(proven());
        QVERIFY(hasUnknownEnd(repaired.latest()));

        logged.until = at(190);
        repaired.store().merge({logged});
        repaired.show(proven());
        QCOMPARE(repaired.latest().until, at(190));
        QVERIFY(std::ranges::none_of(repaired.latest().timeline, isUnobservedEnd));
    }

    void repeatedRestartsLeaveOneEntryInTheTimeline()
    {
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"lab.db"_s);
        for (const qint64 second : {0, 100, 200}) {
            TrackedCluster visit(second == 0 ? proven() : withLostNode(1, 0), second);
            QVERIFY(visit.open(file));
            visit.show(withLostNode(1, 0), 20);
        }
        TrackedCluster last(withLostNode(1, 0), 300);
        QVERIFY(last.open(file));
        QList<QDateTime> stops;
        for (const TimelineEntry &entry : last.latest().timeline) {
            if (logText(entry.text) == u"Monitoring stopped")
                stops << entry.at;
        }
        QCOMPARE(stops, QList{at(220)});
    }
};

BINOME_TEST(TstIncidentRestart)
#include "tst_incidentrestart.moc"
