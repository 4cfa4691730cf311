// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/incidentstore.h"
#include "core/model/health/volumecopies.h"
#include "tests/faults/failedoffice.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Faults;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{
int stepWithTitle(const ActionPlan &plan, QStringView start)
{
    const auto found = std::ranges::find_if(plan.steps, [start](const Step &step) {
        return logText(step.info.title).startsWith(start);
    });
    if (found == plan.steps.end())
        qFatal("No such step: %s", qPrintable(start.toString()));
    return int(found - plan.steps.begin());
}

// node1 has a saved copy, and the jobs are still paused.
void restoreUntilSaved(FailedOffice &office)
{
    const ActionPlan plan = office.cluster.plan(restoreNode1);
    office.run(plan, {stepWithTitle(plan, u"Resume these"), FaultKind::FailingCommand});
}

const Verb unprotect200{.kind = VerbKind::UnprotectGuest, .vmid = 200};

// Container 200 is outside HA, and has a job that Binôme may delete.
struct ProtectedOffice : FailedOffice {
    ProtectedOffice() : FailedOffice(Watched::No, u"on node1 ha-manager remove ct:200; wait 400"_s)
    {
        cluster.office().state().shared.jobs.at(200).comment = "binome-protect";
    }

    bool hasReplica() const
    {
        return cluster.state().node(2).pool.volumes.contains("subvol-200-disk-0");
    }
};
} // namespace

class TstOfficeCopies : public QObject
{
    Q_OBJECT
private slots:
    void unprotectKeepsTheOnlyCopy()
    {
        ProtectedOffice office;
        const ActionPlan approved = office.cluster.plan(unprotect200);
        QVERIFY(!approved.blocked());
        office.cluster.play(u"original-destroy 200; wait 30"_s);
        QVERIFY(office.cluster.plan(unprotect200).blocked());
        QVERIFY(!office.run(approved).isEmpty());
        office.cluster.pass(3min);
        QVERIFY(office.hasReplica());
    }

    void aMissingOriginalMakesTheReplicaTheOnlyCopy()
    {
        ProtectedOffice office;
        office.cluster.play(u"original-destroy 200; wait 1000"_s);
        const Problem onlyCopy = office.problem(u"replica.only-copy:200"_s);
        QCOMPARE(onlyCopy.state, VerdictState::Bad);
        QVERIFY(logText(onlyCopy.consequence).contains(u"node2 has the only copy"));
        for (const Problem &problem : office.problems()) {
            if (problem.guest == 200)
                QCOMPARE(problem.remedy, VerbKind::TakeOverGuest);
        }
        for (const VerbKind kind : {VerbKind::StartGuest, VerbKind::Migrate, VerbKind::Replicate}) {
            const QString refusal = office.run(office.cluster.plan({.kind = kind, .vmid = 200}));
            QVERIFY2(refusal.contains(u"node2 has the only copy"), qPrintable(refusal));
        }
    }

    // Proxmox VE then takes the user's snapshot as its base.
    void writesWithoutACommonReplicationSnapshotAreSaved()
    {
        FailedOffice office(Watched::No,
                            u"on node1 zfs snapshot rpool/data/subvol-200-disk-0@mine; wait 1000; "
                            "power-off node1; wait 300; replication-snapshots-destroy 200"_s);
        QCOMPARE(office.problem(u"data.newerWrites:200"_s).remedy, VerbKind::PauseReplication);
        QCOMPARE(office.run(office.plan(VerbKind::PauseReplication)), QString());
        office.cluster.play(u"power-on node1; wait 300"_s);
        QCOMPARE(office.problem(u"data.newerWrites:200"_s).remedy, VerbKind::RestoreNode);
        const Problem paused = office.problem(u"replica.disabled:200"_s);
        QVERIFY(logText(paused.nextStep).contains(u"restore node1"));
        QCOMPARE(paused.remedy, Remedy::None);
        QCOMPARE(office.run(office.cluster.plan(restoreNode1)), QString());
        QCOMPARE(office.erasedVolumes(), QStringList());
    }

    void aSecondFailoverFromTheSameReplicaGetsItsOwnCopy()
    {
        FailedOffice office;
        restoreUntilSaved(office);
        QVERIFY(office.isSaved("subvol-200-disk-0"));
        const auto firstWrites = office.lastWrites;
        office.cluster.play(u"power-off node2; wait 400; power-on node2; wait 300; "
                            "power-off node1; wait 400"_s);
        office.noteLastWrites();
        QVERIFY(!office.isSaved("subvol-200-disk-0"));
        QCOMPARE(office.problem(u"data.newerWrites:200"_s).node, nodeName(1));
        QCOMPARE(office.run(office.cluster.plan(restoreNode1)), QString());
        QCOMPARE(office.erasedVolumes(), QStringList());
        office.lastWrites = firstWrites;
        QVERIFY(office.isSaved("subvol-200-disk-0"));
    }

    void aResumedRestorationMakesNoSecondCopy()
    {
        FailedOffice office;
        restoreUntilSaved(office);
        office.cluster.pass(1min);
        QCOMPARE(office.run(office.cluster.plan(restoreNode1)), QString());
        QCOMPARE(office.cluster.state().node(1).pool.saved.value().size(), 3U);
    }

    void noMigrationReachesTheNodeDuringTheCopy()
    {
        FailedOffice office;
        bool hasTried = false;
        office.beforeCommand = [&](const Command &command) {
            if (command.shownAs.contains(u"zfs send") && !std::exchange(hasTried, true))
                office.cluster.play(u"on node2 ha-manager relocate ct:200 node1; wait 120"_s);
        };
        QCOMPARE(office.run(office.cluster.plan(restoreNode1)), QString());
        QCOMPARE(office.erasedVolumes(), QStringList());
        office.cluster.play(u"on node2 ha-manager relocate ct:200 node1; wait 120"_s);
        QCOMPARE(office.cluster.state().shared.guests.at(200).node, 1);
    }

    void aSavedGuestCanBeRolledBackOnItsOldNode()
    {
        FailedOffice office(Watched::No,
                            u"guest-snapshot 200; wait 1000; power-off node1; wait 400"_s);
        restoreUntilSaved(office);
        office.cluster.play(u"power-off node2; wait 400; guest-rollback 200"_s);
        const Office::Pool &pool = office.cluster.state().node(1).pool;
        QVERIFY(!pool.volumes.at("subvol-200-disk-0").snapshots.back().name.starts_with("__"));
        QVERIFY(!pool.volumes.at("subvol-200-disk-0").snapshots.back().name.ends_with("saved"));
        QVERIFY(office.isSaved("subvol-200-disk-0"));
    }

    void aGuestThatIsReplicatedDuringTheCopyIsNotCalledSaved()
    {
        FailedOffice office(Watched::Yes);
        bool hasResumed = false;
        office.beforeCommand = [&](const Command &command) {
            if (command.shownAs.contains(u"zfs send") && !std::exchange(hasResumed, true))
                office.cluster.play(u"on node2 pvesr enable 200-0; wait 1000"_s);
        };
        const QString result = office.resultOf(office.cluster.plan(restoreNode1)).text();
        QCOMPARE(office.erasedVolumes(), QStringList{u"subvol-200-disk-0"_s});
        QVERIFY2(result.contains(u"erased any newer writes of these guests: 200"),
                 qPrintable(result));
        QVERIFY2(!result.contains(u"200 proxy ("), qPrintable(result));
        QCOMPARE(office.cluster.state().node(1).pool.saved.value().size(), 2U);
        office.cluster.pass(10min);
        const QString loss
            = logText(office.watcher->monitor().incidents().records().last().dataLossDetail);
        QVERIFY2(loss.endsWith(u"erased any newer writes of these guests: 200"), qPrintable(loss));
    }

    void aCopyOnTheOtherNodeDoesNotCountForAnIncident()
    {
        FailedOffice office(Watched::Yes);
        restoreUntilSaved(office);
        office.cluster.play(u"wait 600; power-off node2; wait 400; on node1 pvesr enable 101-0; "
                            "on node1 pvesr enable 200-0; power-on node2; wait 2400"_s);
        QVERIFY(!office.cluster.state().node(2).pool.saved);
        const QList<IncidentRecord> &incidents = office.watcher->monitor().incidents().records();
        const IncidentRecord *second = firstWith(incidents, &IncidentRecord::subject, u"node2"_s);
        QVERIFY(second);
        const QString loss = logText(second->dataLossDetail);
        QVERIFY2(!loss.contains(u"saved copy") && loss.contains(u"has erased"), qPrintable(loss));
    }

    void bringingTheNodeBackErasesNothing_data()
    {
        QTest::addColumn<int>("verb");
        QTest::addColumn<QString>("events");
        const QString off = u"wait 100; power-off node1; wait 300"_s;
        const QString hung = off + u"; power-on node1; wait 5; hang node1; wait 30"_s;
        QTest::newRow("power on") << int(VerbKind::PowerOn) << off;
        QTest::newRow("power cycle") << int(VerbKind::PowerCycle) << hung;
        QTest::newRow("reset") << int(VerbKind::PowerReset) << hung;
        QTest::newRow("fence") << int(VerbKind::Fence) << hung;
        QTest::newRow("cold start") << int(VerbKind::ColdStart) << off;
        QTest::newRow("cold start of both")
            << int(VerbKind::ColdStart) << off + u"; power-off node2; wait 60"_s;
    }

    void bringingTheNodeBackErasesNothing()
    {
        QFETCH(const int, verb);
        QFETCH(const QString, events);
        FailedOffice office(Watched::No, events);
        const NodeName first = nodeName(VerbKind(verb) == VerbKind::ColdStart ? 2 : 1);
        QCOMPARE(office.run(office.cluster.plan({VerbKind(verb), first})), QString());
        office.cluster.pass(40min);
        QCOMPARE(office.erasedVolumes(), QStringList());
        QCOMPARE(office.problem(u"data.newerWrites:101"_s).remedy, VerbKind::RestoreNode);
        QCOMPARE(office.run(office.cluster.plan(restoreNode1)), QString());
        QCOMPARE(office.erasedVolumes(), QStringList());
        QCOMPARE(office.cluster.troubles(), QStringList());
    }

    // HA decides only after the confirmation whether the guests fail over or restart in place.
    void aPowerOnBeforeTheFailoverErasesNothing()
    {
        std::set<int> hosts;
        for (int wait = 15; wait <= 195; wait += 15) {
            FailedOffice office(Watched::No, u"wait 100; power-off node1; wait %1"_s.arg(wait));
            QCOMPARE(office.run(office.plan(VerbKind::PowerOn)), QString());
            office.cluster.pass(20min);
            const int host = office.cluster.state().hostOf(101);
            hosts.insert(host);
            QCOMPARE(host == 1 ? office.cluster.troubles() : office.erasedVolumes(), QStringList());
        }
        QCOMPARE(hosts, (std::set{1, 2}));
    }

    void eachCopyHasOneStatus()
    {
        const auto statusOf = [](FailedOffice &office, int node) {
            const QList<VolumeCopies> copies = copiesOf(*office.cluster.snapshot());
            return firstWith(copies, &VolumeCopies::volume, u"local-zfs:subvol-200-disk-0"_s)
                ->statusOn(nodeName(node));
        };
        ProtectedOffice healthy;
        QCOMPARE(statusOf(healthy, 1), CopyStatus::Current);
        QCOMPARE(statusOf(healthy, 2), CopyStatus::Older);
        healthy.cluster.play(u"original-destroy 200; wait 30"_s);
        QCOMPARE(statusOf(healthy, 1), CopyStatus::Missing);

        FailedOffice failed;
        QCOMPARE(statusOf(failed, 2), CopyStatus::Unknown);
        QCOMPARE(failed.run(failed.plan(VerbKind::PowerOn)), QString());
        QCOMPARE(statusOf(failed, 1), CopyStatus::Diverged);
        QCOMPARE(statusOf(failed, 2), CopyStatus::Diverged);
        restoreUntilSaved(failed);
        QCOMPARE(statusOf(failed, 1), CopyStatus::Older);
    }

    void aPlanThatOverwritesTheOldNodeNamesTheLoss()
    {
        FailedOffice office;
        QCOMPARE(office.run(office.plan(VerbKind::PowerOn)), QString());
        office.cluster.play(u"wait 120; shutdown-policy migrate"_s);
        office.cluster.office().state().shared.jobs.at(200).comment = "binome-protect";
        for (const Verb &verb :
             {Verb{.kind = VerbKind::Migrate, .vmid = 200},
              Verb{.kind = VerbKind::Replicate, .vmid = 200}, unprotect200,
              Verb{VerbKind::Maintenance, nodeName(2)}, Verb{VerbKind::EmptyNode, nodeName(2)},
              Verb{VerbKind::RebootNode, nodeName(2)}, Verb{VerbKind::ShutDownNode, nodeName(2)}}) {
            const ActionPlan plan = office.cluster.plan(verb);
            QVERIFY2(!plan.blocked() && plan.confirmation.expected.endsWith(u"200 on node1"),
                     qPrintable(logText(plan.title) + logText(plan.findings.value(0).text)));
        }
    }

    void aReplicationApprovedBeforeAFailoverErasesNothing()
    {
        FailedOffice office(Watched::No, u"wait 100"_s);
        const ActionPlan approved = office.cluster.plan({.kind = VerbKind::Replicate, .vmid = 200});
        QCOMPARE(approved.confirmation.kind, ConfirmationKind::OneClick);
        office.cluster.play(u"power-off node1; wait 300"_s);
        office.noteLastWrites();
        QCOMPARE(office.run(office.plan(VerbKind::PowerOn)), QString());
        QVERIFY(office.run(approved).contains(u"This loss was not confirmed"));
        QCOMPARE(office.erasedVolumes(), QStringList());
    }

    void aJobIsNotResumedOverAVolumeThatChangedAfterItsCopy()
    {
        FailedOffice office;
        const ActionPlan plan = office.cluster.plan(restoreNode1);
        office.beforeCommand = [&office](const Command &command) {
            if (command.shownAs == u"zfs get guid")
                office.cluster.office()
                    .host(1)
                    .local()
                    .pool.volumes.at("subvol-200-disk-0")
                    .writes[999]++;
        };
        QVERIFY(office.run(plan).contains(u"This loss was not confirmed"));
        QVERIFY(office.cluster.state().shared.jobs.at(200).disabled);
    }

    void aNodeThatKeepsItsWritesGetsNoLossConfirmation()
    {
        FailedOffice hung(
            Watched::No,
            u"wait 100; power-off node1; wait 300; power-on node1; wait 5; hang node1; wait 30"_s);
        for (const VerbKind kind : {VerbKind::PowerOff, VerbKind::PowerCycle, VerbKind::Fence})
            QCOMPARE(hung.plan(kind).confirmation.expected, u"node1"_s);
        QCOMPARE(FailedOffice().plan(VerbKind::PowerOn).confirmation.kind,
                 ConfirmationKind::OneClick);
    }

    void aLinkIsRepairedOnlyAfterThePause()
    {
        FailedOffice office;
        office.cluster.play(u"cut sync; power-on node1; wait 300"_s);
        const auto advice = [&office] {
            const Problems problems = office.problems();
            return logText(firstWith(problems, &Problem::kind, ProblemKind::LinkDown)->nextStep);
        };
        QVERIFY2(advice().startsWith(u"To keep the newer writes, pause"), qPrintable(advice()));
        QCOMPARE(office.run(office.plan(VerbKind::PauseReplication)), QString());
        QVERIFY(advice().startsWith(u"Check the cable"));
        office.cluster.play(u"heal sync; wait 2400"_s);
        QCOMPARE(office.erasedVolumes(), QStringList());
    }

    void theBannerMentionsTheWrites()
    {
        const Problem banner = urgentProblem(FailedOffice().problems()).value();
        QCOMPARE(banner.remedy, VerbKind::RestoreNode);
        QVERIFY(logText(banner.summary).contains(u"newer writes"));
        QVERIFY(!logText(banner.nextStep).contains(u"then power it on"));
    }
};

BINOME_TEST(TstOfficeCopies)
#include "tst_officecopies.moc"
