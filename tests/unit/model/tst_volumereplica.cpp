// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ctl/commands/guestlist.h"
#include "core/ctl/output/replicationreport.h"
#include "core/model/facts/firstof.h"
#include "core/model/facts/freshfacts.h"
#include "core/model/health/newerwrites.h"
#include "core/model/health/replicationverdict.h"
#include "core/model/health/volumereplica.h"
#include "tests/testmain.h"
#include "tests/unit/pveguests.h"
#include "tests/unit/zfslisting.h"
#include <QJsonDocument>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{

ReplicationJob listedJobIn(const ClusterSnapshot &cluster)
{
    return assessReplicationJob(replicationJobsOf(cluster).value(0), cluster);
}

QString listedJobState(const ZfsListing &source, const ZfsListing &target, const ZfsPair &pair = {})
{
    return word(listedJobIn(withListings(pair, source, target)).state);
}

ZfsPair pairWithoutSuccessfulRun()
{
    ZfsPair pair;
    pair.pve.copies = R"({"101":{"local/pve1":{"last_try":1797810000,"fail_count":1}}})";
    return pair;
}

const ZfsListing ownerListing{.written = 8192, .role = "owner"};
} // namespace

class TstVolumeReplica : public QObject
{
    Q_OBJECT
private slots:

    // The run before the last one began 1200 s ago, and the last one took from 300 to 296 s ago.
    void noOrderOfReadingsAroundARunShowsAFault()
    {
        const auto snapshotAt = [](qint64 time) { return time > 296 ? 1200 : 300; };
        for (const qint64 reportedRun : {1200, 300}) {
            ZfsPair pair;
            pair.pve.copies = ZfsPair::stateFile(reportedRun);
            for (const qint64 source : {600, 297, 295, 0}) {
                for (const qint64 target : {600, 297, 295, 0}) {
                    QCOMPARE(
                        listedJobState(
                            {.listed = source, .snapshot = snapshotAt(source), .role = "owner"},
                            {.listed = target, .snapshot = snapshotAt(target)}, pair),
                        u"current"_s);
                }
            }
        }
        QCOMPARE(listedJobState(ownerListing, {.listed = 400, .snapshot = 1200, .clockAhead = 900}),
                 u"current"_s);
        QCOMPARE(listedJobState(ownerListing, {.listed = 400, .snapshot = std::nullopt}),
                 u"unknown"_s);
    }

    // Guest 101 came from pve1, where it wrote after the snapshot of its migration.
    void noOrderOfReadingsAroundALiveMigrationShowsAFault()
    {
        const QList<ZfsListing> newNode{{.listed = 600, .snapshot = 1200},
                                        {.listed = 280, .written = 409600, .role = "moving"},
                                        {.written = 8192, .role = "migrated"}};
        const QList<ZfsListing> oldNode{
            {.listed = 600, .snapshot = 1200, .written = 512, .role = "owner"},
            {.listed = 280, .written = 409600, .role = "owner"},
            {.written = 409600}};
        ZfsPair unreported;
        unreported.pve.copies = "{}";
        unreported.pve.storage.replace("target pve1", "target pve2");
        for (const ZfsListing &source : newNode) {
            for (const ZfsListing &target : oldNode) {
                QCOMPARE(listedJobState(source, target), u"current"_s);
                QCOMPARE(listedJobState(source, target, unreported), u"unknown"_s);
                QVERIFY(newerWritesOf(withListings(unreported, source, target)).isEmpty());
            }
        }
        QCOMPARE(listedJobState(ownerListing, {.written = 409600, .role = "moving"}), u"current"_s);
    }

    // The amounts are those of OpenZFS; see stack/openzfs/README.md.
    void readingAReplicaDoesNotMakeItDiverge()
    {
        QCOMPARE(listedJobState(ownerListing, {.written = 14336}), u"current"_s);
    }

    void anAddedDiskPreventsAFailover()
    {
        ZfsPair pair;
        QCOMPARE(healthOf(withListings(pair, ownerListing, {})).data.state, VerdictState::Ok);
        pair.pve.storage += "nodes/pve2/qemu-server/101.conf:scsi1: tank:vm-101-disk-1\n";
        const ClusterSnapshot cluster = withListings(pair, ownerListing, {});
        const Health health
            = healthOf(cluster, [](const EvidenceRef &) { return std::chrono::milliseconds(0); });
        QCOMPARE(logText(health.data.headline), u"Replica missing: 101"_s);
        const Problem *failover = firstWith(health.problems, &Problem::id, u"failover.guest:101"_s);
        QVERIFY(failover);
        QCOMPARE(failover->explainedBy, u"replica.missing:101"_s);
        QVERIFY(logText(failover->consequence).contains(u"tank:vm-101-disk-1 is missing on pve1"));
        QVERIFY(!checkReplicationIsCurrent(cluster));
        QCOMPARE(localDisksOf(101, pve1, cluster).unreplicated.size(), 1);
        QVERIFY(commandsOf(guestPlanOf(VerbKind::ProtectGuest, 101, cluster))
                    .join(u' ')
                    .contains(u"schedule-now 101-0"));
        QVERIFY(Ctl::GuestList(cluster, PvePair::at()).text().contains(u"is missing on pve1"));
    }

    void anEmptyPoolHoldsNoReplicaOfAnyAge()
    {
        ZfsPair pair;
        pair.pve.copies = ZfsPair::stateFile(300, R"(,"fail_count":1,"error":"Host key")");
        ClusterSnapshot cluster = withListings(pair, ownerListing, {.snapshot = std::nullopt});
        QCOMPARE(logText(listedJobIn(cluster).detail),
                 u"tank:vm-101-disk-0 is missing on pve1; replication failed: Host key"_s);
        QVERIFY(!replicaTimeOn(pve1, 101, pve2, cluster));
        cluster.machines[pve1].contact.state = ContactState::Lost;
        QVERIFY(!listedJobIn(cluster).hasReplica);
    }

    void aFailedListingProvesNothing()
    {
        const ClusterSnapshot cluster = ZfsPair::withOutput(withListings({}, ownerListing, {}),
                                                            pve1, "zfs-replicas", {}, 124);
        QCOMPARE(healthOf(cluster).data.state, VerdictState::Unknown);
        const QByteArray truncated = "volumes\t1797810030\nstorage\ttank/guests\n";
        QCOMPARE(listedJobIn(withOutput(cluster, pve1, "zfs-replicas", truncated)).state,
                 ReplicaState::Unknown);
        // The probe of release 1.0 prints nothing while both nodes are online.
        QCOMPARE(listedJobIn(withOutput(cluster, pve1, "zfs-replicas", {})).state,
                 ReplicaState::Current);
    }

    void plansAndReportsShowWritesOnTheReplica()
    {
        const ClusterSnapshot cluster = withListings({}, ownerListing, {.written = 409600});
        QVERIFY(findingTextOf(guestPlanOf(VerbKind::Replicate, 101, cluster), "copy.loss")
                    .contains(u"lose the writes that only pve1 received"));
        const QJsonValue volume = QJsonDocument::fromJson(Ctl::replicationDocument(
            cluster, healthOf(cluster).data, nullptr, PvePair::at()))[u"jobs"][0][u"volumes"][0];
        QCOMPARE(volume[u"state"], u"diverged"_s);
        QCOMPARE(volume[u"ageSeconds"], 300);
        QCOMPARE(volume[u"writtenBytes"], 8192);
        QCOMPARE(volume[u"writtenOnTargetBytes"], 409600);
        QVERIFY(Ctl::replicationText(cluster, healthOf(cluster).data, nullptr, PvePair::at())
                    .simplified()
                    .contains(u"tank:vm-101-disk-0 Diverged pve1 5 min 8"));
    }

    void theOldNodeDecidesOnNewerWrites()
    {
        const auto after = [](const ZfsListing &oldNode) {
            return newerWritesOf(
                withListings(pairWithoutSuccessfulRun(), {.role = "unsynced"}, oldNode));
        };
        QCOMPARE(after({.listed = 200, .role = "owner"}).size(), 1); // from before it failed
        QCOMPARE(after({.written = 16384}).value(0).written, Bytes{16384});
        // A first replication that crashed leaves the same snapshot and state as a failover.
        QVERIFY(after({}).isEmpty());
        QVERIFY(after({.written = 1024}).isEmpty()); // rolled back
        QVERIFY(after({.snapshot = std::nullopt}).isEmpty());
    }

    void aReinstalledNodeNeverSpeaksForTheCluster()
    {
        ClusterSnapshot cluster = withOutput(ZfsPair().snapshot(), pve1, "guest-storage", {});
        cluster = withOutput(cluster, pve1, "pve-members", R"({"nodename":"pve1","version":0})");
        cluster = withOutput(cluster, pve1, "pve-ha", "now 1797810030\n");
        QCOMPARE(replicationJobsOf(cluster).size(), 1);
        QVERIFY(serviceOf(101, cluster));
        cluster.machines[pve2].contact.state = ContactState::Lost;
        QVERIFY(reportsOfFact(cluster, &Machine::guestStorage).empty());
        QCOMPARE(healthOf(cluster).data.state, VerdictState::Unknown);
    }

    void aNodeWithoutQuorumCountsOnlyIfNoOtherHasIt()
    {
        ClusterSnapshot cluster = ZfsPair().snapshot();
        cluster.machines[pve1].quorum.value->quorate = false;
        cluster.machines[pve1].placements.value->last().node = pve1;
        QCOMPARE(replicationSourceOf(101, cluster), pve2);
        QCOMPARE(guestWithId(101, cluster).value().home, pve2);
        cluster.machines[pve2].contact.state = ContactState::Lost;
        QCOMPARE(replicationSourceOf(101, cluster), pve1);
    }
};

BINOME_TEST(TstVolumeReplica)
#include "tst_volumereplica.moc"
