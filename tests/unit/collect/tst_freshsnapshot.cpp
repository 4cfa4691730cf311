// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/testmain.h"
#include "tests/unit/collectrig.h"

#include <QTest>

using namespace CollectTests;
using namespace Core;
using namespace Testing;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

// The fresh snapshot that an action requests: the probes that it waits for, and those it skips.
class TstFreshSnapshot : public QObject
{
    Q_OBJECT
private slots:
    void refreshIncludesHeavyProbes();
    void freshSnapshotIsPolledAfterTheCall();
    void freshSnapshotDoesNotWaitForHeavyProbes();
    void freshSnapshotDoesNotWaitForALostMachine();
    void hungProbeEndsTheWaitForAFreshSnapshot();
    void volumesOfAnExcludedMachineAreNotProbed();
    void freshSnapshotWaitsForARunningVolumeProbe();
};

void TstFreshSnapshot::refreshIncludesHeavyProbes()
{
    auto rare = provider(u"heavy"_s, ProbeChannel::Heavy);
    rare->period = 600s;
    Rig rig({rare});
    rig.files.write(u"/heavy"_s, "up 3\n");
    QVERIFY(rig.started());
    QVERIFY(rig.within(2s, [&] { return rig.uptime() == 3; }));
    rig.files.write(u"/heavy"_s, "up 4\n");
    rig.collector.refresh();
    QVERIFY(rig.within(10s, [&] { return rig.uptime() == 4; }));
}

void TstFreshSnapshot::freshSnapshotIsPolledAfterTheCall()
{
    Rig rig;
    QVERIFY(rig.started());
    rig.files.write(u"/fast"_s, "up 7\n");
    const QFuture<SnapshotPtr> fresh = rig.collector.requestFreshSnapshot();
    QVERIFY(!fresh.isFinished());
    QVERIFY(rig.within(5s, [&] { return fresh.isFinished(); }));
    QCOMPARE(fresh.result()->machines.value(node1).uptime.value->up, 7s);
    // Unchanged output also counts as a reply.
    const QFuture<SnapshotPtr> again = rig.collector.requestFreshSnapshot();
    QVERIFY(rig.within(5s, [&] { return again.isFinished(); }));
}

void TstFreshSnapshot::freshSnapshotDoesNotWaitForHeavyProbes()
{
    Rig rig({provider(u"fast"_s, ProbeChannel::Fast), provider(u"heavy"_s, ProbeChannel::Heavy)});
    rig.files.write(u"/heavy"_s, "up 3\n");
    QVERIFY(rig.started());
    const auto before = rig.store.lastSeen(node1, ProbeId(u"heavy"_s))->at;
    const QFuture<SnapshotPtr> fresh = rig.collector.requestFreshSnapshot();
    QVERIFY(rig.within(400ms, [&] { return fresh.isFinished(); }));
    QCOMPARE(rig.store.lastSeen(node1, ProbeId(u"heavy"_s))->at, before);
}

void TstFreshSnapshot::freshSnapshotDoesNotWaitForALostMachine()
{
    Rig rig;
    QVERIFY(rig.started());
    rig.transport->setStalled(true);
    const QFuture<SnapshotPtr> fresh = rig.collector.requestFreshSnapshot();
    QTest::qWait(1);
    QVERIFY(!fresh.isFinished());
    rig.transport->drop();
    QVERIFY(rig.within(5s, [&] { return fresh.isFinished(); }));
    QVERIFY(!fresh.result()->machines.value(node1).uptime.known());
}

void TstFreshSnapshot::hungProbeEndsTheWaitForAFreshSnapshot()
{
    Rig rig;
    QVERIFY(rig.started());
    rig.transport->setStalled(true);
    const QFuture<SnapshotPtr> fresh = rig.collector.requestFreshSnapshot();
    QVERIFY(rig.within(20s, [&] { return fresh.isFinished(); }));
    QVERIFY(!fresh.result()->machines.value(node1).uptime.known());
}

void TstFreshSnapshot::volumesOfAnExcludedMachineAreNotProbed()
{
    const auto volumes = provider(u"volumes"_s, ProbeChannel::Heavy);
    volumes->opensDevices = true;
    volumes->period = 1s;
    Rig rig({provider(u"fast"_s, ProbeChannel::Fast), volumes});
    rig.files.write(u"/volumes"_s, "up 3\n");
    QVERIFY(rig.started());
    const auto asked = [&] {
        return std::count_if(
            rig.observed.cbegin(), rig.observed.cend(),
            [](const ProbeResult &result) { return result.probe == ProbeId(u"volumes"_s); });
    };
    rig.collector.suspendDeviceProbes({node1});
    const auto before = asked();
    QVERIFY(!rig.within(5s, [&] { return asked() > before; }));
    rig.collector.suspendDeviceProbes({});
    QVERIFY(rig.within(5s, [&] { return asked() > before; }));
}

void TstFreshSnapshot::freshSnapshotWaitsForARunningVolumeProbe()
{
    const auto volumes
        = provider(u"volumes"_s, ProbeChannel::Heavy,
                   "f() { while ! grep -q up \"$1\"; do sleep 0.01; done; cat \"$1\"; }; f");
    volumes->opensDevices = true;
    volumes->timeout = 100s;
    Rig rig({provider(u"fast"_s, ProbeChannel::Fast), volumes});
    rig.files.write(u"/volumes"_s, "");
    rig.patience = 50;
    rig.collector.open();
    QVERIFY(rig.within(5s, [&] { return rig.uptime() == 1; }));
    rig.collector.suspendDeviceProbes({node1});
    const QFuture<SnapshotPtr> fresh = rig.collector.requestFreshSnapshot();
    QVERIFY(!rig.within(2s, [&] { return fresh.isFinished(); }));
    rig.files.write(u"/volumes"_s, "up 3\n");
    rig.patience = 30'000;
    QVERIFY(rig.within(5s, [&] { return fresh.isFinished(); }));
}

BINOME_TEST(TstFreshSnapshot)
#include "tst_freshsnapshot.moc"
