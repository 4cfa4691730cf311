// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/incidents/fenceloop.h"

#include "core/model/health/health.h"
#include "tests/testmain.h"
#include "tests/unit/sample.h"

#include <QTest>

using namespace Core;

namespace
{
ClusterSnapshot snapshotWithoutNode(int lost)
{
    ClusterSnapshot snapshot = Sample::healthy();
    snapshot.machines[Sample::node(lost)].contact.state = ContactState::Lost;
    Machine &survivor = snapshot.machines[Sample::node(3 - lost)];
    (*survivor.members.value)[lost - 1].state = MemberState::Dead;
    survivor.quorum.value->memberCount = 1;
    return snapshot;
}

struct FenceLoopFixture {
    FenceLoopFixture &advanceTo(const ClusterSnapshot &next, int minutesLater = 1)
    {
        snapshot = next;
        now = now.addSecs(qint64(minutesLater) * 60);
        loop.record(snapshot, guestsOf(snapshot), now);
        return *this;
    }
    std::optional<Problem> incident() const
    {
        return urgentProblem(
            healthWithContext({.now = now, .remembered = loop.problems(now)}, snapshot).problems);
    }
    bool showsLoop() const { return incident() && incident()->remedy == VerbKind::PowerOff; }

    FenceLoop loop;
    ClusterSnapshot snapshot;
    QDateTime now{QDate(2026, 1, 1), QTime(3, 0), Qt::UTC};
};
} // namespace

class TstFenceLoop : public QObject
{
    Q_OBJECT
private slots:
    void theThirdAlternatingNodeLossIsAFenceLoop()
    {
        FenceLoopFixture night;
        QVERIFY(!night.advanceTo(snapshotWithoutNode(1))
                     .advanceTo(snapshotWithoutNode(1))
                     .advanceTo(snapshotWithoutNode(2))
                     .showsLoop());
        QVERIFY(night.advanceTo(snapshotWithoutNode(1)).showsLoop());
        QCOMPARE(night.incident()->state, VerdictState::Bad);
        QCOMPARE(night.incident()->node, Sample::node(1));
        QCOMPARE(night.advanceTo(snapshotWithoutNode(2)).incident()->node, Sample::node(2));
    }

    void nodesThatRejoinInBetweenAreNoLoop()
    {
        FenceLoopFixture night;
        for (const int lost : {1, 2, 1, 2})
            QVERIFY(!night.advanceTo(Sample::healthy())
                         .advanceTo(snapshotWithoutNode(lost))
                         .showsLoop());
    }

    void aFenceLoopEndsWhenTheNodesRejoin()
    {
        FenceLoopFixture night;
        QVERIFY(night.advanceTo(snapshotWithoutNode(1))
                    .advanceTo(snapshotWithoutNode(2))
                    .advanceTo(snapshotWithoutNode(1))
                    .showsLoop());
        QVERIFY(!night.advanceTo(Sample::healthy()).incident());
    }

    void aLoopEndsBeforeTheRejoinedNodeIsReachable()
    {
        FenceLoopFixture night;
        ClusterSnapshot rejoined = Sample::healthy();
        rejoined.machines[Sample::node(1)].contact.state = ContactState::Lost;
        night.advanceTo(snapshotWithoutNode(1))
            .advanceTo(snapshotWithoutNode(2))
            .advanceTo(snapshotWithoutNode(1));
        QVERIFY(!night.advanceTo(rejoined).showsLoop());
    }

    void aLoopEndsWhenOneNodeStaysDown()
    {
        FenceLoopFixture night;
        night.advanceTo(snapshotWithoutNode(1))
            .advanceTo(snapshotWithoutNode(2))
            .advanceTo(snapshotWithoutNode(1))
            .advanceTo(snapshotWithoutNode(1), 11);
        QCOMPARE(night.incident()->kind, ProblemKind::NodeLost);
    }

    void quorumLossTakesPrecedenceOverAFenceLoop()
    {
        FenceLoopFixture night;
        ClusterSnapshot inquorate = snapshotWithoutNode(1);
        inquorate.machines[Sample::node(2)].quorum.value->quorate = false;
        night.advanceTo(snapshotWithoutNode(1))
            .advanceTo(snapshotWithoutNode(2))
            .advanceTo(snapshotWithoutNode(1))
            .advanceTo(inquorate);
        QCOMPARE(night.incident()->kind, ProblemKind::QuorumLost);
    }
};

BINOME_TEST(TstFenceLoop)
#include "tst_fenceloop.moc"
