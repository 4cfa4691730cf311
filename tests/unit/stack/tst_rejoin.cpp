// SPDX-FileCopyrightText: 2026 The Binôme authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/action/node/resyncstep.h"
#include "core/action/verbs/aftermath.h"
#include "core/plan/verbs.h"
#include "core/stack/stacks.h"
#include "tests/fakecluster/fakeclock.h"
#include "tests/fakecluster/fakeshell.h"
#include "tests/testmain.h"
#include "tests/unit/drbdsample.h"

#include <QTest>

using namespace Core;
using namespace Sample;
using namespace Testing;
using namespace Qt::StringLiterals;

// The cluster state after an action: a node that rejoins, and the aftermath of an interrupted
// action.
class TstRejoin : public QObject
{
    Q_OBJECT
private slots:
    void everyVerbIsPlannedOrRefused();
    void waitsUntilTheReplicasAreConnected();
    void aStandAloneReplicaIsAnError();
    void replicasThatNeverConnectAreNamed();
    void theProgressNamesTheResourceThatIsCopied();
    void aLostDiskEndsTheWait_data();
    void aLostDiskEndsTheWait();
    void aRequestRoundTripsThroughTheAuditLog();
    void aftermathReportsTheGuestState();
    void aftermathReportsTheFenceResult();
    void aftermathReportsTheOverrideResult();
    void rgmanagerStartWithoutServicesIsReportedVerified();
    void aftermathCoversEveryChangeOfAnAction();
    void aftermathReportsBothReplicas();
    void aftermathReportsTheRunningVersion();
    void aftermathReportsAFreeze();
    void nothingIsClaimedAboutAnUnreachableNode();
    void everyVerbHasAnAftermath();
};

namespace
{
ClusterSnapshot withDisconnectedR1(DrbdConnection how)
{
    ClusterSnapshot s = drbdCluster();
    disconnectDrbd(s, 1, how, how);
    return s;
}

class TimedShell : public FakeShell
{
public:
    using FakeShell::FakeShell;
    const Clock &clock() const override { return time; }
    bool sleepFor(std::chrono::milliseconds pause) override
    {
        time.advance(pause);
        return FakeShell::sleepFor(pause);
    }
    void reportFinding(const Finding &finding) override { warnings << logText(finding.text); }

    FakeClock time;
    QStringList warnings;
};

Verb migrateVerbForGuest(int vmid)
{
    Verb verb;
    verb.kind = VerbKind::Migrate;
    verb.vmid = vmid;
    verb.target = node(2);
    return verb;
}
} // namespace

void TstRejoin::waitsUntilTheReplicasAreConnected()
{
    FakeShell shell(withDisconnectedR1(DrbdConnection::WFConnection));
    shell.beforeEachPoll = [](FakeShell &to) {
        if (to.pollCount == 3)
            to.snap = drbdCluster();
    };
    const Expected<void> seen = awaitReplicationStep(node(2), node(1)).verify(shell);
    QVERIFY2(seen, seen ? "" : qPrintable(logText(seen.error().what)));
    QCOMPARE(shell.pollCount, 3);
}

void TstRejoin::aStandAloneReplicaIsAnError()
{
    FakeShell shell(withDisconnectedR1(DrbdConnection::StandAlone));
    const Expected<void> seen = awaitReplicationStep(node(2), node(1)).verify(shell);
    QVERIFY(!seen);
    QVERIFY(logText(seen.error().what).contains(u"StandAlone"_s));
    QCOMPARE(shell.pollCount, 1);
}

void TstRejoin::replicasThatNeverConnectAreNamed()
{
    FakeShell shell(withDisconnectedR1(DrbdConnection::WFConnection));
    shell.patience = 3;
    const Expected<void> seen = awaitReplicationStep(node(2), node(1)).verify(shell);
    QVERIFY(!seen);
    QVERIFY(logText(seen.error().what).contains(u"r1"_s));
}

void TstRejoin::theProgressNamesTheResourceThatIsCopied()
{
    using namespace std::chrono_literals;
    const auto resync = [](ClusterSnapshot &s, int minor, qint64 left, std::chrono::seconds time) {
        setDisks(s, minor, DiskState::UpToDate, DiskState::Inconsistent);
        peerIn(s, 1, minor).connection = DrbdConnection::SyncSource;
        peerIn(s, 2, minor).connection = DrbdConnection::SyncTarget;
        peerIn(s, 1, minor).sync = peerIn(s, 2, minor).sync
            = SyncProgress{.left = Bytes{left << 20},
                           .total = Bytes{8 << 20},
                           .finish = time,
                           .speed = Bytes{2 << 20}};
    };
    FakeShell shell(drbdCluster());
    shell.patience = 2;
    shell.beforeEachPoll = [&](FakeShell &to) {
        resync(to.snap, 1, to.pollCount == 1 ? 6 : 0, to.pollCount == 1 ? 3s : 0s);
        resync(to.snap, 2, 1, 0s);
    };
    QVERIFY(!awaitReplicationStep(node(2), node(1)).verify(shell));
    QCOMPARE(logText(shell.progressReports.value(0).text),
             u"r1: 2.0 MiB of 8.0 MiB, 2.0 MiB/s, 3.0 s remaining"_s);
    QCOMPARE(logText(shell.progressReports.value(1).text), u"r2: 7.0 MiB of 8.0 MiB, 2.0 MiB/s"_s);
}

void TstRejoin::aLostDiskEndsTheWait_data()
{
    QTest::addColumn<int>("diskless");
    QTest::addColumn<bool>("isDrill");
    QTest::newRow("survivor, start") << 1 << false;
    QTest::newRow("returning node, start") << 2 << false;
    QTest::newRow("survivor, drill") << 1 << true;
    QTest::newRow("returning node, drill") << 2 << true;
}

void TstRejoin::aLostDiskEndsTheWait()
{
    QFETCH(const int, diskless);
    QFETCH(const bool, isDrill);
    TimedShell shell(drbdCluster());
    shell.patience = 120; // one minute
    shell.side(node(diskless), u"r1"_s).disk = DiskState::Diskless;
    shell.side(node(3 - diskless), u"r1"_s).peers.first().disk = DiskState::Diskless;
    const Expected<void> seen
        = awaitReplicationStep(node(2), node(1), isDrill ? OnLostDisk::Fail : OnLostDisk::Warn)
              .verify(shell);
    QCOMPARE(seen.has_value(), !isDrill);
    const QString text = seen ? shell.warnings.join(u'\n') : logText(seen.error().what);
    QVERIFY2(text.startsWith(node(diskless).text() + u" has no disk for r1"_s), qPrintable(text));
}

void TstRejoin::aRequestRoundTripsThroughTheAuditLog()
{
    QCOMPARE(requestFromJson(requestToJson(migrateVerbForGuest(100))),
             std::optional(migrateVerbForGuest(100)));
    QCOMPARE(requestFromJson(requestToJson(verb(VerbKind::Connect))),
             std::optional(verb(VerbKind::Connect)));
    QVERIFY(!requestFromJson({{u"verb"_s, u"abolish"_s}}));
}

void TstRejoin::aftermathReportsTheGuestState()
{
    QCOMPARE(logText(describeStateAfterAction(migrateVerbForGuest(100), drbdCluster())),
             u"guest 100 is running on node1 (HA service: started)"_s);
    ClusterSnapshot s = drbdCluster();
    stopGuests(s, 1);
    QCOMPARE(logText(describeStateAfterAction(migrateVerbForGuest(100), s)),
             u"guest 100 is not running on any node (HA service: started)"_s);
}

void TstRejoin::aftermathReportsTheFenceResult()
{
    Verb fence;
    fence.kind = VerbKind::Fence;
    fence.node = node(2);
    QVERIFY(logText(describeStateAfterAction(fence, drbdCluster()))
                .contains(u"node2 has been a member since"_s));
    ClusterSnapshot s = drbdCluster();
    (*s.machines[node(1)].members.value)[1].state = MemberState::Dead;
    QVERIFY(
        logText(describeStateAfterAction(fence, s)).contains(u"node2 is not a cluster member"_s));
    QVERIFY(logText(describeStateAfterAction(fence, s)).contains(u"the BMC of node2"_s));
}

// In this case clustat lists neither services nor rgmanager, so the init script was queried.
void TstRejoin::rgmanagerStartWithoutServicesIsReportedVerified()
{
    ClusterSnapshot s = drbdCluster();
    for (Machine &machine : s.machines) {
        if (machine.ha.value)
            machine.ha.value->managerResponds = false;
    }
    Verb verb;
    verb.node = node(2);
    verb.kind = VerbKind::StartHa;
    QCOMPARE(logText(resultOf(verb, s)), u"rgmanager is active on node2"_s);
    QCOMPARE(logText(describeStateAfterAction(verb, s)),
             u"no node reports whether rgmanager is running on node2"_s);
    verb.kind = VerbKind::StopHa;
    QCOMPARE(logText(resultOf(verb, s)), u"rgmanager is not active on node2"_s);
    verb.kind = VerbKind::EndMaintenance;
    QVERIFY(logText(resultOf(verb, s)).endsWith(u"rgmanager is active on node2"_s));
    s.configuration->haManager = false; // none is configured
    QVERIFY(!logText(resultOf(verb, s)).contains(u"rgmanager"_s));
}

void TstRejoin::aftermathReportsTheOverrideResult()
{
    Verb verb;
    verb.kind = VerbKind::AckFence;
    verb.node = node(2);
    QCOMPARE(requestFromJson(requestToJson(verb)), std::optional(verb));
    QVERIFY(logText(describeStateAfterAction(verb, drbdCluster()))
                .contains(u"no fencing is pending on node1"_s));
    ClusterSnapshot s = drbdCluster();
    s.machines[node(1)].fenceDomain.value->victimNow = 2;
    QVERIFY(logText(describeStateAfterAction(verb, s)).contains(u"confirmation had no effect"_s));
    silence(s, 1);
    QVERIFY(logText(describeStateAfterAction(verb, s)).startsWith(u"no node reports"_s));
    verb.kind = VerbKind::LowerVotes;
    QCOMPARE(requestFromJson(requestToJson(verb)), std::optional(verb));
    s = drbdCluster();
    QVERIFY(logText(describeStateAfterAction(verb, s)).contains(u"node2 has quorum"_s));
    s.machines[node(2)].quorum.value->quorate = false;
    QVERIFY(logText(describeStateAfterAction(verb, s)).contains(u"node2 has no quorum"_s));
    const QString afterDrill
        = logText(describeStateAfterAction({.kind = VerbKind::DrillQuorumLoss}, s));
    QVERIFY2(afterDrill.startsWith(u"node1 has quorum"_s)
                 && afterDrill.contains(u"node2 has no quorum"_s),
             qPrintable(afterDrill));
    silence(s, 2);
    QVERIFY(logText(describeStateAfterAction(verb, s)).contains(u"does not report"_s));
}

void TstRejoin::aftermathCoversEveryChangeOfAnAction()
{
    Verb verb;
    verb.kind = VerbKind::Maintenance;
    verb.node = node(2);
    QString aftermathText = logText(describeStateAfterAction(verb, drbdCluster()));
    QVERIFY2(aftermathText.contains(u"node2 has been a member since"_s)
                 && aftermathText.contains(u"on node2"_s),
             qPrintable(aftermathText));
    verb.kind = VerbKind::EndMaintenance;
    aftermathText = logText(describeStateAfterAction(verb, drbdCluster()));
    QVERIFY2(aftermathText.contains(u"node2 has been a member since"_s)
                 && aftermathText.contains(u"rgmanager"_s),
             qPrintable(aftermathText));
    verb.kind = VerbKind::StopBoth;
    aftermathText = logText(describeStateAfterAction(verb, drbdCluster()));
    QVERIFY2(aftermathText.contains(u"the BMC of node1"_s)
                 && aftermathText.contains(u"the BMC of node2"_s),
             qPrintable(aftermathText));
}

void TstRejoin::aftermathReportsBothReplicas()
{
    ClusterSnapshot s = drbdCluster();
    setRoles(s, 1, Role::Primary, Role::Secondary);
    disconnectDrbd(s, 1, DrbdConnection::StandAlone, DrbdConnection::WFConnection);
    const QString aftermathText = logText(describeStateAfterAction(verb(VerbKind::Disconnect), s));
    QVERIFY2(aftermathText.contains(u"r1 on node1 is StandAlone, Primary, UpToDate"_s),
             qPrintable(aftermathText));
    QVERIFY2(aftermathText.contains(u"r1 on node2 is WFConnection, Secondary"_s),
             qPrintable(aftermathText));
    silence(s, 2);
    QVERIFY(logText(describeStateAfterAction(verb(VerbKind::Disconnect), s))
                .contains(u"the state of r1 on node2 is unknown"_s));
}

void TstRejoin::aftermathReportsTheRunningVersion()
{
    ClusterSnapshot s = drbdCluster();
    s.machines[node(1)].quorum.value->configVersion = 12;
    silence(s, 2);
    const QString aftermathText
        = logText(describeStateAfterAction(verb(VerbKind::ActivateConfig), s));
    QVERIFY2(aftermathText.contains(u"node1 runs version 12"_s), qPrintable(aftermathText));
    QVERIFY2(aftermathText.contains(u"node2 does not report"_s), qPrintable(aftermathText));
}

void TstRejoin::aftermathReportsAFreeze()
{
    Verb freeze = migrateVerbForGuest(100);
    freeze.kind = VerbKind::FreezeService;
    const QString aftermathText = logText(describeStateAfterAction(freeze, drbdCluster()));
    QVERIFY2(aftermathText.contains(u"guest 100 is not frozen"_s), qPrintable(aftermathText));
}

void TstRejoin::nothingIsClaimedAboutAnUnreachableNode()
{
    ClusterSnapshot s = drbdCluster();
    silence(s, 1);
    QVERIFY(logText(describeStateAfterAction(migrateVerbForGuest(100), s))
                .startsWith(u"the location of guest 100 is unknown"_s));
}

void TstRejoin::everyVerbHasAnAftermath()
{
    for (int kind = 0; kind <= int(lastVerb); ++kind) {
        const QString aftermathText
            = logText(describeStateAfterAction(verb(VerbKind(kind)), drbdCluster()));
        QVERIFY2(!aftermathText.isEmpty() && !aftermathText.startsWith(u"Check the result"_s),
                 qPrintable(QString::number(kind)));
    }
}

void TstRejoin::everyVerbIsPlannedOrRefused()
{
    for (int kind = 0; kind <= int(lastVerb); ++kind) {
        Verb verb;
        verb.kind = VerbKind(kind);
        QVERIFY2(!planVerb(verb, drbdCluster()).title.isEmpty(), qPrintable(QString::number(kind)));
        verb.node = node(1);
        verb.vmid = 100;
        QVERIFY2(!planVerb(verb, drbdCluster()).title.isEmpty(), qPrintable(QString::number(kind)));
    }
}

BINOME_TEST(TstRejoin)
#include "tst_rejoin.moc"
