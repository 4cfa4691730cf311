// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/setup/stages.h"
#include "tests/setupsample.h"
#include "tests/stageplans.h"
#include "tests/testmain.h"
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
