// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/parse/zpoolstatus.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/incidents/trackedcluster.h"
#include "tests/unit/probedpair.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
// The output of OpenZFS 2.3.2 on Debian 12.
QByteArray captured(const QString &name)
{
    QFile file(source(u"tests/unit/stack/openzfs/%1.in"_s.arg(name)));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("%s is missing", qPrintable(file.fileName()));
    return file.readAll();
}

void showPools(ProbedPair &pair, const QByteArray &pools, const QByteArray &status)
{
    pair.snapshot = ZfsPair::withOutput(pair.snapshot, pve1, "zfs-pools", pools);
    pair.box.write(u"/proc/spl/kstat/zfs/tank/state"_s,
                   pools.contains("SUSPENDED") ? "SUSPENDED\n" : "ONLINE\n");
    pair.box.write(u"/bin/zpool.out"_s, status);
    pair.box.command(u"zpool"_s, status.isEmpty() ? "exit 1" : R"(cat "$0.out")");
    pair.probe("zfs-status");
}
} // namespace

class TstPoolFaults : public QObject
{
    Q_OBJECT
private slots:
    void detectsProblemsInCapturedPoolStatus_data()
    {
        QTest::addColumn<QString>("problems");
        QTest::addColumn<QString>("reason");
        const auto row = [](const char *state, const char *problems, const char *reason = "") {
            QTest::newRow(state) << QString::fromLatin1(problems) << QString::fromLatin1(reason);
        };
        for (const char *state : {"healthy", "scrubbing", "scrub-paused", "layout", "resilvered"})
            row(state, "");
        row("degraded", "pool.degraded:tank@pve1", "a disk is missing; keep these in place: sdb1");
        row("resilvering", "pool.degraded:tank@pve1", "resilvering, 41 %");
        row("checksum", "pool.disk-errors:tank@pve1", "errors on sd");
        row("corrupted", "pool.corrupted:tank@pve1", "guests: 100, 200");
        row("full", "pool.full:tank@pve1");
        row("suspended", "pool.unavailable:tank@pve1", "SUSPENDED");
    }
    void detectsProblemsInCapturedPoolStatus()
    {
        QFETCH(const QString, reason);
        const QString state = QString::fromLatin1(QTest::currentDataTag());
        ProbedPair pair;
        showPools(pair, captured(state + u"-pools"_s), captured(state + u"-status"_s));
        QTEST(pair.problems("pool."), "problems");
        const QString shown = logText(pair.health().data.reason);
        QVERIFY2(shown.contains(reason), qPrintable(shown));
        QCOMPARE(pair.output.isEmpty(), state == u"suspended");
    }

    void poolsThatAreNotReadYetAreUnknown()
    {
        ProbedPair pair;
        QCOMPARE(pair.health().data.state, VerdictState::Ok);
        pair.snapshot.machines[pve2].zfsPools = {};
        QCOMPARE(pair.health().data.state, VerdictState::Unknown);
    }

    void aStatusThatIsNotReadYetIsNotGreen()
    {
        ProbedPair pair;
        pair.snapshot.machines[pve2].zfsReports = {};
        const Verdict data = pair.health().data;
        QCOMPARE(data.state, VerdictState::Unknown);
        QVERIFY(logText(data.reason).contains(u"has not been read on pve2 yet"));
    }

    void theUnreadStatusOfABootPoolIsNotGreen()
    {
        ZfsPair zfs;
        zfs.pools[0] += ZfsPair::pool("ONLINE", 900, "rpool");
        ProbedPair pair;
        pair.snapshot = zfs.snapshot();
        QCOMPARE(pair.problems("pool."), QString());
        pair.snapshot = ZfsPair::withOutput(pair.snapshot, pve1, "zfs-status", {}, 124);
        QCOMPARE(pair.problems("pool."), u"pool.unknown:rpool@pve1 pool.unknown:tank@pve1"_s);
    }

    void aDamagedReplicaIsNotReady()
    {
        const auto failoverWith = [](const QByteArray &volume) {
            ProbedPair pair;
            showPools(pair, captured(u"corrupted-pools"_s),
                      captured(u"corrupted-status"_s).replace("vm-100-disk-0", volume));
            return logText(pair.health().nextFailure.reason);
        };
        QVERIFY(failoverWith("vm-101-disk-0").contains(u"tank on pve1 has permanent data errors"));
        QVERIFY(!failoverWith("vm-100-disk-0").contains(u"permanent data errors"));
    }

    void onlyLeafVdevsAreListedAsDisks()
    {
        const ZfsPoolReports pools = parseZpoolStatus(captured(u"layout-status"_s)).value();
        QStringList disks;
        for (const ZfsDisk &disk : pools.first().disks)
            disks << disk.name;
        QCOMPARE(disks.join(u' '), u"sde1 sdf1 sdg1 sdh1 sdi1 sdj1"_s);
        QCOMPARE(pools.last().scannedAt.toString(Qt::ISODate), u"2026-12-31T09:37:44Z"_s);
    }

    void aLostCacheOrSpareDiskIsAProblem()
    {
        for (const auto &[working, lost] :
             {std::pair("sdi1      ONLINE", "sdi1 FAULTED"), {"sdj1      AVAIL", "sdj1 UNAVAIL"}}) {
            ProbedPair pair;
            showPools(pair, captured(u"layout-pools"_s),
                      captured(u"layout-status"_s).replace(working, lost));
            QCOMPARE(pair.problems("pool."), u"pool.disk-errors:big@pve1"_s);
        }
    }

    void aFloodOfDamagedFilesHidesNoGuest()
    {
        ProbedPair pair;
        showPools(pair, ZfsPair::pool(),
                  captured(u"corrupted-status"_s)
                      + "        /tank/subvol-200-disk-0/file\n"_qba.repeated(50'000)
                      + "        tank/vm-300-disk-0:<0x1>\n");
        QVERIFY(pair.output.size() < 4096);
        QVERIFY(logText(pair.health().data.reason).contains(u"100, 200, 300"));
    }

    void corruptionHidesNoLaterFaultAndLastsUntilAHealthyStatus()
    {
        ProbedPair pair;
        Sample::TrackedCluster cluster(pair.snapshot);
        const auto openAfter = [&](const char *health, const QByteArray &status) {
            showPools(pair, ZfsPair::pool(health), status);
            cluster.show(pair.snapshot, 70);
            QStringList open;
            for (const IncidentRecord &record : cluster.store().records())
                open << (record.until.isValid() ? QStringList() : record.problems);
            return open;
        };
        const QByteArray corrupted = captured(u"corrupted-status"_s);
        QCOMPARE(openAfter("ONLINE", corrupted).size(), 1);
        QCOMPARE(openAfter("DEGRADED", corrupted).size(), 2);
        QVERIFY(openAfter("ONLINE", {}).contains(u"pool.corrupted:tank@pve1"));
        QCOMPARE(pair.health().data.state, VerdictState::Unknown);
        QCOMPARE(openAfter("ONLINE", captured(u"healthy-status"_s)), QStringList());
    }

    void aFailedReplicationShowsTheMessageOfZfs()
    {
        for (const QString &name : {u"modified"_s, u"mismatch"_s, u"nospace"_s}) {
            const QByteArray error = captured(u"receive-%1"_s.arg(name)).trimmed();
            const QByteArray lines = "start replication job\n"
                                     "warning: cannot send 'tank/vm-101-disk-0@a': Broken pipe\n"
                + error
                + "\ncommand 'zfs recv' failed: exit code 1\nend replication job with error: x";
            QByteArray log;
            for (const QByteArray &line : lines.split('\n'))
                log += "2026-12-21 00:39:00 101-0: " + line + '\n';
            ProbedPair pair;
            pair.box.write(u"/var/lib/pve-manager/pve-replication-state.json"_s,
                           ZfsPair::stateFile(300, R"(,"fail_count":1,"error":"exit code 255")"));
            pair.box.write(u"/var/log/pve/replicate/101-0"_s, log);
            pair.probe("pve-copies", pve2);
            const QString shown = logText(pair.health().data.reason);
            QVERIFY2(shown.contains(QString::fromUtf8(error.simplified())), qPrintable(shown));
        }
    }

    void onlyAFailedSmartCheckIsAProblem()
    {
        ProbedPair pair;
        for (const QString &disk : {u"sda"_s, u"sdb"_s, u"nvme0n1"_s})
            pair.box.write(u"/sys/block/%1/device"_s.arg(disk), {});
        pair.box.command(u"smartctl"_s,
                         "case $* in *sda) echo 'test result: PASSED'; exit 32;;\n"
                         "*sdb) exit 2;; *) exit 8;; esac");
        pair.probe("disk-health");
        QCOMPARE(pair.problems("disk."), u"disk.failing:nvme0n1@pve1 disk.unchecked:pve1"_s);
        QCOMPARE(pair.health().data.state, VerdictState::Warning);
    }

    void aHangingDiskIsNamedAndHidesNoOther()
    {
        ProbedPair pair;
        for (const QString &disk : {u"sda"_s, u"sdb"_s, u"sdc"_s})
            pair.box.write(u"/sys/block/%1/device"_s.arg(disk), {});
        pair.box.command(u"timeout"_s, "case $* in *sda) exit 124;; esac; shift; exec \"$@\"");
        pair.box.command(u"smartctl"_s, "case $* in *sdb) exit 8;; esac");
        pair.probe("disk-health");
        QCOMPARE(pair.problems("disk."),
                 u"disk.failing:sda@pve1 disk.failing:sdb@pve1 disk.unchecked:pve1"_s);
    }

    void aSmartProbeThatTimesOutIsReported()
    {
        ProbedPair pair;
        pair.snapshot.machines[pve1].smart.error
            = Error{ErrorKind::Timeout, message("timeout"), {}};
        QCOMPARE(pair.problems("disk."), u"disk.unchecked:pve1"_s);
        QCOMPARE(pair.health().data.state, VerdictState::Ok);
    }
};

BINOME_TEST(TstPoolFaults)
#include "tst_poolfaults.moc"
