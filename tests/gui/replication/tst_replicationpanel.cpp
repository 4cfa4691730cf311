// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "gui/base/words.h"
#include "gui/inspector/replicationfacts.h"
#include "gui/replication/drbdmodel.h"
#include "gui/replication/policymodel.h"
#include "gui/replication/resourceheadline.h"
#include "gui/replication/resync.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Gui;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using SampleCluster::node;

namespace
{
// The sample cluster with a forecast of r1.
class ForecastSource : public SampleCluster::Source
{
public:
    using Source::Source;
    std::optional<Core::RunForecast> forecast(const Core::ResourceName &name) const override
    {
        return name.text() == u"r1"_s ? run : std::nullopt;
    }
    std::optional<Core::RunForecast> run;
};

Core::RunForecast runningForecast()
{
    Core::RunForecast run;
    run.forecast.state = Core::ForecastState::Running;
    run.forecast.remaining = 300s;
    run.forecast.earliest = 240s;
    run.forecast.latest = 420s;
    return run;
}

QString text(const DrbdModel &model, int row, int column)
{
    return model.index(row, column).data().toString();
}

QString details(const DrbdModel &model, int row, int column)
{
    return model.index(row, column).data(Qt::ToolTipRole).toString();
}

ResourceHeadline headline(const ForecastSource &source)
{
    const ClusterView view = viewOf(source.snapshot());
    return makeResourceHeadline(view.replication.first(), view, source);
}

Tone tone(const DrbdModel &model, int row, int column)
{
    return Tone(model.index(row, column).data(ToneRole).toInt());
}

void feed(RowModel &model, const SampleCluster::Source &source)
{
    model.show(viewOf(source.snapshot()), source);
}

void feed(RowModel &model, const Core::ClusterSnapshot &snapshot)
{
    feed(model, SampleCluster::Source(snapshot));
}

Core::DrbdLogEntry makeDrbdLogEntry(Core::DrbdLogKind kind, const QDateTime &at,
                                    std::optional<quint64> bits = {})
{
    Core::DrbdLogEntry entry;
    entry.kind = kind;
    entry.at = at;
    entry.minor = 1;
    entry.bits = bits;
    return entry;
}

Core::ClusterSnapshot snapshotWithOption(const QString &option, const QString &value)
{
    Core::DrbdConfig config;
    Core::DrbdResourceConfig r1;
    r1.name = Core::ResourceName(u"r1"_s);
    r1.settings.insert(option, {value, u"/etc/drbd.d/r1.res"_s, 12});
    config.resources << r1;
    Core::ClusterSnapshot snapshot = SampleCluster::healthy();
    snapshot.machines[node(1)].drbdConfig
        = SampleCluster::observedValue(node(1), "drbd-config", config);
    return snapshot;
}
} // namespace

class TstReplicationPanel : public QObject
{
    Q_OBJECT
private slots:
    void bothSidesOfAResourceShareOneRow()
    {
        DrbdModel model;
        feed(model, SampleCluster::splitBrain());
        QCOMPARE(model.rowCount(), 2);
        QCOMPARE(model.headerData(DrbdModel::FirstSide, Qt::Horizontal, Qt::DisplayRole).toString(),
                 u"node1"_s);
        QCOMPARE(text(model, 0, DrbdModel::FirstSide), u"Primary, UpToDate"_s);
        QCOMPARE(details(model, 0, DrbdModel::FirstSide),
                 u"Primary, UpToDate\nStandAlone · 1.0 GiB out of sync"_s);
        QCOMPARE(details(model, 0, DrbdModel::SecondSide),
                 u"Primary, UpToDate\nWFConnection · 2.0 GiB out of sync"_s);
    }

    void aSplitBrainIsDivergedWithNoSideBehind()
    {
        DrbdModel model;
        feed(model, SampleCluster::splitBrain());
        const QString state = details(model, 0, DrbdModel::State);
        QVERIFY2(state.contains(u"diverged: 1.0 GiB changed on node1, 2.0 GiB on node2"_s),
                 qPrintable(state));
        QVERIFY2(!state.contains(u"behind"_s), qPrintable(state));
        QCOMPARE(tone(model, 0, DrbdModel::State), Tone::Bad);
    }

    void writesOnOneSideLeaveTheOtherBehind()
    {
        Core::ClusterSnapshot snapshot = SampleCluster::splitBrain();
        SampleCluster::drbd(snapshot, 1, 1).counters.outOfSync = Core::Bytes{0};
        SampleCluster::drbd(snapshot, 1, 1).role = Core::Role::Secondary;
        DrbdModel model;
        feed(model, snapshot);
        const QString state = details(model, 0, DrbdModel::State);
        QVERIFY2(state.contains(u"node1 is 2.0 GiB behind"_s), qPrintable(state));
    }

    void dataOfAnUnreachableNodeIsStale()
    {
        DrbdModel model;
        feed(model, SampleCluster::silentNode2());
        const QString side = details(model, 0, DrbdModel::SecondSide);
        QVERIFY2(side.startsWith(u"Unreachable\n"_s), qPrintable(side));
        QVERIFY2(side.endsWith(u"Last known state: Primary, UpToDate"_s), qPrintable(side));
        QCOMPARE(tone(model, 0, DrbdModel::SecondSide), Tone::Unknown);
        QCOMPARE(tone(model, 0, DrbdModel::State), Tone::Unknown);
    }

    void aFailedRefreshShowsItsReason()
    {
        Core::ClusterSnapshot snapshot = SampleCluster::healthy();
        snapshot.machines[node(2)].drbd.error
            = Core::Error{Core::ErrorKind::CommandFailed, Core::message("DRBD is not loaded"), {}};
        DrbdModel model;
        feed(model, snapshot);
        QVERIFY(details(model, 0, DrbdModel::SecondSide).contains(u"DRBD is not loaded"_s));
        QCOMPARE(tone(model, 0, DrbdModel::SecondSide), Tone::Unknown);
    }

    void anUnnamedDrbdMinorIsListed()
    {
        Core::ClusterSnapshot snapshot = SampleCluster::healthy();
        for (const int id : {1, 2})
            SampleCluster::drbd(snapshot, id, 1).name = Core::ResourceName();
        DrbdModel model;
        feed(model, snapshot);
        QCOMPARE(text(model, 0, DrbdModel::Name), u"drbd1"_s);
    }

    void eachVolumeHasItsRow()
    {
        Core::ClusterSnapshot snapshot = SampleCluster::healthy();
        for (const int id : {1, 2}) {
            Core::DrbdNames &names = *snapshot.machines[node(id)].drbdNames.value;
            names[1].name = names[0].name;
        }
        DrbdModel model;
        feed(model, Core::applied(snapshot, QList<Core::Patch>()));
        QCOMPARE(model.rowCount(), 2);
        QCOMPARE(text(model, 0, DrbdModel::Name), u"r1"_s);
        QCOMPARE(text(model, 1, DrbdModel::Name), u"r1/1"_s);
    }

    void aResyncShowsItsProgressAndItsEnd()
    {
        ForecastSource source(SampleCluster::resyncing());
        source.run = runningForecast();
        DrbdModel model;
        feed(model, source);
        QCOMPARE(text(model, 0, DrbdModel::State), u"Resync to node2, "_s + Words::percent(85));
        QCOMPARE(text(model, 1, DrbdModel::State), u"In sync"_s);
        QCOMPARE(headline(source).figures, u"12.4 GiB left · 42.1 MiB/s"_s);
        const QString at = Words::clockMinutes(source.now().addSecs(300));
        QCOMPARE(headline(source).note, u"Estimated end: "_s + at + u" · 4 min to 7 min"_s);
    }

    void anEndTimeOnAnotherDayIncludesTheDate()
    {
        const Resync resync{.end = SampleCluster::now().addDays(2)};
        QVERIFY(resyncEndText(resync, SampleCluster::now()).contains(Words::moment(resync.end)));
    }

    void aStalledResyncShowsItsCauseAndNoEnd()
    {
        ForecastSource source(SampleCluster::resyncing());
        source.run = Core::RunForecast();
        source.run->forecast.state = Core::ForecastState::Stalled;
        source.run->forecast.cause = Core::message("the disk is congested");
        source.run->stalledSince = SampleCluster::now();
        DrbdModel model;
        feed(model, source);
        QCOMPARE(text(model, 0, DrbdModel::State), u"Resync stalled"_s);
        QCOMPARE(headline(source).figures, u"12.4 GiB left · Stalled"_s);
        QVERIFY(headline(source).note.endsWith(u"the disk is congested"_s));
        QVERIFY(!headline(source).note.contains(u"Done"_s));
    }

    void theStartIsEstimatedOnceAndAgainAfterARestart()
    {
        ForecastSource source(SampleCluster::resyncing());
        const QList<Resync> first = resyncsOf(viewOf(source.snapshot()), source, {});
        QCOMPARE(first.first().start, source.now().addSecs(-2030)); // 71.4 GiB at 36 MiB/s
        source.pass(60s);
        QCOMPARE(resyncsOf(viewOf(source.snapshot()), source, first).first().start,
                 first.first().start);
        Core::ClusterSnapshot restarted = SampleCluster::resyncing();
        Core::SyncProgress &sync = *SampleCluster::drbd(restarted, 2, 1).peers.first().sync;
        sync.percent = 0;
        sync.left = sync.total;
        source.publish(restarted);
        QCOMPARE(resyncsOf(viewOf(source.snapshot()), source, first).first().start, source.now());
    }

    void aChangedEndEstimateIsShown()
    {
        ForecastSource source(SampleCluster::resyncing());
        source.run = runningForecast();
        source.run->forecast.notice
            = Core::message("%1 more to sync because of new writes", {Core::fromKiB(2048)});
        DrbdModel model;
        feed(model, source);
        QVERIFY(details(model, 0, DrbdModel::State)
                    .endsWith(u"2.0 MiB more to sync because of new writes"_s));
    }

    void theLastRunsComeFromTheKernelLog()
    {
        using enum Core::DrbdLogKind;
        Core::ClusterSnapshot snapshot = SampleCluster::healthy();
        const QDateTime at = SampleCluster::now().addDays(-1);
        Core::DrbdLog log;
        log.entries << makeDrbdLogEntry(VerifyDone, at.addDays(-7))
                    << makeDrbdLogEntry(VerifyFound, at.addDays(-7), 12)
                    << makeDrbdLogEntry(ResyncDone, at)
                    << makeDrbdLogEntry(VerifyDone, at.addSecs(60))
                    << makeDrbdLogEntry(VerifyFound, at.addSecs(60), 768);
        snapshot.machines[node(2)].drbdLog = SampleCluster::observedValue(node(2), "drbd-log", log);
        const ClusterView view = viewOf(std::make_shared<Core::ClusterSnapshot>(snapshot));
        const auto verify = ReplicationFacts::lastVerify(view.replication[0], view);
        QCOMPARE(verify.result, u"3.0 MiB out of sync"_s);
        DrbdModel model;
        feed(model, snapshot);
        QCOMPARE(text(model, 0, DrbdModel::Verified), Words::ago(24h - 60s));
        QCOMPARE(tone(model, 0, DrbdModel::Verified), Tone::Warning);
        QVERIFY(ReplicationFacts::lastResync(view.replication[0], view).when.contains(u"Oct"_s));
        const auto other = ReplicationFacts::lastVerify(view.replication[1], view);
        QCOMPARE(other.when, u"unknown"_s);
        QCOMPARE(other.result, u"none in the kernel log"_s);
    }

    void withoutAKernelLogTheLastRunsAreUnknown()
    {
        DrbdModel model;
        feed(model, SampleCluster::healthy());
        QCOMPARE(text(model, 0, DrbdModel::Verified), u"Unknown"_s);
    }

    void theConfigurationIsExplainedWithItsSource()
    {
        const Core::ClusterSnapshot snapshot
            = snapshotWithOption(u"net/allow-two-primaries"_s, QString());
        PolicyModel policies;
        feed(policies, snapshot);
        QStringList places;
        for (int row = 0; row < policies.rowCount(); ++row) {
            QVERIFY(!policies.index(row, PolicyModel::Effect).data().toString().isEmpty());
            places << policies.index(row, PolicyModel::Source).data().toString();
        }
        QVERIFY2(places.contains(u"r1.res, line 12"_s), qPrintable(places.join(u'|')));
        QVERIFY(places.contains(u"DRBD default"_s));
    }
};

BINOME_TEST(TstReplicationPanel)
#include "tst_replicationpanel.moc"
