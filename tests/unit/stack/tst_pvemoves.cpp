// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/movepreflight.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/pveguests.h"

#include <QTest>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// pve1 has the HA guest 100, and VM 102 and container 201 outside HA.
PvePair mixedPair(const QByteArray &running = "100\n102\n201\n", const QByteArray &setting = {})
{
    PvePair pair;
    pair.running[0] = running;
    pair.storage += "nodes/pve1/qemu-server/102.conf:scsi0: shared:vm-102-disk-0,size=8G\n"
                    "nodes/pve1/lxc/201.conf:rootfs: shared:vm-201-disk-0,size=8G\n";
    if (!setting.isEmpty())
        pair.storage += "nodes/pve1/qemu-server/102.conf:" + setting + '\n';
    return pair;
}

ClusterSnapshot snapshotOf(const PvePair &pair)
{
    return withGuest(withGuest(pair.snapshot(), {102, pve1}), {201, pve1, true});
}

QStringList changesOf(const ActionPlan &plan)
{
    QStringList commands;
    for (const Step &step : plan.steps) {
        if (step.info.effect.kind != EffectKind::Check)
            commands << step.info.preview;
    }
    return commands;
}
} // namespace

class TstPveMoves : public QObject
{
    Q_OBJECT
private slots:
    void stoppedGuestMovesAndStaysStopped()
    {
        const ClusterSnapshot now = snapshotOf(mixedPair("100\n"));
        QCOMPARE(changesOf(guestPlanOf(VerbKind::Migrate, 201, now)),
                 QStringList{u"pct migrate 201 pve2"_s});
        const ActionPlan plan = guestPlanOf(VerbKind::Migrate, 102, now);
        QCOMPARE(changesOf(plan), QStringList{u"qm migrate 102 pve2"_s});
        QCOMPARE(plan.impact().harm, Harm::None);
        FakeShell unmoved(now);
        QVERIFY(!plan.steps.back().verify(unmoved));
        FakeShell moved(withGuest(now, {102, pve2}));
        QVERIFY(plan.steps.back().verify(moved));
    }

    void stoppedHaGuestMovesThroughTheManager()
    {
        PvePair pair = mixedPair("");
        pair.serviceStates[0] = "stopped";
        const ActionPlan plan = guestPlanOf(VerbKind::Migrate, 100, snapshotOf(pair));
        QCOMPARE(changesOf(plan), QStringList{u"ha-manager migrate vm:100 pve2"_s});
        QCOMPARE(plan.impact().harm, Harm::None);
        pair.services = PvePair::service("vm:100", "pve2", "stopped", "");
        FakeShell moved(withGuest(snapshotOf(pair), {100, pve2}));
        QVERIFY(plan.steps.back().verify(moved));
    }

    void onlyHostDevicesBlock_data()
    {
        QTest::addColumn<QByteArray>("setting");
        QTest::addColumn<bool>("blocks");
        for (const char *setting :
             {"serial0: socket", "usb0: spice", "usb0: host=spice", "usb0: spice,usb3=1",
              "usb0: usb3=1,host=SPICE", "hostpci0: mapping=gpu,pcie=1"})
            QTest::newRow(setting) << QByteArray(setting) << false;
        for (const char *setting : {"serial0: /dev/ttyS0", "usb0: host=1234:5678",
                                    "hostpci0: 01:00.0", "parallel0: /dev/parport0"})
            QTest::newRow(setting) << QByteArray(setting) << true;
    }
    void onlyHostDevicesBlock()
    {
        QFETCH(const QByteArray, setting);
        QFETCH(const bool, blocks);
        for (const char *running : {"102\n", ""}) {
            const ClusterSnapshot now = snapshotOf(mixedPair(running, setting));
            QCOMPARE(blockersOf(guestPlanOf(VerbKind::Migrate, 102, now)),
                     blocks ? u"migrate.devices"_s : QString());
        }
    }

    void aMappedUsbDeviceBlocksOnlyLiveMigration()
    {
        const QByteArray rest = ",\"local_resources\":[\"usb0\"],\"mapped-resources\":[\"usb0\"]}";
        QCOMPARE(parseMovePreflight("{\"running\":1" + rest).value().devices.size(), 1);
        QCOMPARE(parseMovePreflight("{\"running\":0" + rest).value().devices.size(), 0);
    }

    void ignoredGuestReturnsToHaOrLeavesIt()
    {
        PvePair pair = mixedPair();
        pair.moreHaLines = "ha/resources.cfg:vm: 102\nha/resources.cfg:\tstate ignored\n";
        const ClusterSnapshot now = snapshotOf(pair);
        QCOMPARE(commandsOf(guestPlanOf(VerbKind::ManageGuest, 102, now)),
                 QStringList{u"ha-manager set vm:102 --state started"_s});
        const ActionPlan remove = guestPlanOf(VerbKind::ReleaseGuest, 102, now);
        QCOMPARE(commandsOf(remove), QStringList{u"ha-manager remove vm:102"_s});
        FakeShell unchanged(now);
        QVERIFY(!remove.steps.back().verify(unchanged));
        FakeShell removed(snapshotOf(mixedPair()));
        QVERIFY(remove.steps.back().verify(removed));
    }

    void templateIsNeitherStartedNorPutUnderHa()
    {
        ClusterSnapshot now = snapshotOf(mixedPair("100\n"));
        for (const NodeName &node : {pve1, pve2})
            now.machines[node].guestStorage.value.value().settings[102].isTemplate = true;
        for (const VerbKind kind : {VerbKind::StartGuest, VerbKind::ManageGuest})
            QCOMPARE(blockersOf(guestPlanOf(kind, 102, now)), u"guest.template"_s);
    }

    void drainMovesEveryKindOfGuestAfterAllChecks()
    {
        const ActionPlan plan = nodePlanOf(VerbKind::EmptyNode, pve1, snapshotOf(mixedPair()));
        const QStringList moves{u"ha-manager migrate vm:100 pve2"_s,
                                u"qm migrate 102 pve2 --online"_s,
                                u"pct migrate 201 pve2 --restart"_s};
        QCOMPARE(changesOf(plan), moves);
        QCOMPARE(commandsOf(plan).last(3), moves);
        QCOMPARE(plan.changes.guests.value(102).kind, GuestChangeKind::Migrates);
        QCOMPARE(plan.changes.guests.value(201).kind, GuestChangeKind::Restarts);
        QCOMPARE(plan.confirmation.expected, u"pve1"_s);
    }

    void drainIsBlockedAsAWhole()
    {
        const auto blockersWith = [](const QByteArray &setting) {
            PvePair pair = mixedPair("100\n102\n", setting);
            pair.storage += "nodes/pve1/qemu-server/100.conf:memory: 40000\n";
            return blockersOf(nodePlanOf(VerbKind::EmptyNode, pve1, snapshotOf(pair)));
        };
        QCOMPARE(blockersWith("memory: 1000"), QString());
        QCOMPARE(blockersWith("memory: 40000"), u"migrate.memory"_s); // each would fit alone
        QCOMPARE(blockersWith("hostpci0: 01:00.0"), u"migrate.devices"_s);
    }

    void drainMovesAnAffinityGroupOnce()
    {
        PvePair pair = mixedPair("100\n102\n");
        pair.services = PvePair::service("vm:100", "pve1", "started") + ','
            + PvePair::service("vm:102", "pve1", "started");
        pair.haRules = "resource-affinity: both\n\taffinity positive\n\tresources vm:100,vm:102\n";
        const ActionPlan plan = nodePlanOf(VerbKind::EmptyNode, pve1, snapshotOf(pair));
        QCOMPARE(changesOf(plan), QStringList{u"ha-manager migrate vm:100 pve2"_s});
        QCOMPARE(plan.changes.guests.keys(), QList<int>({100, 102}));
        QVERIFY(findingTextOf(plan, "migrate.stopped").endsWith(u"201"));
    }
};

BINOME_TEST(TstPveMoves)
#include "tst_pvemoves.moc"
