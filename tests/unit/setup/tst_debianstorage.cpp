// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/runbook.h"
#include "core/setup/stages.h"
#include "tests/setupsample.h"
#include "tests/stageplans.h"
#include "tests/testmain.h"
#include "tests/unit/setup/blockertable.h"
#include "tests/unit/setup/drbdpairsample.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;
using namespace StagePlans;
using SetupSample::drbdPair;
using SetupSample::n1;
using SetupSample::n2;

namespace
{
void setOnBoth(SetupState &state, const char *fact, const QString &value)
{
    setFact(state, n1, fact, value);
    setFact(state, n2, fact, value);
}

StageState progressOf(const QString &stage, const SetupState &state)
{
    return checkStage(*stageNamed(stage), state).state;
}
} // namespace

class TstDebianStorage : public QObject
{
    Q_OBJECT
private slots:
    void eachStageRequiresThePreviousOne()
    {
        QCOMPARE(progressOf(u"storage"_s, drbdPair("connected")), StageState::Ready);
        QCOMPARE(progressOf(u"guest"_s, drbdPair("connected")), StageState::Waiting);
        QCOMPARE(progressOf(u"storage"_s, drbdPair("storage")), StageState::Done);
        QCOMPARE(progressOf(u"guest"_s, drbdPair("storage")), StageState::Ready);
        QCOMPARE(progressOf(u"migration"_s, drbdPair("storage")), StageState::Waiting);
        QCOMPARE(progressOf(u"drill"_s, drbdPair("storage")), StageState::Waiting);
        QCOMPARE(progressOf(u"guest"_s, drbdPair("guest")), StageState::Done);
        QCOMPARE(progressOf(u"migration"_s, drbdPair("guest")), StageState::Ready);
    }

    void aStageFollowsWhatTheNodesReport_data()
    {
        QTest::addColumn<SetupState>("state");
        QTest::addColumn<QString>("stage");
        QTest::addColumn<QString>("summary");
        const auto row = [](const char *stage, const char *moment, const QByteArray &facts,
                            const char *summary) {
            QTest::addRow("%s: %s", stage, summary)
                << BlockerTable::changed(drbdPair(moment), BlockerTable::factsOnBoth(facts))
                << QString::fromLatin1(stage) << QString::fromLatin1(summary);
        };
        row("storage", "disks", "fence-test", "Requires fencing");
        row("storage", "storage", "lvm-conf " + "devices {\n}\n"_ba.toBase64(),
            "LVM filter missing");
        row("storage", "storage", "drbd-connection SyncSource\ndrbd-disks UpToDate/Inconsistent",
            "Resync in progress");
        row("migration", "guest",
            "migration-login yes\nguest-allow-migrate true\ndrbd-connection SyncSource\ndrbd-disks "
            "UpToDate/Inconsistent",
            "Requires replicated storage");
        row("drill", "guest", "drill vm1 42 1798330000", "Failover in 42");
        row("drill", "guest", "drill other 42 1798330000", "Failover not tested");
        row("grow-disk", "storage", "guest-capacity", "Requires a running guest");
        row("grow-disk", "guest", "guest-capacity", "Not checked");
        const auto host = [](const QByteArray &lines) -> QByteArray {
            return "host-settings " + lines.toBase64();
        };
        row("host-settings", "guest", host("checked yes\n"), "No unsafe settings");
        row("host-settings", "guest", host("libvirt-guests\nchecked yes\n"),
            "Unsafe settings found");
        row("host-settings", "guest", host("machine-id 1\n"), "Not checked");
    }
    void aStageFollowsWhatTheNodesReport()
    {
        QFETCH(const SetupState, state);
        QFETCH(const QString, stage);
        QFETCH(const QString, summary);
        const QString found = logText(checkStage(*stageNamed(stage), state).summary);
        QVERIFY2(found.startsWith(summary), qPrintable(found));
    }

    void aPlanChangesOnlyWhatIsLeft_data()
    {
        QTest::addColumn<ActionPlan>("plan");
        QTest::addColumn<QString>("sent");
        QTest::addColumn<QString>("notSent");
        const auto row = [](const QString &stage, const char *moment, const QByteArray &facts,
                            const char *sent, const char *notSent) {
            const SetupState state
                = BlockerTable::changed(drbdPair(moment), BlockerTable::factsOnBoth(facts));
            const StageDirection direction
                = stage.startsWith(u"undo ") ? StageDirection::Undo : StageDirection::Apply;
            QTest::addRow("%s: %s", qPrintable(stage), sent)
                << planOf(stage.section(u' ', -1), state, direction) << QString::fromLatin1(sent)
                << QString::fromLatin1(notSent);
        };
        row(u"storage"_s, "storage", "lvm-conf " + "devices {\n}\n"_ba.toBase64(), "r|^/dev/drbd|",
            "drbdadm");
        const QByteArray migrates
            = "migration-login yes\nguest-allow-migrate true\nmigrating-guest vm1";
        row(u"undo migration"_s, "guest", migrates, "/etc/binome/migration-*", "binome-drill");
        row(u"undo migration"_s, "guest", migrates + "\nmigrating-guest vm2", "allow-migrate",
            "authorized_keys");
        row(u"undo drill"_s, "guest", "drill vm1 42 1798330000", "binome-drill",
            "binome-migration-test");
        row(u"undo second-fencing"_s, "guest", "pdu-login yes", "pdu-n2", "fence-n2");
        const auto host = [](const QByteArray &line) -> QByteArray {
            return "host-settings " + QByteArray(line + "\nchecked yes\n").toBase64();
        };
        row(u"host-settings"_s, "guest", host("libvirt-guests"), "libvirt-guests",
            "binome-crm-handler");
        row(u"host-settings"_s, "guest", host("outdated-handler vm1"), "binome-crm-handler",
            "libvirt-guests");
        row(u"host-settings"_s, "guest", host("unattended pacemaker"), "99binome-cluster",
            "libvirt-guests");
        row(u"host-settings"_s, "guest", host({}) + "\npublic-handler-lock yes", "umask 077",
            "libvirt-guests");
    }
    void aPlanChangesOnlyWhatIsLeft()
    {
        QFETCH(const ActionPlan, plan);
        QFETCH(const QString, sent);
        QFETCH(const QString, notSent);
        QCOMPARE(blockersOf(plan), QString());
        const QString commands = commandsOf(plan);
        QVERIFY2(commands.contains(sent) && !commands.contains(notSent), qPrintable(commands));
    }

    void aResourceFileOnOneNodeIsCopiedWithItsSecret()
    {
        const SetupState state = BlockerTable::changed(
            drbdPair("connected"),
            BlockerTable::facts(n2, "resource-file\nresource-ours\ntwo-primaries"));
        const QString commands = commandsOf(planOf(u"storage"_s, state));
        QVERIFY2(commands.contains(u"n1# cat /etc/drbd.d/vm1.res")
                     && !commands.contains(u"shared-secret"),
                 qPrintable(commands));
    }

    void theRunbookCreatesTheGuestInOrder()
    {
        const QString runbook = setupRunbook(BlockerTable::withPdu(drbdPair("disks")));
        qsizetype position = 0;
        for (const char *expected :
             {"pdu-n2", "r|^/dev/drbd|", "vgcreate", "create-md", "/srv/tick.img", "--move"}) {
            position = runbook.indexOf(QLatin1StringView(expected), position);
            QVERIFY2(position >= 0, expected);
        }
    }

    void disksMustHaveTheSameSectorSize()
    {
        SetupState state = drbdPair("disks");
        setOnBoth(state, "disk-sector-size", u"4096"_s);
        QCOMPARE(blockersOf(planOf(u"storage"_s, state)), QString());
        setFact(state, n1, "disk-sector-size", u"512"_s);
        QCOMPARE(blockersOf(planOf(u"storage"_s, state)), u"setup.disk.sectors"_s);

        SetupState resumed = drbdPair("connected");
        setFact(resumed, n1, "lvm-sector-size", u"binome 512"_s);
        setFact(resumed, n2, "lvm-sector-size", u"binome 4096"_s);
        QCOMPARE(blockersOf(planOf(u"storage"_s, resumed)), u"setup.disk.sectors"_s);
    }

    void theHandlerIsInstalledBeforeTheResourceNamesIt()
    {
        SetupState state = drbdPair("connected");
        setOnBoth(state, "resource-file", {});
        const QString commands = commandsOf(planOf(u"storage"_s, state));
        const qsizetype named
            = commands.indexOf(u"fence-peer \"/usr/local/sbin/binome-crm-handler /usr/lib/drbd/");
        QVERIFY(named > 0);
        QCOMPARE(commands.left(named).count(u"+++ /usr/local/sbin/binome-crm-handler"), 2);
    }

    void theLibvirtGuestsServiceIsDisabledBeforeAddingTheGuest()
    {
        const ActionPlan plan = planOf(u"guest"_s, drbdPair("storage"));
        QCOMPARE(commandsOf(plan)
                     .section(u"VirtualDomain"_s, 0, 0)
                     .count(u"disable --now libvirt-guests"),
                 2);
        QCOMPARE(plan.steps.back().info.starts.guests, QList{idFromGuestName(u"vm1"_s)});
    }

    void disksAreConfirmedByTheirSerialNumbers()
    {
        const ActionPlan plan = planOf(u"storage"_s, drbdPair("disks"));
        QCOMPARE(blockersOf(plan), QString());
        QCOMPARE(plan.confirmation,
                 (Confirmation{ConfirmationKind::TypeName, u"SN11 SN12"_s, false}));
        QVERIFY(!commandsOf(plan).contains(u"--force"));
    }

    void anInterruptedFirstSyncIsNotForcedAgain()
    {
        const QString commands = commandsOf(planOf(u"storage"_s, drbdPair("connected")));
        QVERIFY(commands.contains(u"ocf") && commands.contains(u"linbit"));
        QVERIFY(!commands.contains(u"overwrite-data-of-peer"));
        QVERIFY(!commands.contains(u"create-md"));
    }

    void aVolumeThatLostItsMetadataIsNotInitialized()
    {
        SetupState state = drbdPair("connected");
        setOnBoth(state, "volume-tags", u"binome"_s);
        setFact(state, n2, "volume-type", {});
        QCOMPARE(blockersOf(planOf(u"storage"_s, state)), u"setup.storage.metadata"_s);
    }

    void aForeignVolumeGroupIsRefused()
    {
        SetupState state = drbdPair("connected");
        setFact(state, n1, "group-tags", {});
        QCOMPARE(blockersOf(planOf(u"storage"_s, state)), u"setup.storage.foreign"_s);
    }

    void aStaleReplicaIsNotDone()
    {
        SetupState state = drbdPair("guest");
        setFact(state, n1, "drbd-disks", u"UpToDate/Outdated"_s);
        setFact(state, n1, "drbd-connection", u"WFConnection"_s);
        QCOMPARE(blockersOf(planOf(u"storage"_s, state)), u"setup.storage.sync"_s);
        QCOMPARE(progressOf(u"drill"_s, state), StageState::Waiting);
    }

    void onlyADiskThatNeverHeldDataIsRemoved()
    {
        const auto undo = [](const SetupState &state) {
            return planOf(u"storage"_s, state, StageDirection::Undo);
        };
        SetupState state = drbdPair("storage");
        QVERIFY(commandsOf(undo(state)).contains(u"lvremove"));
        setFact(state, n2, "volume-blank", {});
        QCOMPARE(blockersOf(undo(state)), u"setup.storage.used"_s);
        QCOMPARE(blockersOf(undo(drbdPair("guest"))), u"setup.storage.used"_s);
    }

    void anImageNeverOverwritesData()
    {
        SetupState state = drbdPair("storage");
        QVERIFY(commandsOf(planOf(u"guest"_s, state)).contains(u"qemu-img convert"));
        setOnBoth(state, "volume-blank", {});
        QCOMPARE(blockersOf(planOf(u"guest"_s, state)), u"setup.guest.used"_s);
        setOnBoth(state, "volume-tags", u"binome"_s); // a guest has used the disk
        QVERIFY(!commandsOf(planOf(u"guest"_s, state)).contains(u"qemu-img convert"));
    }

    void removingTheGuestKeepsItsDisk()
    {
        const ActionPlan plan = planOf(u"guest"_s, drbdPair("guest"), StageDirection::Undo);
        QCOMPARE(blockersOf(plan), QString());
        QVERIFY(commandsOf(plan).contains(u"cibadmin --delete"));
        QVERIFY(!commandsOf(plan).contains(u"lvremove"));
    }

    void theDrillSparesOtherGuests()
    {
        SetupState state = drbdPair("guest");
        QVERIFY(!blockersOf(planOf(u"drill"_s, state)).contains(u"setup.drill.busy"));
        state.surveys[n1].facts[u"running-domain"_s] << u"mail"_s;
        QVERIFY(blockersOf(planOf(u"drill"_s, state)).contains(u"setup.drill.busy"));
    }

    void theDrillRequiresAPredictedFailover()
    {
        const ActionPlan plan = planOf(u"drill"_s, drbdPair("guest")); // nothing is monitored
        QCOMPARE(plan.verb.value().kind, VerbKind::DrillPowerLoss);
        QVERIFY(plan.blocked());
    }
};

BINOME_TEST(TstDebianStorage)
#include "tst_debianstorage.moc"
