// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/forecasts.h"
#include "tests/fakecluster/fakeclock.h"
#include "tests/testmain.h"
#include "tests/unit/sample.h"

#include <QTest>

using namespace Core;
using namespace std::chrono_literals;

namespace
{
const ResourceName r1(QStringLiteral("r1"));
constexpr qint64 mebi = 1024 * 1024;

// A node that resyncs r1 to its peer and is polled once a second.
class ResyncingNodeFixture
{
public:
    ResyncingNodeFixture() : store(clock), forecasts(store, clock)
    {
        Machine machine;
        machine.name = Sample::node(1);
        machine.contact.state = ContactState::Connected;
        Machine peer;
        peer.name = Sample::node(2);
        store.reset(QStringLiteral("pair"), {machine, peer});
    }

    // Feeds `seconds` samples, each with `step` fewer bytes left to copy.
    void run(int seconds, qint64 step, DrbdConnection connection = DrbdConnection::SyncSource)
    {
        for (int i = 0; i < seconds; ++i) {
            clock.advance(1s);
            left = std::max<qint64>(0, left - step);
            answer(connection);
            forecasts.sample();
        }
    }

    void answer(DrbdConnection connection)
    {
        DrbdResource resource;
        resource.name = r1;
        resource.minor = 1;
        resource.disk = DiskState::UpToDate;
        resource.flags = QStringLiteral("r-----");
        resource.counters.outOfSync = Bytes{left};
        DrbdPeer to;
        to.connection = connection;
        if (connection == DrbdConnection::SyncSource)
            to.sync = SyncProgress{SyncKind::Resync, 10, Bytes{left}, Bytes{1000 * mebi}};
        resource.peers << to;
        const EvidenceRef evidence{Sample::node(1), ProbeId(QStringLiteral("drbd")), 0, 0};
        Patch patch;
        patch.machine = Sample::node(1);
        patch.facts << Fact(Observed<DrbdStatus>{DrbdStatus{{}, false, {resource}}, {}, evidence});
        LastSeen seen;
        seen.at = clock.now();
        store.updateLastSeen(Sample::node(1), evidence.probe, seen);
        store.apply({patch});
    }

    Testing::FakeClock clock;
    SnapshotStore store;
    Forecasts forecasts;
    qint64 left = 1000 * mebi;
};
} // namespace

class TstForecasts : public QObject
{
    Q_OBJECT
private slots:
    void noForecastWithoutAResync()
    {
        ResyncingNodeFixture r;
        r.run(5, 0, DrbdConnection::Connected);
        QVERIFY(!r.forecasts.of(r1));
    }

    void aSteadyResyncEndFollowsFromItsRate()
    {
        ResyncingNodeFixture r;
        r.run(30, 10 * mebi);
        const auto resyncForecast = r.forecasts.of(r1);
        QVERIFY(resyncForecast);
        QCOMPARE(resyncForecast->forecast.state, ForecastState::Running);
        QCOMPARE(resyncForecast->forecast.remaining, std::optional(std::chrono::milliseconds(70s)));
    }

    void aStallIsDatedFromTheLastProgress()
    {
        ResyncingNodeFixture r;
        r.run(20, 10 * mebi);
        const QDateTime last = r.clock.now();
        r.run(15, 0);
        const auto resyncForecast = r.forecasts.of(r1);
        QVERIFY(resyncForecast);
        QCOMPARE(resyncForecast->forecast.state, ForecastState::Stalled);
        QCOMPARE(resyncForecast->stalledSince, last);
    }

    void aPausedResyncKeepsItsForecast()
    {
        ResyncingNodeFixture r;
        r.run(20, 10 * mebi);
        r.run(3, 0, DrbdConnection::PausedSyncS);
        QCOMPARE(r.forecasts.of(r1).value_or(RunForecast()).forecast.state, ForecastState::Stalled);
        QCOMPARE(r.forecasts.of(r1)->forecast.left, Bytes{800 * mebi});
    }

    void aDisconnectedResyncWaitsForTheLink()
    {
        ResyncingNodeFixture r;
        r.run(20, 10 * mebi);
        r.run(3, 0, DrbdConnection::WFConnection);
        const auto resyncForecast = r.forecasts.of(r1);
        QVERIFY(resyncForecast);
        QCOMPARE(resyncForecast->forecast.state, ForecastState::Stalled);
        QCOMPARE(logText(resyncForecast->forecast.cause),
                 QStringLiteral("the replication link is down"));
    }

    void aFinishedResyncIsDropped()
    {
        ResyncingNodeFixture r;
        r.run(20, 10 * mebi);
        r.left = 0;
        r.run(2, 0, DrbdConnection::Connected);
        QVERIFY(!r.forecasts.of(r1));
    }

    void anUnreachableNodeKeepsItsLastForecast()
    {
        ResyncingNodeFixture r;
        r.run(20, 10 * mebi);
        r.clock.advance(3s);
        const auto before = r.forecasts.of(r1);
        r.clock.advance(60s);
        r.forecasts.sample();
        QCOMPARE(r.forecasts.of(r1), before);
        QCOMPARE(before->forecast.left, Bytes{800 * mebi});
    }

    void aNoticeStaysLongEnoughToBeRead()
    {
        ResyncingNodeFixture r;
        r.run(20, 10 * mebi);
        r.left += 300 * mebi;
        r.run(1, 0);
        QVERIFY(!r.forecasts.of(r1)->forecast.notice.isEmpty());
        r.run(5, 10 * mebi);
        QVERIFY(!r.forecasts.of(r1)->forecast.notice.isEmpty());
    }

    void aClockJumpResetsAllForecasts()
    {
        ResyncingNodeFixture r;
        r.run(20, 10 * mebi);
        r.forecasts.jumped();
        QVERIFY(!r.forecasts.of(r1));
    }
};

BINOME_TEST(TstForecasts)
#include "tst_forecasts.moc"
