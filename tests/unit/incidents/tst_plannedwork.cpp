// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/run/runjob.h"
#include "core/action/steps/steps.h"
#include "core/incidents/acceptances.h"
#include "core/parse/nodejobs.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/trackedcluster.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Core;
using namespace Sample;
using namespace Qt::StringLiterals;

namespace
{
constexpr qint64 oneHour = 3600;

// Its console's clock is ten years ahead, which must change nothing.
Job jobOfVerb(const Verb &verb)
{
    const auto healthy = std::make_shared<const ClusterSnapshot>(proven());
    ActionPlan plan = planFor(verb, *healthy);
    if (verb.kind == VerbKind::Fence)
        plan.changes = {.guests = {{102, {GuestChangeKind::Restarts}}},
                        .nodes = {{verb.node, NodeChange::Joins}}};
    Job job = jobOfPlan({plan, healthy}, {u"run"_s, u"ann@desk"_s, at(0).addYears(10)});
    job.step = 0;
    job.progress = 1;
    return job;
}

Job advanced(Job job, JobState state)
{
    job.state = state;
    ++job.progress;
    return job;
}

ClusterSnapshot withJob(ClusterSnapshot snapshot, const Job &job)
{
    for (const int id : {1, 2})
        snapshot.machines[node(id)].jobs.value = NodeJobs{job};
    return snapshot;
}

ClusterSnapshot withDisarmedHa()
{
    ClusterSnapshot snapshot = proven();
    for (const int id : {1, 2})
        snapshot.machines[node(id)].ha.value->disarmed = true;
    return snapshot;
}

// The titles of the incidents that a watcher would announce.
QStringList alarms(TrackedCluster &cluster)
{
    QStringList titles;
    for (const IncidentRecord &record : cluster.store().records()) {
        if (!record.planned)
            titles << logText(record.title);
    }
    return titles;
}

void fenceNode2(TrackedCluster &cluster, const Job &fence)
{
    cluster.show(withJob(proven(), fence), 5);
    cluster.show(withJob(withLostNode(2, 5), fence), 10);
    cluster.show(withJob(afterFailover(2, 5), fence), 10);
}
} // namespace

class TstPlannedWork : public QObject
{
    Q_OBJECT
private slots:
    void anActionDoesNotExplainTheOtherNode()
    {
        const Job fence = jobOfVerb({VerbKind::Fence, node(2)});
        TrackedCluster cluster;
        cluster.show(withJob(proven(), fence), 5);
        cluster.show(withJob(withLostNode(1, 5), fence));
        QCOMPARE(alarms(cluster), QStringList{u"Node node1 lost"_s});
    }

    void anActionThatFailsExplainsNothingMore()
    {
        const Job fence = jobOfVerb({VerbKind::Fence, node(2)});
        TrackedCluster cluster;
        fenceNode2(cluster, fence);
        QCOMPARE(alarms(cluster), QStringList());
        QVERIFY(logText(cluster.latest().cause).contains(u"ann"));
        cluster.show(withJob(afterFailover(2, 5), advanced(fence, JobState::Unfinished)));
        QCOMPARE(alarms(cluster).size(), 1);
    }

    void onlyProgressExtendsADeadline()
    {
        Job job = jobOfVerb({.kind = VerbKind::FreezeService, .vmid = 100});
        job.intent.effects = {{.codes = {u"guest.down"_s}, .guests = {100}}};
        ClusterSnapshot down = proven();
        down.machines[node(1)].running.value->ids.removeAll(100);
        TrackedCluster cluster;
        for (int round = 0; round < 4; ++round) {
            job = advanced(job, JobState::Running);
            cluster.showSparsely(withJob(down, job), 600);
        }
        QCOMPARE(alarms(cluster), QStringList());
        cluster.showSparsely(withJob(down, job), 600);
        QCOMPARE(alarms(cluster).size(), 1);
    }

    void aDeadlineSurvivesARestartOfTheWatcher()
    {
        const QTemporaryDir folder;
        const Job fence = jobOfVerb({VerbKind::Fence, node(2)});
        const ClusterSnapshot away
            = withJob(afterFailover(2, 5), advanced(fence, JobState::Unwatched));
        {
            TrackedCluster first;
            QVERIFY(first.open(folder.filePath(u"incidents"_s)));
            fenceNode2(first, fence);
        }
        TrackedCluster second(withoutAnyContact(60), 60);
        QVERIFY(second.open(folder.filePath(u"incidents"_s)));
        second.showSparsely(away, 600);
        QCOMPARE(alarms(second), QStringList());
        second.showSparsely(away, 600);
        QCOMPARE(alarms(second), QStringList{u"node2 did not come back"_s});
    }

    void aForgottenModeBecomesAWarning()
    {
        TrackedCluster cluster;
        cluster.showSparsely(withDisarmedHa(), 4 * oneHour - 60);
        QCOMPARE(alarms(cluster), QStringList());
        cluster.showSparsely(withDisarmedHa(), 180);
        QCOMPARE(alarms(cluster), QStringList{u"Cluster maintenance"_s});
        QCOMPARE(cluster.latest().severity, VerdictState::Warning);
    }

    void anAcceptedModeWarnsWhenTheAcceptanceEnds()
    {
        TrackedCluster cluster;
        cluster.show(withDisarmedHa(), 5);
        cluster.store().mergeAcceptances(
            {createAcceptance({.kind = ProblemKind::ClusterMaintenance}, u"ann"_s, u"new switch"_s,
                              std::chrono::hours(5), at(5))
                 .value()});
        cluster.showSparsely(withDisarmedHa(), 5 * oneHour - 60);
        QCOMPARE(alarms(cluster), QStringList());
        cluster.showSparsely(withDisarmedHa(), 180);
        QCOMPARE(alarms(cluster).size(), 1);
    }

    void aPowerFailureIsAnnouncedOnceAndAtOnce()
    {
        ClusterSnapshot onBattery = proven();
        onBattery.machines[node(1)].jobs.value = parseNodeJobs("power-failure\n").value();
        TrackedCluster cluster;
        cluster.show(onBattery);
        const QStringList announced{u"Shutdown on battery power"_s};
        QCOMPARE(alarms(cluster), announced);
        cluster.show(withoutAnyContact(1), 120);
        QCOMPARE(alarms(cluster), announced);
        QCOMPARE(cluster.messages.filter(u"ended"_s), QStringList());
    }

    void aStopIsNotChargedToTheIncidentBeforeIt()
    {
        TrackedCluster cluster;
        cluster.show(withoutAnyContact(0), 45);
        cluster.show(proven(), 5);
        cluster.messages.clear();
        ClusterSnapshot stopping = withJob(proven(), jobOfVerb({VerbKind::StopBoth, node(2)}));
        for (const int id : {2, 1}) {
            stopping.machines[node(id)].running.value->ids.clear();
            cluster.show(stopping, 2);
        }
        cluster.show(withSilentNode(1, 54, withSilentNode(2, 54, stopping)), 60);
        QCOMPARE(cluster.messages.filter(u"unreachable"_s),
                 QStringList{u"ended Cluster unreachable"_s});
    }
};

BINOME_TEST(TstPlannedWork)
#include "tst_plannedwork.moc"
