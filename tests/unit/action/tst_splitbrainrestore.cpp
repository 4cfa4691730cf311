// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/dismissplans.h"
#include "core/action/splitbrain/restoreplan.h"
#include "core/model/health/health.h"
#include "core/model/health/repairnotices.h"
#include "core/model/health/savedcopies.h"
#include "core/stack/stacks.h"
#include "tests/testmain.h"
#include "tests/unit/repairshell.h"

#include <QTest>

#include <functional>
#include <memory>

using namespace Core;
using namespace Sample;
using namespace Qt::StringLiterals;

namespace
{
using ClusterChange = std::function<void(ClusterSnapshot &)>;

const CopyRequest guest101{.owner = {.guest = 101}};
const CopyRequest forced101{.owner = {.guest = 101}, .force = true};
const QString secondDisk = u"/dev/r1vg/vm-101-disk-2"_s;
const QDateTime splitAt = QDateTime::fromSecsSinceEpoch(1'400'000'000, Qt::UTC);

ClusterSnapshot withTwoDisks()
{
    ClusterSnapshot s = bothWrote();
    addRgmanager(s);
    for (const int id : {1, 2}) {
        Machine &machine = s.machines[node(id)];
        *machine.logicalVolumes.value << logicalVolume("vm-101-disk-2", "r1vg", id == 2);
        machine.guestStorage.value->disks
            << GuestDisk{101, u"virtio1"_s, u"drbd1"_s, u"vm-101-disk-2"_s};
    }
    disconnectDrbd(s, 2, DrbdConnection::Connected, DrbdConnection::Connected);
    setRoles(s, 2, Role::Primary, Role::Primary);
    setDisks(s, 2, DiskState::UpToDate, DiskState::UpToDate);
    wrote(s, 2, 0, 0);
    return s;
}

void changeRecord(ClusterSnapshot &s, const std::function<void(RepairRecord &)> &change)
{
    for (const int id : {1, 2})
        change(s.machines[node(id)].repairRecords.value->first());
}

ActionPlan startPlan(const ClusterSnapshot &s)
{
    return planVerb({.kind = VerbKind::EnableService, .vmid = 101}, s);
}
} // namespace

// Each test starts after a repair that saved both disks of guest 101 from node2.
class TstSplitBrainRestore : public QObject
{
    Q_OBJECT
private slots:
    void init()
    {
        m_shell = std::make_unique<RepairShell>(withTwoDisks());
        VERIFY_DONE(m_shell->repair());
        m_shell->sent.clear();
    }

    void anUnrestoredCopyBlocksTheStartAndRaisesAWarning()
    {
        VERIFY_FINDING(startPlan(now()), Blocker, "copy.saved");
        const Verdict data = healthOf(now()).data;
        QCOMPARE(data.state, VerdictState::Warning);
        QCOMPARE(rendered(data.headline), u"Guest 101 has newer saved data"_s);
    }

    void theVerdictDoesNotAdviseRestoringAWholeDisk()
    {
        changeRecord(now(), [](RepairRecord &record) { record.wholeDisks = true; });
        const QString reason = rendered(healthOf(now()).data.reason);
        QVERIFY2(reason.contains(u"Extract the data you need by hand"_s), qPrintable(reason));
    }

    void theRecordOfOneNodeIsEnough()
    {
        now().machines[node(1)].repairRecords = {};
        silence(now(), 2);
        QVERIFY(waitsForSavedCopy(101, now()));
    }

    void theRecordWithTheHigherRevisionIsUsed()
    {
        const Observed<RepairRecords> old = now().machines[node(1)].repairRecords;
        VERIFY_DONE(m_shell->perform(planDrop(guest101, now())));
        now().machines[node(1)].repairRecords = old;
        QVERIFY(savedVersions(now()).isEmpty());
    }

    void unreadableRecordsAreNotReportedAsHealthy()
    {
        ClusterSnapshot s = drbdCluster();
        s.machines[node(1)].repairRecords.error = Error{ErrorKind::ParseFailed, message("bad"), {}};
        QCOMPARE(healthOf(s).data.state, VerdictState::Unknown);
    }

    void aRestoreWritesAllDisksAndRestartsTheGuest()
    {
        VERIFY_FINDING(planRestore(guest101, now()), Note, "restore.recommended");
        VERIFY_DONE(restore());
        QCOMPARE(m_shell->read(node(1), disk101), "node2");
        QCOMPARE(m_shell->read(node(1), secondDisk), "node2");
        QCOMPARE(m_shell->read(node(1), disk100), "node1");
        QVERIFY(m_shell->runs(2, 101));
        QVERIFY(repairNotices(now()).isEmpty());
    }

    void allReplacedDisksAreSavedBeforeTheFirstWrite()
    {
        QList<EffectKind> order;
        QStringList files;
        const ActionPlan plan = planRestore(guest101, now());
        for (const Step &step : plan.steps) {
            const StepEffect &effect = step.info.effect;
            if (effect.kind == EffectKind::SaveCopy || effect.kind == EffectKind::WriteVolume)
                order << effect.kind;
            if (effect.kind == EffectKind::SaveCopy)
                files << effect.file;
        }
        QCOMPARE(order,
                 QList({EffectKind::SaveCopy, EffectKind::SaveCopy, EffectKind::WriteVolume,
                        EffectKind::WriteVolume}));
        VERIFY_DONE(m_shell->perform(plan));
        for (const QString &file : std::as_const(files))
            QCOMPARE(m_shell->read(node(2), file), "node1");
    }

    void thePlanDatesBothVersions()
    {
        changeRecord(now(), [](RepairRecord &record) {
            record.splitAt = splitAt;
            record.savedAt = splitAt.addYears(2);
        });
        const QString text = QString::fromUtf8(dumpPlan(planRestore(guest101, now())));
        const QStringList lines = text.split(u'\n');
        QVERIFY2(lines.filter(u"restore.restored"_s).value(0).contains(u"2016"), qPrintable(text));
        QVERIFY2(lines.filter(u"restore.replaced"_s).value(0).contains(u"2014"), qPrintable(text));
    }

    void restoringAMissingVolumeGivesNoOverwriteWarning()
    {
        changeRecord(now(), [](RepairRecord &record) {
            record.copies.first().volumes.first().baseline = absentVolume.toString();
        });
        VERIFY_FINDING(planRestore(guest101, now()), Warning, "restore.replaced");
        changeRecord(now(), [](RepairRecord &record) {
            record.copies.first().volumes.last().baseline = absentVolume.toString();
        });
        VERIFY_FINDING(planRestore(guest101, now()), Note, "restore.created");
        QVERIFY(!has(planRestore(guest101, now()), Severity::Warning, "restore.replaced"));
    }

    void aRestoreIsNotAdvisedWhileASplitBlocksIt()
    {
        QVERIFY(assessedVersions(now()).constFirst().isRecommended());
        disconnectDrbd(now(), 1, DrbdConnection::StandAlone, DrbdConnection::StandAlone);
        VERIFY_FINDING(planRestore(guest101, now()), Blocker, "restore.apart");
        const SavedVersion version = assessedVersions(now()).constFirst();
        QVERIFY(!version.isRecommended());
        QVERIFY(rendered(version.obstacle).startsWith(u"r1 is not connected"));
    }

    void aRepairThatStoppedBeforeTheDiscardMayBePlannedAgain()
    {
        for (const RepairStage stage : {RepairStage::Saved, RepairStage::Discarding}) {
            changeRecord(now(), [stage](RepairRecord &record) { record.stage = stage; });
            QString advice;
            for (const Problem &notice : repairNotices(now()))
                advice += rendered(notice.consequence);
            QCOMPARE(advice.contains(u"Restart the repair"), stage == RepairStage::Saved);
            QVERIFY(!advice.contains(u"Finish it first"));
        }
    }

    void oneDamagedCopyPreventsEveryWrite()
    {
        m_shell->write(node(2), u"/var/saved/r1-node2-r1vg-vm-101-disk-2.raw"_s, "damaged");
        VERIFY_FAILS(restore(), "has changed since it was saved");
        QVERIFY(!m_shell->hasSent("of=/dev/"));
    }

    void aGuestWithAnUnsavedDiskCannotBeRestored()
    {
        RepairShell shell(withTwoDisks());
        RepairRequest request = saving(2);
        request.giveUp = {u"r1vg/vm-101-disk-2"_s};
        VERIFY_FINDING(planRepair(request, shell.snap), Warning, "splitbrain.partial");
        VERIFY_DONE(shell.repair(request));
        VERIFY_FINDING(planRestore(forced101, shell.snap), Blocker, "restore.impossible");
    }

    void aSmallerVolumeIsExtended()
    {
        changeRecord(now(), [](RepairRecord &record) {
            for (SavedVolume &volume : record.copies.first().volumes)
                volume.size.value += 4 * mib;
        });
        m_shell->before(u"stat "_s, [this] {
            const bool replaced = m_shell->hasSent("-replaced-") && m_shell->hasSent("umask");
            m_shell->fileBytes = (8LL << 30) + (replaced ? 0 : 4 * mib);
        });
        VERIFY_DONE(restore());
        QCOMPARE(m_shell->sent.filter(u"node2# lvextend -L 8392704k"_s).size(), 2);
    }

    void aChangeAfterThePlanPreventsEveryWrite_data()
    {
        QTest::addColumn<ClusterChange>("change");
        QTest::addColumn<QByteArray>("error");
        const auto row = [](const char *error, const ClusterChange &change) {
            QTest::newRow(error) << change << QByteArray(error);
        };
        row("was started during the restore",
            [](ClusterSnapshot &s) { s.machines[node(1)].running.value->ids << 101; });
        row("The disks of guest 101 are unknown", [](ClusterSnapshot &s) {
            for (Machine &machine : s.machines)
                machine.guestStorage = {};
        });
        row("now has a snapshot", [](ClusterSnapshot &s) {
            s.machines[node(2)].logicalVolumes.value->last().attributes = u"owi-a---"_s;
        });
        row("for the restored volumes", [](ClusterSnapshot &s) {
            s.machines[node(2)].logicalVolumes.value->last().size = Bytes{mib};
            for (VolumeGroup &group : *s.machines[node(2)].volumeGroups.value)
                group.free = {};
        });
    }
    void aChangeAfterThePlanPreventsEveryWrite()
    {
        QFETCH(const ClusterChange, change);
        QFETCH(const QByteArray, error);
        const ActionPlan plan = planRestore(guest101, now());
        change(now());
        VERIFY_FAILS(m_shell->perform(plan), error);
        QVERIFY(!m_shell->hasSent("of=/dev/"));
    }

    void aVolumeThatDiffersAfterTheWriteFailsTheRestore()
    {
        m_shell->before(u"sha256sum"_s, [this] {
            if (m_shell->hasSent("of=/dev/"))
                m_shell->write(node(2), disk101, "damaged");
        });
        VERIFY_FAILS(restore(), "differs from its saved copy after the restore");
        QVERIFY(waitsForSavedCopy(101, now()));
    }

    void aVolumeThatIsOpenOnEitherNodeIsRefused()
    {
        for (const int id : {1, 2}) {
            RepairShell shell(now());
            shell.snap.machines[node(id)].logicalVolumes.value->last().attributes = u"-wi-ao--"_s;
            VERIFY_FAILS(shell.perform(planRestore(forced101, shell.snap)),
                         "is in use on " + node(id).text().toUtf8());
            QVERIFY(!shell.hasSent("of=/dev/"));
        }
    }

    void anUnreachablePeerBlocks()
    {
        silence(now(), 1);
        VERIFY_FINDING(planRestore(forced101, now()), Blocker, "restore.unreachable");
    }

    void aRunningGuestBlocksEvenAForcedRestore()
    {
        now().machines[node(1)].running.value->ids << 101;
        VERIFY_FINDING(planRestore(forced101, now()), Blocker, "restore.running");
    }

    void withoutEvidenceOnlyAForcedRestoreRuns()
    {
        changeRecord(now(), [](RepairRecord &record) {
            record.copies.first().origin = WriteOrigin::Unknown;
        });
        VERIFY_FINDING(planRestore(guest101, now()), Blocker, "restore.notRecommended");
        const ActionPlan plan = planRestore(forced101, now());
        VERIFY_FINDING(plan, Warning, "restore.notRecommended");
        QCOMPARE(plan.confirmation.expected, u"101"_s);
        VERIFY_DONE(m_shell->perform(plan));
        QCOMPARE(m_shell->read(node(1), disk101), "node2");
    }

    void aCopyIsNotRecommendedAfterTheGuestHasRun()
    {
        logTask(now(), 1, {.guest = 101, .endedAt = 1000, .isStart = true});
        QCOMPARE(savedVersions(now()).constFirst().state, CopyState::Superseded);
        VERIFY_FINDING(planRestore(guest101, now()), Blocker, "restore.notRecommended");
        QVERIFY(!has(startPlan(now()), Severity::Blocker, "copy.saved"));
        QCOMPARE(healthOf(now()).data.state, VerdictState::Warning);
    }

    void restoreIsNotRecommendedAfterAnHaTransition()
    {
        changeRecord(now(), [](RepairRecord &record) { record.copies.first().lastTransition = 1; });
        HaService stopped = service(101, 2);
        stopped.state = ServiceState::Disabled;
        stopped.since = splitAt;
        for (const int id : {1, 2})
            now().machines[node(id)].ha.value->services = {stopped};
        VERIFY_FINDING(planRestore(guest101, now()), Blocker, "restore.notRecommended");
        QCOMPARE(rendered(healthOf(now()).data.headline), u"Guest 101 has a saved copy"_s);
    }

    void anUnloggedWriteIsDetectedByChecksum()
    {
        m_shell->write(node(2), secondDisk, "newer");
        VERIFY_FAILS(restore(), "has been written to since the repair");
        QVERIFY(!m_shell->hasSent("of=/dev/"));
        VERIFY_FINDING(planRestore(guest101, now()), Blocker, "restore.notRecommended");
    }

    void anInterruptedRestoreMustBeRepeated()
    {
        m_shell->before(u"of="_s + secondDisk, [this] { m_shell->cut = {node(2)}; });
        QVERIFY(!restore().done());
        m_shell->beforeCommand = {};
        m_shell->cut.clear();
        QCOMPARE(healthOf(now()).data.state, VerdictState::Bad);
        VERIFY_FINDING(startPlan(now()), Blocker, "copy.saved");
        VERIFY_FINDING(planDrop(guest101, now()), Blocker, "drop.mixture");
        VERIFY_DONE(restore());
        QCOMPARE(m_shell->read(node(1), secondDisk), "node2");
    }

    void droppingTheCopyRestartsTheGuestOnTheKeptData()
    {
        const ActionPlan plan = planDrop(guest101, now());
        VERIFY_FINDING(plan, Warning, "drop.loss");
        QCOMPARE(plan.confirmation.expected, u"101"_s);
        VERIFY_DONE(m_shell->perform(plan));
        QVERIFY(m_shell->runs(2, 101));
        QCOMPARE(m_shell->read(node(2), disk101), "node1");
        QCOMPARE(healthOf(now()).data.state, VerdictState::Ok);
        VERIFY_FINDING(planDrop(guest101, now()), Blocker, "restore.none");
    }

    void acknowledgingAChangeKeepsTheSavedCopy()
    {
        changeRecord(now(), [](RepairRecord &record) { record.keptChanged = true; });
        QCOMPARE(repairNotices(now()).size(), 2);
        VERIFY_DONE(m_shell->perform(planAcknowledgeLoss(r1, now())));
        QCOMPARE(repairNotices(now()).size(), 1);
        QVERIFY(waitsForSavedCopy(101, now()));
    }

private:
    ClusterSnapshot &now() { return m_shell->snap; }
    Testing::FakeRun restore() { return m_shell->perform(planRestore(guest101, now())); }

    std::unique_ptr<RepairShell> m_shell;
};

BINOME_TEST(TstSplitBrainRestore)
#include "tst_splitbrainrestore.moc"
