// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/monitor/pastnotes.h"
#include "gui/window/openclusters.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
// A live cluster whose history is kept in a file.
class StoredHistorySource : public SampleCluster::Source
{
public:
    StoredHistorySource(const Core::ClusterSnapshot &snapshot, const QString &file)
        : Source(snapshot), m_history(file)
    {
        QFuture<Core::Expected<void>> opening = m_history.open();
        opening.waitForFinished();
        monitor().recordTo(&m_history);
    }
    ~StoredHistorySource() override { monitor().recordTo(nullptr); }
    Core::History *history() const override { return &m_history; }

private:
    mutable Core::History m_history;
};

// One start of the program.
struct Console {
    explicit Console(const QString &file, const Core::ClusterSnapshot &snapshot)
        : source(snapshot, file)
    {
        const QSignalSpy changed(&clusters, &OpenClusters::changed);
        clusters.add(u"pve-ha"_s, source);
        returned = QTest::qWaitFor([&] { return changed.size() >= 2; }); // added, then restored
    }
    const OpenCluster &cluster() const { return *clusters.find(u"pve-ha"_s); }
    const Lane *lane(const Subject &subject) const
    {
        for (const Lane &lane : cluster().lanes.lanes()) {
            if (lane.subject == subject)
                return &lane;
        }
        return nullptr;
    }
    StoredHistorySource source;
    OpenClusters clusters;
    bool returned = false;
};

Core::PastNote sessionStartNote(qint64 at)
{
    return {at, u"opened"_s, {}};
}

Core::PastNote stateChangeNote(qint64 at, const QString &tone)
{
    return {
        at,
        u"lane"_s,
        {{u"kind"_s, u"guest"_s}, {u"id"_s, u"100"_s}, {u"title"_s, u"100"_s}, {u"tone"_s, tone}}};
}

QList<qint64> spanStartTimes(const Lane &lane)
{
    QList<qint64> starts;
    for (const Span &span : lane.spans)
        starts << span.from.toMSecsSinceEpoch();
    return starts;
}
} // namespace

class TstClusterPast : public QObject
{
    Q_OBJECT
private slots:
    void theHistorySurvivesARestart();
    void theTimeBetweenSessionsIsAGap();
    void overlappingSessionsLeaveNoGap();
    void aCrashEndsTheLastRecordedState();
    void notesFromANewerReleaseAreIgnored();
    void aKnownOutageReplacesAnUnknownPeriod();
    void aMissedFailoverShowsTheGuestAsDisplaced();
};

void TstClusterPast::theHistorySurvivesARestart()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"history.db"_s);
    const Subject node2 = machineSubject(SampleCluster::node(2));
    QList<TimedEvent> night;
    {
        Console console(file, SampleCluster::healthy());
        QVERIFY(console.returned);
        console.source.pass(std::chrono::seconds(60));
        console.source.publish(SampleCluster::fencedNode2());
        console.source.pass(std::chrono::seconds(60));
        console.source.publish(SampleCluster::healthy());
        night = console.cluster().log.events();
        QVERIFY(!night.isEmpty());
    }
    Console morning(file, SampleCluster::unpolled());
    QVERIFY(morning.returned);
    const QList<TimedEvent> &events = morning.cluster().log.events();
    QCOMPARE(events.size(), night.size());
    QCOMPARE(morning.cluster().log.sessionEventCount(), 0);
    for (qsizetype i = 0; i < night.size(); ++i) {
        QCOMPARE(events[i].at, night[i].at);
        QCOMPARE(events[i].event.text, night[i].event.text);
        QCOMPARE(events[i].event.machine, night[i].event.machine);
        QCOMPARE(events[i].event.severity, night[i].event.severity);
    }
    QVERIFY(morning.lane(node2));
    QList<Tone> tones;
    for (const Span &span : morning.lane(node2)->spans)
        tones << span.tone;
    const QList<Tone> expected{Tone::Ok, Tone::Bad, Tone::Ok, Tone::Unknown};
    QCOMPARE(tones.first(4), expected);
}

void TstClusterPast::theTimeBetweenSessionsIsAGap()
{
    const Core::Past past{{sessionStartNote(1000), stateChangeNote(1000, u"ok"_s),
                           sessionStartNote(900'000), stateChangeNote(900'000, u"ok"_s)},
                          {{2, 60}, {901, 960}}};
    const RestoredPast back = restoredHistory(past, QDateTime::fromMSecsSinceEpoch(2'000'000));
    const QList<qint64> starts{1000, 60'000, 900'000, 960'000};
    QCOMPARE(spanStartTimes(back.lanes.first()), starts);
    QCOMPARE(back.lanes.first().spans[1].tone, Tone::Unknown);
    QCOMPARE(back.lanes.first().spans.last().tone, Tone::Unknown);
}

// The first session still recorded for a second after the next one had started.
void TstClusterPast::overlappingSessionsLeaveNoGap()
{
    const Core::Past past{{sessionStartNote(1000), stateChangeNote(1000, u"ok"_s)}, {{2, 901}}};
    const RestoredPast back = restoredHistory(past, QDateTime::fromMSecsSinceEpoch(900'000));
    const QList<qint64> starts{1000, 900'000};
    QCOMPARE(spanStartTimes(back.lanes.first()), starts);
}

// The monitored period is saved once a minute, and a state change immediately.
void TstClusterPast::aCrashEndsTheLastRecordedState()
{
    const Core::Past past{
        {sessionStartNote(1000), stateChangeNote(1000, u"ok"_s), stateChangeNote(90'000, u"bad"_s)},
        {{2, 60}}};
    const RestoredPast back = restoredHistory(past, QDateTime::fromMSecsSinceEpoch(9'000'000));
    const QList<qint64> starts{1000, 90'000, 90'000};
    QCOMPARE(spanStartTimes(back.lanes.first()), starts);
}

void TstClusterPast::notesFromANewerReleaseAreIgnored()
{
    const Core::Past past{
        {{1000, u"weather"_s, {{u"rain"_s, true}}}, {1000, u"lane"_s, {{u"kind"_s, u"cloud"_s}}}},
        {}};
    const RestoredPast back = restoredHistory(past, QDateTime::fromMSecsSinceEpoch(2000));
    QVERIFY(back.lanes.isEmpty());
    QVERIFY(back.events.isEmpty());
}

void TstClusterPast::aKnownOutageReplacesAnUnknownPeriod()
{
    const QDateTime lost = SampleCluster::now();
    const Subject guest = guestSubject(100);
    StateHistory lanes;
    lanes.restoreStored({{guest,
                          u"100"_s,
                          {{lost.addSecs(-600), Tone::Unknown},
                           {lost.addSecs(-300), Tone::Ok},
                           {lost.addSecs(10), Tone::Unknown},
                           {lost.addSecs(176), Tone::Ok}}}});
    lanes.markOutages({{u"100"_s, lost, lost.addSecs(176)}});
    QList<Tone> tones;
    for (const Span &span : lanes.lanes().first().spans)
        tones << span.tone;
    const QList<Tone> expected{Tone::Unknown, Tone::Ok, Tone::Bad, Tone::Ok};
    QCOMPARE(tones, expected);
}

void TstClusterPast::aMissedFailoverShowsTheGuestAsDisplaced()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"history.db"_s);
    {
        const Console evening(file, SampleCluster::healthy());
        QVERIFY(evening.returned);
    }
    Core::ClusterSnapshot moved = SampleCluster::healthy();
    moved.machines[SampleCluster::node(1)].running.value->ids.removeAll(100);
    moved.machines[SampleCluster::node(2)].running.value->ids << 100;
    const Console morning(file, moved);
    QVERIFY(morning.returned);
    const ClusterView &view = morning.cluster().view;
    QVERIFY(homeOfDisplacedGuest(view, *guestOf(view, 100)));
    QCOMPARE(homeOfDisplacedGuest(view, *guestOf(view, 100))->node, SampleCluster::node(1));
    QVERIFY(!homeOfDisplacedGuest(view, *guestOf(view, 101)));
}

BINOME_TEST(TstClusterPast)
#include "tst_clusterpast.moc"
