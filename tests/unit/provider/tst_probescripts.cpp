// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/machineroot.h"

#include <QCryptographicHash>

using namespace Core;
using namespace Testing;

class TstProbeScripts : public QObject
{
    Q_OBJECT

private slots:
    void interfacesScript_data() { addShells(); }
    void interfacesScript();
    void interfacesOfThisMachine();
    void uptimeScript_data() { addShells(); }
    void uptimeScript();
    void runningGuestsScript_data() { addShells(); }
    void runningGuestsScript();
    void runningContainersOfOpenVz_data() { addShells(); }
    void runningContainersOfOpenVz();
    void qemuStatesScript_data() { addShells(); }
    void qemuStatesScript();
    void guestLoadIsRounded_data() { addShells(); }
    void guestLoadIsRounded();
    void versionsChangeOnlyWithTheGuestFiles_data() { addShells(); }
    void versionsChangeOnlyWithTheGuestFiles();
    void bootGuestsScript_data() { addShells(); }
    void bootGuestsScript();
    void guestStorageScript_data() { addShells(); }
    void guestStorageScript();
    void capacityScript_data() { addShells(); }
    void capacityScript();
    void configurationScripts_data() { addShells(); }
    void configurationScripts();
    void targetsScript_data() { addShells(); }
    void targetsScript();
    void aMissingCommandExitsWith127_data() { addShells(); }
    void aMissingCommandExitsWith127();
};

void TstProbeScripts::interfacesScript()
{
    QFETCH(QString, shell);
    const Box box;
    const QString net = QStringLiteral("/sys/class/net/");
    const auto interface = [&](const char *name, const QByteArray &carrier) {
        const QString folder = net + QString::fromLatin1(name);
        box.write(folder + QStringLiteral("/statistics/rx_bytes"), "123\n");
        box.write(folder + QStringLiteral("/statistics/tx_bytes"), "456\n");
        box.write(folder + QStringLiteral("/speed"), "1000\n");
        if (!carrier.isEmpty())
            box.write(folder + QStringLiteral("/carrier"), carrier + '\n');
    };
    interface("eth0", "1");
    interface("eth1", "0");
    interface("eth2", {});
    interface("bond0", "1");
    for (const char *ofGuest : {"tap100i0", "veth200i0", "fwbr100i0", "fwpr100p0", "fwln100i0"})
        interface(ofGuest, "1");
    box.write(net + QStringLiteral("bond0/bonding/mode"), "balance-rr 0\n");
    box.write(net + QStringLiteral("vmbr0/brif/bond0"), {});
    box.write(net + QStringLiteral("vmbr5/brif/bond0.5"), {});
    box.write(net + QStringLiteral("vmbr1/brif/eth0"), {});
    box.write(net + QStringLiteral("bonding_masters"), "bond0\n");
    box.command(QStringLiteral("ip"), "echo '1: eth0    inet 10.8.0.11/24 scope global eth0'\n");

    const Run run = box.run(QStringLiteral("net"), shell);
    QCOMPARE(run.exitCode, 0);
    QCOMPARE(run.errors, QByteArray());
    const Patch patch = patchOf(answer(QStringLiteral("net"), run.output));
    const std::optional<NetInterfaces> interfaces = valueOf<NetInterfaces>(patch);
    QVERIFY2(interfaces, run.output.constData());
    const NetInterfaces wanted{
        {QStringLiteral("bond0"),
         true,
         {},
         1000,
         123,
         456,
         QStringLiteral("balance-rr"),
         {QStringLiteral("vmbr0"), QStringLiteral("vmbr5")}},
        {QStringLiteral("eth0"), true, QStringList{QStringLiteral("10.8.0.11")}, 1000, 123, 456},
        {QStringLiteral("eth1"), false, {}, 1000, 123, 456},
        {QStringLiteral("eth2"), {}, {}, 1000, 123, 456},
    };
    QVERIFY2(*interfaces == wanted, run.output.constData());
}

// Uses this machine's kernel, where some sysfs reads fail.
void TstProbeScripts::interfacesOfThisMachine()
{
    const Probe probe = provider("net")->probes({machine, MachineKind::Node, {}}).first();
    if (!QFileInfo::exists(QStringLiteral("/sys/class/net/lo")))
        QSKIP("no sysfs here");
    QProcess process;
    process.start(QStringLiteral("sh"), {QStringLiteral("-c"), QString::fromUtf8(probe.script)});
    QVERIFY(process.waitForFinished());
    const QByteArray output = process.readAllStandardOutput();
    const Patch patch = patchOf(answer(QStringLiteral("net"), output));
    const std::optional<NetInterfaces> interfaces = valueOf<NetInterfaces>(patch);
    QVERIFY2(interfaces, output.constData());
    QVERIFY(std::any_of(interfaces->cbegin(), interfaces->cend(), [](const NetInterface &i) {
        return i.name == QStringLiteral("lo") && !i.speedMbit;
    }));
}

void TstProbeScripts::uptimeScript()
{
    QFETCH(QString, shell);
    const Box box;
    box.write(QStringLiteral("/proc/uptime"), "77.10 10.00\n");
    const Run run = box.run(QStringLiteral("uptime"), shell);
    const Patch patch = patchOf(answer(QStringLiteral("uptime"), run.output));
    QCOMPARE(valueOf<Uptime>(patch)->up, std::chrono::seconds(77));
}

void TstProbeScripts::runningGuestsScript()
{
    QFETCH(QString, shell);
    const Box box;
    const auto guest = [&](const char *id, const QByteArray &pid, const QByteArray &name) {
        box.write(QStringLiteral("/var/run/qemu-server/") + QString::fromLatin1(id)
                      + QStringLiteral(".pid"),
                  pid + '\n');
        if (!name.isEmpty())
            box.write(QStringLiteral("/proc/%1/comm").arg(QString::fromLatin1(pid)), name + '\n');
    };
    QCOMPARE(box.run(QStringLiteral("running-guests"), shell).exitCode, 1);
    box.write(QStringLiteral("/proc/uptime"), "1.00 1.00\n");
    const Run none = box.run(QStringLiteral("running-guests"), shell);
    QCOMPARE(none.exitCode, 0);
    QCOMPARE(none.output, QByteArray());
    guest("101", "4002", "kvm");
    guest("100", "4001", "qemu-system-x86");
    guest("102", "4003", "apache2"); // the PID of a dead QEMU was reused
    guest("103", "4004", {}); // no such process
    guest("104", "", {});
    guest("notes", "4001", {});
    const Run run = box.run(QStringLiteral("running-guests"), shell);
    QCOMPARE(run.exitCode, 0);
    QCOMPARE(run.errors, QByteArray());
    const Patch patch = patchOf(answer(QStringLiteral("running-guests"), run.output));
    const QList<int> wanted{100, 101};
    QCOMPARE(valueOf<RunningGuests>(patch)->ids, wanted);
}

// As the kernel prints it (vestat_seq_show); the node itself, number 0, has no line.
void TstProbeScripts::runningContainersOfOpenVz()
{
    QFETCH(QString, shell);
    const Box box;
    const QByteArray heading = "Version: 2.2                    \n"
                               "                VEID                 user                 nice\n";
    box.write(QStringLiteral("/proc/vz/vestat"), heading);
    const Run none = box.run(QStringLiteral("running-guests"), shell);
    QCOMPARE(none.exitCode, 0);
    QCOMPARE(none.output, QByteArray());
    box.write(QStringLiteral("/proc/vz/vestat"),
              heading
                  + "                 105                 4120                    0\n"
                    "                 104                   77                   12\n");
    const Run run = box.run(QStringLiteral("running-guests"), shell);
    QCOMPARE(run.exitCode, 0);
    QCOMPARE(run.errors, QByteArray());
    const Patch patch = patchOf(answer(QStringLiteral("running-guests"), run.output));
    const QList<int> wanted{104, 105};
    QCOMPARE(valueOf<RunningGuests>(patch)->ids, wanted);
}

void TstProbeScripts::qemuStatesScript()
{
    QFETCH(QString, shell);
    const Box box;
    const QString probe = QStringLiteral("qemu-states");
    box.command(QStringLiteral("date"), "echo 1772400060\n");
    QVERIFY(box.run(probe, shell).exitCode != 0); // no pmxcfs: an error, not an empty list
    box.write(QStringLiteral("/etc/pve/.rrd"),
              QByteArray("pve2-node/hautbois:5000::1772400055:0.1:8:0.02:0.01:1:1:0:0:1:1:1:1\n"
                         "pve2.3-vm/100:0:old:stopped:0:1772400055:1::536870912::8589934592:0::::\n"
                         "pve2.3-vm/101:900:web:io-error:0:1772400055:1:0.01:1:1:1:0:0:0:0:0\n"
                         "pve2.3-vm/102:900:db:running:0:1772400055:1:0.01:1:1:1:0:0:0:0:0\n"
                         "pve2.3-vm/103:900:late:paused:0:1772399990:1:0.01:1:1:1:0:0:0:0:0\n"
                         "pve2-storage/node1/local:100:50\n")
                  + '\0'); // pmxcfs appends a NUL
    const Run run = box.run(probe, shell);
    QCOMPARE(run.exitCode, 0);
    QCOMPARE(run.errors, QByteArray());
    QCOMPARE(run.output, QByteArray("101 qmpstatus: io-error\n102 qmpstatus: running\n"));
    const Patch patch = patchOf(answer(probe, run.output));
    const QemuStates wanted{{101, GuestState::IoError, 1}, {102, GuestState::Running, 2}};
    QCOMPARE(*valueOf<QemuStates>(patch), wanted);
    box.write(QStringLiteral("/etc/pve/.rrd"),
              "pve-vm-9.0/900:0:debian-template:stopped:1:1772400055:2:U:536870912:U\n"
              "pve-vm-9.0/200:729:dns:running:0:1772400055:1:0:536870912:52428800\n"
              "pve-node-9.0/hautbois:15378::1772400055:15.44:2:1:0\n");
    QCOMPARE(box.run(probe, shell).output, QByteArray("200 qmpstatus: running\n"));
    // pvestatd hangs on a storage, so this node has only old lines, and no lines after 5 min.
    for (const char *own : {"pve2-node/hautbois:5000::1772399990:0.1:8\n", ""}) {
        box.write(QStringLiteral("/etc/pve/.rrd"),
                  own + QByteArray("pve2-node/cor:5000::1772400055:0.1:8\n"));
        QVERIFY(box.run(probe, shell).exitCode != 0);
    }
}

void TstProbeScripts::guestLoadIsRounded()
{
    QFETCH(QString, shell);
    const Box box;
    const QString probe = QStringLiteral("qemu-states");
    box.command(QStringLiteral("date"), "echo 5000\n");
    box.write(QStringLiteral("/etc/pve/.vmlist"),
              "\"100\": { \"node\": \"hautbois\" },\n\"101\": { \"node\": \"hautbois\" },\n"
              "\"102\": { \"node\": \"cor\" },\n\"103\": { \"node\": \"hautbois\" }\n");
    box.write(QStringLiteral("/etc/pve/.rrd"),
              "pve2-node/hautbois:9::5000:0\n"
              "pve2.3-vm/100:3550000:a:running:0:5000:2:0.231:4294967296:3300000000:1\n"
              "pve-vm-9.0/101:729:b:running:0:5000:1:4.1e-05:536870912:62428800:1\n"
              "pve-vm-9.0/102:729:elsewhere:running:0:5000:1:0.5:2:1:1\n"
              "pve-vm-9.0/103:729:unmeasured:running:0:5000:1:U:2:U:1\n");
    const Patch patch = patchOf(answer(probe, box.run(probe, shell).output));
    const QMap<int, GuestLoad> wanted{{100, {20, 75, std::chrono::days(41)}},
                                      {101, {0, 10, std::chrono::minutes(12)}}};
    QCOMPARE(std::get<Observed<PveUsage>>(patch.facts.last()).value.value().loads, wanted);
    QCOMPARE(valueOf<QemuStates>(patch).value().size(), 4);
}

void TstProbeScripts::versionsChangeOnlyWithTheGuestFiles()
{
    QFETCH(QString, shell);
    const Box box;
    const QString probe = QStringLiteral("pve-versions");
    for (const char *follower : {"boot-guests", "guest-storage", "vmlist", "corosync-conf"})
        QCOMPARE(probeOf(QString::fromLatin1(follower)).value().follows, ProbeId(probe));
    QVERIFY(box.run(probe, shell).output != box.run(probe, shell).output); // no counters
    const QByteArray versions = "{\n\"starttime\": 1798379253,\n\"clinfo\": 7,\n\"vmlist\": 56,\n"
                                "\"storage.cfg\": 10,\n\"ha/manager_status\": 9,\n"
                                "\"corosync.conf\": 3,\n"
                                "\"replication.cfg\": 5,\n\"kvstore\": {\n\"pve1\": {\n"
                                "\"tasklist\": 139}\n}\n}\n";
    const auto outputWith = [&](const char *before, const char *after) {
        box.write(QStringLiteral("/etc/pve/.version"), QByteArray(versions).replace(before, after));
        return box.run(probe, shell).output;
    };
    const QByteArray unchanged = outputWith(": 139", ": 140");
    QCOMPARE(outputWith(": 9,", ": 10,"), unchanged);
    for (const char *counter : {": 1798379253,", ": 56,", ": 10,", ": 3,", ": 5,"})
        QVERIFY2(outputWith(counter, ": 77,") != unchanged, counter);
}

void TstProbeScripts::bootGuestsScript()
{
    QFETCH(QString, shell);
    const Box box;
    const QString probe = QStringLiteral("boot-guests");
    QVERIFY(box.run(probe, shell).exitCode != 0); // no pmxcfs
    const QString nodes = QStringLiteral("/etc/pve/nodes/");
    box.write(nodes + QStringLiteral("hautbois/lrm_status"), "{}\n");
    const Run none = box.run(probe, shell);
    QCOMPARE(none.exitCode, 0);
    QCOMPARE(none.output, QByteArray());
    box.write(nodes + QStringLiteral("hautbois/qemu-server/101.conf"), "name: web\nonboot: 0\n");
    QCOMPARE(box.run(probe, shell).exitCode, 0);
    box.write(nodes + QStringLiteral("cor/qemu-server/100.conf"),
              "name: db\nonboot: 1\n\n[before]\nonboot: 1\n");
    box.write(nodes + QStringLiteral("cor/qemu-server/102.conf"), "\n[before]\nonboot: 1\n");
    box.write(nodes + QStringLiteral("cor/openvz/103.conf"), "ONBOOT=\"yes\"\n");
    const Run run = box.run(probe, shell);
    QCOMPARE(run.exitCode, 0);
    QCOMPARE(run.errors, QByteArray());
    const Patch patch = patchOf(answer(probe, run.output));
    const QList<int> wanted{100, 103};
    QCOMPARE(valueOf<BootGuests>(patch)->ids, wanted);
}

void TstProbeScripts::guestStorageScript()
{
    QFETCH(QString, shell);
    const Box box;
    const QString probe = QStringLiteral("guest-storage");
    QVERIFY(box.run(probe, shell).exitCode != 0); // no pmxcfs
    box.write(QStringLiteral("/etc/pve/.vmlist"), "{}\n");
    const Run none = box.run(probe, shell);
    QCOMPARE(none.exitCode, 0);
    QCOMPARE(none.output, QByteArray());
    box.write(QStringLiteral("/etc/pve/storage.cfg"),
              "dir: local\n\tpath /var/lib/vz\n\tsharedish 1\n\tdisable\n\nlvm: reed\n"
              "\tvgname reeds\n\tcontent images\n\tnodes cor,hautbois\n\tshared\n");
    box.write(QStringLiteral("/etc/pve/nodes/cor/qemu-server/100.conf"),
              "name: db\ncpu: host\nide2: none,media=cdrom\nlock: backup\nmemory: 2048\n"
              "virtio0: reed:vm-100-disk-1,size=8G\nscsi1: /dev/drbd7\nusb0: host=1:2\n"
              "\n[before]\nvirtio1: reed:vm-100-disk-2\nmemory: 64\n");
    const Run run = box.run(probe, shell);
    QCOMPARE(run.exitCode, 0);
    const Patch patch = patchOf(answer(probe, run.output));
    const GuestStorage wanted{
        {{.id = QStringLiteral("local"),
          .type = QStringLiteral("dir"),
          .disabled = true,
          .path = QStringLiteral("/var/lib/vz")},
         {.id = QStringLiteral("reed"),
          .type = QStringLiteral("lvm"),
          .volumeGroup = QStringLiteral("reeds"),
          .shared = true,
          .nodes = {NodeName(QStringLiteral("cor")), machine},
          .contents = {QStringLiteral("images")}}},
        {{100, QStringLiteral("virtio0"), QStringLiteral("reed"), QStringLiteral("vm-100-disk-1"),
          15},
         {100, QStringLiteral("scsi1"), {}, QStringLiteral("/dev/drbd7"), 16}},
        {{100,
          {.memory = Bytes{2LL << 30},
           .cpu = QStringLiteral("host"),
           .lock = QStringLiteral("backup"),
           .devices = {QStringLiteral("usb0")},
           .memoryLine = 14,
           .cpuLine = 11,
           .lockLine = 13,
           .deviceLine = 17,
           .name = VmName(QStringLiteral("db"))}}},
        {{.guest = 100,
          .slot = QStringLiteral("virtio1"),
          .storage = QStringLiteral("reed"),
          .volume = QStringLiteral("vm-100-disk-2"),
          .line = 19,
          .inSnapshot = true}}};
    QCOMPARE(*valueOf<GuestStorage>(patch), wanted);
}

void TstProbeScripts::capacityScript()
{
    QFETCH(QString, shell);
    const Box box;
    box.write(QStringLiteral("/etc/pve/.vmlist"), "{}\n");
    QVERIFY(box.run(QStringLiteral("capacity"), shell).exitCode != 0); // no /proc
    box.write(QStringLiteral("/proc/meminfo"),
              "MemTotal: 4096 kB\nMemFree: 1024 kB\nBuffers: 8 kB\nCached: 16 kB\nActive: 1 kB\n");
    box.write(QStringLiteral("/proc/cpuinfo"),
              QByteArray("processor\t: 0\nmodel name\t: One\n").repeated(64));
    QCOMPARE(box.run(QStringLiteral("capacity"), shell).exitCode, 0); // sysfs is optional
    box.write(QStringLiteral("/sys/devices/system/cpu/online"), "0-63\n");
    const Run run = box.run(QStringLiteral("capacity"), shell);
    QVERIFY(run.output.endsWith("\n0-63\n"));
    QCOMPARE(run.exitCode, 0);
    QCOMPARE(run.output.count('\n'), 10); // not one line per processor
    const Patch patch = patchOf(answer(QStringLiteral("capacity"), run.output));
    const Capacity wanted{fromKiB(1048), QStringLiteral("One"), fromKiB(3048)};
    QCOMPARE(*valueOf<Capacity>(patch), wanted);
    const Patch bad = patchOf(answer(QStringLiteral("capacity"), "MemFree: lots\n"));
    QVERIFY(!valueOf<Capacity>(bad));
}

void TstProbeScripts::configurationScripts()
{
    QFETCH(QString, shell);
    const Box box;
    const QByteArray text = "<cluster name=\"a\" config_version=\"9\"/>\n";
    box.write(QStringLiteral("/etc/pve/cluster.conf"), text);
    const Run sumRun = box.run(QStringLiteral("clusterconf-sum"), shell);
    const Patch patch = patchOf(answer(QStringLiteral("clusterconf-sum"), sumRun.output));
    QCOMPARE(valueOf<ConfigFile>(patch)->sha256,
             QCryptographicHash::hash(text, QCryptographicHash::Sha256).toHex());
    QCOMPARE(box.run(QStringLiteral("clusterconf"), shell).output, text);
    // Having no pending change is a valid result, not a failure.
    const Run none = box.run(QStringLiteral("clusterconf-pending"), shell);
    QCOMPARE(none.exitCode, 0);
    QCOMPARE(none.output, QByteArray());
    box.write(QStringLiteral("/etc/pve/cluster.conf.new"), text + text);
    QCOMPARE(box.run(QStringLiteral("clusterconf-pending"), shell).output, text + text);
    box.write(QStringLiteral("/etc/cluster/cluster.conf"), text + "\n");
    QCOMPARE(box.run(QStringLiteral("clusterconf-local"), shell).output, text + "\n");
}

void TstProbeScripts::targetsScript()
{
    QFETCH(QString, shell);
    const Box box;
    const QString probe = QStringLiteral("iscsi-targets");
    box.command(QStringLiteral("tgtadm"),
                "[ \"$*\" = '--lld iscsi --mode target --op show' ] "
                "&& echo 'Target 1: by tgtadm'\n");
    QCOMPARE(box.run(probe, shell).output, QByteArray("Target 1: by tgtadm\n"));
    box.command(QStringLiteral("tgt-admin"),
                "[ \"$*\" = '-s' ] && echo 'Target 1: by tgt-admin'\n");
    QCOMPARE(box.run(probe, shell).output, QByteArray("Target 1: by tgt-admin\n"));
}

void TstProbeScripts::aMissingCommandExitsWith127()
{
    QFETCH(QString, shell);
    const Box box;
    for (const char *probe : {"cman-status", "fence-domain", "clustat", "qm-list", "drbd-names"})
        QCOMPARE(box.run(QString::fromLatin1(probe), shell).exitCode, 127);
}

BINOME_TEST(TstProbeScripts)
#include "tst_probescripts.moc"
