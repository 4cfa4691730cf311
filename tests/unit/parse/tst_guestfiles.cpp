// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/guestfiles.h"
#include "core/parse/gueststorage.h"
#include "tests/testmain.h"

#include <QTest>

using namespace Core;
using namespace Qt::StringLiterals;

class TstGuestFiles : public QObject
{
    Q_OBJECT
private slots:
    void settingsStopAtTheFirstSnapshot();
    void listsHostDevicesThatPreventMigration();
    void volumesOfSnapshotsAndUnusedOnesAreKept();
    void capacityPrefersTheKernelValue();
};

void TstGuestFiles::settingsStopAtTheFirstSnapshot()
{
    const auto guest = parseGuestSettings("name: web\nmemory: 2048\ncpu: host,flags=+aes\n"
                                          "usb0: host=1:2\nusbfoo: 1\n\n[before]\nlock: backup\n");
    QVERIFY(guest);
    GuestSettings expected{Bytes{2LL << 30}, u"host,flags=+aes"_s, {}, {u"usb0"_s}};
    expected.name = VmName(u"web"_s);
    QCOMPARE(*guest, expected);
    QVERIFY(!parseGuestSettings("no colon here\n"));
}

void TstGuestFiles::listsHostDevicesThatPreventMigration()
{
    const auto guest
        = parseGuestSettings("name: cdrom\nusb0: spice\nusb1: host=1:2\nide0: none,media=cdrom\n"
                             "ide2: cdrom,media=cdrom\n");
    QVERIFY(guest);
    QCOMPARE(guest->devices, QStringList({u"usb1"_s, u"ide2"_s}));
}

void TstGuestFiles::volumesOfSnapshotsAndUnusedOnesAreKept()
{
    const auto files = parseGuestStorage("nodes/a/qemu-server/100.conf:unused0: local:100/old.raw\n"
                                         "nodes/a/qemu-server/100.conf:ide2: cdrom,media=cdrom\n"
                                         "nodes/a/qemu-server/100.conf:[before]\n"
                                         "nodes/a/qemu-server/100.conf:memory: 512\n"
                                         "nodes/a/qemu-server/100.conf:virtio0: nas:100/a.qcow2\n"
                                         "nodes/a/qemu-server/100.conf:ide2: cdrom,media=cdrom\n");
    QVERIFY(files);
    QVERIFY(files->disks.isEmpty());
    QCOMPARE(files->settings[100].devices, QStringList{u"ide2"_s});
    QCOMPARE(files->kept,
             QList<GuestDisk>({{100, u"unused0"_s, u"local"_s, u"100/old.raw"_s, 1},
                               {.guest = 100,
                                .slot = u"virtio0"_s,
                                .storage = u"nas"_s,
                                .volume = u"100/a.qcow2"_s,
                                .line = 5,
                                .inSnapshot = true},
                               {.guest = 100,
                                .slot = u"ide2"_s,
                                .volume = u"cdrom"_s,
                                .line = 6,
                                .skipsReplication = true,
                                .inSnapshot = true}}));
}

void TstGuestFiles::capacityPrefersTheKernelValue()
{
    const auto old = parseCapacity("MemTotal: 4096 kB\nMemFree: 1024 kB\nBuffers: 8 kB\n"
                                   "Cached: 16 kB\n\nmodel name\t: Some  CPU @ 2.00GHz\n");
    QVERIFY(old);
    QCOMPARE(*old, (Capacity{fromKiB(1048), u"Some CPU @ 2.00GHz"_s, fromKiB(3048)}));
    const auto recent = parseCapacity("MemFree: 1024 kB\nMemAvailable: 3000 kB\nCached: 9 kB\n");
    QVERIFY(recent);
    QCOMPARE(recent->freeMemory, fromKiB(3000));
    QVERIFY(!parseCapacity("MemFree: lots\n"));
}

BINOME_TEST(TstGuestFiles)
#include "tst_guestfiles.moc"
