// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/collect/replicawatch.h"
#include "tests/testmain.h"
#include "tests/unit/zfslisting.h"

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{

struct WatchedReplicas {
    // The number of listings that are requested meanwhile, on both nodes together.
    int pollsWithin(std::chrono::seconds time, const ClusterSnapshot &cluster)
    {
        polls = 0;
        for (const auto end = now + time; now < end; ++now)
            watch.tick(cluster, now);
        return polls;
    }

    int polls = 0;
    std::chrono::seconds now{0};
    ReplicaWatch watch{[this](const NodeName &, const ProbeId &) { ++polls; }};
};
} // namespace

class TstReplicaWatch : public QObject
{
    Q_OBJECT
private slots:

    void aChangedDiskIsListedButARoutineRunIsNot()
    {
        WatchedReplicas replicas;
        ZfsPair pair;
        const auto polls = [&] {
            return replicas.pollsWithin(std::chrono::seconds(10),
                                        withListings(pair, {.role = "owner"}, {.listed = 100}));
        };
        QCOMPARE(polls(), 0);
        pair.pve.copies = ZfsPair::stateFile(50);
        QCOMPARE(polls(), 0);
        pair.pve.storage += "nodes/pve2/qemu-server/101.conf:scsi1: tank:vm-101-disk-1\n";
        QCOMPARE(polls(), 2);
    }

    void anUnconfirmedReplicaIsListedLessAndLessOften()
    {
        WatchedReplicas replicas;
        const ClusterSnapshot cluster
            = withListings({}, {.role = "owner"}, {.listed = 400, .snapshot = std::nullopt});
        QCOMPARE(replicas.pollsWithin(std::chrono::seconds(30), cluster), 8);
        QCOMPARE(replicas.pollsWithin(std::chrono::seconds(90), cluster), 2);
    }

    void anActionDoesNotWaitForAListingThatFails()
    {
        WatchedReplicas replicas;
        replicas.watch.readNow(
            ZfsPair::withOutput(withListings({}, {}, {}), pve1, "zfs-replicas", {}, 124), {});
        QCOMPARE(replicas.polls, 1);
    }
};

BINOME_TEST(TstReplicaWatch)
#include "tst_replicawatch.moc"
