// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentstore.h"
#include "core/session/replaysession.h"
#include "tests/place.h"
#include "tests/testmain.h"

#include <QTest>

#include <algorithm>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

// In the recording, node1 loses power, and node2 fences it and restarts its guests.
class TstReplayedPast : public QObject
{
    Q_OBJECT
private slots:
    void initTestCase()
    {
        m_session = std::make_unique<ReplaySession>(
            Testing::source(u"resources/training/failover.binrec"_s));
        m_session->open();
        QTRY_VERIFY_WITH_TIMEOUT(m_session->past(), 300'000);
        replay().seek(replay().duration());
        m_incidents = monitor().incidents().records();
        m_events = events();
        const auto failure
            = std::ranges::find(m_incidents, IncidentType::NodeFailure, &IncidentRecord::type);
        QVERIFY(failure != m_incidents.end());
        QVERIFY(!failure->outages.isEmpty());
        m_outage = failure->outages.first();
        QVERIFY(m_outage.until.isValid());
    }

    void cleanupTestCase() { m_session.reset(); }

    void aSeekKeepsEarlierEvents()
    {
        seekIntoOutage();
        const QDateTime now = replay().clock().now();
        const QList<IncidentRecord> &incidents = monitor().incidents().records();
        const auto failure
            = std::ranges::find(incidents, IncidentType::NodeFailure, &IncidentRecord::type);
        QVERIFY(failure != incidents.end());
        QVERIFY(!failure->until.isValid());
        QCOMPARE(monitor().leadingProblem().value_or(TrackedProblem()).incident, failure->id);
        QVERIFY(!events().isEmpty());
        QVERIFY(monitor().past().log.events().first().at <= now);
        // The timeline spans of node1.
        const QList<Span> spans = monitor().past().lanes.lanes().value(0).spans;
        QVERIFY(std::ranges::find(spans, Tone::Ok, &Span::tone) != spans.end());
        QVERIFY(spans.last().tone != Tone::Ok);
        QVERIFY(spans.last().from <= now);
    }

    void playbackAfterASeekRepeatsNoEvents()
    {
        replay().seek(replay().duration());
        seekIntoOutage();
        while (replay().position() < replay().duration())
            replay().advance(Replay::step);
        QCOMPARE(events(), m_events);
        QVERIFY(monitor().incidents().records() == m_incidents);
    }

    void noEventsExistAtTheStart()
    {
        replay().seek(replay().duration());
        replay().seek(0ms);
        QVERIFY(monitor().incidents().records().isEmpty());
        QCOMPARE(events(), QStringList());
    }

private:
    Replay &replay() const { return *m_session->replay(); }
    ClusterMonitor &monitor() const { return *m_session->monitor(); }

    void seekIntoOutage() const
    {
        const QDateTime &started = replay().recording().header.started;
        replay().seek(std::chrono::seconds(started.secsTo(m_outage.until) - 10));
    }

    QStringList events() const
    {
        QStringList lines;
        for (const TimedEvent &timed : monitor().past().log.events())
            lines << timed.at.toString(Qt::ISODateWithMs) + u' ' + logText(timed.event.text);
        return lines;
    }

    std::unique_ptr<ReplaySession> m_session;
    QList<IncidentRecord> m_incidents; // the incidents of the whole recording
    QStringList m_events;
    IncidentOutage m_outage;
};

BINOME_TEST(TstReplayedPast)
#include "tst_replayedpast.moc"
