// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/health/health.h"
#include "core/stack/stacks.h"
#include "tests/place.h"
#include "tests/testmain.h"
#include "tests/unit/machineroot.h"

#include <QRegularExpression>

using namespace Core;
using namespace Testing;
using namespace Qt::StringLiterals;

namespace
{
const NodeName one(u"n1"_s);
const NodeName two(u"n2"_s);

QByteArray stateOfN1(const QString &state)
{
    QFile opened(
        Testing::source(QStringLiteral("tests/golden/drbd-status/9.3/") + state + u".in"_s));
    return opened.open(QIODevice::ReadOnly) ? opened.readAll() : QByteArray();
}

// The DRBD 9 status of a pair. It was captured on n1, and is used for both nodes.
ClusterSnapshot snapshotFromDrbd9Status(const QByteArray &status)
{
    ClusterSnapshot snap = withDetectedStack({});
    QList<Patch> patches;
    for (const NodeName &name : {one, two}) {
        Machine machine;
        machine.name = name;
        machine.contact.state = ContactState::Connected;
        snap.machines.insert(name, machine);
        for (const auto &[probe, text] :
             {std::pair(u"drbd"_s, QByteArray("version: 9.3.3 (api:2/proto:118-124)\n")),
              std::pair(u"drbd9"_s, status)}) {
            ProbeResult result = answer(probe, text);
            result.machine = name;
            patches << probeOf(probe)->read(result);
        }
    }
    return applied(snap, patches);
}
} // namespace

// A DRBD 9 pair is evaluated like a DRBD 8 pair.
class TstDrbd9 : public QObject
{
    Q_OBJECT
private slots:
    void eachVolumeIsAResourceWithItsPeers();
    void aSplitBrainIsRed();
    void parsesResyncProgress();
    void parsesResyncAndVerifySpeedAndCounters();
    void aPausedResyncSetsThePauseFlag();
    void aHeaderOnlyProcDrbdKeepsTheResources();
    void onlyRunningSyncsBypassTheCache_data();
    void onlyRunningSyncsBypassTheCache();
};

void TstDrbd9::eachVolumeIsAResourceWithItsPeers()
{
    const ClusterSnapshot now = snapshotFromDrbd9Status(stateOfN1(u"split_brain"_s));
    const QList<DrbdResource> sides = now.machines[one].drbd.value->resources;
    QCOMPARE(sides.size(), 2);
    QCOMPARE(sides[0].name.text(), u"r1"_s);
    QCOMPARE(sides[1].volume, 1);
    // The peer with a disk is listed before the diskless peer.
    QCOMPARE(sides[0].peers.first().node.text(), u"n2"_s);
    QCOMPARE(sides[0].counters.outOfSync, std::optional(fromKiB(3072)));
}

void TstDrbd9::aSplitBrainIsRed()
{
    const Verdict data = healthOf(snapshotFromDrbd9Status(stateOfN1(u"split_brain"_s))).data;
    QVERIFY2(data.state == VerdictState::Bad, qPrintable(logText(data.headline)));
}

void TstDrbd9::parsesResyncProgress()
{
    const ClusterSnapshot now = snapshotFromDrbd9Status(stateOfN1(u"syncing"_s));
    const QList<DrbdResource> sides = now.machines[one].drbd.value->resources;
    const auto syncing = std::find_if(sides.cbegin(), sides.cend(), [](const DrbdResource &side) {
        return isSyncing(side.peers.first().connection);
    });
    QVERIFY(syncing != sides.cend());
    const std::optional<SyncProgress> &sync = syncing->peers.first().sync;
    QVERIFY(sync && sync->percent > 0 && sync->total.value >= sync->left.value);
    QVERIFY(healthOf(now).data.state != VerdictState::Ok);
}

void TstDrbd9::parsesResyncAndVerifySpeedAndCounters()
{
    const auto side = [](const QString &state) {
        return snapshotFromDrbd9Status(stateOfN1(state))
            .machines[one]
            .drbd.value->resources.first();
    };
    const Bytes volume = fromKiB(131'028);
    const SyncProgress resync = side(u"syncing"_s).peers.first().sync.value();
    QCOMPARE(resync.total, volume);
    QCOMPARE(resync.speed.value().value >> 20, 29);
    QCOMPARE(side(u"syncing"_s).counters.ns, 99'328);
    const SyncProgress verify = side(u"verifying"_s).peers.first().sync.value();
    QCOMPARE(verify.total, volume);
    QCOMPARE(verify.left.value >> 20, 157'968 / 2048); // the captured "ov-left", in sectors
    QCOMPARE(side(u"healthy"_s).counters.ns, std::nullopt);
}

// Only the first of its two volumes was paused.
void TstDrbd9::aPausedResyncSetsThePauseFlag()
{
    const QList<DrbdResource> sides
        = snapshotFromDrbd9Status(stateOfN1(u"sync_paused"_s)).machines[one].drbd.value->resources;
    QCOMPARE(sides[0].flags, u"r--u--"_s);
    QCOMPARE(sides[1].flags, u"r-----"_s);
}

void TstDrbd9::aHeaderOnlyProcDrbdKeepsTheResources()
{
    const QByteArray status = stateOfN1(u"split_brain"_s);
    ClusterSnapshot now = snapshotFromDrbd9Status(status);
    ProbeResult again = answer(u"drbd"_s, "version: 9.3.3 (api:2/proto:118-124)\n");
    again.machine = one;
    now = applied(now, probeOf(u"drbd"_s)->read(again));
    QCOMPARE(now.machines[one].drbd.value->resources.size(), 2);
}

void TstDrbd9::onlyRunningSyncsBypassTheCache_data()
{
    QTest::addColumn<bool>("counts");
    QTest::newRow("healthy") << false;
    QTest::newRow("nothing") << false;
    QTest::newRow("syncing") << true;
    QTest::newRow("verifying") << true;
    QTest::newRow("peer_disconnected") << true;
    QTest::newRow("split_brain") << true;
}

void TstDrbd9::onlyRunningSyncsBypassTheCache()
{
    QFETCH(bool, counts);
    const QList<Probe> probes = provider("drbd9")->probes({machine, MachineKind::Node, {}});
    const QRegularExpression pattern(probes.first().traces.uncacheablePattern);
    const QByteArray status = stateOfN1(QString::fromLatin1(QTest::currentDataTag()));
    QVERIFY(!status.isEmpty());
    QCOMPARE(pattern.match(QString::fromUtf8(status)).hasMatch(), counts);
}

BINOME_TEST(TstDrbd9)
#include "tst_drbd9.moc"
