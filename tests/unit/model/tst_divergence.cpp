// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/model/facts/resourceuse.h"
#include "core/model/health/divergence.h"
#include "core/parse/drbdlog.h"
#include "core/stack/stacks.h"
#include "tests/testmain.h"
#include "tests/unit/sample.h"

#include <QTest>

using namespace Core;

namespace
{
const NodeName one = Sample::node(1);
const NodeName two = Sample::node(2);

QByteArray kernelLogLine(int second, const QByteArray &line)
{
    return "[  " + QByteArray::number(second) + ".000000] " + line + '\n';
}

// Two nodes on which resource r1 is disconnected, with their kernel logs.
class DisconnectedPair
{
public:
    DisconnectedPair(DrbdConnection a, DrbdConnection b)
    {
        add(1, a);
        add(2, b);
    }

    DisconnectedPair &log(const NodeName &node, const QByteArray &lines)
    {
        const Expected<DrbdLog> read = parseDrbdLog("now 1772400000 +0000 5000.00\n" + lines);
        snapshot.machines[node].drbdLog
            = Sample::observedFact(node, "drbd-log", read.value_or(DrbdLog()));
        return *this;
    }
    DisconnectedPair &generation(const NodeName &node, const std::array<quint64, 4> &uuids)
    {
        snapshot.machines[node].drbdGenerations = Sample::observedFact(
            node, "drbd-generations",
            DrbdGenerations{{DrbdGeneration{ResourceName(QStringLiteral("r1")), 0, uuids}}});
        return *this;
    }
    // On one node r1 is minor 3 and r2 is minor 4. On the other they are swapped.
    DisconnectedPair &crossMinors()
    {
        side(two).minor = 4;
        snapshot.machines[one].drbd.value->resources << Sample::resource("r2", 4);
        snapshot.machines[two].drbd.value->resources << Sample::resource("r2", 3);
        return *this;
    }
    DrbdResource &side(const NodeName &node)
    {
        return snapshot.machines[node].drbd.value->resources.first();
    }
    Apart apart() const
    {
        const QList<Apart> all = disconnectedResources(snapshot);
        return all.size() == 1 ? all.first() : Apart();
    }

    ClusterSnapshot snapshot = withDetectedStack({});

private:
    void add(int id, DrbdConnection connection)
    {
        Machine machine = Sample::machine(id);
        DrbdResource resource = Sample::resource("r1", 3);
        resource.peers.first().connection = connection;
        resource.counters.outOfSync = Bytes{id * 1'048'576};
        machine.drbd
            = Sample::observedFact(machine.name, "drbd", DrbdStatus{{}, false, {resource}});
        snapshot.machines.insert(machine.name, machine);
    }
};

constexpr auto alone = DrbdConnection::StandAlone;
constexpr auto waits = DrbdConnection::WFConnection;

const QByteArray lost = kernelLogLine(
    100, "block drbd3: peer( Primary -> Unknown ) conn( Connected -> NetworkFailure )");
const QByteArray splitBrain = kernelLogLine(150, "block drbd3: self A:B:C:D bits:256 flags:0")
    + kernelLogLine(150, "block drbd3: peer E:B:C:D bits:1024 flags:0")
    + kernelLogLine(150, "block drbd3: Split-Brain detected but unresolved, dropping connection!")
    + kernelLogLine(151, "block drbd3: conn( WFReportParams -> Disconnecting )");
} // namespace

class TstDivergence : public QObject
{
    Q_OBJECT
private slots:
    void connectedSidesHaveNotDiverged()
    {
        const DisconnectedPair parted(DrbdConnection::Connected, DrbdConnection::SyncSource);
        QVERIFY(disconnectedResources(parted.snapshot).isEmpty());
    }

    void theKernelLogProvesASplitBrain_data()
    {
        QTest::addColumn<QByteArray>("line");
        for (const char *prefix :
             {"drbd3: ", "block drbd3: ", "drbd r1/0 drbd3: ", "drbd r1/0 drbd3 node2: "}) {
            QTest::newRow(prefix) << QByteArray(prefix)
                    + "Split-Brain detected but unresolved, dropping connection!";
        }
        QTest::newRow("old") << QByteArray(
            "block drbd3: Split-Brain detected, dropping connection!");
    }
    void theKernelLogProvesASplitBrain()
    {
        QFETCH(QByteArray, line);
        DisconnectedPair parted(alone, waits);
        const Apart apart = parted.log(one, lost + kernelLogLine(150, line)).apart();
        QCOMPARE(apart.kind, DisconnectCause::SplitBrain);
        QCOMPARE(apart.by, one);
        QCOMPARE(apart.evidence.first().probe.text(), QStringLiteral("drbd-log"));
        QCOMPARE(apart.evidence.first().firstLine, 3);
        QCOMPARE(apart.since, QDateTime::fromSecsSinceEpoch(1'772'400'000 - 4900, Qt::UTC));
    }

    void eachSideCountsItsOwnWrites()
    {
        DisconnectedPair parted(alone, alone);
        const Apart apart = parted.log(one, lost + splitBrain).apart();
        QCOMPARE(apart.sides[one].changed, std::optional(Bytes{1'048'576}));
        QCOMPARE(apart.sides[two].changed, std::optional(Bytes{2'097'152}));
    }

    void aMissingOutOfSyncCountIsTakenFromTheHandshakeLog()
    {
        DisconnectedPair parted(alone, alone);
        parted.side(two).counters.outOfSync.reset();
        const Apart apart = parted.log(one, lost + splitBrain).apart();
        QCOMPARE(apart.sides[two].changed, std::optional(Bytes{1024 * 4096}));
    }

    void anUnreachableSideIsOmitted()
    {
        DisconnectedPair parted(alone, alone);
        parted.snapshot.machines[two].contact.state = ContactState::Lost;
        const Apart apart = parted.log(one, splitBrain).apart();
        QCOMPARE(apart.kind, DisconnectCause::SplitBrain);
        QCOMPARE(apart.sides.keys(), QList<NodeName>{one});
    }

    void standAloneDoesNotProveASplitBrain()
    {
        const Apart apart = DisconnectedPair(alone, alone).apart();
        QCOMPARE(apart.kind, DisconnectCause::Unknown);
    }

    void twoWaitingSidesIndicateANetworkFault()
    {
        const Apart apart = DisconnectedPair(waits, waits).apart();
        QCOMPARE(apart.kind, DisconnectCause::NetworkDown);
    }

    void anAdministratorsDisconnectIsNamed()
    {
        DisconnectedPair parted(waits, alone);
        const Apart apart
            = parted.log(two, kernelLogLine(80, "drbd r1: conn( Connected -> Disconnecting )"))
                  .apart();
        QCOMPARE(apart.kind, DisconnectCause::Disconnected);
        QCOMPARE(apart.by, two);
        QCOMPARE(apart.since, QDateTime::fromSecsSinceEpoch(1'772'400'000 - 4920, Qt::UTC));
    }

    void otherRefusalsAreNamed_data()
    {
        QTest::addColumn<QByteArray>("line");
        QTest::addColumn<int>("kind");
        QTest::newRow("secret") << QByteArray(
            "drbd r1: Authentication of peer failed, trying again.")
                                << int(DisconnectCause::SecretMismatch);
        QTest::newRow("unrelated") << QByteArray("block drbd3: Unrelated data, aborting!")
                                   << int(DisconnectCause::UnrelatedData);
    }
    void otherRefusalsAreNamed()
    {
        QFETCH(QByteArray, line);
        DisconnectedPair parted(alone, waits);
        const Apart apart = parted.log(one, lost + kernelLogLine(150, line)).apart();
        QTEST(int(apart.kind), "kind");
    }

    void aRepairedSplitBrainIsIgnored_data()
    {
        QTest::addColumn<QByteArray>("line");
        QTest::newRow("connected")
            << QByteArray("block drbd3: conn( WFReportParams -> Connected )");
        QTest::newRow("resync") << QByteArray("block drbd3: conn( WFReportParams -> WFBitMapT )");
        QTest::newRow("solved") << QByteArray("block drbd3: Split-Brain detected, manually solved. "
                                              "Sync from peer node");
    }
    void aRepairedSplitBrainIsIgnored()
    {
        QFETCH(QByteArray, line);
        DisconnectedPair parted(alone, waits);
        const Apart apart = parted.log(one, splitBrain + kernelLogLine(200, line)).apart();
        QCOMPARE(apart.kind, DisconnectCause::Unknown);
    }

    void aSplitBrainOfAnotherResourceIsIgnored()
    {
        DisconnectedPair parted(alone, waits);
        const QByteArray line = "block drbd4: Split-Brain detected, dropping connection!";
        QCOMPARE(parted.log(one, kernelLogLine(150, line)).apart().kind, DisconnectCause::Unknown);
    }

    void aMinorMayDifferBetweenTheNodes()
    {
        DisconnectedPair parted(alone, alone);
        parted.crossMinors();
        const Apart apart
            = parted.log(two, kernelLogLine(150, "block drbd4: Unrelated data, aborting!")).apart();
        QCOMPARE(apart.resource, ResourceName(QStringLiteral("r1")));
        QCOMPARE(apart.kind, DisconnectCause::UnrelatedData);
        QCOMPARE(apart.sides.keys(), (QList<NodeName>{one, two}));
        QCOMPARE(apart.sides[one].minor, 3);
        QCOMPARE(apart.sides[two].minor, 4);
    }

    void aVolumeGroupIsMatchedByTheLocalMinor()
    {
        DisconnectedPair parted(alone, alone);
        PhysicalVolume onFirst, onSecond;
        onFirst.device = QStringLiteral("/dev/drbd4");
        onFirst.group = QStringLiteral("first");
        onSecond.device = QStringLiteral("/dev/drbd3");
        onSecond.group = QStringLiteral("second");
        parted.crossMinors().snapshot.machines[two].physicalVolumes
            = Sample::observedFact(two, "pvs", PhysicalVolumes{onFirst, onSecond});
        const ResourceUse use
            = resourceUseOf(parted.snapshot, ResourceName(QStringLiteral("r1")), 3);
        QCOMPARE(use.groups, QStringList{QStringLiteral("first")});
    }

    void namelessSidesArePairedByTheirMinor()
    {
        DisconnectedPair parted(alone, alone);
        parted.side(one).name = parted.side(two).name = ResourceName();
        const Apart apart = parted.apart();
        QCOMPARE(apart.resource, ResourceName(QStringLiteral("drbd3")));
        QCOMPARE(apart.sides.size(), 2);
    }

    void generationsProveASplitBrain()
    {
        DisconnectedPair parted(alone, alone);
        parted.generation(one, {0xA1, 0xB0, 0xC0, 0xD0}).generation(two, {0xE1, 0xB1, 0xC0, 0xD0});
        const Apart apart = parted.apart();
        QCOMPARE(apart.kind, DisconnectCause::SplitBrain);
        QCOMPARE(apart.dataAncestry, Ancestry::Diverged);
    }

    void generationsTakePrecedenceOverADisconnect()
    {
        DisconnectedPair parted(waits, alone);
        parted.log(two, kernelLogLine(80, "drbd r1: conn( Connected -> Disconnecting )"));
        parted.generation(one, {0xA1, 0xB0, 0, 0}).generation(two, {0xE1, 0xB0, 0, 0});
        QCOMPARE(parted.apart().kind, DisconnectCause::SplitBrain);
    }

    void generationsAreCompared_data()
    {
        using Uuids = std::array<quint64, 4>;
        QTest::addColumn<DrbdGeneration>("a");
        QTest::addColumn<DrbdGeneration>("b");
        QTest::addColumn<int>("kinship");
        const auto row
            = [](const char *name, const Uuids &a, const Uuids &b, Ancestry dataAncestry) {
                  QTest::newRow(name)
                      << DrbdGeneration{{}, 0, a} << DrbdGeneration{{}, 0, b} << int(dataAncestry);
              };
        row("same, one Primary", {0x11, 0, 0x20, 0}, {0x10, 0, 0x20, 0}, Ancestry::Same);
        row("ahead", {0x30, 0x10, 0x20, 0}, {0x10, 0, 0x20, 0}, Ancestry::FirstIsNewer);
        row("behind", {0x10, 0, 0x20, 0}, {0x30, 0x11, 0x20, 0}, Ancestry::SecondIsNewer);
        row("ahead by history", {0x30, 0, 0x20, 0x10}, {0x10, 0, 0, 0}, Ancestry::FirstIsNewer);
        row("split", {0x30, 0x10, 0, 0}, {0x40, 0x10, 0, 0}, Ancestry::Diverged);
        row("split long ago", {0x30, 0, 0x10, 0}, {0x40, 0, 0x50, 0x10}, Ancestry::Diverged);
        row("unrelated", {0x30, 0x10, 0, 0}, {0x40, 0x50, 0, 0}, Ancestry::Unrelated);
        row("never used", {4, 0, 0, 0}, {0x40, 0x50, 0, 0}, Ancestry::Unknown);
        row("no metadata", {0, 0, 0, 0}, {0, 0, 0, 0}, Ancestry::Unknown);
    }
    void generationsAreCompared()
    {
        QFETCH(DrbdGeneration, a);
        QFETCH(DrbdGeneration, b);
        QTEST(int(generationRelation(a, b)), "kinship");
    }
};

BINOME_TEST(TstDivergence)
#include "tst_divergence.moc"
