// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/pveguests.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
enum class MovedGuest : quint8 { HaContainer, PlainContainer, HaVm };

// Guest 200 runs on pve1, with these lines in its configuration.
ClusterSnapshot withMovedGuest(MovedGuest kind, const QByteArray &lines)
{
    const bool isVm = kind == MovedGuest::HaVm;
    PvePair pair;
    pair.running[0] = "100\n200\n";
    pair.moreHaLines = "datacenter.cfg:ha: shutdown_policy=migrate\n";
    pair.services = PvePair::service("vm:100", "pve1", "started") + ','
        + PvePair::service("vm:101", "pve2", "started");
    if (kind != MovedGuest::PlainContainer)
        pair.services += ',' + PvePair::service(isVm ? "vm:200" : "ct:200", "pve1", "started");
    pair.storage += "storage.cfg:zfspool: tank\nstorage.cfg:lvmthin: thin\n"
                    "storage.cfg:dir: own\nstorage.cfg:\tnodes pve1\n"
                    "storage.cfg:dir: dumps\nstorage.cfg:\tcontent backup,iso\n";
    const QByteArray file = isVm ? "nodes/pve1/qemu-server/200.conf:" : "nodes/pve1/lxc/200.conf:";
    for (const QByteArray &line : lines.split('\n'))
        pair.storage += file + line + '\n';
    return withGuest(pair.snapshot(), {200, pve1, !isVm});
}

void addObstacleRow(const char *lines, const char *blocker)
{
    QTest::newRow(QByteArray(lines).replace('\n', ' ').constData())
        << QByteArray(lines) << QString::fromLatin1(blocker);
}
} // namespace

class TstMoveObstacles : public QObject
{
    Q_OBJECT
private slots:
    void everyPlanChecksAContainer_data()
    {
        QTest::addColumn<QByteArray>("lines");
        QTest::addColumn<QString>("blocker");
        addObstacleRow("mp0: /srv/media,mp=/media,replicate=0", "migrate.path");
        addObstacleRow("mp0: /srv/media,mp=/media,shared=1", "");
        addObstacleRow("[old]\nmp0: /srv/media,mp=/media", "");
        addObstacleRow("rootfs: tank:basevol-900-disk-0/subvol-200-disk-0", "migrate.local");
        addObstacleRow("mp0: tank:subvol-300-disk-0,mp=/a", "migrate.local");
        addObstacleRow("[old]\nrootfs: thin:vm-200-disk-0", "migrate.local");
        addObstacleRow("[pve:pending]\nmp0: thin:8,mp=/a", "");
        addObstacleRow("[old]\nrootfs: tank:subvol-200-disk-0", "");
        addObstacleRow("unused0: own:200/vm-200-disk-0.raw", "migrate.storage");
        addObstacleRow("unused0: gone:vm-200-disk-0", "migrate.storage");
        addObstacleRow("rootfs: dumps:200/vm-200-disk-0.raw", "migrate.storage");
    }
    void everyPlanChecksAContainer()
    {
        QFETCH(const QByteArray, lines);
        QFETCH(const QString, blocker);
        const ClusterSnapshot managed = withMovedGuest(MovedGuest::HaContainer, lines);
        for (const ClusterSnapshot &now :
             {managed, withMovedGuest(MovedGuest::PlainContainer, lines)})
            QCOMPARE(blockersOf(guestPlanOf(VerbKind::Migrate, 200, now)), blocker);
        for (const VerbKind kind :
             {VerbKind::EmptyNode, VerbKind::Maintenance, VerbKind::RebootNode})
            QCOMPARE(blockersOf(nodePlanOf(kind, pve1, managed)), blocker);
    }

    void aRelocationChecksAVm_data()
    {
        QTest::addColumn<QByteArray>("lines");
        QTest::addColumn<QString>("blocker");
        addObstacleRow("hostpci0: 01:00.0", "migrate.devices");
        addObstacleRow("ivshmem: size=32", "migrate.devices");
        addObstacleRow("usb0: mapping=dongle", "");
        addObstacleRow("scsi1: /dev/sdb", "migrate.path");
        addObstacleRow("ide2: local:iso/a.iso,media=cdrom", "migrate.local");
        addObstacleRow("ide2: shared:iso/a.iso,media=cdrom", "");
        addObstacleRow("ide2: thin:vm-200-cloudinit,media=cdrom", "");
    }
    void aRelocationChecksAVm()
    {
        QFETCH(const QByteArray, lines);
        QFETCH(const QString, blocker);
        const ClusterSnapshot now = withMovedGuest(MovedGuest::HaVm, lines);
        QCOMPARE(blockersOf(guestPlanOf(VerbKind::Relocate, 200, now)), blocker);
    }

    void unreplicatedSnapshotsMoveOnlyOffline()
    {
        const ClusterSnapshot now
            = withMovedGuest(MovedGuest::HaVm, "[old]\nscsi0: local:200/vm-200-disk-0.qcow2");
        QCOMPARE(blockersOf(guestPlanOf(VerbKind::Migrate, 200, now)), u"migrate.local"_s);
        QCOMPARE(blockersOf(guestPlanOf(VerbKind::Relocate, 200, now)), QString());
    }

    void theGuestMustBeAbleToStartOnTheTarget()
    {
        ClusterSnapshot now = withOutput(
            withMovedGuest(MovedGuest::HaContainer, "net0: name=eth0,bridge=vmbr1"), pve2,
            "guest-needs",
            "200 dev0 missing /dev/dri/card0\n200 lxc.mount.entry missing /dev/ttyUSB0\n");
        NetInterface bridge;
        bridge.name = u"vmbr1"_s;
        now.machines[pve1].interfaces.value = NetInterfaces{bridge};
        now.machines[pve2].interfaces.value = NetInterfaces();
        QCOMPARE(blockersOf(guestPlanOf(VerbKind::Migrate, 200, now)),
                 u"migrate.bridge migrate.missing"_s);
    }
};

BINOME_TEST(TstMoveObstacles)
#include "tst_moveobstacles.moc"
