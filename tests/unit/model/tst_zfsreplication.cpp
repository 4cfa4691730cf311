// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/poolhealth.h"
#include "core/model/health/poolreport.h"
#include "core/model/health/replicationstatus.h"
#include "core/model/health/replicationverdict.h"
#include "core/model/health/statusfindings.h"
#include "core/model/prediction/failuremodel.h"
#include "core/store/historysampler.h"
#include "tests/testmain.h"
#include "tests/unit/zfspair.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class TstZfsReplication : public QObject
{
    Q_OBJECT
private slots:
    void theTargetPoolDecidesTheDataVerdict_data()
    {
        QTest::addColumn<QByteArray>("pools");
        QTest::addColumn<VerdictState>("state");
        QTest::addColumn<QString>("headline");
        QTest::addColumn<Fate>("fate");
        using enum VerdictState;
        QTest::newRow("89 % used")
            << ZfsPair::pool("ONLINE", 110) << Ok << "replicated on schedule" << Fate::Restarts;
        QTest::newRow("90 % used") << ZfsPair::pool("ONLINE", 100) << Warning
                                   << "Pool tank nearly full on pve1" << Fate::Restarts;
        QTest::newRow("degraded") << ZfsPair::pool("DEGRADED") << Warning
                                  << "Pool tank degraded on pve1" << Fate::Restarts;
        QTest::newRow("full") << ZfsPair::pool("DEGRADED", 0) << Bad << "Pool tank full on pve1"
                              << Fate::Restarts;
        QTest::newRow("suspended") << QByteArray("tank\tSUSPENDED\n") << Bad
                                   << "Pool tank unavailable on pve1" << Fate::StaysDown;
        QTest::newRow("exported") << QByteArray() << Warning << "Pool tank not imported on pve1"
                                  << Fate::StaysDown;
        QTest::newRow("no size") << QByteArray("tank\tONLINE\n") << Unknown
                                 << "Pool tank on pve1: state unknown" << Fate::Restarts;
    }
    void theTargetPoolDecidesTheDataVerdict()
    {
        QFETCH(const QByteArray, pools);
        QFETCH(const VerdictState, state);
        QFETCH(const QString, headline);
        QFETCH(const Fate, fate);
        ZfsPair pair;
        pair.pools[0] = pools;
        const ClusterSnapshot now = pair.snapshot();
        const Health health = healthOf(now);
        QCOMPARE(health.data.state, state);
        QVERIFY2(logText(health.data.headline).contains(headline),
                 qPrintable(logText(health.data.headline)));
        QCOMPARE(std::ranges::count(statusFindingsOf(pair.snapshot()), u"zfs.pool"_s, &Finding::id),
                 0); // it would repeat the verdict
        QCOMPARE(checkReplicationIsCurrent(now).has_value(), state == VerdictState::Ok);
        QCOMPARE(FailureModel(now, {}).predict({{FailureKind::Hang, pve2}}).guests.last().fate,
                 fate);
    }

    void aDegradedPoolWithoutReplicasIsOnlyAWarning()
    {
        ZfsPair pair;
        pair.pools[1] += ZfsPair::pool("DEGRADED", 500, "rpool");
        const Health health = healthOf(pair.snapshot());
        QCOMPARE(health.data.state, VerdictState::Warning);
        QCOMPARE(std::ranges::count(statusFindingsOf(pair.snapshot()), u"zfs.pool"_s, &Finding::id),
                 1);
        QVERIFY(checkReplicationIsCurrent(pair.snapshot()));
    }

    void aHungProbeIsNotReportedAsHealthy()
    {
        const ClusterSnapshot now
            = ZfsPair::withOutput(ZfsPair().snapshot(), pve1, "zfs-pools", {}, 124);
        QCOMPARE(healthOf(now).data.state, VerdictState::Unknown);
        QCOMPARE(checkReplicationIsCurrent(now).error().kind, ErrorKind::Unreachable);
        QCOMPARE(checkReplicationIsCurrent(ZfsPair().pve.snapshot()).error().kind,
                 ErrorKind::Unreachable);
    }

    void aFullPoolIsNamedBeforeTheJobsThatItBreaks()
    {
        ZfsPair pair;
        pair.pools[0] = ZfsPair::pool("ONLINE", 0);
        pair.pve.copies = ZfsPair::stateFile(3600, ",\"fail_count\":2,\"error\":\"out of space\"");
        const Verdict data = healthOf(pair.snapshot()).data;
        QCOMPARE(logText(data.headline), u"Pool tank full on pve1"_s);
        QVERIFY(logText(data.reason).contains(u"Replication failed: 101"));
    }

    void anErrorOmitsTheOptionsOfSsh()
    {
        ZfsPair pair;
        pair.pve.copies = ZfsPair::stateFile(
            3600,
            ",\"fail_count\":2,\"error\":\"command '/usr/bin/ssh -e none -o 'BatchMode=yes' -o "
            "'HostKeyAlias=pve1' root@192.0.2.1 -- pvesr prepare-local-job 101-0' failed\"");
        const QString reason = logText(healthOf(pair.snapshot()).data.reason);
        QVERIFY2(reason.contains(u"command 'ssh root@192.0.2.1 -- pvesr"), qPrintable(reason));
    }

    void onlyEnabledJobsMustBeCurrent()
    {
        ZfsPair pair;
        pair.pve.copies = ZfsPair::stateFile(86400);
        QCOMPARE(checkReplicationIsCurrent(pair.snapshot()).error().kind, ErrorKind::Stale);
        pair.pve.storage += "replication.cfg:\tdisable 1\n";
        QVERIFY(checkReplicationIsCurrent(pair.snapshot()));
        QVERIFY(checkReplicationIsCurrent(PvePair().snapshot()));
    }

    void theNextRunFollowsTheScheduler_data()
    {
        QTest::addColumn<QByteArray>("state");
        QTest::addColumn<QString>("next"); // the next run, as seen at 00:40:00
        QTest::newRow("on schedule") << ZfsPair::stateFile(300) << "in 5 min";
        QTest::newRow("due") << ZfsPair::stateFile(700) << "Pending";
        QTest::newRow("running") << ZfsPair::stateFile(700, ",\"pid\":7") << "In progress";
        QTest::newRow("second failure")
            << ZfsPair::stateFile(150, ",\"fail_count\":2") << "in 8 min";
        QTest::newRow("fourth failure")
            << ZfsPair::stateFile(150, ",\"fail_count\":4") << "in 28 min";
        QTest::newRow("requested")
            << ZfsPair::stateFile(60).replace("last_try", "ignored") << "Pending";
    }
    void theNextRunFollowsTheScheduler()
    {
        QFETCH(const QByteArray, state);
        QFETCH(const QString, next);
        ZfsPair pair;
        pair.pve.copies = state;
        const JobStatus status = jobStatusesOf(pair.snapshot()).value(0);
        QCOMPARE(status.source, pve2);
        QCOMPARE(logText(status.nextRunText(PvePair::at().addSecs(-30))), next);
    }

    void theAgeComesFromTheTargetWhileTheSourceIsOffline()
    {
        ZfsPair pair;
        pair.pve.dead = pve2;
        QVERIFY(!jobStatusesOf(pair.snapshot()).value(0).replicaAt);
        const QByteArray snapshots = "tank/guests/vm-101-disk-0@__replicate_101-0_"
            + QByteArray::number(ZfsPair::now() - 420) + "__\n";
        const JobStatus status
            = jobStatusesOf(ZfsPair::withOutput(pair.snapshot(), pve1, "zfs-replicas", snapshots))
                  .value(0);
        QVERIFY(status.ageAt(PvePair::at()) == 7min);
        QCOMPARE(status.graded.state, ReplicaState::Unknown);
    }

    void localDisksWithoutAJobAreListed()
    {
        ZfsPair pair;
        pair.pve.storage
            += "nodes/pve2/qemu-server/101.conf:scsi1: tank:vm-101-disk-1,replicate=0\n"
               "nodes/pve1/lxc/102.conf:rootfs: tank:subvol-102-disk-0\n"
               "nodes/pve1/qemu-server/103.conf:scsi0: local:103/vm-103-disk-0.raw\n"
               "nodes/pve1/qemu-server/104.conf:ide2: local:iso/a.iso,media=cdrom\n";
        ClusterSnapshot now = pair.snapshot();
        QStringList listed;
        for (const UnreplicatedGuest &guest : unreplicatedGuestsOf(now))
            listed << volumeNamesOf(guest).join(u' ') + u' '
                    + logText(unreplicatedReason(guest)).left(7);
        QCOMPARE(listed,
                 (QStringList{u"tank:vm-101-disk-1 Skipped"_s, u"tank:subvol-102-disk-0 No repl"_s,
                              u"local:103/vm-103-disk-0.raw No job,"_s}));
        now.machines[pve1].guestStorage.value->settings[102].isTemplate = true;
        QCOMPARE(unreplicatedGuestsOf(now).size(), 2);
    }

    void aVerdictNamesOnlyTheFirstOfManyGuests()
    {
        ZfsPair pair;
        for (int guest = 200; guest < 400; ++guest) {
            const QByteArray id = QByteArray::number(guest);
            pair.pve.storage += "nodes/pve2/lxc/" + id + ".conf:rootfs: tank:subvol-" + id
                + "-disk-0\nreplication.cfg:local: " + id
                + "-0\nreplication.cfg:\ttarget pve1\nreplication.cfg:\tdisable 1\n";
        }
        QCOMPARE(logText(healthOf(pair.snapshot()).data.headline),
                 u"Replication disabled: 200, 201, 202, 203, 204 and 195 more"_s);
        QCOMPARE(jobStatusesOf(pair.snapshot()).last().job.guest, 101);
    }

    void theRecordedAgeFollowsTheNodesClock()
    {
        const ClusterSnapshot now = ZfsPair().snapshot();
        const QDateTime workstation = PvePair::at().addSecs(7200);
        const AnsweredAt answeredAt = [&](const EvidenceRef &) { return workstation; };
        const auto ages = [](double age) {
            return QList<SeriesValue>{{{pve1, u"101"_s, Quantity::ReplicaAge}, age},
                                      {{pve1, u"*"_s, Quantity::OldestReplicaAge}, age}};
        };
        HistorySampler sampler;
        QCOMPARE(sampler.sample(now, answeredAt, workstation).mid(0, 2), ages(300));
        QCOMPARE(sampler.sample(now, answeredAt, workstation.addSecs(40)).mid(0, 2), ages(340));
        QVERIFY(sampler.sample(now, answeredAt, workstation.addSecs(90)).isEmpty());
    }

    void transfersAndResilversAreRecorded()
    {
        ClusterSnapshot now = ZfsPair().snapshot();
        const AnsweredAt answeredAt = [](const EvidenceRef &) { return PvePair::at(); };
        const auto valueOf = [&](Quantity quantity) -> std::optional<double> {
            for (const SeriesValue &one : HistorySampler().sample(now, answeredAt, PvePair::at())) {
                if (one.key.quantity == quantity)
                    return one.value;
            }
            return std::nullopt;
        };
        QVERIFY(!valueOf(Quantity::ResilverProgress));
        now.machines[pve1].zfsReports.value
            = {{ZfsPoolReport{.name = u"tank"_s, .scan = ZfsScan::Resilvering, .scanPercent = 34}}};
        QCOMPARE(valueOf(Quantity::ResilverProgress), 34.0);
        PveReplicationRun &run = now.machines[pve2].pveReplicationRuns.value->first();
        run.duration = std::chrono::seconds(12);
        QCOMPARE(valueOf(Quantity::TransferTime), 12.0);
        QCOMPARE(valueOf(Quantity::LongestTransferTime), 12.0);
        run.failures = 1;
        QVERIFY(!valueOf(Quantity::TransferTime));
    }

    void aDiskIsNamedByItsSerialNumberOnlyWhileItIsPresent()
    {
        Machine node;
        node.name = pve1;
        node.contact = {ContactState::Connected};
        node.smart.value = SmartStatus{{{u"sda"_s, SmartState::Passed, u"S1"_s, Bytes{512LL << 30}},
                                        {u"sdaa"_s, SmartState::Passed, u"S2"_s},
                                        {u"nvme0n1"_s, SmartState::Passed, u"S3"_s}}};
        const QString online = u"ONLINE"_s;
        QCOMPARE(smartDiskOf({u"sdaa3"_s, online}, node).serial, u"S2"_s);
        QCOMPARE(smartDiskOf({u"nvme0n1p3"_s, online}, node).serial, u"S3"_s);
        QCOMPARE(smartDiskOf({u"ata-Model_S1-part3"_s, u"FAULTED"_s}, node).serial, u"S1"_s);
        QCOMPARE(smartDiskOf({u"sda3"_s, u"REMOVED"_s}, node).serial, QString());
        const ZfsPoolReport mirror{
            .name = u"tank"_s,
            .disks = {{u"sda3"_s, online}, {u"6061860721600249335"_s, u"UNAVAIL"_s}}};
        QCOMPARE(logText(degradationDetails(mirror, node)).simplified(),
                 u"a disk is missing; keep these in place: sda3 S1 (512 GiB)"_s);
    }
};

BINOME_TEST(TstZfsReplication)
#include "tst_zfsreplication.moc"
