// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/acceptances.h"
#include "core/incidents/incidentstore.h"
#include "core/model/facts/firstof.h"
#include "core/monitor/pastnotes.h"
#include "core/store/history.h"
#include "gui/actions/buttonplans.h"
#include "gui/base/storesource.h"
#include "gui/tables/guestmodel.h"
#include "gui/topology/topologypanel.h"
#include "gui/window/mainwindow.h"
#include "tests/testmain.h"
#include "tests/unit/fedcluster.h"
#include "tests/unit/incidents/trackedcluster.h"

#include <QScopeGuard>
#include <QSemaphore>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <memory>

using namespace Gui;
using namespace Qt::StringLiterals;

namespace
{
// A pool in which nothing runs until the test allows it.
class HeldPool : public QThreadPool
{
public:
    HeldPool() { setMaxThreadCount(1); }
    ~HeldPool() override
    {
        resume();
        waitForDone();
    }
    void hold()
    {
        start([this] { m_gate.acquire(); });
    }
    void resume() { m_gate.release(); }

private:
    QSemaphore m_gate;
};

struct LiveCluster : Testing::FedCluster {
    explicit LiveCluster(QThreadPool &pool) : FedCluster(Sample::proven(), pool) { }
    bool isCurrent() const { return !monitor.isAssessing(); }

    StoreSource source{store, monitor, clock};
};

// What the window says about the cluster, in parts that are computed separately.
struct Shown {
    Core::SnapshotPtr snapshot;
    QList<Row> guestRows;
    QList<ChipFacts> chips;
    Core::VerdictState state = Core::VerdictState::Unknown;
    qsizetype faultCount = 0;
    qsizetype eventCount = 0;
    friend bool operator==(const Shown &, const Shown &) = default;
};

Shown shownBy(MainWindow &window)
{
    const OpenCluster &cluster = *window.clusters().current();
    return {.snapshot = cluster.view.snapshot,
            .guestRows = window.findChild<GuestModel *>()->rows(),
            .chips = window.topology().scene().nodeItem(Sample::node(1))->facts().chips,
            .state = cluster.summary().state,
            .faultCount = cluster.summary().problems.faultCount,
            .eventCount = cluster.log.events().size()};
}

QList<Core::Event> eventsOf(const Core::ClusterMonitor &monitor)
{
    QList<Core::Event> events;
    for (const Core::TimedEvent &timed : monitor.past().log.events())
        events << timed.event;
    return events;
}

void showGuestsOf(MainWindow &window, ClusterSource &source)
{
    window.addCluster(u"pair"_s, source);
    window.show();
    window.showPanel(u"guests"_s);
}

class PaintListener : public QObject
{
public:
    PaintListener(QWidget &widget, std::function<void()> onPaint) : m_onPaint(std::move(onPaint))
    {
        widget.installEventFilter(this);
    }

    bool eventFilter(QObject * /*watched*/, QEvent *event) override
    {
        if (event->type() == QEvent::Paint)
            m_onPaint();
        return false;
    }

private:
    std::function<void()> m_onPaint;
};
} // namespace

class TstBackgroundHealth : public QObject
{
    Q_OBJECT
private slots:
    void theWindowNeverMixesTwoSnapshots()
    {
        HeldPool pool;
        LiveCluster cluster(pool);
        Theme theme;
        MainWindow window(theme);
        showGuestsOf(window, cluster.source);
        // It assesses each snapshot at once.
        Core::ClusterMonitor reference(cluster.store, cluster.clock);
        StoreSource referenceSource(cluster.store, reference, cluster.clock);
        MainWindow referenceWindow(theme);
        showGuestsOf(referenceWindow, referenceSource);
        QList<Shown> expected;
        QList<Shown> seen;
        connect(&window.clusters(), &OpenClusters::changed, &window,
                [&] { seen << shownBy(window); });

        const Shown before = shownBy(window);
        const qsizetype earlierEvents = before.eventCount;
        pool.hold();
        for (const auto &next : {Sample::withLostNode(1, 0), Sample::afterFailover(1, 0)}) {
            cluster.publish(next);
            expected << shownBy(referenceWindow);
            expected.last().eventCount += earlierEvents;
            window.setCurrentCluster(u"pair"_s); // refreshes every part
            QVERIFY(shownBy(window) == before);
        }
        pool.resume();
        QTRY_VERIFY(cluster.isCurrent());
        QVERIFY(cluster.monitor.prepared().has_value());
        QVERIFY(expected.first().guestRows != before.guestRows);
        QTRY_COMPARE(seen.size(), 2);
        QVERIFY(seen == expected);
    }

    // The pages follow in a later turn of the event loop, which may come after a repaint.
    void thePagesCatchUpBeforeAnyPainting()
    {
        HeldPool pool;
        LiveCluster cluster(pool);
        Theme theme;
        MainWindow window(theme);
        showGuestsOf(window, cluster.source);
        QVERIFY(QTest::qWaitForWindowExposed(&window));
        const QList<Row> before = shownBy(window).guestRows;
        bool hasChanged = false;
        QList<QList<Row>> painted;
        PaintListener listener(*window.centralWidget(), [&] {
            if (hasChanged)
                painted << shownBy(window).guestRows;
        });
        connect(&cluster.monitor, &Core::ClusterMonitor::changed, &window, [&] {
            hasChanged = true;
            window.repaint(); // as an animation would
        });
        cluster.publish(Sample::withLostNode(1, 0));
        QTRY_VERIFY(!painted.isEmpty());
        QVERIFY(!painted.contains(before));
    }

    void aButtonHasThePlanOfTheShownSnapshot_data()
    {
        QTest::addColumn<bool>("isPlannedInTime");
        QTest::newRow("planned ahead") << true;
        QTest::newRow("planned late") << false;
    }

    void aButtonHasThePlanOfTheShownSnapshot()
    {
        QFETCH(const bool, isPlannedInTime);
        HeldPool pool;
        LiveCluster cluster(pool);
        const Subject node = Core::machineSubject(Sample::node(1));
        ButtonPlans plans;
        plans.follow(&cluster.source, node);
        QStringList reasons;
        QStringList expected;
        const auto readButton = [&] {
            const ClusterView &view = cluster.monitor.view();
            const auto button = plans.offerOf(Core::VerbKind::ShutDownNode, node, view);
            const auto fresh = offerOf(Core::VerbKind::ShutDownNode, node, view);
            reasons << (button ? disabledReason(*button) : u"no button"_s);
            expected << (fresh ? disabledReason(*fresh) : u"no offer"_s);
        };
        connect(&cluster.monitor, &Core::ClusterMonitor::changed, &plans, readButton);
        readButton();

        QThreadPool &planners = *QThreadPool::globalInstance();
        const int threadCount = planners.maxThreadCount();
        QSemaphore gate;
        for (int thread = 0; !isPlannedInTime && thread < threadCount; ++thread)
            planners.start([&gate] { gate.acquire(); });
        const auto releasePlanners = qScopeGuard([&] {
            gate.release(threadCount);
            planners.waitForDone();
        });
        pool.hold();
        cluster.publish(Sample::withLostNode(1, 0));
        cluster.publish(Sample::proven());
        if (isPlannedInTime)
            planners.waitForDone();
        readButton();
        pool.resume();
        QTRY_VERIFY(cluster.isCurrent());
        QCOMPARE(reasons, expected);
        QCOMPARE(reasons.size(), 4);
        QVERIFY(reasons[2] != reasons[1]);
    }

    void theHistoryHasEveryEventOnceItsRecordingHasStopped()
    {
        const QTemporaryDir folder;
        Core::History history(folder.filePath(u"history.db"_s));
        QVERIFY(history.open().result());
        HeldPool pool;
        LiveCluster cluster(pool);
        const QSignalSpy loaded(&cluster.monitor, &Core::ClusterMonitor::changed);
        cluster.monitor.recordTo(&history);
        QTRY_VERIFY(!loaded.isEmpty());
        for (const auto &next : {Sample::withLostNode(1, 0), Sample::afterFailover(1, 0)})
            cluster.publish(next);
        QTRY_VERIFY(cluster.isCurrent());
        cluster.monitor.recordTo(nullptr);

        const Core::Expected<Core::Past> stored = history.past(0).result();
        QVERIFY(stored);
        const Core::RestoredPast restored = Core::restoredHistory(*stored, cluster.clock.now());
        QStringList texts;
        for (const Core::TimedEvent &timed : restored.events)
            texts << Core::logText(timed.event.text);
        QStringList expected;
        for (const Core::Event &event : eventsOf(cluster.monitor))
            expected << Core::logText(event.text);
        QCOMPARE_GE(expected.size(), 2);
        QCOMPARE(texts, expected);
    }

    void aClusterCanBeClosedDuringItsAssessment()
    {
        HeldPool pool;
        auto closed = std::make_unique<LiveCluster>(pool);
        LiveCluster other(pool);
        Theme theme;
        MainWindow window(theme);
        window.addCluster(u"other"_s, other.source);
        showGuestsOf(window, closed->source);
        pool.hold();
        closed->publish(Sample::withLostNode(1, 0));
        closed->publish(Sample::afterFailover(1, 0));
        other.publish(Sample::withLostNode(2, 0));
        QVERIFY(closed->monitor.isAssessing());
        window.removeCluster(u"pair"_s);
        closed.reset();
        pool.resume();
        QTRY_VERIFY(other.isCurrent());
        QCOMPARE(window.clusters().tone(u"other"_s), Tone::Bad);
    }

    void aBacklogLosesNoEventAndEndsOnTheLatestSnapshot()
    {
        HeldPool pool;
        LiveCluster cluster(pool);
        QList<Core::Event> published = eventsOf(cluster.monitor);
        connect(&cluster.store, &Core::SnapshotStore::published, &cluster.monitor,
                [&](const Core::SnapshotPtr &, const QList<Core::Event> &events) {
                    for (const Core::Event &event : events)
                        published.prepend(event);
                });
        const QSignalSpy changes(&cluster.monitor, &Core::ClusterMonitor::changed);
        pool.hold();
        cluster.publish(Sample::withSilentNode(2, 0));
        const std::weak_ptr<const Core::ClusterSnapshot> first = cluster.store.current();
        for (int flap = 0; flap < 10; ++flap) {
            cluster.publish(Sample::withSilentNode(2, 0));
            cluster.publish(Sample::proven());
        }
        pool.resume();
        QTRY_VERIFY(cluster.isCurrent());
        QCOMPARE(changes.size(), 1 + Core::AssessmentQueue::capacity);
        QVERIFY(cluster.monitor.view().snapshot == cluster.store.current());
        QCOMPARE_GE(published.size(), 20);
        QVERIFY(eventsOf(cluster.monitor) == published);
        QTRY_VERIFY(first.expired());
    }

    void aFaultThatEndsDuringAnAssessmentIsAnIncident()
    {
        HeldPool pool;
        LiveCluster cluster(pool);
        cluster.clock.advance(std::chrono::minutes(1));
        pool.hold();
        cluster.monitor.refreshAges();
        cluster.publish(Sample::withLostNode(1, 0));
        cluster.publish(Sample::proven());
        pool.resume();
        QTRY_VERIFY(cluster.isCurrent());
        QVERIFY(Core::firstWith(cluster.monitor.incidents().records(), &Core::IncidentRecord::type,
                                Core::IncidentType::NodeFailure));
    }

    void aProblemThatIsAcceptedDuringAnAssessmentNeverShowsAsOpen()
    {
        HeldPool pool;
        LiveCluster cluster(pool);
        Core::ClusterSnapshot degraded = Sample::proven();
        Sample::loseThirdVote(degraded);
        const Core::Problem problem = Core::healthOf(degraded).problems.first();
        const auto acceptance = Core::createAcceptance(problem, u"ana"_s, u"being replaced"_s,
                                                       std::chrono::hours(24), cluster.clock.now());
        QVERIFY(acceptance);
        QList<bool> accepted;
        connect(&cluster.monitor, &Core::ClusterMonitor::changed, &cluster.monitor, [&] {
            const Core::Problem *shown = Core::firstWith(cluster.monitor.view().health.problems,
                                                         &Core::Problem::id, problem.id());
            accepted << (shown && shown->acceptance);
        });
        pool.hold();
        cluster.publish(degraded);
        cluster.monitor.incidents().mergeAcceptances({*acceptance});
        pool.resume();
        QTRY_VERIFY(cluster.isCurrent());
        QVERIFY(!accepted.isEmpty() && !accepted.contains(false));
    }
};

BINOME_TEST(TstBackgroundHealth)
#include "tst_backgroundhealth.moc"
