// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/monitor/statehistory.h"
#include "core/provider/provider.h"
#include "core/stack/pacemaker/pacemakerstack.h"
#include "core/stack/pve/pvestack.h"
#include "core/stack/stacks.h"
#include "gui/inspector/cardfacts.h"
#include "gui/inspector/evidence.h"
#include "gui/inspector/inspectorfacts.h"
#include "gui/problems/problemwords.h"
#include "gui/replication/drbdmodel.h"
#include "gui/replication/policymodel.h"
#include "gui/tables/eventmodel.h"
#include "gui/tables/guestmodel.h"
#include "tests/gui/samplecluster.h"
#include "tests/testmain.h"

#include <QAbstractItemModelTester>
#include <QSignalSpy>
#include <QTest>

using namespace Gui;

namespace
{
struct Signals {
    explicit Signals(const RowModel &model)
        : inserted(&model, &QAbstractItemModel::rowsInserted),
          removed(&model, &QAbstractItemModel::rowsRemoved),
          changed(&model, &QAbstractItemModel::dataChanged),
          reset(&model, &QAbstractItemModel::modelReset)
    {
    }
    QSignalSpy inserted, removed, changed, reset;
};

void feed(RowModel &model, const Core::ClusterSnapshot &snapshot)
{
    const SampleCluster::Source source(snapshot);
    model.show(viewOf(source.snapshot()), source);
}

using Make = std::shared_ptr<RowModel> (*)();
template <typename M> std::shared_ptr<RowModel> make()
{
    return std::make_shared<M>();
}
} // namespace
Q_DECLARE_METATYPE(Make)

class TstModels : public QObject
{
    Q_OBJECT
private slots:
    // An internal probe name would send an administrator looking for a file that does not exist.
    void evidenceIsNamedByItsCommandOrFile()
    {
        for (const auto &provider : Core::allProviders()) {
            for (const auto kind : {Core::MachineKind::Node, Core::MachineKind::QuorumServer}) {
                for (const Core::Probe &probe :
                     provider->probes({SampleCluster::node(1), kind, {}})) {
                    const QString name = probeName(probe.id);
                    QVERIFY2(name != probe.id.text() || probe.script.contains(name.toUtf8()),
                             qPrintable(name));
                }
            }
        }
    }

    void everyModelPassesTheModelTesterDuringFailures_data()
    {
        QTest::addColumn<Make>("model");
        QTest::newRow("guests") << Make(make<GuestModel>);
        QTest::newRow("replication") << Make(make<DrbdModel>);
        QTest::newRow("policies") << Make(make<PolicyModel>);
    }

    void everyModelPassesTheModelTesterDuringFailures()
    {
        QFETCH(Make, model);
        const std::shared_ptr<RowModel> made = model();
        const QAbstractItemModelTester tester(
            made.get(), QAbstractItemModelTester::FailureReportingMode::QtTest);
        for (const auto &snapshot :
             {SampleCluster::unpolled(), SampleCluster::healthy(), SampleCluster::silentNode2(),
              SampleCluster::fencedNode2(), SampleCluster::disagreeing(),
              SampleCluster::splitBrain(), SampleCluster::resyncing(), SampleCluster::unpolled()})
            feed(*made, snapshot);
    }

    // The subject determines which actions the problem's menu offers.
    void aProblemsSubjectIsItsNode()
    {
        Core::PveHaStatus manager;
        manager.nodes = {{SampleCluster::node(2), Core::PveNodeState::Maintenance}};
        Core::ClusterSnapshot snapshot = SampleCluster::healthy();
        snapshot.kind = &Core::pveStack();
        snapshot.machines[SampleCluster::node(1)].pveHa
            = SampleCluster::observedValue(SampleCluster::node(1), "pve-ha", manager);
        const Core::Problems problems = Core::healthOf(snapshot).problems;
        const Core::Problem *maintenance
            = Core::firstWith(problems, &Core::Problem::kind, Core::ProblemKind::NodeMaintenance);
        QVERIFY(maintenance);
        QCOMPARE(problemSubject(*maintenance).id, QStringLiteral("node2"));
    }

    void aLongRunningMaintenanceModeShowsItsStartTime()
    {
        const Core::NodeName node = SampleCluster::node(1);
        Core::PacemakerStatus status;
        status.options.maintenance = true;
        Core::CibVersions versions;
        versions.set[SampleCluster::now().addSecs(-63 * 3600).toSecsSinceEpoch()]
            = QStringList{QStringLiteral("cib-bootstrap-options-maintenance-mode")};
        Core::ClusterSnapshot snapshot = SampleCluster::healthy();
        snapshot.kind = &Core::pacemakerStack();
        snapshot.machines[node].pacemaker = SampleCluster::observedValue(node, "crm-mon", status);
        snapshot.machines[node].ha.value->disarmed = true;
        snapshot.machines[SampleCluster::node(2)].ha.value->disarmed = true;
        snapshot.machines[node].cibVersions
            = SampleCluster::observedValue(node, "pacemaker-versions", versions);
        const Core::Problems problems = Core::healthOf(snapshot).problems;
        const Core::Problem *mode = Core::firstWith(problems, &Core::Problem::kind,
                                                    Core::ProblemKind::ClusterMaintenance);
        QVERIFY(mode);
        QCOMPARE(problemAge(*mode, SampleCluster::now()),
                 Core::durationText(std::chrono::hours(63)) + QStringLiteral(" or more"));
    }

    void anUnchangedSnapshotEmitsNoSignal()
    {
        GuestModel model;
        feed(model, SampleCluster::healthy());
        const Signals seen(model);
        feed(model, SampleCluster::healthy());
        QCOMPARE(seen.changed.size() + seen.inserted.size() + seen.removed.size()
                     + seen.reset.size(),
                 0);
    }

    void counterChangesEmitNoRowSignal_data()
    {
        everyModelPassesTheModelTesterDuringFailures_data();
    }

    void counterChangesEmitNoRowSignal()
    {
        QFETCH(Make, model);
        const std::shared_ptr<RowModel> made = model();
        feed(*made, SampleCluster::healthy());
        const Signals seen(*made);
        feed(*made, SampleCluster::counted(SampleCluster::healthy()));
        QCOMPARE(seen.changed.size() + seen.inserted.size() + seen.removed.size()
                     + seen.reset.size(),
                 0);
    }

    void onlyTheRowThatChangedIsSignalled()
    {
        GuestModel model;
        feed(model, SampleCluster::healthy());
        const Signals seen(model);
        Core::ClusterSnapshot after = SampleCluster::healthy();
        after.machines[SampleCluster::node(2)].running.value->ids.clear();
        after.machines[SampleCluster::node(2)].vms.value->first().state = Core::GuestState::Stopped;
        feed(model, after);
        QCOMPARE(seen.changed.size(), 1);
        QCOMPARE(seen.changed.first().first().toModelIndex().row(), 3); // guest 103
        QCOMPARE(seen.inserted.size() + seen.removed.size(), 0);
    }

    void aRemovedGuestRemovesOnlyItsRow()
    {
        GuestModel model;
        feed(model, SampleCluster::healthy());
        const Signals seen(model);
        Core::ClusterSnapshot after = SampleCluster::healthy();
        for (const int id : {1, 2}) {
            Core::Machine &machine = after.machines[SampleCluster::node(id)];
            machine.placements.value->removeAt(2);
            machine.vms.value->removeIf([](const Core::Vm &vm) { return vm.id == 102; });
            machine.running.value->ids.removeAll(102);
        }
        feed(model, after);
        QCOMPARE(seen.removed.size(), 1);
        QCOMPARE(model.rowCount(), 3);
        QCOMPARE(model.rowOf(guestSubject(102)), -1);
    }

    void aSilentNodeIsAWarningUntilTheClusterDropsIt()
    {
        const SampleCluster::Source source(SampleCluster::silentNode2());
        QCOMPARE(allCards(viewOf(source.snapshot()), source).last().tone, Tone::Warning);
    }

    void theAccessibleTextIncludesTheTone()
    {
        GuestModel model;
        feed(model, SampleCluster::healthy());
        const QString read
            = model.index(0, GuestModel::State).data(Qt::AccessibleTextRole).toString();
        QVERIFY2(read.contains(toneDisplayName(Tone::Ok)), qPrintable(read));
    }

    void anUnnamedResourceLaneIsReplacedOnceTheNameIsKnown()
    {
        Core::ClusterSnapshot unnamed = SampleCluster::healthy();
        for (const int id : {1, 2})
            SampleCluster::drbd(unnamed, id, 1).name = Core::ResourceName();
        Core::StateHistory lanes;
        lanes.record(viewOf(std::make_shared<Core::ClusterSnapshot>(unnamed)),
                     SampleCluster::now());
        lanes.record(viewOf(std::make_shared<Core::ClusterSnapshot>(SampleCluster::healthy())),
                     SampleCluster::now().addSecs(1));
        QStringList titles;
        for (const Core::Lane &lane : lanes.lanes())
            titles << lane.title;
        const QStringList expected{QStringLiteral("node1"), QStringLiteral("node2"),
                                   QStringLiteral("r1"),    QStringLiteral("r2"),
                                   QStringLiteral("100"),   QStringLiteral("101"),
                                   QStringLiteral("102"),   QStringLiteral("103")};
        QCOMPARE(titles, expected);
    }

    void eventsAreNewestFirstAndOldOnesAreDropped()
    {
        EventLog log;
        Core::Event event;
        for (int i = 0; i < EventLog::capacity + 5; ++i) {
            event.machine = SampleCluster::node(i % 2 + 1);
            log.add({event}, SampleCluster::now().addSecs(i));
        }
        EventModel model;
        model.setLog(&log);
        QCOMPARE(model.rowCount(), EventLog::capacity);
        QVERIFY(model.index(0, 0).data(OrderRole).toDateTime()
                > model.index(1, 0).data(OrderRole).toDateTime());
    }

    void eventsOfAnotherClusterReplaceThoseWithTheSameNumber()
    {
        EventLog first;
        EventLog second;
        first.add({{.machine = SampleCluster::node(1)}}, SampleCluster::now());
        second.add({{.machine = SampleCluster::node(2)}}, SampleCluster::now());
        EventModel model;
        model.setLog(&first);
        model.setLog(&second);
        QCOMPARE(model.index(0, EventModel::ReportedBy).data().toString(), QStringLiteral("node2"));
    }

    void aNewEventIsOneInsertedRow()
    {
        EventLog log;
        log.add({Core::Event(), Core::Event()}, SampleCluster::now());
        EventModel model;
        model.setLog(&log);
        feed(model, SampleCluster::healthy());
        const Signals seen(model);
        log.add({Core::Event()}, SampleCluster::now().addSecs(1));
        feed(model, SampleCluster::healthy());
        QCOMPARE(seen.inserted.size(), 1);
        QCOMPARE(seen.inserted.first()[1].toInt(), 0);
        QCOMPARE(seen.changed.size() + seen.removed.size(), 0);
    }
};

BINOME_TEST(TstModels)
#include "tst_models.moc"
