// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/splitbrain/restoreplan.h"
#include "core/model/health/repairnotices.h"
#include "core/model/health/savedcopies.h"
#include "tests/testmain.h"
#include "tests/unit/repairshell.h"

#include <QRegularExpression>
#include <QTest>

#include <memory>

using namespace Core;
using namespace Sample;
using namespace Qt::StringLiterals;

// Tests where saved copies may be stored, and when a restore is complete. m_shell starts after a
// repair that saved guest 101 from node2. Each volume has 8 GiB.
class TstSplitBrainCopies : public QObject
{
    Q_OBJECT
private slots:
    void init()
    {
        m_shell = std::make_unique<RepairShell>();
        m_request = {.owner = {.guest = 101}};
        VERIFY_DONE(m_shell->repair());
        m_shell->sent.clear();
    }

    void thePlanChecksTheFreeSpaceForARestore()
    {
        VERIFY_FINDING(repairOnto(u"/dev/sda3"_s, 24), Note, "splitbrain.restoreRoom");
        VERIFY_FINDING(repairOnto(u"/dev/sda3"_s, 23), Warning, "splitbrain.restoreRoom");
        VERIFY_FINDING(repairOnto(u"/dev/sda3"_s, 15), Blocker, "splitbrain.save");
    }

    void thePlanEstimatesTheOutage()
    {
        // 13 passes over 8 GiB: 4 to save, 2 to verify the kept side, and 7 to restore.
        const QByteArray text = dumpPlan(planRepair(saving(2), bothWrote()));
        QVERIFY2(text.contains("Guest 101 will be down for about 19 min"), text.constData());
    }

    void aSaveFolderOnAnotherDrbdResourceIsBlocked()
    {
        for (const QString &device :
             {u"/dev/drbd2"_s, u"/dev/mapper/r2vg-backup"_s, u"/dev/drbd/by-res/r7/0"_s})
            VERIFY_FINDING(repairOnto(device, 100), Blocker, "splitbrain.save");
        QVERIFY(!repairOnto(u"/dev/mapper/drbdbackup-data"_s, 100).blocked());
    }

    void theReplacedVersionGoesToTheChosenFolder()
    {
        m_request.folder = u"/elsewhere"_s;
        VERIFY_DONE(restore());
        QVERIFY(m_shell->hasSent("of=/elsewhere/") && !m_shell->hasSent("of=/var/saved"));
    }

    void aRepeatedRestoreNeedsNoMoreSpace()
    {
        interruptTheWrite();
        m_shell->folderRow = "/dev/sda3 ext4 99 99 0 100% /\n";
        VERIFY_DONE(restore());
        QVERIFY(!m_shell->hasSent("of=/var/saved"));
        QCOMPARE(m_shell->read(node(1), disk101), "node2");
    }

    void aPartialRestoreByAnOlderConsoleIsDetected()
    {
        interruptTheWrite();
        QString line = QString::fromUtf8(repairRecordLine(repairRecordsOf(now()).constFirst()));
        line.remove(QRegularExpression(uR"re("(mixed|startsAtRestore|replaced\w+)":[^,]*,)re"_s));
        for (const int id : {1, 2})
            now().machines[node(id)].repairRecords.value
                = parseRepairRecords(line.toUtf8()).value();
        VERIFY_DONE(restore());
        QVERIFY(!m_shell->hasSent("of=/var/saved"));
    }

    void aPartlyRestoredDiskIsSavedIfTheGuestHasRun()
    {
        interruptTheWrite();
        logTask(now(), 2, {.guest = 101, .endedAt = 1000, .isStart = true});
        m_request.force = true;
        VERIFY_DONE(restore());
        QVERIFY(m_shell->hasSent("of=/var/saved"));
    }

    void aMovedDiskBlocksEvenAForcedRestore()
    {
        moveDisk();
        m_request.force = true;
        VERIFY_FAILS(restore(), "no longer uses r1vg/vm-101-disk-1");
    }

    void aDiskThatMovesDuringTheRestoreKeepsTheCopyListed()
    {
        m_shell->before(u"of="_s + disk101, [this] { moveDisk(); });
        VERIFY_FAILS(restore(), "were changed during the restore");
        QVERIFY(waitsForSavedCopy(101, now()));
    }

    void anAddedDiskIsNamed()
    {
        for (const int id : {1, 2})
            now().machines[node(id)].guestStorage.value->disks
                << GuestDisk{101, u"virtio1"_s, u"local"_s, u"101/new.raw"_s};
        VERIFY_FAILS(restore(), "does not include: local:101/new.raw");
    }

    void aRemovedVolumeCountsAsChanged()
    {
        now().machines[node(2)].logicalVolumes.value->removeAt(1);
        now().machines[node(2)].volumeGroups.value->first().free = Bytes{8LL << 30};
        VERIFY_FAILS(restore(), "or removed");
    }

    void aChecksumMismatchOnThePeerFailsTheRestore()
    {
        m_shell->before(u"sha256sum"_s, [this] { m_shell->write(node(1), disk101, "stale"); });
        VERIFY_FAILS(restore(), "on node1 differs");
        QVERIFY(waitsForSavedCopy(101, now()) && !m_shell->runs(2, 101));
    }

    void aPeerWithoutADiskKeepsTheCopyListed()
    {
        setDisks(now(), 1, DiskState::Diskless, DiskState::UpToDate);
        VERIFY_FINDING(planRestore(m_request, now()), Warning, "restore.oneNode");
        VERIFY_FAILS(restore(), "restored on node2 only");
        QVERIFY(m_shell->runs(2, 101));
        QCOMPARE(rendered(repairNotices(now()).value(0).title),
                 u"Guest 101: restored on one node"_s);
    }

    void adviceUsesTheGuestsNodeIfTheSplitTimeIsUnknown()
    {
        RepairShell shell;
        stopGuests(shell.snap, 1);
        logTask(shell.snap, 1, {.guest = 100, .endedAt = 1000, .isStart = true});
        logTask(shell.snap, 2, {.guest = 101, .endedAt = 1000, .isStart = true});
        VERIFY_DONE(shell.repair());
        QMap<int, QString> advice;
        for (const SavedVersion &version : savedVersions(shell.snap))
            advice[version.owner.guest] = rendered(version.objection);
        QVERIFY(advice[101].startsWith(u"The time of the split brain is not in the kernel logs"));
        QVERIFY(advice[101].contains(u"node2 only, so the saved copy is probably newer"));
        QVERIFY(advice[100].contains(u"node1 only, so the current version is probably newer"));
    }

private:
    ClusterSnapshot &now() { return m_shell->snap; }
    Testing::FakeRun restore() { return m_shell->perform(planRestore(m_request, now())); }

    static ActionPlan repairOnto(const QString &device, qint64 freeGiB)
    {
        ClusterSnapshot s = bothWrote();
        s.machines[node(2)].fileSystems
            = observedFact(node(2), "file-systems",
                           FileSystems{{device, u"ext4"_s, u"/var/saved"_s, Bytes{freeGiB << 30}}});
        return planRepair(saving(2), s);
    }

    void interruptTheWrite()
    {
        m_shell->before(u"of="_s + disk101, [this] { m_shell->cut = {node(2)}; });
        QVERIFY(!restore().done());
        m_shell->write(node(2), disk101, "mixture");
        m_shell->beforeCommand = {};
        m_shell->cut.clear();
        m_shell->sent.clear();
    }

    void moveDisk()
    {
        for (const int id : {1, 2}) {
            for (GuestDisk &disk : now().machines[node(id)].guestStorage.value->disks) {
                if (disk.guest == 101)
                    disk.storage = u"drbd2"_s;
            }
        }
    }

    std::unique_ptr<RepairShell> m_shell;
    CopyRequest m_request;
};

BINOME_TEST(TstSplitBrainCopies)
#include "tst_splitbraincopies.moc"
