// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/pve3/drbdfiles.h"
#include "tests/testmain.h"
#include "tests/unit/setup/pve3sample.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace Pve3Sample;

class TstPve3Storage : public QObject
{
    Q_OBJECT

private slots:
    void disksMustHaveTheSameSectorSize()
    {
        SetupState state = fenced();
        set(state, n1, "disk-sector-size 512");
        set(state, n2, "disk-sector-size 4096");
        QCOMPARE(commandsOf("storage", state), u"setup.disk.sectors"_s);
    }

    void thePartitionsFitTheSmallerDisk()
    {
        SetupState state = fenced();
        set(state, n1, "disk-sectors 4194304");
        QCOMPARE(commandsOf("storage", state).count(u"set -- /dev/sdb 512 1023\n"), 2);
        QCOMPARE(planOf("storage", state).confirmation.expected, u"S-n1 S-n2"_s);
    }

    void drbdFencesUnlessFencingIsDisabled()
    {
        SetupState state = fenced();
        QCOMPARE(commandsOf("storage", state).count(u"fencing resource-and-stonith;"), 2);
        state.spec.settings.given[u"drbdFencing"_s] = u"none"_s;
        QVERIFY(commandsOf("storage", state).contains(u"verify-alg md5"));
        QVERIFY(!commandsOf("storage", state).contains(u"fence-peer"));
    }

    void aResumedStorageStageOverwritesNothing()
    {
        SetupState state = fenced();
        setBoth(state,
                "record-storage sdb\ndisk-use partition sdb1\npartition binome-r1\npartition "
                "binome-r2\nmetadata r1\nresource-file r1\n"
                "r1-state SyncSource Primary/Secondary UpToDate/Inconsistent");
        const QString commands = commandsOf("storage", state);
        QVERIFY(!commands.contains(u"parted") && !commands.contains(u"r1.res"));
        QCOMPARE(commands.count(u"create-md"), 2); // r2 on both nodes
        QCOMPARE(commands.count(u"--overwrite-data-of-peer"), 1);
    }

    void theLvmFilterKeepsOtherPatterns()
    {
        const QByteArray hidden
            = Pve3::withHiddenPartitions("devices {\n  filter = [ \"a/.*/\" ]\n}\n", u"/dev/sdb"_s);
        QCOMPARE(hidden, "devices {\n  filter = [ \"r|^/dev/sdb[12]$|\" ]\n}\n");
        QCOMPARE(Pve3::withHiddenPartitions(hidden, u"/dev/sdb"_s), hidden);
        QCOMPARE(
            Pve3::withHiddenPartitions("devices {\nfilter = [ \"r|zd|\" ]\n}", u"/dev/nvme0n1"_s),
            "devices {\nfilter = [ \"r|^/dev/nvme0n1p[12]$|\", \"r|zd|\" ]\n}");
    }

    void greenRequiresUpToDateReplicas_data()
    {
        QTest::addColumn<QByteArray>("seen"); // the state of r2 on the second node
        QTest::addColumn<StageState>("expected");
        const auto row = [](const char *seen, StageState expected) {
            QTest::addRow("state %s", seen) << QByteArray(seen) << expected;
        };
        row("Connected Primary/Primary UpToDate/UpToDate", StageState::Done);
        row("VerifyT Primary/Primary UpToDate/UpToDate", StageState::Done);
        row("Connected Connected Primary/Primary Primary/Primary UpToDate/UpToDate "
            "UpToDate/UpToDate",
            StageState::Done);
        row("SyncTarget Primary/Primary Inconsistent/UpToDate", StageState::Waiting);
        row("PausedSyncT Secondary/Primary Inconsistent/UpToDate", StageState::Waiting);
        row("Connected Primary/Primary Diskless/UpToDate", StageState::Blocked);
        row("Connected Secondary/Secondary Inconsistent/Inconsistent", StageState::Blocked);
        row("StandAlone Primary/Unknown UpToDate/DUnknown", StageState::Blocked);
        row("", StageState::Blocked);
    }

    void greenRequiresUpToDateReplicas()
    {
        QFETCH(QByteArray, seen);
        QFETCH(StageState, expected);
        SetupState state = replicated();
        set(state, n2, "r2-state " + seen);
        for (const char *owner : {"record-storage sdb", "record-storage"}) {
            setBoth(state, owner);
            QCOMPARE(stateOf("storage", state), expected);
            QVERIFY(planOf("storage", state).steps.empty());
        }
    }

    void filesAloneAreNotGreen()
    {
        SetupState state = fenced();
        set(state, n2, "drbd-files yes");
        QCOMPARE(commandsOf("storage", state), u"setup.drbd.unreadable"_s);
    }

    void onlyItsOwnResourcesMustBeDualPrimary()
    {
        SetupState state = replicated();
        setBoth(state, "r1-state Connected Primary/Secondary UpToDate/UpToDate");
        QCOMPARE(commandsOf("storage", state), u"setup.drbd.degraded"_s);
        setBoth(state, "record-storage");
        QCOMPARE(stateOf("storage", state), StageState::Done);
    }

    void afterARebootTheResourcesConnectBeforeAnySync()
    {
        SetupState state = replicated();
        setBoth(state, "storage\nr1-state\nr2-state");
        const QString commands = commandsOf("storage", state);
        QCOMPARE(commands.count(u"drbdadm adjust"), 4);
        QVERIFY(!commands.contains(u"--overwrite-data-of-peer")
                && !commands.contains(u"create-md"));
        setBoth(state,
                "r1-state Connected Secondary/Secondary UpToDate/UpToDate\n"
                "r2-state Connected Secondary/Secondary Inconsistent/Inconsistent");
        QCOMPARE(commandsOf("storage", state).count(u"--overwrite-data-of-peer"), 1);
    }

    void aResourceInUseAsStorageIsNotModified()
    {
        SetupState state = replicated();
        setBoth(state, "storage drbd1");
        const QString commands = commandsOf("storage", state);
        QVERIFY(commands.contains(u"drbdadm primary r2") && !commands.contains(u"-- r1"));
        setBoth(state, "r1-state StandAlone Primary/Unknown UpToDate/DUnknown");
        QCOMPARE(commandsOf("storage", state), u"setup.drbd.degraded"_s);
    }
};

BINOME_TEST(TstPve3Storage)
#include "tst_pve3storage.moc"
