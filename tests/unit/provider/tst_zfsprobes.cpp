// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/nodescript.h"
#include "core/stack/pve/takeoverchecks.h"
#include "tests/testmain.h"
#include "tests/unit/machineroot.h"

#include <QRegularExpression>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
template <typename T>
std::optional<T> zfsFactIn(const Box &box, const QString &probe, const QString &shell)
{
    const Run run = box.run(probe, shell);
    return valueOf<T>(patchOf(answer(probe, run.output, run.exitCode, run.errors)));
}
} // namespace

class TstZfsProbes : public QObject
{
    Q_OBJECT
private slots:
    void theLocksOfARescueEndWithItOrWithThePause()
    {
        const Box box;
        const auto succeeds = [&box](const QString &call) {
            const QString script = u"BINOME_ROOT=$1\n"_s + nodeScript(u"zfs-saved-writes.sh"_s);
            return QProcess::execute(u"sh"_s, {u"-c"_s, script + call, u"sh"_s, box.root()}) == 0;
        };
        const auto canLock = [&](int guest, int seconds) {
            return succeeds(
                uR"(flock -w %1 "$1/var/lock/pve-manager/pve-migrate-%2" true)"_s.arg(seconds).arg(
                    guest));
        };
        const QByteArray paused = "local: 100-0\n\ttarget node1\n\tdisable\n\n";
        box.write(u"/var/run/.keep"_s, {});
        box.write(u"/etc/pve/replication.cfg"_s, paused + "local: 101-0\n\tdisable\n");
        QVERIFY(succeeds(u"hold_guests 100 101"_s));
        QVERIFY(!canLock(100, 0) && !canLock(101, 0));
        box.write(u"/etc/pve/next"_s, "local: 101-0\n\ttarget node1\n\n" + paused);
        QVERIFY(succeeds(uR"(mv "$1/etc/pve/next" "$1/etc/pve/replication.cfg")"_s));
        QVERIFY(canLock(101, 20));
        QVERIFY(!canLock(100, 0));
        QVERIFY(succeeds(u"release_guests"_s));
        QVERIFY(canLock(100, 20));
    }

    void healthComesFromTheKernel_data() { addShells(); }
    void healthComesFromTheKernel()
    {
        QFETCH(const QString, shell);
        const Box box;
        box.command(u"zpool"_s, "exit 9");
        box.command(u"zfs"_s, "printf 'tank\\t30\\t70\\n'");
        QCOMPARE(zfsFactIn<ZfsPools>(box, u"zfs-pools"_s, shell), ZfsPools());
        box.write(u"/proc/spl/kstat/zfs/tank/state"_s, "DEGRADED\n");
        QCOMPARE(zfsFactIn<ZfsPools>(box, u"zfs-pools"_s, shell),
                 (ZfsPools{{u"tank"_s, u"DEGRADED"_s, ZfsSpace{{30}, {70}}}}));
    }

    void noCommandRunsOnASuspendedPool_data() { addShells(); }
    void noCommandRunsOnASuspendedPool()
    {
        QFETCH(const QString, shell);
        const Box box;
        box.command(u"zpool"_s, "exit 9");
        box.command(u"zfs"_s, "exit 9");
        box.write(u"/proc/spl/kstat/zfs/tank/state"_s, "SUSPENDED\n");
        box.write(u"/etc/pve/.members"_s, "\"pve2\": { \"id\": 2, \"online\": 0}\n");
        box.write(u"/etc/pve/replication.cfg"_s, "local: 100-0\n");
        box.write(u"/etc/pve/storage.cfg"_s, "zfspool: tank\n\tpool tank\n");
        QCOMPARE(zfsFactIn<ZfsPools>(box, u"zfs-pools"_s, shell),
                 (ZfsPools{{u"tank"_s, u"SUSPENDED"_s}}));
        QCOMPARE(zfsFactIn<ZfsReplicas>(box, u"zfs-replicas"_s, shell), ZfsReplicas());
        QCOMPARE(probeOf(u"zfs-pools"_s)->channel, ProbeChannel::Heavy);
        QCOMPARE(probeOf(u"zfs-replicas"_s)->channel, ProbeChannel::Heavy);
    }

    void noProbeAtAllRunsZfsOnASuspendedPool()
    {
        const Box box;
        for (const QString &tool : {u"zpool"_s, u"zfs"_s})
            box.command(tool, "echo \"${0##*/} $*\" >>\"${0%/*}/calls\"");
        box.write(u"/sys/module/zfs/version"_s, {});
        box.write(u"/proc/spl/kstat/zfs/tank/state"_s, "SUSPENDED\n");
        box.write(u"/etc/pve/replication.cfg"_s, "local: 100-0\n");
        box.write(u"/etc/pve/storage.cfg"_s, "zfspool: tank\n\tpool tank\n");
        static const QRegularExpression zfsTool(uR"(\b(zfs|zpool)\b)"_s);
        QStringList probes;
        for (const Probe &probe : probesUnder({})) {
            if (QString::fromUtf8(probe.script).contains(zfsTool))
                probes << probe.id.text();
        }
        QVERIFY(probes.contains(u"zfs-status") && probes.contains(u"host-settings"));
        for (const QString &probe : std::as_const(probes)) {
            QVERIFY2(box.run(probe, u"dash"_s).exitCode >= 0, qPrintable(probe));
            QVERIFY2(!QFile::exists(box.root() + u"/bin/calls"_s), qPrintable(probe));
        }
    }

    void anOlderKernelNeedsZpool_data() { addShells(); }
    void anOlderKernelNeedsZpool()
    {
        QFETCH(const QString, shell);
        const Box box;
        box.write(u"/etc/pve/storage.cfg"_s, "zfspool: local-zfs\n\tpool rpool/data\n");
        box.command(u"zpool"_s, "printf 'rpool\\tONLINE\\n'");
        box.command(u"zfs"_s, "printf 'rpool\\t1\\t2\\n'");
        QCOMPARE(zfsFactIn<ZfsPools>(box, u"zfs-pools"_s, shell),
                 (ZfsPools{{u"rpool"_s, u"ONLINE"_s, ZfsSpace{{1}, {2}}}}));
        QCOMPARE(zfsFactIn<GuestStorage>(box, u"guest-storage"_s, shell)->storages.value(0).dataset,
                 u"rpool/data"_s);
        box.command(u"zpool"_s, "echo 'The ZFS modules are not loaded.' >&2; exit 1");
        QVERIFY(!zfsFactIn<ZfsPools>(box, u"zfs-pools"_s, shell));
    }

    void theListingHasTheRoleForEachGuest_data() { addShells(); }
    void theListingHasTheRoleForEachGuest()
    {
        QFETCH(const QString, shell);
        const Box box;
        const QString probe = u"zfs-replicas"_s;
        box.write(u"/proc/spl/kstat/zfs/tank/state"_s, "ONLINE\n");
        box.write(u"/etc/pve/replication.cfg"_s, "local: 100-0\n");
        box.write(
            u"/etc/pve/storage.cfg"_s,
            "zfspool: a\n\tpool tank/wiped\n\nrbd: b\n\tpool rbd\n\nzfspool: c\n\tpool usb\n");
        box.write(u"/etc/pve/.vmlist"_s,
                  "\"1\": { \"node\": \"hautbois\" }, \"2\": { \"node\": \"hautbois\" },"
                  "\"3\": { \"node\": \"hautbois\" }, \"4\": { \"node\": \"b\" }, \"5\": { "
                  "\"node\": \"b\" }");
        box.write(u"/var/lib/pve-manager/pve-replication-state.json"_s,
                  "{\"1\":{\"local/"
                  "b\":{\"error\":\"\\\"9\\\":}\",\"last_node\":\"hautbois\",\"last_sync\":7}},"
                  "\"2\":{\"local/b\":{\"last_sync\":7,\"last_node\":\"b\"}},"
                  "\"3\":{\"local/b\":{\"last_sync\":0}}}");
        box.write(u"/var/run/qemu-server/4.pid"_s, {});
        box.command(u"date"_s, "echo 2000");
        box.command(u"zfs"_s, "printf 'tank\\t512\\n'");
        QCOMPARE(box.run(probe, shell).output,
                 "volumes\t2000\nstorage\ttank/wiped\nunavailable\tusb\nguest\t1\towner\n"
                 "guest\t2\tmigrated\nguest\t3\tunsynced\nguest\t4\tmoving\nlisted\t1\t0\n");
        box.command(u"zfs"_s, "exit 1");
        QVERIFY(!zfsFactIn<ZfsReplicas>(box, probe, shell));
        // Other columns than requested prove neither a replica nor an empty pool.
        box.command(u"zfs"_s, "printf 'tank\\t100\\t800\\n'");
        QVERIFY(!zfsFactIn<ZfsReplicas>(box, probe, shell));
    }

    void aLargeListingPausesInProportionToItsCost()
    {
        const auto pauseAfter = [](const QByteArray &size) {
            ProbeResult result = answer(u"zfs-replicas"_s, "volumes\t9\nlisted\t" + size + '\n');
            result.duration = std::chrono::seconds(1);
            return probeOf(result.probe.text())->pauseAfter(result);
        };
        QCOMPARE(pauseAfter("20\t20").count(), 0);
        QCOMPARE(pauseAfter("200\t5000").count(), 700'000);
    }

    void otherScriptsAvoidASuspendedPool()
    {
        const Box box;
        for (const QString &tool : {u"zpool"_s, u"zfs"_s, u"journalctl"_s})
            box.command(tool, "echo \"${0##*/} $*\" | grep ^z >>\"${0%/*}/calls\"; exit 0");
        box.write(u"/sys/module/zfs/version"_s, {});
        box.write(u"/proc/spl/kstat/zfs/tank/state"_s, "ONLINE\n");
        box.write(u"/proc/spl/kstat/zfs/usb/state"_s, "SUSPENDED\n");
        const auto outputOf = [&box](const Command &command) {
            QProcess process;
            process.start(u"env"_s,
                          QStringList{u"PATH=%1/bin:/usr/bin:/bin"_s.arg(box.root()),
                                      u"BINOME_ROOT="_s + box.root(), command.program}
                              + command.arguments);
            process.waitForFinished();
            return process.readAllStandardOutput();
        };
        box.run(u"host-settings"_s, u"dash"_s);
        outputOf(scriptCommand(nodeScript(u"drbd-below.sh"_s), {u"usb/a"_s, u"zfs"_s}));
        const QByteArray survey = outputOf(scriptCommand(nodeScript(u"survey-pve-pools.sh"_s)));
        QCOMPARE(survey, "zpool tank ONLINE\nzpool usb SUSPENDED\n");
        QVERIFY(outputOf(takeoverEvidenceCommand(machine, 100, {})).endsWith("end\n"));
        QFile calls(box.root() + u"/bin/calls"_s);
        QVERIFY(calls.open(QIODevice::ReadOnly));
        QCOMPARE(calls.readAll(), "zfs list -H -t snapshot -o name -r tank\n");
    }

    void theArcAboveItsMinimumIsFreeMemory_data() { addShells(); }
    void theArcAboveItsMinimumIsFreeMemory()
    {
        QFETCH(const QString, shell);
        const Box box;
        box.write(u"/proc/meminfo"_s, "MemTotal: 100 kB\nMemFree: 5 kB\nMemAvailable: 10 kB\n");
        box.write(u"/proc/cpuinfo"_s, "model name\t: One\n");
        box.write(u"/proc/spl/kstat/zfs/arcstats"_s,
                  "9 1 0x01 147 39984 2815937381 90814226\nname   type data\nc      4    61440\n"
                  "c_min  4    10240\nc_max  4    61440\nsize   4    51200\nl2_size 4   99999\n");
        const Capacity capacity = zfsFactIn<Capacity>(box, u"capacity"_s, shell).value();
        QCOMPARE(capacity.freeMemory, fromKiB(50));
        QCOMPARE(capacity.usedMemory, fromKiB(50));
    }
};

BINOME_TEST(TstZfsProbes)
#include "tst_zfsprobes.moc"
