// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/clock.h"
#include "core/collect/snapshotstore.h"
#include "core/incidents/acceptances.h"
#include "core/incidents/incidentstore.h"
#include "core/model/facts/firstof.h"
#include "core/model/health/fitproblems.h"
#include "core/session/acceptedsettings.h"
#include "tests/testmain.h"
#include "tests/unit/probedpair.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// The node that would take over guest 101. Its scripts run under the name "hautbois".
void equipNode(const Box &box)
{
    box.write(u"/etc/pve/storage.cfg"_s,
              "dir: scripts\n\tpath /srv/my scripts\n\tcontent-dirs snippets=hooks\n\n"
              "dir: theirs\n\tpath /var/lib/vz\n\tnodes cor\n\nnfs: nas\n\tpath /mnt/pve/nas\n");
    box.write(u"/var/lib/vz/snippets/user.yaml"_s, {});
    box.write(u"/srv/my scripts/hooks/hook.sh"_s, {});
    QFile::setPermissions(box.root() + u"/srv/my scripts/hooks/hook.sh"_s, QFile::ExeOwner);
    box.write(u"/var/lib/vz/template/iso/debian.iso"_s, {});
    box.write(u"/stuck/data"_s, {});
    box.write(u"/proc/mounts"_s, "nas:/a /mnt/nas nfs4 rw 0 0\nusb/a /stuck zfs rw 0 0\n");
    box.write(u"/proc/spl/kstat/zfs/usb/state"_s, "SUSPENDED\n");
    box.write(u"/dev/ttyS0"_s, {});
    box.write(u"/sys/bus/usb/devices/1-2/idVendor"_s, "046d\n");
    box.write(u"/sys/bus/usb/devices/1-2/idProduct"_s, "c52b\n");
    box.write(u"/sys/bus/pci/devices/0000:01:00.0/vendor"_s, {});
    box.write(u"/etc/pve/mapping/pci.cfg"_s,
              "gpu\n\tmap id=10de:1234,node=hautbois,path=0000:01:00\n\n"
              "nic\n\tmap id=8086:1234,node=cor,path=0000:01:00\n\n"
              "gone\n\tmap id=8086:1234,node=hautbois,path=0000:02:00.0\n");
    box.write(u"/etc/pve/mapping/usb.cfg"_s, "key\n\tmap id=046d:c52b,node=hautbois,path=1-2\n");
    box.write(u"/etc/pve/mapping/directory.cfg"_s, "share\n\tmap node=hautbois,path=/srv\n");
}

void configureGuest(ProbedPair &pair, const QByteArray &settings)
{
    ZfsPair cluster;
    for (const QByteArray &line : settings.split('\n'))
        cluster.pve.storage += "nodes/pve2/qemu-server/101.conf:" + line + '\n';
    pair.snapshot = cluster.snapshot();
    pair.box.write(u"/etc/pve/nodes/cor/qemu-server/101.conf"_s, settings + '\n');
    pair.probe("guest-needs");
}

void reportStatistics(ProbedPair &pair, QByteArray lines)
{
    lines += "pve-node-9.0/hautbois:9::NOW:0\npve-storage-9.0/hautbois/local:NOW:9:1\n";
    pair.box.command(u"date"_s, "echo 5000");
    pair.box.write(u"/etc/pve/.rrd"_s, lines.replace("NOW", "5000"));
    pair.probe("qemu-states");
}
} // namespace

class TstGuestNeeds : public QObject
{
    Q_OBJECT
private slots:
    void failoverRequiresTheConfiguredDependencies_data()
    {
        QTest::addColumn<QByteArray>("settings");
        QTest::addColumn<VerdictState>("state");
        QTest::addColumn<QString>("named");
        const auto row = [](const char *settings, VerdictState state, const char *named = "") {
            QTest::newRow(settings) << QByteArray(settings) << state << QString::fromLatin1(named);
        };
        using enum VerdictState;
        row("#args: a note\nagent: 1\ncipassword: secret\nsmbios1: uuid=1\nserial0: socket", Ok);
        row("hookscript: scripts:snippets/hook.sh", Ok);
        row("hookscript: local:snippets/hook.sh", Warning, "local:snippets/hook.sh");
        row("hookscript: local:snippets/user.yaml", Warning, "hookscript"); // not executable
        row("cicustom: user=local:snippets/user.yaml", Ok);
        row("cicustom: user=theirs:snippets/user.yaml", Warning, "theirs:");
        row("cicustom: user=local:snippets/user.yaml,meta=local:snippets/m", Warning, "snippets/m");
        row("serial0: /dev/ttyS0", Ok);
        row("serial1: /dev/ttyUSB0", Warning, "/dev/ttyUSB0");
        row("dev0: gid=44,path=/dev/dri/card0", Warning, "/dev/dri/card0");
        row("usb0: spice,usb3=1\nusb1: host=046D:C52B\nusb2: mapping=key", Ok);
        row("usb0: host=1234:5678\nusb1: host=3-4", Ok);
        row("usb0: mapping=other", Warning, "other");
        row("usb0: host=1-2", Unknown, "usb0");
        row("hostpci0: mapping=gpu,pcie=1", Ok);
        row("hostpci0: mapping=nic", Warning, "nic");
        row("hostpci0: mapping=gone", Warning, "gone");
        row("hostpci0: 01:00.0", Unknown, "hostpci0");
        row("virtiofs0: share,cache=auto", Ok);
        row("virtiofs0: dirid=shar", Warning, "virtiofs0");
        row("args: -spice password=secret\nhugepages: 2", Unknown, "args, hugepages");
        row("future-key: 1", Unknown, "future-key");
        row("[before]\nhookscript: local:snippets/gone", Ok);
        row("[PENDING]\nserial1: /dev/ttyUSB0", Warning, "serial1");
        row("args: -S\n[PENDING]\ndelete: args", Ok);
        row("[PENDING]\nscsi1: local:101/new.raw", Warning, "new.raw");
        row("[pve:pending]\nmemory: 9000000", Warning, "memory");
        row("[PENDING]\nnet1: virtio=52:54:00:4B:0A:01,bridge=vmbr9", Unknown, "vmbr9");
        row("scsi1: local:101/old.raw\n[PENDING]\ndelete: net1,!scsi1", Ok);
        row("[PENDING]\nmemory: 512\n[before]\nscsi1: local:101/old.raw", Ok);
        row("mp0: /srv,mp=/a,shared=1\nmp1: /mnt/nas/films,mp=/b,shared=1", Ok);
        row("mp0: /mnt/nas2,mp=/a,shared=1", Warning, "/mnt/nas2");
        row("mp0: /stuck/data,mp=/a,shared=1", Warning, "/stuck/data");
        row("virtio1: /dev/mapper/lun,shared=1", Warning, "/dev/mapper/lun");
        row("ide2: local:iso/debian.iso,media=cdrom", Ok);
        row("ide2: local:iso/other.iso,media=cdrom", Warning, "other.iso");
    }
    void failoverRequiresTheConfiguredDependencies()
    {
        QFETCH(const QByteArray, settings);
        QFETCH(const VerdictState, state);
        QFETCH(const QString, named);
        ProbedPair pair;
        equipNode(pair.box);
        configureGuest(pair, settings);
        const Verdict failover = pair.health().nextFailure;
        const QString reason = logText(failover.reason);
        QVERIFY2(failover.state == state && reason.contains(named), qPrintable(reason));
        QVERIFY(!pair.output.contains("secret"));
    }

    void aFolderMarkedAsSharedMustHoldTheDisk()
    {
        ProbedPair pair;
        pair.box.write(u"/etc/pve/storage.cfg"_s, "dir: data\n\tpath /mnt/data\n\tshared 1\n");
        configureGuest(pair, "scsi1: data:101/vm-101-disk-1.raw");
        QVERIFY2(pair.output.contains("101 scsi1 missing data:101/vm-101-disk-1.raw"),
                 pair.output.constData());
        pair.box.write(u"/mnt/data/images/101/vm-101-disk-1.raw"_s, {});
        pair.probe("guest-needs");
        QVERIFY2(!pair.output.contains("missing"), pair.output.constData());
    }

    void anUncheckedSettingHidesNoOtherFault()
    {
        ProbedPair pair;
        configureGuest(pair, "args: -S");
        QCOMPARE(failoverWithoutUncheckedSettings(pair.snapshot).state, VerdictState::Ok);
        configureGuest(pair, "args: -S\nserial0: /dev/ttyS0");
        QCOMPARE(pair.problems("failover.guest"), u"failover.guest:101"_s);
    }

    void eachUncheckedSettingIsOneProblem()
    {
        ProbedPair pair;
        configureGuest(pair, "args: -S\nhostpci0: 01:00.0");
        const QString both = u"failover.unknown:101/args failover.unknown:101/hostpci0"_s;
        QCOMPARE(pair.problems("failover.unknown"), both);
        pair.snapshot.machines[pve1].capacity = {};
        QCOMPARE(pair.problems("failover.unknown"), QString(u"failover.unknown "_s + both));
        configureGuest(pair, "args: -S\nhostpci0: 01:00.0\nserial0: /dev/ttyS0");
        QCOMPARE(pair.health().nextFailure.state, VerdictState::Warning);
        QCOMPARE(pair.problems("failover.unknown"), both);
    }

    void acceptingEverySettingRestoresReady()
    {
        ProbedPair pair;
        configureGuest(pair, "args: -S\nhostpci0: 01:00.0");
        const SystemClock clock;
        SnapshotStore store(clock);
        IncidentStore incidents;
        followAcceptedSettings(incidents, store, clock);
        const auto failover = [&] {
            pair.snapshot.acceptedSettings = store.current()->acceptedSettings;
            return pair.health().nextFailure;
        };
        Acceptance acceptance{.problem = u"failover.unknown:101/args"_s,
                              .state = VerdictState::Unknown,
                              .at = clock.now(),
                              .until = clock.now().addDays(1)};
        incidents.mergeAcceptances({acceptance});
        QTRY_VERIFY(logText(failover().reason).endsWith(u"pve1: hostpci0"));
        acceptance.problem = u"failover.unknown:101/hostpci0"_s;
        incidents.mergeAcceptances({acceptance});
        QTRY_COMPARE(failover().state, VerdictState::Ok);
        QVERIFY(pair.problems("failover.unknown").contains(acceptance.problem));
        QVERIFY(acceptedSettingsOf({acceptance}, acceptance.until).isEmpty());
        incidents.mergeAcceptances({revokedAcceptance(acceptance, clock.now())});
        QTRY_COMPARE(failover().state, VerdictState::Unknown);
    }

    void anAcceptanceOfTheBareCodeOnlySilences()
    {
        ProbedPair pair;
        configureGuest(pair, "args: -S");
        const QList<Acceptance> stored{{u"failover.unknown"_s, VerdictState::Unknown}};
        const Problems problems
            = healthWithContext({.acceptances = stored}, pair.snapshot).problems;
        const Problem *setting = firstOf(problems, isOpenSettingProblem);
        QVERIFY(setting && setting->acceptance);
        QVERIFY(acceptedSettingsOf(stored, {}).isEmpty());
    }

    void anOptionalDeviceIsAdviceOnlyIfItWouldBeLost()
    {
        ProbedPair pair;
        configureGuest(pair, "lxc.mount.entry: /dev/fb0 dev/fb0 none bind,optional,create=file");
        pair.probe("guest-needs", pve2);
        QCOMPARE(pair.problems("failover.optional"), QString());
        pair.box.write(u"/dev/fb0"_s, {});
        pair.probe("guest-needs", pve2);
        QCOMPARE(pair.problems("failover.optional"), u"failover.optionalDevice:101"_s);
        QCOMPARE(pair.health().nextFailure.state, VerdictState::Ok);
    }

    void theFirstReleasesScriptBlocksForNoOptionalDevice()
    {
        ProbedPair pair;
        pair.snapshot = ZfsPair::withOutput(
            pair.snapshot, pve1, "guest-needs",
            "101 lxc.mount.entry missing /dev/fb0\n101 usb0 missing 1234:5678\n");
        QCOMPARE(pair.health().nextFailure.state, VerdictState::Unknown);
        QCOMPARE(pair.problems("failover.unknown"), u"failover.unknown:101/lxc.mount.entry"_s);
    }

    void unreadableFilesAreNotReady()
    {
        ProbedPair pair;
        pair.probe("guest-needs");
        QCOMPARE(pair.health().nextFailure.state, VerdictState::Unknown);
    }

    void aSharedStorageMustBeActiveOnThePeer()
    {
        for (const char *setting :
             {"scsi1: nas:101/a.raw", "ide2: nas:101/vm-101-cloudinit.qcow2,media=cdrom",
              "hookscript: nas:snippets/hook.sh"}) {
            ProbedPair pair;
            equipNode(pair.box);
            configureGuest(pair, setting);
            reportStatistics(pair, "pve2-storage/hautbois/nas:NOW:9:1\n");
            QCOMPARE(pair.health().nextFailure.state, VerdictState::Ok);
            reportStatistics(pair,
                             "pve2-storage/hautbois/nas:4900:9:1\npve2-storage/cor/nas:NOW:9:1\n");
            QCOMPARE(pair.problems("failover.guest"), u"failover.guest:101"_s);
        }
    }

    void onlyContainersAreSizedByActualMemoryUse()
    {
        for (const auto &[type, state] :
             {std::pair("lxc", VerdictState::Ok), {"qemu", VerdictState::Warning}}) {
            ProbedPair pair;
            configureGuest(pair, "memory: 131072");
            pair.box.write(
                u"/etc/pve/.vmlist"_s,
                QByteArray(R"("101": { "node": "cor", "type": "TYPE" })").replace("TYPE", type));
            reportStatistics(pair,
                             "pve-vm-9.0/101:9:db:running:0:NOW:2:0.1:137438953472:300000000\n");
            QCOMPARE(pair.health().nextFailure.state, state);
        }
    }

    void sharedLvmMustBeTheSameGroupOnBothNodes()
    {
        ZfsPair cluster;
        cluster.pve.storage
            += "storage.cfg:lvm: san\nstorage.cfg:\tvgname vg\nstorage.cfg:\tshared 1\n"
               "nodes/pve2/qemu-server/101.conf:scsi1: san:vm-101-disk-1\n";
        ProbedPair pair{.snapshot = cluster.snapshot()};
        const auto failoverWith = [&pair](const NodeName &node, qint64 size) {
            pair.snapshot.machines[node].physicalVolumes.value
                = PhysicalVolumes{{.device = u"/dev/sdb"_s, .group = u"vg"_s, .size = {size}}};
            return pair.health().nextFailure.state;
        };
        QCOMPARE(failoverWith(pve1, 500), VerdictState::Unknown);
        QCOMPARE(failoverWith(pve2, 400), VerdictState::Unknown);
        QCOMPARE(failoverWith(pve2, 500), VerdictState::Ok);
        pair.snapshot.machines[pve2].providers << u"drbd8"_s;
        QCOMPARE(failoverWith(pve2, 500), VerdictState::Unknown);
    }

    void aQuorumServerWithoutSshIsJudgedByItsVotes()
    {
        const auto failoverWith = [](const QByteArray &vote, const QStringList &detected) {
            ProbedPair pair{.snapshot = PvePair{.thirdVote = vote}.snapshot()};
            pair.snapshot.machines[witness].contact.state = ContactState::Lost;
            pair.snapshot.machines[witness].providers = detected;
            return pair.health().nextFailure.state;
        };
        QCOMPARE(failoverWith("A,V,NMW", {}), VerdictState::Ok);
        QCOMPARE(failoverWith("A,NV,NMW", {}), VerdictState::Warning);
        QCOMPARE(failoverWith("A,V,NMW", {u"qnetd"_s}), VerdictState::Unknown);
    }
};

BINOME_TEST(TstGuestNeeds)
#include "tst_guestneeds.moc"
